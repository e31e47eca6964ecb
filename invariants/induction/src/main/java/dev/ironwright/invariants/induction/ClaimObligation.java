package dev.ironwright.invariants.induction;

import java.util.Optional;

/// A proof obligation: an action preserves a claim, or the invariants imply the claim.
///
/// @param action the name of the action; empty for an implication
record ClaimObligation(String claim, Optional<String> action) {

    @Override
    public String toString() {
        return action.map(name -> claim + " after " + name).orElse(claim);
    }
}
