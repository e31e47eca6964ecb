package dev.ironwright.invariants.induction.moves;

import dev.ironwright.invariants.induction.formula.Formula;

import java.util.BitSet;
import java.util.Optional;

/// A state, given as a set of facts, and optionally a step from it.
///
/// @param stateAfter the successor; empty if there is no step, or if the step escapes
public record FactStep(
        BitSet stateBefore,
        Optional<LocalTransition> transition,
        Optional<BitSet> stateAfter,
        Optional<DomainViolation> domainViolation) {

    public static FactStep ofState(BitSet state) {
        return new FactStep(state, Optional.empty(), Optional.empty(), Optional.empty());
    }

    public Optional<String> actionName() {
        return transition.map(it -> it.signature().actionName());
    }

    public boolean satisfies(Formula formula) {
        return formula.holds(stateBefore, stateAfter.orElse(null));
    }
}
