package dev.ironwright.invariants.liveness;

import dev.ironwright.explorer.internal.graph.TarjanSccFinder;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;

/// Finds the strongly connected components that contain a fair infinite behaviour.
///
/// Strong fairness is handled as by Emerson and Lei: if an action is enabled in a component but
/// never taken, the states that enable it are removed and the rest is decomposed again. A
/// single state also counts as a component, because a behaviour may stutter forever. Not
/// thread-safe.
final class FairSccFinder {

    private static final int NO_COMPONENT = 0;

    private final SuccessorBuffer successorBuffer;
    private final FairnessConditions fairnessConditions;
    private final TarjanSccFinder sccFinder;
    private final FairnessCounts fairnessCounts = new FairnessCounts();
    private final int[] partitionByState;
    private final int[] fairComponentByState;
    private int lastPartitionId = NO_COMPONENT;
    private int lastFairComponentId = NO_COMPONENT;
    private final Deque<int[]> pendingPartitions = new ArrayDeque<>();

    FairSccFinder(
            SuccessorBuffer successorBuffer,
            FairnessConditions fairnessConditions,
            int stateCount) {
        this.successorBuffer = successorBuffer;
        this.fairnessConditions = fairnessConditions;
        partitionByState = new int[stateCount];
        fairComponentByState = new int[stateCount];
        sccFinder = new TarjanSccFinder(successorBuffer::forEachSuccessor, partitionByState);
    }

    /// Returns, for each state, the one-based number of its fair component, or 0 if it is in
    /// none.
    ///
    /// @param stateIndices the states that a behaviour must stay in
    /// @param acceptingStates the states of which a component must contain at least one
    int[] findFairComponents(int[] stateIndices, BitSet acceptingStates) {
        pendingPartitions.push(stateIndices);
        while (!pendingPartitions.isEmpty()) {
            var partition = pendingPartitions.pop();
            beginPartition(partition);
            sccFinder.visitComponents(
                    partition,
                    (memberStates, fromIndex, toIndex) ->
                            checkFairness(memberStates, fromIndex, toIndex, acceptingStates));
        }
        return fairComponentByState;
    }

    /// No other partition may be in progress, because its search could enter the unvisited states.
    private void beginPartition(int[] stateIndices) {
        lastPartitionId++;
        for (int stateIndex : stateIndices) {
            partitionByState[stateIndex] = lastPartitionId;
            sccFinder.markUnvisited(stateIndex);
        }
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
        if (starvesAlwaysEnabledStep || violatesStrongFairness) {
            Arrays.stream(memberStates, fromIndex, toIndex)
                    .forEach(stateIndex -> fairComponentByState[stateIndex] = NO_COMPONENT);
        }
        if (violatesStrongFairness && !starvesAlwaysEnabledStep) {
            splitWithoutStarvedConditions(memberStates, fromIndex, toIndex);
        }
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
                int targetIndex = successorBuffer.targetIndex(successorIndex);
                boolean staysInComponent =
                        targetIndex >= 0
                                && fairComponentByState[targetIndex] == lastFairComponentId;
                fairnessCounts.countStep(
                        fairnessConditions,
                        successorBuffer.fairnessEvent(successorIndex),
                        staysInComponent);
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
        pendingPartitions.push(remainingStates);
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
