package dev.ironwright.invariants.induction.encoding;

import dev.ironwright.invariants.induction.domain.StateSpace;
import dev.ironwright.invariants.induction.formula.Formula;

import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.function.Function;

/// Builds a decision diagram with one level for each quantified variable of a claim. Values that
/// leave the same remaining condition share an edge, so it is far smaller than the truth table.
final class AssignmentDiagram {
    private final StateSpace stateSpace;
    private final ClaimVariables claimVariables;
    private final Function<Object[], Formula> conditionOf;
    private final Object[] variableValues;
    private final int[] factOfSlot;

    private AssignmentDiagram(
            StateSpace stateSpace,
            ClaimVariables claimVariables,
            Function<Object[], Formula> conditionOf) {
        this.stateSpace = stateSpace;
        this.claimVariables = claimVariables;
        this.conditionOf = conditionOf;
        variableValues = new Object[claimVariables.variableRanges().size()];
        factOfSlot = new int[stateSpace.slotCount()];
        Arrays.fill(factOfSlot, -1);
    }

    /// Returns the condition that a state has an assignment whose own condition holds.
    static Formula exists(
            StateSpace stateSpace,
            ClaimVariables claimVariables,
            Function<Object[], Formula> conditionOf) {
        return new AssignmentDiagram(stateSpace, claimVariables, conditionOf).encodeFrom(0);
    }

    private Formula encodeFrom(int variableIndex) {
        if (variableIndex == variableValues.length) {
            return conditionOf.apply(variableValues);
        }
        var variableRange = claimVariables.variableRanges().get(variableIndex);
        var valuesByCondition = new LinkedHashMap<Formula, BitSet>();
        for (int valueIndex = 0; valueIndex < variableRange.size(); valueIndex++) {
            int factId = variableRange.factIdAt(valueIndex);
            int slot = factId < 0 ? -1 : stateSpace.slotOf(factId);
            int boundFactId = slot < 0 ? -1 : factOfSlot[slot];
            if (boundFactId >= 0 && boundFactId != factId) {
                continue; // A variable cannot have two values at once.
            }
            variableValues[variableIndex] = variableRange.values().get(valueIndex);
            bindSlot(slot, factId);
            var remainingCondition = encodeFrom(variableIndex + 1);
            bindSlot(slot, boundFactId);
            if (!remainingCondition.isFalse()) {
                valuesByCondition
                        .computeIfAbsent(remainingCondition, _ -> new BitSet())
                        .set(valueIndex);
            }
        }
        return valuesByCondition.isEmpty()
                ? Formula.FALSE
                : variableRange.exists(valuesByCondition);
    }

    private void bindSlot(int slot, int factId) {
        if (slot >= 0) {
            factOfSlot[slot] = factId;
        }
    }
}
