package dev.ironwright.explorer.search;

import dev.ironwright.explorer.rows.Bundle;
import dev.ironwright.explorer.rows.Moves;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.model.MistakeException;

/// Checks the step claims on the transitions that leave a state. Each worker has its own checker.
final class StepClaimChecker {

    private final Tables transitionTables;
    private final SearchFindings findings;
    private final EnabledTransitions enabledTransitions;
    private final Monitor claimMonitor;
    private final Arrival successor;
    private int[] parentState = {};
    private long parentStateNumber;

    /// @param enabledTransitions the worker's buffer for the transitions of the current state
    /// @param successor the worker's buffer for a successor state
    StepClaimChecker(
            Tables transitionTables,
            SearchFindings findings,
            EnabledTransitions enabledTransitions,
            Monitor claimMonitor,
            Arrival successor) {
        this.transitionTables = transitionTables;
        this.findings = findings;
        this.enabledTransitions = enabledTransitions;
        this.claimMonitor = claimMonitor;
        this.successor = successor;
    }

    /// Returns true if this checker was created for this monitor and successor buffer.
    boolean isFor(Monitor monitor, Arrival successorBuffer) {
        return monitor.equals(claimMonitor) && successorBuffer.equals(successor);
    }

    /// Records each violation and model error on the enabled transitions of a state.
    void checkStepsFrom(int[] state, long stateNumber) {
        parentState = state;
        parentStateNumber = stateNumber;
        successor.fixPredecessor(true);
        try {
            checkTransitions();
        } finally {
            successor.fixPredecessor(false);
        }
    }

    private void checkTransitions() {
        int stepContextId = claimMonitor.stepContext(parentState);
        boolean stutteringAllowed = claimMonitor.allowsStuttering(stepContextId, parentState);
        var passedEventBits =
                stutteringAllowed && stepContextId != Monitor.NONE
                        ? claimMonitor.rightEvents(stepContextId)
                        : Monitor.NO_EVENTS;
        int firstTransitionIndex = 0;
        for (int i = 0; i < enabledTransitions.groupCount(); i++) {
            var transitionGroup = enabledTransitions.groupAt(i);
            if (!stutteringAllowed && transitionGroup instanceof Bundle cachedTransitions) {
                checkAllTransitions(cachedTransitions, firstTransitionIndex);
            } else {
                for (int indexInGroup = 0; indexInGroup < transitionGroup.moves(); indexInGroup++) {
                    int eventBit = transitionGroup.event(indexInGroup) + 1;
                    if (eventBit == 0
                            || eventBit >>> 6 >= passedEventBits.length
                            || (passedEventBits[eventBit >>> 6] >>> eventBit & 1) == 0) {
                        checkAndCacheTransition(
                                stepContextId,
                                stutteringAllowed,
                                transitionGroup,
                                indexInGroup,
                                firstTransitionIndex);
                    }
                }
            }
            firstTransitionIndex += transitionGroup.size();
        }
    }

    private void checkAllTransitions(Bundle cachedTransitions, int firstTransitionIndex) {
        int transitionIndex = firstTransitionIndex;
        for (var transitionRow : cachedTransitions.allRows()) {
            for (int indexInRow = 0; indexInRow < transitionRow.size(); indexInRow++) {
                transitionTables.apply(parentState, transitionRow, indexInRow, successor);
                var _ = satisfiesStepClaims(transitionIndex++, false);
            }
        }
    }

    private void checkAndCacheTransition(
            int stepContextId,
            boolean stutteringAllowed,
            Moves transitionGroup,
            int indexInGroup,
            int firstTransitionIndex) {
        transitionTables.apply(parentState, transitionGroup, indexInGroup, successor);
        boolean stepClaimsHold =
                satisfiesStepClaims(
                        firstTransitionIndex + transitionGroup.ordinalAt(indexInGroup),
                        stutteringAllowed);
        if (stepClaimsHold
                && stepContextId != Monitor.NONE
                && transitionGroup.event(indexInGroup) >= 0) {
            claimMonitor.right(stepContextId, transitionGroup.event(indexInGroup));
        }
    }

    /// Checks the claims about steps (action properties) on the transition that leads to
    /// [#successor]. Returns true if all hold, and false if one is violated or throws.
    private boolean satisfiesStepClaims(int transitionIndex, boolean stutteringAllowed) {
        try {
            int claimIndex =
                    stutteringAllowed
                            ? claimMonitor.changeViolation(successor)
                            : claimMonitor.stepViolation(successor);
            if (claimIndex != Monitor.NONE) {
                findings.recordViolations(
                        claimIndex, claimMonitor, successor, parentStateNumber, transitionIndex);
            }
            return claimIndex == Monitor.NONE;
        } catch (MistakeException e) {
            findings.recordFailure(
                    new SearchFindings.ModelFailure(
                            e.mistake(), parentStateNumber, transitionIndex));
            return false;
        }
    }
}
