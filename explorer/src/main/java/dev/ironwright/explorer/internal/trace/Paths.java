package dev.ironwright.explorer.internal.trace;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.rows.Event;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.search.Findings;
import dev.ironwright.explorer.search.Monitor;
import dev.ironwright.explorer.store.ChunkLog;
import dev.ironwright.explorer.store.Predecessor;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.explorer.tables.Values;
import dev.ironwright.protocols.model.MistakeException;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Reconstructs traces by following predecessor links back to an initial state and replaying
/// the transitions.
public class Paths {

    final Tables tables;
    private final PredecessorLookup predecessorLookup;
    private final List<int[]> initial;
    private final Row[] rows;

    public Paths(Tables tables, PredecessorLookup predecessorLookup, List<int[]> initial) {
        this.tables = tables;
        this.predecessorLookup = predecessorLookup;
        this.initial = initial;
        rows = new Row[tables.rowsAtMost()];
    }

    /// A trace in the search's internal form: state vectors, and the events between them.
    public record Path(List<int[]> states, List<Event> events) {

        public int[] last() {
            return states.getLast();
        }

        /// Returns the state before the last, or null if there is only one state.
        int @org.jspecify.annotations.Nullable [] beforeLast() {
            return states.size() < 2 ? null : states.get(states.size() - 2);
        }
    }

    /// Returns the path by which the state with this number was first reached.
    public Path to(long number) {
        int initialIndex = Findings.initialIndex(number);
        var ordinals = initialIndex < 0 ? predecessorLookup.of(number) : List.of(initialIndex);
        var path = new Path(new ArrayList<>(), new ArrayList<>());
        path.states.add(initial.get(ordinals.getFirst()));
        ordinals.stream().skip(1).forEach(ordinal -> step(path, ordinal));
        return path;
    }

    /// Returns a lookup that reads predecessors from the state log.
    public static PredecessorLookup lookupInLog(ChunkLog log) {
        return state -> {
            var ordinals = new ArrayList<Integer>();
            long link = log.predecessor(state);
            while (!Predecessor.isInitial(link)) {
                ordinals.add(Predecessor.ordinal(link));
                link = log.predecessor(Predecessor.from(link));
            }
            ordinals.add(Predecessor.ordinal(link));
            return ordinals.reversed();
        };
    }

    /// Extends a path by the transition with this index in its last state.
    public void step(Path path, int ordinal) {
        var replayed = replay(path.last(), ordinal);
        path.states.add(replayed.after);
        path.events.add(replayed.event);
    }

    /// A replayed transition and the resulting state vector.
    @SuppressWarnings("ArrayRecordComponent")
    record Replayed(Event event, int[] after) {}

    /// Applies the transition with this index to a state.
    Replayed replay(int[] state, int ordinal) {
        int rowCount = tables.rowsOf(state, rows);
        int remainingOrdinal = ordinal;
        for (int rowIndex = 0; rowIndex < rowCount; rowIndex++) {
            if (remainingOrdinal < rows[rowIndex].size()) {
                var after = new Arrival(tables.width());
                tables.apply(state, rows[rowIndex], remainingOrdinal, after);
                return new Replayed(rows[rowIndex].event(remainingOrdinal), after.state());
            }
            remainingOrdinal -= rows[rowIndex].size();
        }
        throw new IllegalStateException("the state has no transition with index " + ordinal);
    }

    public List<int[]> initial() {
        return initial;
    }

    /// Returns the states of a path, preceded by those of the trace from which the search
    /// started.
    List<int[]> statesWithLeadIn(Path path) {
        var values = new Values(tables);
        var before = tables.leadIn().map(Trace::states).orElse(List.of());
        return Stream.concat(
                        before.stream().limit(Math.max(0, before.size() - 1)).map(values::idsOf),
                        path.states.stream())
                .toList();
    }

    /// Converts a path to model values, preceded by the trace from which the search started.
    public Trace trace(Path path) {
        var values = new Values(tables);
        var before =
                tables.leadIn()
                        .orElseGet(() -> singleStateTrace(values.of(path.states.getFirst())));
        var transitions = new ArrayList<>(before.transitions());
        for (int i = 0; i < path.events.size(); i++) {
            var after = values.of(path.states.get(i + 1));
            transitions.add(new Trace.Transition(path.events.get(i).step(), after));
        }
        return new Trace(before.initial(), transitions);
    }

    /// Returns the verdict for a path that ends in a violation of the claim.
    public Verdict violated(Monitor monitor, int claim, Path path) {
        var trace = trace(path);
        var name = tables.instance().model().claims().get(claim).name();
        try {
            var tuple = monitor.failure(claim, path.beforeLast(), path.last());
            return new Verdict.Violated(
                    name, tuple, trace, monitor.specificationRun(claim, statesWithLeadIn(path)));
        } catch (MistakeException e) {
            return new Verdict.Failed(e.mistake(), Optional.of(trace));
        }
    }

    private static Trace singleStateTrace(GlobalState state) {
        return new Trace(state, List.of());
    }
}
