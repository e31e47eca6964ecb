package dev.ironwright.invariants.liveness;

import dev.ironwright.explorer.internal.graph.IntStack;
import dev.ironwright.explorer.rows.Event;

import java.util.Arrays;

/// Counts, for each fairness condition, the states of a component that enable it, and records
/// whether it is taken there. Clearing takes time proportional to the entries used. Not
/// thread-safe.
final class FairnessCounts {

    private int[] enablingStateCounts = new int[64];
    private boolean[] isConditionTaken = new boolean[64];
    private int[] lastCountedStateByCondition = new int[64];
    private final IntStack enabledConditionIds = new IntStack();
    private final IntStack takenConditionIds = new IntStack();
    private int stateCount;

    void clear() {
        for (int i = 0; i < enabledConditionIds.size(); i++) {
            int conditionId = enabledConditionIds.get(i);
            enablingStateCounts[conditionId] = 0;
            lastCountedStateByCondition[conditionId] = 0;
        }
        for (int i = 0; i < takenConditionIds.size(); i++) {
            isConditionTaken[takenConditionIds.get(i)] = false;
        }
        takenConditionIds.truncate(0);
        enabledConditionIds.truncate(0);
        stateCount = 0;
    }

    /// Starts counting for the next state of the component.
    void beginNextState() {
        stateCount++;
    }

    /// Records a step that is possible in the current state.
    ///
    /// @param isTaken whether the step stays in the component
    void countStep(FairnessConditions conditions, Event event, boolean isTaken) {
        for (int conditionId : conditions.enabledIdsOf(event)) {
            countEnabled(conditionId);
        }
        if (isTaken) {
            for (int conditionId : conditions.conditionIdsOf(event)) {
                countTaken(conditionId);
            }
        }
    }

    private void makeRoomFor(int conditionId) {
        if (conditionId >= enablingStateCounts.length) {
            int newLength = Math.max(2 * enablingStateCounts.length, conditionId + 1);
            enablingStateCounts = Arrays.copyOf(enablingStateCounts, newLength);
            isConditionTaken = Arrays.copyOf(isConditionTaken, newLength);
            lastCountedStateByCondition = Arrays.copyOf(lastCountedStateByCondition, newLength);
        }
    }

    private void countEnabled(int conditionId) {
        makeRoomFor(conditionId);
        if (enablingStateCounts[conditionId] == 0) {
            enabledConditionIds.push(conditionId);
        }
        if (lastCountedStateByCondition[conditionId] != stateCount) {
            lastCountedStateByCondition[conditionId] = stateCount;
            enablingStateCounts[conditionId]++;
        }
    }

    private void countTaken(int conditionId) {
        makeRoomFor(conditionId);
        if (!isConditionTaken[conditionId]) {
            isConditionTaken[conditionId] = true;
            takenConditionIds.push(conditionId);
        }
    }

    /// Returns the number of conditions that are enabled in at least one state.
    int enabledConditionCount() {
        return enabledConditionIds.size();
    }

    int enabledConditionAt(int i) {
        return enabledConditionIds.get(i);
    }

    boolean isTaken(int conditionId) {
        return isConditionTaken[conditionId];
    }

    boolean isAlwaysEnabled(int conditionId) {
        return enablingStateCounts[conditionId] == stateCount;
    }
}
