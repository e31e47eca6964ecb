package dev.ironwright.invariants.liveness;

import dev.ironwright.explorer.rows.Event;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.tables.Tables;

import java.util.Arrays;
import java.util.function.Consumer;

/// A reusable buffer of the non-stuttering transitions of one state. Not thread-safe.
final class SuccessorBuffer {

    private static final int LIMIT_CHECK_MASK = (1 << 14) - 1;

    private final StateGraph graph;
    private final Tables tables;
    private final Row[] transitionRows;
    private final int[] state;
    private int[] targets = new int[32];
    private Event[] events = new Event[32];
    private int count;
    private int loadCount;

    SuccessorBuffer(StateGraph graph) {
        this.graph = graph;
        tables = graph.tables();
        transitionRows = new Row[tables.rowsAtMost()];
        state = new int[tables.width()];
    }

    /// Loads the transitions of a state, and returns their number.
    ///
    /// @throws LivenessLimits.LimitReached if a limit is reached
    int of(int stateIndex) {
        if ((++loadCount & LIMIT_CHECK_MASK) == 0) {
            graph.limits().throwIfExceeded();
        }
        graph.load(stateIndex, state);
        long fingerprint = graph.fingerprint(stateIndex);
        count = 0;
        int rowCount = tables.rowsOf(state, transitionRows);
        for (int r = 0; r < rowCount; r++) {
            var row = transitionRows[r];
            for (int i = 0; i < row.moving(); i++) {
                long fingerprintDelta = tables.change(state, row, row.moving(i));
                if (fingerprintDelta != 0) {
                    int target = graph.number(fingerprint + fingerprintDelta);
                    if (target >= 0
                            || !graph.truncations().isImpossible(fingerprint + fingerprintDelta)) {
                        add(target, row.event(row.moving(i)));
                    }
                }
            }
        }
        if (graph.truncations().mayRemoveSteps()) {
            addTruncatedSteps(stateIndex, rowCount);
        }
        return count;
    }

    private void addTruncatedSteps(int stateIndex, int rowCount) {
        for (int r = 0; r < rowCount; r++) {
            graph.truncations().removedFrom(transitionRows[r]).forEach(event -> add(-1, event));
        }
        if (graph.isClockDependent(stateIndex)) {
            graph.truncations().ticks().forEach(event -> add(-1, event));
        }
    }

    /// Passes each stuttering step of a state, which [#of] omits, to the consumer.
    void forEachStutteringStep(int stateIndex, Consumer<Event> consumer) {
        graph.load(stateIndex, state);
        int rowCount = tables.rowsOf(state, transitionRows);
        for (int r = 0; r < rowCount; r++) {
            for (int t = 0; t < transitionRows[r].size(); t++) {
                if (tables.change(state, transitionRows[r], t) == 0) {
                    consumer.accept(transitionRows[r].event(t));
                }
            }
        }
    }

    private void add(int target, Event event) {
        if (count == targets.length) {
            targets = Arrays.copyOf(targets, 2 * count);
            events = Arrays.copyOf(events, 2 * count);
        }
        targets[count] = target;
        events[count++] = event;
    }

    /// Returns the target state of a transition, or -1 if a bound removes it.
    int target(int i) {
        return targets[i];
    }

    Event event(int i) {
        return events[i];
    }

    /// Returns the loaded state, which the next call of [#of] overwrites.
    int[] state() {
        return state;
    }
}
