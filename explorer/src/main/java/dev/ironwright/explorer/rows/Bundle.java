package dev.ironwright.explorer.rows;

import java.util.List;

/// The transitions of several transition-table rows.
public final class Bundle extends Moves {

    private static final int TRANSITION = 0;
    private static final int ORDINAL = 1;
    private static final int ACTION = 2;
    private static final int STRIDE = 3;

    private final List<Row> rows;
    private final Row[] moveRows;
    private final int[] details;

    /// @param rows the rows in transition order
    public Bundle(List<Row> rows) {
        int size = 0;
        int moves = 0;
        boolean progresses = false;
        for (var row : rows) {
            size += row.size;
            moves += row.moving.length;
            progresses = progresses || row.progresses();
        }
        var moveData = new long[2 * moves];
        super(moveData, size, progresses);
        this.rows = rows;
        moveRows = new Row[moves];
        details = new int[STRIDE * moves];
        int move = 0;
        int first = 0;
        for (var row : rows) {

            for (int transition : row.moving) {
                moveData[2 * move] = row.delta[transition];
                moveData[2 * move + 1] =
                        flags(
                                row.changesMore(transition),
                                row.host,
                                row.onlyPacket(transition),
                                row.events[transition].id());
                moveRows[move] = row;
                details[STRIDE * move + TRANSITION] = transition;
                details[STRIDE * move + ORDINAL] = first + transition;
                details[STRIDE * move + ACTION] = row.events[transition].action();

                move++;
            }
            first += row.size;
        }
    }

    /// Returns the rows in transition order.
    public List<Row> allRows() {
        return rows;
    }

    /// Returns the number of non-empty rows.
    ///
    /// @deprecated use [#allRows]
    @Deprecated
    public int rows() {
        return nonEmpty().size();
    }

    /// Returns a non-empty row.
    ///
    /// @deprecated use [#allRows]
    @Deprecated
    public Row row(int i) {
        return nonEmpty().get(i);
    }

    /// Returns the index of a non-empty row's first transition in this bundle.
    ///
    /// @deprecated use [#ordinalAt]
    @Deprecated
    public int ordinal(int i) {
        return nonEmpty().subList(0, i).stream().mapToInt(Row::size).sum();
    }

    private List<Row> nonEmpty() {
        return rows.stream().filter(row -> row.size > 0).toList();
    }

    /// Returns the row that contains a move.
    public Row rowAt(int move) {
        return moveRows[move];
    }

    /// Returns a move's index among the transitions of its row.
    public int transition(int move) {
        return details[STRIDE * move + TRANSITION];
    }

    @Override
    public int ordinalAt(int move) {
        return details[STRIDE * move + ORDINAL];
    }

    @Override
    public int action(int move) {
        return details[STRIDE * move + ACTION];
    }
}
