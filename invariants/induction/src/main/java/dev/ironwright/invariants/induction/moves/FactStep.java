package dev.ironwright.invariants.induction.moves;

import dev.ironwright.invariants.induction.formula.Formula;

import java.util.BitSet;
import java.util.Optional;

/// A state, given as a set of facts, and optionally a step from it.
///
/// @param after the successor; empty if there is no step, or if the step escapes
public record FactStep(
        BitSet before,
        Optional<LocalTransition> move,
        Optional<BitSet> after,
        Optional<Escape> escape) {

    public static FactStep at(BitSet state) {
        return new FactStep(state, Optional.empty(), Optional.empty(), Optional.empty());
    }

    public Optional<String> action() {
        return move.map(it -> it.label().action());
    }

    public boolean satisfies(Formula formula) {
        return formula.holds(before, after.orElse(null));
    }
}
