package dev.ironwright.invariants.liveness;

import dev.ironwright.invariants.liveness.GraphComponents.IntStack;

import java.util.Arrays;

/// Counts, for each fairness condition, the states of a component that enable it, and records
/// whether it is taken there. Clearing takes time proportional to the entries used. Not
/// thread-safe.
final class FairnessCounts {

    private int[] enablingStateCounts = new int[64];
    private boolean[] isTaken = new boolean[64];
    private int[] lastCountedState = new int[64];
    private final IntStack enabledConditions = new IntStack();
    private int stateCount;

    void clear() {
        for (int i = 0; i < enabledConditions.size(); i++) {
            int condition = enabledConditions.get(i);
            enablingStateCounts[condition] = 0;
            isTaken[condition] = false;
            lastCountedState[condition] = 0;
        }
        enabledConditions.truncate(0);
        stateCount = 0;
    }

    /// Starts counting for the next state of the component.
    void nextState() {
        stateCount++;
    }

    /// Records that a condition is enabled in the current state.
    ///
    /// @param staysInComponent whether the step that satisfies the condition stays in the component
    void countEnabled(int condition, boolean staysInComponent) {
        if (condition >= enablingStateCounts.length) {
            int length = Math.max(2 * enablingStateCounts.length, condition + 1);
            enablingStateCounts = Arrays.copyOf(enablingStateCounts, length);
            isTaken = Arrays.copyOf(isTaken, length);
            lastCountedState = Arrays.copyOf(lastCountedState, length);
        }
        if (enablingStateCounts[condition] == 0) {
            enabledConditions.push(condition);
        }
        if (lastCountedState[condition] != stateCount) {
            lastCountedState[condition] = stateCount;
            enablingStateCounts[condition]++;
        }
        isTaken[condition] |= staysInComponent;
    }

    /// Returns the number of conditions that are enabled in at least one state.
    int enabledConditionCount() {
        return enabledConditions.size();
    }

    int enabledCondition(int i) {
        return enabledConditions.get(i);
    }

    boolean isTaken(int condition) {
        return isTaken[condition];
    }

    boolean alwaysEnabled(int condition) {
        return enablingStateCounts[condition] == stateCount;
    }
}
