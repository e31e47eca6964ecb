package dev.ironwright.invariants.induction.moves;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.invariants.induction.formula.Formula;

import java.util.BitSet;
import java.util.Optional;

/// A transition, described by only the state variables and packets that it accesses.
///
/// @param before the facts of the label's slots before the step
/// @param after their facts after the step; the same as `before` if the step escapes
/// @param guard a further condition on the inbox or the environment
/// @param escape how the step leaves the domains, if it does
public record LocalTransition(
        TransitionSignature label,
        ImmutableIntArray before,
        ImmutableIntArray after,
        Formula guard,
        Optional<Escape> escape) {

    boolean isEnabled(BitSet state) {
        for (int i = 0; i < before.length(); i++) {
            if (!state.get(before.get(i))) {
                return false;
            }
        }
        return (label.received() < 0 || state.get(label.received())) && guard.holds(state);
    }
}
