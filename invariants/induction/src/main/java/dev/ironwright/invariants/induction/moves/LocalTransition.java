package dev.ironwright.invariants.induction.moves;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.invariants.induction.formula.Formula;

import java.util.BitSet;
import java.util.Optional;

/// A transition, described by only the state variables and packets that it accesses.
///
/// @param factsBefore the facts of the label's slots before the step
/// @param factsAfter their facts after the step; the same as `factsBefore` if the step escapes
/// @param guard a further condition on the inbox or the environment
/// @param domainViolation how the step leaves the domains, if it does
public record LocalTransition(
        TransitionSignature signature,
        ImmutableIntArray factsBefore,
        ImmutableIntArray factsAfter,
        Formula guard,
        Optional<DomainViolation> domainViolation) {

    boolean isEnabled(BitSet state) {
        for (int i = 0; i < factsBefore.length(); i++) {
            if (!state.get(factsBefore.get(i))) {
                return false;
            }
        }
        return (signature.receivedFactId() < 0 || state.get(signature.receivedFactId()))
                && guard.holds(state);
    }
}
