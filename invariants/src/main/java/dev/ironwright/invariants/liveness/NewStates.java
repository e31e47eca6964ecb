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
    private final StateNumbers known = new StateNumbers();
    private final List<Found> all = new ArrayList<>();

    /// A newly discovered state and its fingerprint.
    ///
    /// @param parent the index of the state from which it was first reached
    @SuppressWarnings("ArrayRecordComponent")
    record Found(long fingerprint, int[] state, int parent) {}

    /// @param monitor says which states a constraint lets in
    NewStates(StateGraph graph, Monitor monitor) {
        this.graph = graph;
        this.monitor = monitor;
    }

    /// Takes every step of the states from one number up to another.
    NewStates after(int from, int to) {
        var tables = graph.tables();
        var rows = new Row[tables.rowsAtMost()];
        var state = new int[tables.width()];
        var next = new Arrival(tables.width());
        for (int at = from; at < to; at++) {
            graph.load(at, state);
            int n = tables.rowsOf(state, rows);
            for (int r = 0; r < n; r++) {
                follow(at, state, rows[r], next);
            }
        }
        return this;
    }

    private void follow(int at, int[] state, Row row, Arrival next) {
        Tables tables = graph.tables();
        for (int t = 0; t < row.size(); t++) {
            long reached = graph.fingerprint(at) + tables.change(state, row, t);
            if (graph.number(reached) == StateNumbers.ABSENT
                    && known.get(reached) == StateNumbers.ABSENT) {
                tables.apply(state, row, t, next);
                if (monitor.admits(next)) {
                    known.add(reached);
                    var kept = Arrays.copyOf(next.state(), next.state().length);
                    all.add(new Found(reached, kept, at));
                } else {
                    graph.truncations().prune(reached, next, monitor);
                }
            }
        }
    }

    List<Found> all() {
        return all;
    }
}
