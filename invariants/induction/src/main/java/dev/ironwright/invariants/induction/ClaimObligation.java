package dev.ironwright.invariants.induction;

import java.util.Optional;

/// A proof obligation: an action preserves a claim, or the invariants imply the claim.
///
/// @param actionName the name of the action; empty for an implication
record ClaimObligation(String claimName, Optional<String> actionName) {

    @Override
    public String toString() {
        return actionName.map(name -> claimName + " after " + name).orElse(claimName);
    }
}
