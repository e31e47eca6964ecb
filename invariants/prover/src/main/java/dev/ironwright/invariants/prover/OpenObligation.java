package dev.ironwright.invariants.prover;

import java.util.Optional;

/// A proof obligation that the solver did not discharge.
///
/// @param claimName the claim; empty if the obligation is that code runs without errors
/// @param actionName the action; empty if the obligation concerns the initial states
public record OpenObligation(Optional<String> claimName, Optional<String> actionName) {

    /// Returns the obligation as a clause, such as `Grant preserves OneHolder`.
    public String description() {
        if (claimName.isEmpty()) {
            return actionName.orElse("the setup") + " runs without errors";
        }
        return actionName
                .map(action -> action + " preserves " + claimName.get())
                .orElse(claimName.get() + " holds initially");
    }
}
