package dev.ironwright.explorer.partialorder;

import dev.ironwright.explorer.partialorder.ConflictAnalysis.StepConflicts;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.stream.IntStream;

/// Computes a stubborn set: a subset of steps that is sufficient to explore from a state
/// (Valmari, LNCS 483).
///
/// The set is the closure of one seed step. An enabled step adds all steps that conflict with
/// it, and a disabled step adds a necessary enabling set. Steps outside the set therefore
/// commute with its enabled steps and cannot disable them.
final class StubbornSet {

    private final LocalGraph localGraph;
    private final DependencyCache dependencyCache;
    private final StepVisibility visibility;
    private final EnabledStepIndex currentState;
    private final BitSet[] memberStepsByHost;
    private final BitSet[] packetLossesByHost;
    private final ArrayDeque<Integer> pendingSteps = new ArrayDeque<>();

    StubbornSet(PartialOrderReducer.AnalysisSnapshot snapshot, EnabledStepIndex currentState) {
        localGraph = snapshot.localGraph();
        dependencyCache = snapshot.dependencyCache();
        visibility = snapshot.visibility();
        this.currentState = currentState;
        memberStepsByHost = newBitSetPerHost(localGraph.hosts());
        packetLossesByHost = newBitSetPerHost(localGraph.hosts());
    }

    static BitSet[] newBitSetPerHost(int hostCount) {
        return IntStream.range(0, hostCount).mapToObj(_ -> new BitSet()).toArray(BitSet[]::new);
    }

    /// Computes the closure of one seed: an element, or the loss of its packet if `isPacketLoss` is
    /// true.
    void computeFromSeed(int hostIndex, int stepIndex, boolean isPacketLoss) {
        Arrays.stream(memberStepsByHost).forEach(BitSet::clear);
        Arrays.stream(packetLossesByHost).forEach(BitSet::clear);
        if (isPacketLoss) {
            packetLossesByHost[hostIndex].set(stepIndex);
        }
        addStep(hostIndex, stepIndex);
        while (!pendingSteps.isEmpty()) {
            int encodedStep = pendingSteps.removeLast();
            addDependencies(encodedStep % localGraph.hosts(), encodedStep / localGraph.hosts());
        }
    }

    private void addStep(int hostIndex, int stepIndex) {
        if (!memberStepsByHost[hostIndex].get(stepIndex)) {
            memberStepsByHost[hostIndex].set(stepIndex);
            pendingSteps.add(stepIndex * localGraph.hosts() + hostIndex);
        }
    }

    private void addSteps(int hostIndex, BitSet stepIndexes) {
        for (int stepIndex = stepIndexes.nextSetBit(0);
                stepIndex >= 0;
                stepIndex = stepIndexes.nextSetBit(stepIndex + 1)) {
            addStep(hostIndex, stepIndex);
        }
    }

    private void addDependencies(int hostIndex, int stepIndex) {
        if (currentState.enabledStepsOf(hostIndex).get(stepIndex)) {
            addConflicts(hostIndex, stepIndex);
        } else if (currentState.isInputAvailable(hostIndex, stepIndex)) {
            addSteps(hostIndex, necessaryEnablingSet(hostIndex, stepIndex));
        } else {
            addDeliveryEnablers(hostIndex, stepIndex);
        }
    }

    private void addConflicts(int hostIndex, int stepIndex) {
        var stepConflicts = conflictsOf(hostIndex, stepIndex);
        addSteps(hostIndex, stepConflicts.conflictingSteps());
        if (stepConflicts.observedByGhost()) {
            for (int otherHostIndex = 0; otherHostIndex < localGraph.hosts(); otherHostIndex++) {
                addSteps(
                        otherHostIndex,
                        localGraph
                                .hostGraph(otherHostIndex)
                                .eventuallyObservedSteps(currentState.stateIdOf(otherHostIndex)));
            }
        }
        addPacketLoss(hostIndex, stepIndex);
    }

    /// If the step delivers a packet on a lossy network, adds the loss of that packet to the
    /// stubborn set, because the loss conflicts with the delivery.
    private void addPacketLoss(int hostIndex, int stepIndex) {
        if (localGraph.network().loses()
                && localGraph.deliveredPacketId(hostIndex, stepIndex) >= 0) {
            packetLossesByHost[hostIndex].set(stepIndex);
        }
    }

    /// Adds to the stubborn set a necessary enabling set for a step whose packet cannot be
    /// delivered yet. Chooses either the steps that make the packet available, or the steps
    /// that make the receiver ready to accept it.
    private void addDeliveryEnablers(int hostIndex, int stepIndex) {
        int packetId = localGraph.deliveredPacketId(hostIndex, stepIndex);
        int senderIndex = localGraph.senderIndex(packetId);
        boolean receiverAccepts =
                localGraph
                        .hostGraph(hostIndex)
                        .effectiveStepsIn(currentState.stateIdOf(hostIndex))
                        .get(stepIndex);
        int headPacketId = currentState.headPacketId(senderIndex, hostIndex);
        if (localGraph.network().ordered() && headPacketId >= 0) {
            int headDeliveryStep = localGraph.deliveryStepOf(headPacketId);
            if (receiverAccepts
                    || !memberStepsByHost[hostIndex].get(headDeliveryStep)
                            && countMissingSteps(
                                            hostIndex, necessaryEnablingSet(hostIndex, stepIndex))
                                    > 0) {
                addStep(hostIndex, headDeliveryStep);
                addPacketLoss(hostIndex, headDeliveryStep);
            } else {
                addSteps(hostIndex, necessaryEnablingSet(hostIndex, stepIndex));
            }
            return;
        }
        var sendingSteps =
                dependencyCache.stepsLeadingToSend(
                        senderIndex, currentState.stateIdOf(senderIndex), packetId);
        if (receiverAccepts
                || countMissingSteps(senderIndex, sendingSteps)
                        <= countMissingSteps(
                                hostIndex, necessaryEnablingSet(hostIndex, stepIndex))) {
            addSteps(senderIndex, sendingSteps);
        } else {
            addSteps(hostIndex, necessaryEnablingSet(hostIndex, stepIndex));
        }
    }

    /// Returns how many of the given steps of a host are not yet in the stubborn set.
    private int countMissingSteps(int hostIndex, BitSet stepIndexes) {
        int missingCount = 0;
        for (int stepIndex = stepIndexes.nextSetBit(0);
                stepIndex >= 0;
                stepIndex = stepIndexes.nextSetBit(stepIndex + 1)) {
            missingCount += memberStepsByHost[hostIndex].get(stepIndex) ? 0 : 1;
        }
        return missingCount;
    }

    private BitSet necessaryEnablingSet(int hostIndex, int stepIndex) {
        return dependencyCache.necessaryEnablingSet(
                hostIndex, currentState.stateIdOf(hostIndex), stepIndex);
    }

    private StepConflicts conflictsOf(int hostIndex, int stepIndex) {
        return dependencyCache.conflictsOf(hostIndex, currentState.stateIdOf(hostIndex), stepIndex);
    }

    /// Returns the number of enabled steps and packet losses in the set.
    int enabledMemberCount() {
        int memberCount = 0;
        for (int hostIndex = 0; hostIndex < memberStepsByHost.length; hostIndex++) {
            memberCount += packetLossesByHost[hostIndex].cardinality();
            var enabledSteps = currentState.enabledStepsOf(hostIndex);
            for (int stepIndex = enabledSteps.nextSetBit(0);
                    stepIndex >= 0;
                    stepIndex = enabledSteps.nextSetBit(stepIndex + 1)) {
                memberCount += memberStepsByHost[hostIndex].get(stepIndex) ? 1 : 0;
            }
        }
        return memberCount;
    }

    /// Returns true if exploring only this set preserves the verdict. All of its enabled steps
    /// must be invisible to step claims, and one must be invisible to state claims and
    /// irreversible, so that no pruned step is postponed forever.
    boolean preservesVerdict() {
        boolean hasInvisibleProgressStep = false;
        for (int hostIndex = 0; hostIndex < memberStepsByHost.length; hostIndex++) {
            var enabledSteps = currentState.enabledStepsOf(hostIndex);
            for (int stepIndex = enabledSteps.nextSetBit(0);
                    stepIndex >= 0;
                    stepIndex = enabledSteps.nextSetBit(stepIndex + 1)) {
                if (memberStepsByHost[hostIndex].get(stepIndex)) {
                    var stepConflicts = conflictsOf(hostIndex, stepIndex);
                    if (!stepConflicts.invisibleToStepClaims()) {
                        return false;
                    }
                    hasInvisibleProgressStep |=
                            stepConflicts.invisibleToStateClaims()
                                    && isIrreversible(hostIndex, stepIndex);
                }
            }
            var hostLosses = packetLossesByHost[hostIndex];
            for (int stepIndex = hostLosses.nextSetBit(0);
                    stepIndex >= 0;
                    stepIndex = hostLosses.nextSetBit(stepIndex + 1)) {
                int packetId = localGraph.deliveredPacketId(hostIndex, stepIndex);
                if (!visibility.isLossInvisibleToSteps(packetId)) {
                    return false;
                }
                hasInvisibleProgressStep |= visibility.isLossInvisibleToStates(packetId);
            }
        }
        return hasInvisibleProgressStep;
    }

    /// Returns true if the step has an irreversible outcome, meaning that such outcomes alone
    /// cannot form a cycle. There are three kinds: the host leaves a strongly connected
    /// component of its state graph; it consumes a packet without sending one; or it adds a
    /// new packet to a network that never removes packets.
    private boolean isIrreversible(int hostIndex, int stepIndex) {
        var hostGraph = localGraph.hostGraph(hostIndex);
        int hostStateId = currentState.stateIdOf(hostIndex);
        boolean consumesPacket =
                localGraph.network().consumes()
                        && localGraph.deliveredPacketId(hostIndex, stepIndex) >= 0;
        return hostGraph.outcomesOf(hostStateId, stepIndex).transitions().stream()
                .anyMatch(transition ->
                        hostGraph.leavesScc(hostStateId, transition.nextStateId())
                                || consumesPacket && transition.sentPacketIds().isEmpty()
                                || !localGraph.network().consumes() && sendsNewPacket(transition));
    }

    /// Returns true if a move sends a new packet: one that is not in flight already, and is
    /// not discarded because its receiver will always ignore it.
    private boolean sendsNewPacket(LocalStepOutcomes.LocalTransition transition) {
        return transition.sentPacketIds().stream().anyMatch(this::isNewPacket);
    }

    private boolean isNewPacket(int packetId) {
        int receiverIndex = localGraph.receiverIndex(packetId);
        int stepIndex = localGraph.deliveryStepOf(packetId);
        return !currentState.isInputAvailable(receiverIndex, stepIndex)
                && localGraph
                        .hostGraph(receiverIndex)
                        .eventuallyEnabledSteps(currentState.stateIdOf(receiverIndex))
                        .get(stepIndex);
    }

    void copyTo(BitSet[] targetSteps, BitSet[] targetPacketLosses) {
        for (int hostIndex = 0; hostIndex < memberStepsByHost.length; hostIndex++) {
            targetSteps[hostIndex].clear();
            targetSteps[hostIndex].or(memberStepsByHost[hostIndex]);
            targetPacketLosses[hostIndex].clear();
            targetPacketLosses[hostIndex].or(packetLossesByHost[hostIndex]);
        }
    }
}
