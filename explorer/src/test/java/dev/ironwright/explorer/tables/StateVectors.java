package dev.ironwright.explorer.tables;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.rows.Row;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Function;

/// A minimal breadth-first search over state vectors, for direct tests of the reductions.
public final class StateVectors {

    private StateVectors() {}

    /// Returns the successors of a state by all transitions.
    public static List<int[]> successors(Tables tables, int[] state) {
        return successors(tables, state, (_, _) -> true);
    }

    /// Returns the successors of a state by the transitions that the filter accepts.
    public static List<int[]> successors(
            Tables tables, int[] state, BiPredicate<Row, Integer> filter) {
        var successors = new ArrayList<int[]>();
        var rows = new Row[tables.rowsAtMost()];
        int rowCount = tables.rowsOf(state, rows);
        for (int i = 0; i < rowCount; i++) {
            for (int transition = 0; transition < rows[i].size(); transition++) {
                if (filter.test(rows[i], transition)) {
                    var after = new Arrival(tables.width());
                    tables.apply(state, rows[i], transition, after);
                    successors.add(after.state());
                }
            }
        }
        return successors;
    }

    /// Returns the first `limit` distinct states in breadth-first order.
    public static List<int[]> reachable(
            Tables tables, int limit, Function<int[], List<int[]>> successors) {
        var states = new ArrayList<int[]>();
        var seen = new HashSet<ImmutableIntArray>();
        var queue = new ArrayDeque<>(tables.initial());
        while (!queue.isEmpty() && states.size() < limit) {
            var state = queue.remove();
            if (seen.add(ImmutableIntArray.copyOf(state))) {
                states.add(state);
                queue.addAll(successors.apply(state));
            }
        }
        return states;
    }
}
