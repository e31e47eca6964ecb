package dev.ironwright.invariants.liveness;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.rows.Event;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Component;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;

/// Heuristically selects the reachable state that is closest to an unreachable goal.
///
/// It prefers states in which the variables that the goal reads have values first seen late in
/// the search. Ties are broken by the relevance and variety of the actions taken, then by
/// fewest faults and fewest enabled steps.
final class ClosestToGoalFinder {

    private static final Comparator<ClosenessRank> CLOSEST_FIRST =
            Comparator.comparingInt(ClosenessRank::progressScore)
                    .reversed()
                    .thenComparingInt(ClosenessRank::goalDistance)
                    .thenComparing(
                            Comparator.comparingInt(ClosenessRank::distinctActionCount).reversed())
                    .thenComparingInt(ClosenessRank::faultCount)
                    .thenComparingInt(ClosenessRank::outDegree)
                    .thenComparingInt(ClosenessRank::stateIndex);

    private final StateGraph stateGraph;
    private final ClaimType goal;
    private final ActionRelevance actionRelevance;
    private final Map<Long, Integer> firstDepthByValue = new HashMap<>();

    /// For a shortest path to each state: the bit set of the actions taken, their least
    /// distance from the goal, and the number of faults.
    private final long[] takenActionMaskByState;

    private final int[] goalDistanceByState;
    private final int[] faultCountByState;

    /// The criteria by which states are ranked for closeness to a goal.
    ///
    /// @param progressScore the sum of the depths at which the values that the goal reads first
    ///   appeared
    /// @param outDegree the number of outgoing transitions
    private record ClosenessRank(
            int progressScore,
            int goalDistance,
            int distinctActionCount,
            int faultCount,
            int outDegree,
            int stateIndex) {}

    ClosestToGoalFinder(StateGraph stateGraph, ClaimType goal, ActionRelevance actionRelevance) {
        this.stateGraph = stateGraph;
        this.goal = goal;
        this.actionRelevance = actionRelevance;
        takenActionMaskByState = new long[stateGraph.size()];
        goalDistanceByState = new int[stateGraph.size()];
        faultCountByState = new int[stateGraph.size()];
    }

    /// Returns the index of the closest state.
    ///
    /// @throws LivenessLimits.LimitReachedException if a limit is reached
    int closestStateIndex() {
        var successorBuffer = new SuccessorBuffer(stateGraph);
        return IntStream.range(0, stateGraph.size())
                .mapToObj(stateIndex -> rankState(stateIndex, successorBuffer))
                .min(CLOSEST_FIRST)
                .map(ClosenessRank::stateIndex)
                .orElseThrow();
    }

    /// Scores how close a state is to the goal. States must be scored in breadth-first order,
    /// because each call also records statistics about the paths to the state's successors.
    private ClosenessRank rankState(int stateIndex, SuccessorBuffer successorBuffer) {
        if (stateGraph.parentIndex(stateIndex) < 0) {
            goalDistanceByState[stateIndex] = Integer.MAX_VALUE;
        }
        int successorCount = successorBuffer.loadSuccessors(stateIndex);
        int outDegree = 0;
        for (int successorIndex = 0; successorIndex < successorCount; successorIndex++) {
            int targetIndex = successorBuffer.targetIndex(successorIndex);
            outDegree += targetIndex < 0 ? 0 : 1;
            if (targetIndex > stateIndex
                    && stateGraph.parentIndex(targetIndex) == stateIndex
                    && takenActionMaskByState[targetIndex] == 0) {
                recordTreeEdge(stateIndex, targetIndex, successorBuffer.event(successorIndex));
            }
        }
        return new ClosenessRank(
                progressScore(successorBuffer.loadedState(), stateGraph.depth(stateIndex)),
                goalDistanceByState[stateIndex],
                Long.bitCount(takenActionMaskByState[stateIndex]),
                faultCountByState[stateIndex],
                outDegree,
                stateIndex);
    }

    private void recordTreeEdge(int sourceIndex, int targetIndex, Event event) {
        takenActionMaskByState[targetIndex] = takenActionMaskByState[sourceIndex];
        goalDistanceByState[targetIndex] = goalDistanceByState[sourceIndex];
        faultCountByState[targetIndex] = faultCountByState[sourceIndex];
        if (event.action() >= 0) {
            takenActionMaskByState[targetIndex] |= 1L << event.action();
            goalDistanceByState[targetIndex] =
                    Math.min(
                            goalDistanceByState[sourceIndex],
                            actionRelevance.distanceOf(event.action()));
        } else if (!(event.step() instanceof Step.Tick)) {
            faultCountByState[targetIndex]++;
        }
    }

    private int progressScore(int[] state, int depth) {
        return goal.components().stream().mapToInt(it -> progressScore(it, state, depth)).sum();
    }

    private int progressScore(Component component, int[] state, int depth) {
        var transitionTables = stateGraph.transitionTables();
        return switch (component) {
            case Component.Hosts(var roleClass) ->
                    hostIndicesOfRole(transitionTables, roleClass)
                            .map(hostIndex -> firstSeenDepth(hostIndex, state, depth))
                            .max()
                            .orElse(0);
            case Component.AllHosts(var roleClass) ->
                    hostIndicesOfRole(transitionTables, roleClass)
                            .map(hostIndex -> firstSeenDepth(hostIndex, state, depth))
                            .sum();
            case Component.SharedVariables _ ->
                    firstSeenDepth(transitionTables.sharedSlot(), state, depth);
            case Component.GhostVariables _ ->
                    firstSeenDepth(transitionTables.ghostSlot(), state, depth);
            case Component.OfState _, Component.TheBounds _, Component.Values _ -> 0;
        };
    }

    private static IntStream hostIndicesOfRole(Tables transitionTables, Class<?> roleClass) {
        return IntStream.range(0, transitionTables.hosts())
                .filter(hostIndex ->
                        transitionTables.instance().role(hostIndex).state() == roleClass);
    }

    private int firstSeenDepth(int slot, int[] state, int depth) {
        return firstDepthByValue.computeIfAbsent(
                (long) slot << Integer.SIZE | state[slot], _ -> depth);
    }
}
