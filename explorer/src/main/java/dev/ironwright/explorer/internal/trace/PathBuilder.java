package dev.ironwright.explorer.internal.trace;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.rows.Event;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.search.Monitor;
import dev.ironwright.explorer.search.SearchFindings;
import dev.ironwright.explorer.store.ChunkLog;
import dev.ironwright.explorer.store.PredecessorLink;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.StateVectorCodec;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.model.MistakeException;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Reconstructs traces by following predecessor links back to an initial state and replaying
/// the transitions.
public class PathBuilder {

    final Tables transitionTables;
    private final PredecessorLookup predecessorLookup;
    private final List<int[]> initialStates;
    private final Row[] transitionRows;

    public PathBuilder(
            Tables transitionTables,
            PredecessorLookup predecessorLookup,
            List<int[]> initialStates) {
        this.transitionTables = transitionTables;
        this.predecessorLookup = predecessorLookup;
        this.initialStates = initialStates;
        transitionRows = new Row[transitionTables.rowsAtMost()];
    }

    /// A trace in the search's internal form: state vectors, and the events between them.
    public record StatePath(List<int[]> states, List<Event> events) {

        public int[] lastState() {
            return states.getLast();
        }

        /// Returns the state before the last, or null if there is only one state.
        public int @org.jspecify.annotations.Nullable [] secondToLastState() {
            return states.size() < 2 ? null : states.get(states.size() - 2);
        }
    }

    /// Returns the path by which the state with this number was first reached.
    public StatePath pathToState(long stateNumber) {
        int initialStateIndex = SearchFindings.prunedInitialStateIndex(stateNumber);
        var transitionIndexes =
                initialStateIndex < 0
                        ? predecessorLookup.transitionIndexesTo(stateNumber)
                        : List.of(initialStateIndex);
        var path = new StatePath(new ArrayList<>(), new ArrayList<>());
        path.states.add(initialStates.get(transitionIndexes.getFirst()));
        transitionIndexes.stream()
                .skip(1)
                .forEach(transitionIndex -> appendTransition(path, transitionIndex));
        return path;
    }

    /// Returns a lookup that reads predecessors from the state log.
    public static PredecessorLookup lookupInLog(ChunkLog stateLog) {
        return stateNumber -> {
            var transitionIndexes = new ArrayList<Integer>();
            long encodedPredecessor = stateLog.encodedPredecessorOf(stateNumber);
            while (!PredecessorLink.isInitial(encodedPredecessor)) {
                transitionIndexes.add(PredecessorLink.transitionIndex(encodedPredecessor));
                encodedPredecessor =
                        stateLog.encodedPredecessorOf(
                                PredecessorLink.predecessorId(encodedPredecessor));
            }
            transitionIndexes.add(PredecessorLink.transitionIndex(encodedPredecessor));
            return transitionIndexes.reversed();
        };
    }

    /// Extends a path by the transition with this index in its last state.
    public void appendTransition(StatePath path, int transitionIndex) {
        var replayedStep = replayTransition(path, transitionIndex);
        path.states.add(replayedStep.stateAfter);
        path.events.add(replayedStep.event);
    }

    /// A replayed transition and the resulting state vector.
    @SuppressWarnings("ArrayRecordComponent")
    record ReplayedStep(Event event, int[] stateAfter) {}

    /// Replays a stored transition from the end of a path.
    ReplayedStep replayTransition(StatePath path, int transitionIndex) {
        return applyTransition(path.lastState(), transitionIndex);
    }

    /// Applies the transition with this index to a state.
    final ReplayedStep applyTransition(int[] state, int transitionIndex) {
        int transitionRowCount = transitionTables.rowsOf(state, transitionRows);
        int indexWithinRow = transitionIndex;
        for (int rowIndex = 0; rowIndex < transitionRowCount; rowIndex++) {
            if (indexWithinRow < transitionRows[rowIndex].size()) {
                var stateAfter = new Arrival(transitionTables.width());
                transitionTables.apply(state, transitionRows[rowIndex], indexWithinRow, stateAfter);
                return new ReplayedStep(
                        transitionRows[rowIndex].event(indexWithinRow), stateAfter.state());
            }
            indexWithinRow -= transitionRows[rowIndex].size();
        }
        throw new IllegalStateException(
                "the state has no transition with index " + transitionIndex);
    }

    public List<int[]> initialStates() {
        return initialStates;
    }

    /// Returns the states of a path, preceded by those of the trace from which the search
    /// started.
    List<int[]> statesIncludingPrefix(StatePath path) {
        var stateConverter = new StateVectorCodec(transitionTables);
        var prefixStates = transitionTables.leadIn().map(Trace::states).orElse(List.of());
        return Stream.concat(
                        prefixStates.stream()
                                .limit(Math.max(0, prefixStates.size() - 1))
                                .map(stateConverter::encode),
                        path.states.stream())
                .toList();
    }

    /// Converts a path to model values, preceded by the trace from which the search started.
    public Trace toTrace(StatePath path) {
        var stateConverter = new StateVectorCodec(transitionTables);
        var prefixTrace =
                transitionTables
                        .leadIn()
                        .orElseGet(() ->
                                singleStateTrace(stateConverter.decode(path.states.getFirst())));
        var transitions = new ArrayList<>(prefixTrace.transitions());
        for (int i = 0; i < path.events.size(); i++) {
            var stateAfter = stateConverter.decode(path.states.get(i + 1));
            transitions.add(new Trace.Transition(path.events.get(i).step(), stateAfter));
        }
        return new Trace(prefixTrace.initial(), transitions);
    }

    /// Returns the verdict for a path that ends in a violation of the claim.
    public Verdict violationVerdict(Monitor claimMonitor, int claimIndex, StatePath path) {
        var trace = toTrace(path);
        var claimName = transitionTables.instance().model().claims().get(claimIndex).name();
        try {
            var violatedInstance =
                    claimMonitor.failure(claimIndex, path.secondToLastState(), path.lastState());
            return new Verdict.Violated(
                    claimName,
                    violatedInstance,
                    trace,
                    claimMonitor.specificationTrace(claimIndex, statesIncludingPrefix(path)));
        } catch (MistakeException e) {
            return new Verdict.Failed(e.mistake(), Optional.of(trace));
        }
    }

    private static Trace singleStateTrace(GlobalState state) {
        return new Trace(state, List.of());
    }
}
