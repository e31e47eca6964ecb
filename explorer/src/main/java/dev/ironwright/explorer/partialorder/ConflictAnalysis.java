package dev.ironwright.explorer.partialorder;

import com.google.common.primitives.ImmutableIntArray;

import java.util.ArrayDeque;
import java.util.BitSet;

/// Computes the dependency relation for partial-order reduction: the steps of the same host
/// with which a step does not commute, now or later.
///
/// Two steps commute if each stays enabled after the other, and both orders produce the same
/// host state and packets. Postponing a step behind commuting steps therefore does not change
/// its effect.
final class ConflictAnalysis {

    private final LocalGraph localGraph;
    private final StepVisibility visibility;

    ConflictAnalysis(LocalGraph localGraph, StepVisibility visibility) {
        this.localGraph = localGraph;
        this.visibility = visibility;
    }

    /// The dependencies and visibility of one host step.
    ///
    /// @param conflictingSteps the steps of the same host that do not commute with it
    /// @param observedByGhost true if ghost variables may observe it
    /// @param invisibleToStateClaims true if it is invisible to state claims
    /// @param invisibleToStepClaims true if it is invisible to step claims
    record StepConflicts(
            BitSet conflictingSteps,
            boolean observedByGhost,
            boolean invisibleToStateClaims,
            boolean invisibleToStepClaims) {}

    /// Returns the conflicts of an element that is enabled in this host state.
    StepConflicts conflictsOf(int hostIndex, int hostStateId, int stepIndex) {
        return new ConflictSearch(hostIndex, stepIndex).collectConflictsFrom(hostStateId);
    }

    private final class ConflictSearch {
        private final int hostIndex;
        private final int stepIndex;
        private final HostStateGraph hostGraph;
        private final BitSet conflictingSteps = new BitSet();
        private boolean observedByGhost;
        private boolean invisibleToStateClaims = true;
        private boolean invisibleToStepClaims = true;

        ConflictSearch(int hostIndex, int stepIndex) {
            this.hostIndex = hostIndex;
            this.stepIndex = stepIndex;
            hostGraph = localGraph.hostGraph(hostIndex);
        }

        /// Collects the conflicts in all host states that are reachable through steps that
        /// commute with the element.
        StepConflicts collectConflictsFrom(int startStateId) {
            var visitedStateIds = new BitSet();
            var pendingStateIds = new ArrayDeque<Integer>();
            visitedStateIds.set(startStateId);
            pendingStateIds.add(startStateId);
            while (!pendingStateIds.isEmpty()) {
                int hostStateId = pendingStateIds.remove();
                recordVisibility(hostStateId);
                var enabledSteps = hostGraph.effectiveStepsIn(hostStateId);
                for (int otherStepIndex = enabledSteps.nextSetBit(0);
                        otherStepIndex >= 0;
                        otherStepIndex = enabledSteps.nextSetBit(otherStepIndex + 1)) {
                    if (otherStepIndex == stepIndex
                            || conflictingSteps.get(otherStepIndex)
                            || isQueuedBehindStep(otherStepIndex)) {
                        continue;
                    }
                    if (!stepsCommute(hostStateId, stepIndex, otherStepIndex)) {
                        conflictingSteps.set(otherStepIndex);
                        continue;
                    }
                    for (var transition :
                            hostGraph.outcomesOf(hostStateId, otherStepIndex).transitions()) {
                        if (!visitedStateIds.get(transition.nextStateId())) {
                            visitedStateIds.set(transition.nextStateId());
                            pendingStateIds.add(transition.nextStateId());
                        }
                    }
                }
            }
            return new StepConflicts(
                    conflictingSteps,
                    observedByGhost,
                    invisibleToStateClaims,
                    invisibleToStepClaims);
        }

        /// Records whether the analyzed step, taken in this host state, is visible to the
        /// ghost variables, the invariants or the step claims.
        private void recordVisibility(int hostStateId) {
            for (var transition : hostGraph.outcomesOf(hostStateId, stepIndex).transitions()) {
                observedByGhost |= transition.observedByGhost();
                invisibleToStateClaims &=
                        visibility.isInvisibleToStateClaims(
                                hostIndex, hostStateId, stepIndex, transition);
                invisibleToStepClaims &=
                        visibility.isInvisibleToStepClaims(
                                hostIndex, hostStateId, stepIndex, transition);
            }
        }

        /// Returns true if the given step and the step under analysis both receive from the
        /// same FIFO channel. The given step then cannot occur first, because the step under
        /// analysis receives the packet at the head of the queue.
        private boolean isQueuedBehindStep(int otherStepIndex) {
            int packetId = localGraph.deliveredPacketId(hostIndex, stepIndex);
            int otherPacketId = localGraph.deliveredPacketId(hostIndex, otherStepIndex);
            return localGraph.network().ordered()
                    && packetId >= 0
                    && otherPacketId >= 0
                    && localGraph.senderIndex(packetId) == localGraph.senderIndex(otherPacketId);
        }

        private boolean stepsCommute(int hostStateId, int firstStepIndex, int otherStepIndex) {
            var firstOutcomes = hostGraph.outcomesOf(hostStateId, firstStepIndex);
            var secondOutcomes = hostGraph.outcomesOf(hostStateId, otherStepIndex);
            if (firstOutcomes.evaluationFailed() || secondOutcomes.evaluationFailed()) {
                return false;
            }
            for (int i = 0; i < firstOutcomes.transitions().size(); i++) {
                var transitionA = firstOutcomes.transitions().get(i);
                var secondAfterFirst =
                        hostGraph.outcomesOrNull(transitionA.nextStateId(), otherStepIndex);
                if (secondAfterFirst == null
                        || !hasSameOutcomeCount(secondAfterFirst, secondOutcomes)) {
                    return false;
                }
                for (int j = 0; j < secondOutcomes.transitions().size(); j++) {
                    var transitionB = secondOutcomes.transitions().get(j);
                    var firstAfterSecond =
                            hostGraph.outcomesOrNull(transitionB.nextStateId(), firstStepIndex);
                    if (firstAfterSecond == null
                            || !hasSameOutcomeCount(firstAfterSecond, firstOutcomes)
                            || !haveSameEffect(
                                    transitionA,
                                    secondAfterFirst.transitions().get(j),
                                    transitionB,
                                    firstAfterSecond.transitions().get(i))) {
                        return false;
                    }
                }
            }
            return true;
        }

        private boolean hasSameOutcomeCount(
                LocalStepOutcomes outcomesAfter, LocalStepOutcomes outcomesBefore) {
            return !outcomesAfter.evaluationFailed()
                    && outcomesAfter.transitions().size() == outcomesBefore.transitions().size();
        }

        /// Returns true if `transitionA` followed by `transitionAfterA` has the same effect as
        /// `transitionB` followed by `transitionAfterB`, including on the ghost variables.
        private boolean haveSameEffect(
                LocalStepOutcomes.LocalTransition transitionA,
                LocalStepOutcomes.LocalTransition transitionAfterA,
                LocalStepOutcomes.LocalTransition transitionB,
                LocalStepOutcomes.LocalTransition transitionAfterB) {
            if (transitionAfterA.nextStateId() != transitionAfterB.nextStateId()) {
                return false;
            }
            if (transitionA.observedByGhost()
                    || transitionAfterA.observedByGhost()
                    || transitionB.observedByGhost()
                    || transitionAfterB.observedByGhost()) {
                boolean areBothObserved =
                        (transitionA.observedByGhost() || transitionAfterB.observedByGhost())
                                && (transitionB.observedByGhost()
                                        || transitionAfterA.observedByGhost());
                return !areBothObserved
                        && haveSameObservation(transitionA, transitionAfterB)
                        && haveSameObservation(transitionB, transitionAfterA);
            }
            return combinedSends(transitionA, transitionAfterA)
                    .equals(combinedSends(transitionB, transitionAfterB));
        }

        private boolean haveSameObservation(
                LocalStepOutcomes.LocalTransition earlierTransition,
                LocalStepOutcomes.LocalTransition laterTransition) {
            return earlierTransition.observedByGhost() == laterTransition.observedByGhost()
                    && earlierTransition
                            .ghostVisibleLabel()
                            .equals(laterTransition.ghostVisibleLabel());
        }

        private ImmutableIntArray combinedSends(
                LocalStepOutcomes.LocalTransition firstTransition,
                LocalStepOutcomes.LocalTransition secondTransition) {
            return localGraph
                    .sendCanonicalizer()
                    .combinedSends(
                            firstTransition.sentPacketIds(), secondTransition.sentPacketIds());
        }
    }
}
