package dev.ironwright.prover.lemmas;

import java.util.Optional;

/// Identifies an obligation to the prover.
///
/// @param claimName is empty for the absence of errors
/// @param actionName is empty for the initial states
public record ObligationName(Optional<String> claimName, Optional<String> actionName) {
    /// Stands for the action in the obligation that a claim's lemmas imply it.
    public static final String IMPLICATION = "(implication)";
}
