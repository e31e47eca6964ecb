package dev.ironwright.explorer.rows;

import java.util.List;

/// Several transition-table rows flattened into parallel arrays for the inner loop of the
/// search. The arrays list the *moves*: the transitions that may change the state.
public final class Bundle {

    private final Row[] rows;
    private final int[] ordinals;
    private final int size;

    private final int moves;
    private final boolean progresses;
    private final int[] moveRows;
    private final int[] transitions;
    private final long[] hosts;
    private final long[] changes;
    private final boolean[] open;

    /// @param all the rows in transition order; empty rows are ignored
    public Bundle(List<Row> all) {
        rows = all.stream().filter(row -> row.size > 0).toArray(Row[]::new);
        ordinals = new int[rows.length];
        int transition = 0;
        int moving = 0;
        boolean progress = false;
        for (int r = 0; r < rows.length; r++) {
            ordinals[r] = transition;
            transition += rows[r].size;
            moving += rows[r].moving.length;
            progress = progress || rows[r].progresses();
        }
        size = transition;
        moves = moving;
        progresses = progress;
        moveRows = new int[moves];
        transitions = new int[moves];
        hosts = new long[moves];
        changes = new long[moves];
        open = new boolean[moves];
        int move = 0;
        for (int r = 0; r < rows.length; r++) {
            for (int t : rows[r].moving) {
                moveRows[move] = r;
                put(move++, rows[r], t);
            }
        }
    }

    private void put(int move, Row row, int transition) {
        transitions[move] = transition;
        hosts[move] = row.host < 0 || row.host >= Long.SIZE ? 0 : 1L << row.host;
        changes[move] = row.delta[transition];
        open[move] = row.changesMore(transition);
    }

    /// Returns the number of non-empty rows.
    public int rows() {
        return rows.length;
    }

    public Row row(int i) {
        return rows[i];
    }

    /// Returns the index of a row's first transition in this bundle.
    public int ordinal(int i) {
        return ordinals[i];
    }

    /// Returns the total number of transitions.
    public int size() {
        return size;
    }

    /// Returns the number of transitions that may change the state.
    public int moves() {
        return moves;
    }

    /// Returns the row that contains a move.
    public Row rowAt(int move) {
        return rows[moveRows[move]];
    }

    /// Returns a move's index among the transitions of this bundle.
    public int ordinalAt(int move) {
        return ordinals[moveRows[move]] + transitions[move];
    }

    /// Returns a move's index among the transitions of its row.
    public int transition(int move) {
        return transitions[move];
    }

    /// Returns true if the acting host is in the given sleep set.
    public boolean sleeps(int move, long asleep) {
        return (hosts[move] & asleep) != 0;
    }

    /// Returns the state-independent part of a move's fingerprint delta.
    public long change(int move) {
        return changes[move];
    }

    /// Returns true if the delta also has a state-dependent part, from sends or ghost
    /// variables.
    public boolean isOpen(int move) {
        return open[move];
    }

    /// True if some transition is not a fault.
    public boolean progresses() {
        return progresses;
    }
}
