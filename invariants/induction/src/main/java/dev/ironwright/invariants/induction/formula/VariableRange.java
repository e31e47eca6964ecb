package dev.ironwright.invariants.induction.formula;

import com.google.common.primitives.ImmutableIntArray;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;

/// The range of a quantified variable.
///
/// @param factIds the fact of each value; empty if the values do not depend on the state
public record VariableRange(List<Object> values, ImmutableIntArray factIds) {

    public static VariableRange ofConstants(List<?> values) {
        return new VariableRange(List.copyOf(values), ImmutableIntArray.of());
    }

    public int size() {
        return values.size();
    }

    /// Returns the fact of the value at an index, or -1 for a constant.
    public int factIdAt(int index) {
        return factIds.isEmpty() ? -1 : factIds.get(index);
    }

    /// Returns the condition that the state contains a value with one of these indices.
    public Formula containsAnyOf(BitSet valueIndexes) {
        if (factIds.isEmpty()) {
            return Formula.of(!valueIndexes.isEmpty());
        }
        var selectedFacts = new BitSet();
        valueIndexes.stream().forEach(index -> selectedFacts.set(factIds.get(index)));
        return Formula.anyFactOf(selectedFacts);
    }

    /// Quantifies existentially over this axis.
    ///
    /// @param indicesByCondition the indices of the values, grouped by the condition that
    ///   remains for them
    public Formula exists(Map<Formula, BitSet> indicesByCondition) {
        var disjuncts = new ArrayList<Formula>();
        indicesByCondition.forEach((remainingCondition, valueIndexes) ->
                disjuncts.add(Formula.and(containsAnyOf(valueIndexes), remainingCondition)));
        return Formula.or(disjuncts);
    }
}
