package dev.ironwright.explorer.rows;

import java.util.List;

/// The transitions of several transition-table rows.
public final class Bundle extends Moves {

    private static final int ROW_TRANSITION_OFFSET = 0;
    private static final int BUNDLE_INDEX_OFFSET = 1;
    private static final int ACTION_INDEX_OFFSET = 2;
    private static final int INTS_PER_TRANSITION = 3;

    private final List<Row> transitionRows;
    private final Row[] rowByTransition;
    private final int[] transitionDetails;

    /// @param transitionRows the rows in transition order
    public Bundle(List<Row> transitionRows) {
        int transitionCount = 0;
        int changingTransitionCount = 0;
        boolean hasNonFaultTransition = false;
        for (var transitionRow : transitionRows) {
            transitionCount += transitionRow.size;
            changingTransitionCount += transitionRow.stateChangingTransitions.length;
            hasNonFaultTransition = hasNonFaultTransition || transitionRow.progresses();
        }
        var deltasAndFlags = new long[2 * changingTransitionCount];
        super(deltasAndFlags, transitionCount, hasNonFaultTransition);
        this.transitionRows = transitionRows;
        rowByTransition = new Row[changingTransitionCount];
        transitionDetails = new int[INTS_PER_TRANSITION * changingTransitionCount];
        int changingTransitionIndex = 0;
        int firstIndexOfRow = 0;
        for (var transitionRow : transitionRows) {

            for (int indexInRow : transitionRow.stateChangingTransitions) {
                deltasAndFlags[2 * changingTransitionIndex] = transitionRow.delta[indexInRow];
                deltasAndFlags[2 * changingTransitionIndex + 1] =
                        encodeFlags(
                                transitionRow.hasStateDependentDelta(indexInRow),
                                transitionRow.host,
                                transitionRow.solePacketNumber(indexInRow),
                                transitionRow.events[indexInRow].id());
                rowByTransition[changingTransitionIndex] = transitionRow;
                transitionDetails[
                                INTS_PER_TRANSITION * changingTransitionIndex
                                        + ROW_TRANSITION_OFFSET] =
                        indexInRow;
                transitionDetails[
                                INTS_PER_TRANSITION * changingTransitionIndex
                                        + BUNDLE_INDEX_OFFSET] =
                        firstIndexOfRow + indexInRow;
                transitionDetails[
                                INTS_PER_TRANSITION * changingTransitionIndex
                                        + ACTION_INDEX_OFFSET] =
                        transitionRow.events[indexInRow].action();

                changingTransitionIndex++;
            }
            firstIndexOfRow += transitionRow.size;
        }
    }

    /// Returns the rows in transition order.
    public List<Row> allRows() {
        return transitionRows;
    }

    /// Returns the row that contains a move.
    public Row rowAt(int changingTransitionIndex) {
        return rowByTransition[changingTransitionIndex];
    }

    /// Returns a move's index among the transitions of its row.
    public int transition(int changingTransitionIndex) {
        return transitionDetails[
                INTS_PER_TRANSITION * changingTransitionIndex + ROW_TRANSITION_OFFSET];
    }

    @Override
    public int ordinalAt(int changingTransitionIndex) {
        return transitionDetails[
                INTS_PER_TRANSITION * changingTransitionIndex + BUNDLE_INDEX_OFFSET];
    }

    @Override
    public int action(int changingTransitionIndex) {
        return transitionDetails[
                INTS_PER_TRANSITION * changingTransitionIndex + ACTION_INDEX_OFFSET];
    }
}
