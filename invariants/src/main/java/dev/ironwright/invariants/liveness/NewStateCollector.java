package dev.ironwright.invariants.liveness;

import dev.ironwright.explorer.direct.StateTransitions;
import dev.ironwright.explorer.search.Monitor;
import dev.ironwright.explorer.tables.Arrival;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// Collects the successors of a range of states that are not yet in the state graph. Each
/// instance is used by one thread, while the graph is not being modified.
final class NewStateCollector {

    private final StateGraph stateGraph;
    private final Monitor constraintMonitor;
    private final FingerprintIndexTable seenFingerprints = new FingerprintIndexTable();
    private final List<DiscoveredState> discoveredStates = new ArrayList<>();

    /// A newly discovered state and its fingerprint.
    ///
    /// @param parentIndex the index of the state from which it was first reached
    @SuppressWarnings("ArrayRecordComponent")
    record DiscoveredState(long fingerprint, int[] state, int parentIndex) {}

    /// @param constraintMonitor evaluates the state constraints
    NewStateCollector(StateGraph stateGraph, Monitor constraintMonitor) {
        this.stateGraph = stateGraph;
        this.constraintMonitor = constraintMonitor;
    }

    /// Expands the states with indices from `fromIndex` (inclusive) to `toIndex` (exclusive).
    NewStateCollector expandRange(int fromIndex, int toIndex, StateTransitions transitions) {
        var transitionTables = stateGraph.transitionTables();

        var state = new int[transitionTables.width()];
        var successor = new Arrival(transitionTables.width());
        for (int sourceIndex = fromIndex; sourceIndex < toIndex; sourceIndex++) {
            stateGraph.loadState(sourceIndex, state);
            addSuccessors(sourceIndex, transitions.load(state), transitions, successor);
        }
        return this;
    }

    private void addSuccessors(
            int sourceIndex, int count, StateTransitions transitions, Arrival successor) {
        long sourceFingerprint = stateGraph.fingerprint(sourceIndex);
        for (int transitionIndex = 0; transitionIndex < count; transitionIndex++) {
            long fingerprint = sourceFingerprint + transitions.fingerprintDelta(transitionIndex);
            if (stateGraph.indexOfFingerprint(fingerprint) == FingerprintIndexTable.ABSENT_INDEX
                    && seenFingerprints.indexOf(fingerprint)
                            == FingerprintIndexTable.ABSENT_INDEX) {
                transitions.apply(transitionIndex, successor);
                if (constraintMonitor.admits(successor)) {
                    seenFingerprints.add(fingerprint);
                    var stateCopy = Arrays.copyOf(successor.state(), successor.state().length);
                    discoveredStates.add(new DiscoveredState(fingerprint, stateCopy, sourceIndex));
                } else {
                    stateGraph
                            .truncations()
                            .recordPrunedState(fingerprint, successor, constraintMonitor);
                }
            }
        }
    }

    List<DiscoveredState> discoveredStates() {
        return discoveredStates;
    }
}
