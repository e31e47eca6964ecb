package dev.ironwright.invariants.liveness;

import dev.ironwright.explorer.rows.Event;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.tables.Tables;

import java.util.Arrays;
import java.util.function.Consumer;

/// A reusable buffer of the non-stuttering transitions of one state. Not thread-safe.
final class SuccessorBuffer {

    private static final int LIMIT_CHECK_INTERVAL_MASK = (1 << 14) - 1;

    private final StateGraph stateGraph;
    private final Tables transitionTables;
    private final Row[] transitionRows;
    private final int[] loadedState;
    private int[] targetIndices = new int[32];
    private Event[] events = new Event[32];
    private int successorCount;
    private int loadCount;

    SuccessorBuffer(StateGraph stateGraph) {
        this.stateGraph = stateGraph;
        transitionTables = stateGraph.transitionTables();
        transitionRows = new Row[transitionTables.rowsAtMost()];
        loadedState = new int[transitionTables.width()];
    }

    /// Loads the transitions of a state, and returns their number.
    ///
    /// @throws LivenessLimits.LimitReachedException if a limit is reached
    int loadSuccessors(int stateIndex) {
        if ((++loadCount & LIMIT_CHECK_INTERVAL_MASK) == 0) {
            stateGraph.limits().throwIfExceeded();
        }
        stateGraph.loadState(stateIndex, loadedState);
        long fingerprint = stateGraph.fingerprint(stateIndex);
        successorCount = 0;
        int rowCount = transitionTables.rowsOf(loadedState, transitionRows);
        for (int rowIndex = 0; rowIndex < rowCount; rowIndex++) {
            var transitionRow = transitionRows[rowIndex];
            for (int i = 0; i < transitionRow.moving(); i++) {
                long fingerprintDelta =
                        transitionTables.change(
                                loadedState, transitionRow, transitionRow.moving(i));
                if (fingerprintDelta != 0) {
                    int targetIndex = stateGraph.indexOfFingerprint(fingerprint + fingerprintDelta);
                    if (targetIndex >= 0
                            || !stateGraph
                                    .truncations()
                                    .isExcludedByAssumption(fingerprint + fingerprintDelta)) {
                        addSuccessor(targetIndex, transitionRow.event(transitionRow.moving(i)));
                    }
                }
            }
        }
        if (stateGraph.truncations().mayRemoveSteps()) {
            addTruncatedSteps(stateIndex, rowCount);
        }
        return successorCount;
    }

    private void addTruncatedSteps(int stateIndex, int rowCount) {
        for (int rowIndex = 0; rowIndex < rowCount; rowIndex++) {
            stateGraph
                    .truncations()
                    .stepsRemovedFrom(transitionRows[rowIndex])
                    .forEach(event -> addSuccessor(-1, event));
        }
        if (stateGraph.isClockDependent(stateIndex)) {
            stateGraph
                    .truncations()
                    .tickEventsPastBound()
                    .forEach(event -> addSuccessor(-1, event));
        }
    }

    /// Passes each stuttering step of a state, which [#loadSuccessors] omits, to the consumer.
    void forEachStutteringStep(int stateIndex, Consumer<Event> consumer) {
        stateGraph.loadState(stateIndex, loadedState);
        int rowCount = transitionTables.rowsOf(loadedState, transitionRows);
        for (int rowIndex = 0; rowIndex < rowCount; rowIndex++) {
            for (int transitionIndex = 0;
                    transitionIndex < transitionRows[rowIndex].size();
                    transitionIndex++) {
                if (transitionTables.change(loadedState, transitionRows[rowIndex], transitionIndex)
                        == 0) {
                    consumer.accept(transitionRows[rowIndex].event(transitionIndex));
                }
            }
        }
    }

    private void addSuccessor(int targetIndex, Event event) {
        if (successorCount == targetIndices.length) {
            targetIndices = Arrays.copyOf(targetIndices, 2 * successorCount);
            events = Arrays.copyOf(events, 2 * successorCount);
        }
        targetIndices[successorCount] = targetIndex;
        events[successorCount++] = event;
    }

    /// Returns the target state of a transition, or -1 if a bound removes it.
    int targetIndex(int i) {
        return targetIndices[i];
    }

    Event event(int i) {
        return events[i];
    }

    /// Returns the loaded state, which the next call of [#loadSuccessors] overwrites.
    int[] loadedState() {
        return loadedState;
    }
}
