package dev.ironwright.invariants.liveness;

import dev.ironwright.explorer.Lasso;
import dev.ironwright.protocols.Fairness;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// Searches for a liveness counterexample: a path from an initial state to a fair cycle.
final class LassoSearch {

    private final StateGraph stateGraph;
    private final SuccessorBuffer successorBuffer;
    private final FairnessConditions fairnessConditions;
    private final FairLoss fairLoss;
    private final CycleAssumptions assumptions;

    /// @param fairnessAssumptions the fairness assumptions
    LassoSearch(StateGraph stateGraph, List<Fairness> fairnessAssumptions) {
        this(stateGraph, fairnessAssumptions, CycleAssumptions.NONE);
    }

    LassoSearch(
            StateGraph stateGraph,
            List<Fairness> fairnessAssumptions,
            CycleAssumptions assumptions) {
        this.stateGraph = stateGraph;
        this.assumptions = assumptions;
        successorBuffer = new SuccessorBuffer(stateGraph);
        fairnessConditions =
                new FairnessConditions(fairnessAssumptions, assumptions.fairnessLimit());
        fairLoss =
                new FairLoss(
                        stateGraph.transitionTables(),
                        fairnessAssumptions,
                        assumptions.fairnessLimit());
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
        var finder = newFinder();
        var fairComponentByState = fairComponentsIn(finder, regionStates, violationPattern);
        for (int stateIndex : regionStates) {
            if (fairComponentByState[stateIndex] != 0) {
                stateGraph.requirePaths();
                var cycle =
                        new FairCycleBuilder(
                                        successorBuffer,
                                        fairnessConditions,
                                        fairLoss,
                                        finder.keptPacketsOf(fairComponentByState[stateIndex]),
                                        fairComponentByState,
                                        violationPattern.acceptingStates())
                                .fairCycleThrough(stateIndex);
                var lasso =
                        new LassoTraceBuilder(stateGraph, successorBuffer, fairnessConditions)
                                .buildLasso(violationRegion.pathTo(stateIndex), cycle, fairLoss);
                return Optional.of(new FoundLasso(lasso, stateIndex));
            }
        }
        return Optional.empty();
    }

    /// Returns true if there is a lasso, for which the graph needs no paths.
    ///
    /// @throws LivenessLimits.LimitReachedException if a limit is reached
    boolean hasLasso(ViolationPattern pattern) {
        var region = new ViolationRegion(stateGraph, successorBuffer, pattern);
        return Arrays.stream(fairComponentsIn(newFinder(), region.orderedStates(), pattern))
                .anyMatch(component -> component != 0);
    }

    private FairSccFinder newFinder() {
        return new FairSccFinder(successorBuffer, fairnessConditions, fairLoss, stateGraph.size());
    }

    private int[] fairComponentsIn(
            FairSccFinder finder, int[] regionStates, ViolationPattern pattern) {
        var cycleStates =
                assumptions.equals(CycleAssumptions.NONE)
                        ? regionStates
                        : Arrays.stream(regionStates).filter(assumptions.holdIn()).toArray();
        return finder.findFairComponents(cycleStates, pattern.acceptingStates());
    }
}
