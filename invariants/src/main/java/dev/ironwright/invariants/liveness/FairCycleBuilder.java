package dev.ironwright.invariants.liveness;

import dev.ironwright.protocols.Packet;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Constructs a short fair cycle within a fair strongly connected component.
///
/// The cycle is extended greedily to the nearest step or state that satisfies an unmet fairness
/// condition, until all are met. Not thread-safe.
final class FairCycleBuilder {

    private final SuccessorBuffer successorBuffer;
    private final FairnessConditions fairnessConditions;
    private final FairLoss fairLoss;
    private final Set<Packet<?>> keptPackets;
    private final int[] fairComponentByState;
    private final BitSet acceptingStates;

    /// @param keptPackets the packets whose last copy the cycle must not lose
    /// @param fairComponentByState the fair component of each state
    FairCycleBuilder(
            SuccessorBuffer successorBuffer,
            FairnessConditions fairnessConditions,
            FairLoss fairLoss,
            Set<Packet<?>> keptPackets,
            int[] fairComponentByState,
            BitSet acceptingStates) {
        this.successorBuffer = successorBuffer;
        this.fairnessConditions = fairnessConditions;
        this.fairLoss = fairLoss;
        this.keptPackets = keptPackets;
        this.fairComponentByState = fairComponentByState;
        this.acceptingStates = acceptingStates;
    }

    /// The fairness conditions that a cycle must still satisfy, the packets that it must still
    /// receive, and whether it must still visit a violating state.
    private record CycleRequirements(
            BitSet unmetConditionIds, Set<Packet<?>> awaitedPackets, boolean needsAcceptingState) {

        boolean areAllSatisfied() {
            return unmetConditionIds.isEmpty() && awaitedPackets.isEmpty() && !needsAcceptingState;
        }
    }

    /// Returns a fair cycle through a state. It is empty if stuttering there forever is fair.
    List<StateGraphEdge> fairCycleThrough(int stateIndex) {
        var requiredConditions = new BitSet();
        var requiredPackets = new HashSet<Packet<?>>();
        while (true) {
            var cycle = buildCycle(stateIndex, requiredConditions, requiredPackets);
            var unmetConditions = violatedConditions(stateIndex, cycle);
            var neverReceived = fairLoss.tallyOf(cycle, successorBuffer.graph()).neverReceived();
            if (unmetConditions.isEmpty() && neverReceived.isEmpty()) {
                return cycle;
            }
            requiredConditions.or(unmetConditions);
            requiredPackets.addAll(neverReceived);
        }
    }

    private List<StateGraphEdge> buildCycle(
            int stateIndex, BitSet requiredConditions, Set<Packet<?>> requiredPackets) {
        var cycle = new ArrayList<StateGraphEdge>();
        var requirements =
                new CycleRequirements(
                        (BitSet) requiredConditions.clone(),
                        requiredPackets,
                        !acceptingStates.get(stateIndex));
        requirements.unmetConditionIds.andNot(disabledWeakConditions(stateIndex));
        int currentStateIndex = stateIndex;
        while (!requirements.areAllSatisfied()) {
            for (var edge : pathToNextRequirement(currentStateIndex, requirements)) {
                cycle.add(edge);
                requirements = requirementsAfter(edge, requirements);
                currentStateIndex = edge.targetIndex();
            }
        }
        if (currentStateIndex != stateIndex) {
            cycle.addAll(shortestPath(currentStateIndex, edge -> edge.targetIndex() == stateIndex));
        }
        return cycle;
    }

    private CycleRequirements requirementsAfter(
            StateGraphEdge edge, CycleRequirements requirements) {
        var unmetConditions = (BitSet) requirements.unmetConditionIds.clone();
        for (int conditionId : fairnessConditions.conditionIdsOf(edge.event())) {
            unmetConditions.clear(conditionId);
        }
        unmetConditions.andNot(disabledWeakConditions(edge.targetIndex()));
        var awaitedPackets = new HashSet<>(requirements.awaitedPackets);
        FairLoss.receivedBy(edge.event().step()).ifPresent(awaitedPackets::remove);
        return new CycleRequirements(
                unmetConditions,
                awaitedPackets,
                requirements.needsAcceptingState && !acceptingStates.get(edge.targetIndex()));
    }

    private List<StateGraphEdge> pathToNextRequirement(
            int currentStateIndex, CycleRequirements requirements) {
        return shortestPath(
                currentStateIndex,
                edge -> !requirementsAfter(edge, requirements).equals(requirements));
    }

    /// A predicate that selects the last edge of a path search.
    @FunctionalInterface
    private interface TargetEdgePredicate {
        boolean isTargetEdge(StateGraphEdge edge);
    }

    /// Returns a shortest path from a state to an edge that satisfies `targetEdgePredicate`,
    /// including that edge. The path stays within the state's strongly connected component.
    private List<StateGraphEdge> shortestPath(
            int sourceIndex, TargetEdgePredicate targetEdgePredicate) {
        Map<Integer, StateGraphEdge> incomingEdges = new HashMap<>();
        var queue = new ArrayDeque<Integer>();
        queue.add(sourceIndex);
        while (!queue.isEmpty()) {
            int stateIndex = queue.remove();
            for (var edge : edgesWithinComponent(stateIndex)) {
                if (targetEdgePredicate.isTargetEdge(edge)) {
                    return pathEndingIn(edge, sourceIndex, incomingEdges);
                }
                if (edge.targetIndex() != sourceIndex
                        && incomingEdges.putIfAbsent(edge.targetIndex(), edge) == null) {
                    queue.add(edge.targetIndex());
                }
            }
        }
        throw new IllegalStateException("cannot complete a fair cycle from state " + sourceIndex);
    }

    private static List<StateGraphEdge> pathEndingIn(
            StateGraphEdge lastEdge, int sourceIndex, Map<Integer, StateGraphEdge> incomingEdges) {
        var path = new ArrayList<StateGraphEdge>();
        for (var edge = lastEdge; edge != null; edge = incomingEdges.get(edge.sourceIndex())) {
            path.addFirst(edge);
            if (edge.sourceIndex() == sourceIndex) {
                break;
            }
        }
        return path;
    }

    private List<StateGraphEdge> edgesWithinComponent(int stateIndex) {
        var edges = new ArrayList<StateGraphEdge>();
        int successorCount = successorBuffer.loadSuccessors(stateIndex);
        for (int successorIndex = 0; successorIndex < successorCount; successorIndex++) {
            int targetIndex = successorBuffer.targetIndex(successorIndex);
            if (targetIndex >= 0
                    && fairComponentByState[targetIndex] == fairComponentByState[stateIndex]
                    && !fairLoss.losesAnyOf(
                            keptPackets,
                            successorBuffer.fairnessEvent(successorIndex).step(),
                            successorBuffer.loadedState())) {
                edges.add(
                        new StateGraphEdge(
                                stateIndex, successorBuffer.event(successorIndex), targetIndex));
            }
        }
        return edges;
    }

    /// Returns the weak fairness conditions that are disabled in a state, and therefore
    /// satisfied by any cycle through it.
    private BitSet disabledWeakConditions(int stateIndex) {
        var disabledConditions = new BitSet();
        for (int conditionId = 0; conditionId < fairnessConditions.size(); conditionId++) {
            if (!fairnessConditions.get(conditionId).isStrong()) {
                disabledConditions.set(conditionId);
            }
        }
        disabledConditions.andNot(enabledConditions(stateIndex));
        return disabledConditions;
    }

    private BitSet enabledConditions(int stateIndex) {
        var enabledConditions = new BitSet();
        int successorCount = successorBuffer.loadSuccessors(stateIndex);
        for (int successorIndex = 0; successorIndex < successorCount; successorIndex++) {
            for (int conditionId :
                    fairnessConditions.enabledIdsOf(
                            successorBuffer.fairnessEvent(successorIndex))) {
                enabledConditions.set(conditionId);
            }
        }
        return enabledConditions;
    }

    /// Returns the fairness conditions that a cycle violates.
    private BitSet violatedConditions(int stateIndex, List<StateGraphEdge> cycle) {
        var alwaysEnabledConditions = enabledConditions(stateIndex);
        var everEnabledConditions = (BitSet) alwaysEnabledConditions.clone();
        var takenConditions = new BitSet();
        for (var edge : cycle) {
            var enabledConditions = enabledConditions(edge.targetIndex());
            alwaysEnabledConditions.and(enabledConditions);
            everEnabledConditions.or(enabledConditions);
            for (int conditionId : fairnessConditions.conditionIdsOf(edge.event())) {
                takenConditions.set(conditionId);
            }
        }
        var unmetConditions = new BitSet();
        everEnabledConditions.stream()
                .filter(conditionId -> !takenConditions.get(conditionId))
                .filter(conditionId ->
                        fairnessConditions.get(conditionId).isStrong()
                                || alwaysEnabledConditions.get(conditionId))
                .forEach(unmetConditions::set);
        return unmetConditions;
    }
}
