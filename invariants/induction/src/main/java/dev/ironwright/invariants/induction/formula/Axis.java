package dev.ironwright.invariants.induction.formula;

import com.google.common.primitives.ImmutableIntArray;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;

/// The range of a quantified variable.
///
/// @param facts the fact of each value; empty if the values do not depend on the state
public record Axis(List<Object> values, ImmutableIntArray facts) {

    public static Axis constants(List<?> values) {
        return new Axis(List.copyOf(values), ImmutableIntArray.of());
    }

    public int size() {
        return values.size();
    }

    /// Returns the fact of the value at an index, or -1 for a constant.
    public int fact(int index) {
        return facts.isEmpty() ? -1 : facts.get(index);
    }

    /// Returns the condition that the state contains a value with one of these indices.
    public Formula any(BitSet indices) {
        if (facts.isEmpty()) {
            return Formula.of(!indices.isEmpty());
        }
        var selectedFacts = new BitSet();
        indices.stream().forEach(index -> selectedFacts.set(facts.get(index)));
        return Formula.any(selectedFacts);
    }

    /// Quantifies existentially over this axis.
    ///
    /// @param indicesByCondition the indices of the values, grouped by the condition that
    ///   remains for them
    public Formula exists(Map<Formula, BitSet> indicesByCondition) {
        var disjuncts = new ArrayList<Formula>();
        indicesByCondition.forEach((remainingCondition, indices) ->
                disjuncts.add(Formula.and(any(indices), remainingCondition)));
        return Formula.or(disjuncts);
    }
}
