package dev.ironwright.invariants.liveness;

import dev.ironwright.explorer.Lasso;
import dev.ironwright.protocols.Fairness;

import java.util.List;
import java.util.Optional;

/// Searches for a liveness counterexample: a path from an initial state to a fair cycle.
final class LassoSearch {

    private final StateGraph stateGraph;
    private final SuccessorBuffer successorBuffer;
    private final FairnessConditions fairnessConditions;

    /// @param fairnessAssumptions the fairness assumptions
    LassoSearch(StateGraph stateGraph, List<Fairness> fairnessAssumptions) {
        this.stateGraph = stateGraph;
        successorBuffer = new SuccessorBuffer(stateGraph);
        fairnessConditions = new FairnessConditions(fairnessAssumptions);
    }

    /// A liveness counterexample and the index of the state in which its cycle begins.
    record FoundLasso(Lasso lasso, int cycleStartIndex) {}

    /// Returns a counterexample with a shortest stem, if there is one.
    ///
    /// @throws LivenessLimits.LimitReachedException if a limit is reached
    Optional<FoundLasso> findLasso(ViolationPattern violationPattern) {
        if (violationPattern.triggerStates().isEmpty()) {
            return Optional.empty();
        }
        var violationRegion = new ViolationRegion(stateGraph, successorBuffer, violationPattern);
        var regionStates = violationRegion.orderedStates();
        var fairComponentByState =
                new FairSccFinder(successorBuffer, fairnessConditions, stateGraph.size())
                        .findFairComponents(regionStates, violationPattern.acceptingStates());
        for (int stateIndex : regionStates) {
            if (fairComponentByState[stateIndex] != 0) {
                stateGraph.requirePaths();
                var cycle =
                        new FairCycleBuilder(
                                        successorBuffer,
                                        fairnessConditions,
                                        fairComponentByState,
                                        violationPattern.acceptingStates())
                                .fairCycleThrough(stateIndex);
                var lasso =
                        new LassoTraceBuilder(stateGraph, successorBuffer, fairnessConditions)
                                .buildLasso(violationRegion.pathTo(stateIndex), cycle);
                return Optional.of(new FoundLasso(lasso, stateIndex));
            }
        }
        return Optional.empty();
    }
}
