package dev.ironwright.invariants.liveness;

import com.google.common.collect.Sets;

import dev.ironwright.explorer.internal.graph.TarjanSccFinder;
import dev.ironwright.protocols.Packet;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.IntConsumer;

/// Finds the strongly connected components that contain a fair infinite behaviour.
///
/// Strong fairness is handled as by Emerson and Lei: if an action is enabled in a component but
/// never taken, the states that enable it are removed and the rest is decomposed again. For
/// [FairLoss], the edges that lose the last copy of a packet are removed if the component never
/// receives it. A single state also counts as a component, because a behaviour may stutter
/// forever. Not thread-safe.
final class FairSccFinder {

    private static final int NO_COMPONENT = 0;

    private final SuccessorBuffer successorBuffer;
    private final FairnessConditions fairnessConditions;
    private final FairLoss fairLoss;
    private final TarjanSccFinder sccFinder;
    private final FairnessCounts fairnessCounts = new FairnessCounts();
    private final int[] partitionByState;
    private final int[] fairComponentByState;
    private int lastPartitionId = NO_COMPONENT;
    private int lastFairComponentId = NO_COMPONENT;
    private final Deque<Partition> pendingPartitions = new ArrayDeque<>();
    private final Map<Integer, Set<Packet<?>>> keptPacketsByComponent = new HashMap<>();

    /// The [Partition#keptPackets] of the partition that is being decomposed.
    private Set<Packet<?>> keptPackets = Set.of();

    /// @param keptPackets the packets whose last copy no edge of the partition may lose
    @SuppressWarnings("ArrayRecordComponent")
    private record Partition(int[] stateIndices, Set<Packet<?>> keptPackets) {}

    FairSccFinder(
            SuccessorBuffer successorBuffer,
            FairnessConditions fairnessConditions,
            FairLoss fairLoss,
            int stateCount) {
        this.successorBuffer = successorBuffer;
        this.fairnessConditions = fairnessConditions;
        this.fairLoss = fairLoss;
        partitionByState = new int[stateCount];
        fairComponentByState = new int[stateCount];
        sccFinder = new TarjanSccFinder(this::forEachSuccessor, partitionByState);
    }

    /// Returns, for each state, the one-based number of its fair component, or 0 if it is in
    /// none.
    ///
    /// @param stateIndices the states that a behaviour must stay in
    /// @param acceptingStates the states of which a component must contain at least one
    int[] findFairComponents(int[] stateIndices, BitSet acceptingStates) {
        pendingPartitions.push(new Partition(stateIndices, Set.of()));
        while (!pendingPartitions.isEmpty()) {
            var partition = pendingPartitions.pop();
            beginPartition(partition);
            sccFinder.visitComponents(
                    partition.stateIndices,
                    (memberStates, fromIndex, toIndex) ->
                            checkFairness(memberStates, fromIndex, toIndex, acceptingStates));
        }
        return fairComponentByState;
    }

    /// Returns the packets whose last copy no cycle of a fair component may lose.
    Set<Packet<?>> keptPacketsOf(int componentId) {
        return keptPacketsByComponent.getOrDefault(componentId, Set.of());
    }

    /// No other partition may be in progress, because its search could enter the unvisited states.
    private void beginPartition(Partition partition) {
        lastPartitionId++;
        keptPackets = partition.keptPackets;
        for (int stateIndex : partition.stateIndices) {
            partitionByState[stateIndex] = lastPartitionId;
            sccFinder.markUnvisited(stateIndex);
        }
    }

    private void forEachSuccessor(int stateIndex, IntConsumer consumer) {
        int successorCount = successorBuffer.loadSuccessors(stateIndex);
        for (int i = 0; i < successorCount; i++) {
            if (!isRemoved(i)) {
                consumer.accept(successorBuffer.targetIndex(i));
            }
        }
    }

    private boolean isRemoved(int successorIndex) {
        return !keptPackets.isEmpty()
                && fairLoss.losesAnyOf(
                        keptPackets,
                        successorBuffer.fairnessEvent(successorIndex).step(),
                        successorBuffer.loadedState());
    }

    private boolean staysInComponent(int successorIndex) {
        int targetIndex = successorBuffer.targetIndex(successorIndex);
        return targetIndex >= 0
                && fairComponentByState[targetIndex] == lastFairComponentId
                && !isRemoved(successorIndex);
    }

    private void checkFairness(
            int[] memberStates, int fromIndex, int toIndex, BitSet acceptingStates) {
        if (!containsAcceptingState(memberStates, fromIndex, toIndex, acceptingStates)) {
            return;
        }
        lastFairComponentId++;
        for (int i = fromIndex; i < toIndex; i++) {
            fairComponentByState[memberStates[i]] = lastFairComponentId;
        }
        countEnabledConditions(memberStates, fromIndex, toIndex);
        boolean violatesStrongFairness = false;
        boolean starvesAlwaysEnabledStep = false;
        for (int i = 0; i < fairnessCounts.enabledConditionCount(); i++) {
            int conditionId = fairnessCounts.enabledConditionAt(i);
            if (!fairnessCounts.isTaken(conditionId)) {
                starvesAlwaysEnabledStep |= fairnessCounts.isAlwaysEnabled(conditionId);
                violatesStrongFairness |= fairnessConditions.get(conditionId).isStrong();
            }
        }
        if (!starvesAlwaysEnabledStep) {
            if (violatesStrongFairness) {
                splitWithoutStarvedConditions(memberStates, fromIndex, toIndex);
            } else if (!splitWithoutUnfairLosses(memberStates, fromIndex, toIndex)) {
                if (!keptPackets.isEmpty()) {
                    keptPacketsByComponent.put(lastFairComponentId, keptPackets);
                }
                return;
            }
        }
        Arrays.stream(memberStates, fromIndex, toIndex)
                .forEach(stateIndex -> fairComponentByState[stateIndex] = NO_COMPONENT);
    }

    /// Returns false if the component has no unfair loss.
    private boolean splitWithoutUnfairLosses(int[] memberStates, int fromIndex, int toIndex) {
        if (!fairLoss.applies()) {
            return false;
        }
        var tally = fairLoss.newTally();
        for (int i = fromIndex; i < toIndex; i++) {
            int successorCount = successorBuffer.loadSuccessors(memberStates[i]);
            for (int successorIndex = 0; successorIndex < successorCount; successorIndex++) {
                if (staysInComponent(successorIndex)) {
                    tally.add(
                            successorBuffer.fairnessEvent(successorIndex).step(),
                            successorBuffer.loadedState());
                }
            }
        }
        var neverReceived = tally.neverReceived();
        if (neverReceived.isEmpty()) {
            return false;
        }
        pendingPartitions.push(
                new Partition(
                        Arrays.copyOfRange(memberStates, fromIndex, toIndex),
                        Sets.union(keptPackets, neverReceived).immutableCopy()));
        return true;
    }

    private static boolean containsAcceptingState(
            int[] memberStates, int fromIndex, int toIndex, BitSet acceptingStates) {
        for (int i = fromIndex; i < toIndex; i++) {
            if (acceptingStates.get(memberStates[i])) {
                return true;
            }
        }
        return false;
    }

    private void countEnabledConditions(int[] memberStates, int fromIndex, int toIndex) {
        fairnessCounts.clear();
        for (int i = fromIndex; i < toIndex; i++) {
            fairnessCounts.beginNextState();
            int successorCount = successorBuffer.loadSuccessors(memberStates[i]);
            for (int successorIndex = 0; successorIndex < successorCount; successorIndex++) {
                fairnessCounts.countStep(
                        fairnessConditions,
                        successorBuffer.fairnessEvent(successorIndex),
                        staysInComponent(successorIndex));
            }
        }
    }

    private void splitWithoutStarvedConditions(int[] memberStates, int fromIndex, int toIndex) {
        var starvedConditions = new BitSet();
        for (int i = 0; i < fairnessCounts.enabledConditionCount(); i++) {
            int conditionId = fairnessCounts.enabledConditionAt(i);
            if (!fairnessCounts.isTaken(conditionId)
                    && fairnessConditions.get(conditionId).isStrong()) {
                starvedConditions.set(conditionId);
            }
        }
        var remainingStates =
                Arrays.stream(memberStates, fromIndex, toIndex)
                        .filter(stateIndex -> !enablesAnyCondition(stateIndex, starvedConditions))
                        .toArray();
        pendingPartitions.push(new Partition(remainingStates, keptPackets));
    }

    private boolean enablesAnyCondition(int stateIndex, BitSet conditionIds) {
        int successorCount = successorBuffer.loadSuccessors(stateIndex);
        for (int successorIndex = 0; successorIndex < successorCount; successorIndex++) {
            for (int conditionId :
                    fairnessConditions.enabledIdsOf(
                            successorBuffer.fairnessEvent(successorIndex))) {
                if (conditionIds.get(conditionId)) {
                    return true;
                }
            }
        }
        return false;
    }
}
