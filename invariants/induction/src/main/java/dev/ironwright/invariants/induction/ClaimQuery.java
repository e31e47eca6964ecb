package dev.ironwright.invariants.induction;

import java.util.Optional;

/// A question: whether steps of an action keep a claim, or whether the invariants imply it.
///
/// @param action empty when it is asked of states without a step
record ClaimQuery(String claim, Optional<String> action) {

    @Override
    public String toString() {
        return action.map(name -> claim + " after " + name).orElse(claim);
    }
}
