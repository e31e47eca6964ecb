package dev.ironwright.invariants.liveness;

import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.search.Monitor;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.Tables;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// Collects the successors of a range of states that are not yet in the state graph. Each
/// instance is used by one thread, while the graph is not being modified.
final class NewStates {

    private final StateGraph graph;
    private final Monitor monitor;
    private final StateNumbers seenFingerprints = new StateNumbers();
    private final List<Found> discoveredStates = new ArrayList<>();

    /// A newly discovered state and its fingerprint.
    ///
    /// @param parent the index of the state from which it was first reached
    @SuppressWarnings("ArrayRecordComponent")
    record Found(long fingerprint, int[] state, int parent) {}

    /// @param monitor evaluates the state constraints
    NewStates(StateGraph graph, Monitor monitor) {
        this.graph = graph;
        this.monitor = monitor;
    }

    /// Expands the states with indices from `from` (inclusive) to `to` (exclusive).
    NewStates expand(int from, int to) {
        var tables = graph.tables();
        var transitionRows = new Row[tables.rowsAtMost()];
        var state = new int[tables.width()];
        var next = new Arrival(tables.width());
        for (int source = from; source < to; source++) {
            graph.load(source, state);
            int rowCount = tables.rowsOf(state, transitionRows);
            for (int r = 0; r < rowCount; r++) {
                addSuccessors(source, state, transitionRows[r], next);
            }
        }
        return this;
    }

    private void addSuccessors(int source, int[] state, Row row, Arrival next) {
        Tables tables = graph.tables();
        for (int t = 0; t < row.size(); t++) {
            long fingerprint = graph.fingerprint(source) + tables.change(state, row, t);
            if (graph.number(fingerprint) == StateNumbers.ABSENT
                    && seenFingerprints.get(fingerprint) == StateNumbers.ABSENT) {
                tables.apply(state, row, t, next);
                if (monitor.admits(next)) {
                    seenFingerprints.add(fingerprint);
                    var copy = Arrays.copyOf(next.state(), next.state().length);
                    discoveredStates.add(new Found(fingerprint, copy, source));
                } else {
                    graph.truncations().prune(fingerprint, next, monitor);
                }
            }
        }
    }

    List<Found> all() {
        return discoveredStates;
    }
}
