package dev.ironwright.protocols;

import java.util.Optional;

/// A "for all, there exists" invariant: for every combination of component values, it must
/// return a witness from the current state.
///
/// @param <W> the witness type, a [Packet] or an [At]
public non-sealed interface Witnessed<W> extends Claim {

    /// Selects a witness from the state's elements of type `W`, or returns empty if the claim
    /// is violated. Returning a value that is not a candidate is a modelling error.
    Optional<W> witness(Iterable<W> candidates);

    /// Validates the witness that [#witness] selected. A rejected witness is a violation.
    default boolean accepts(W chosenWitness) {
        return true;
    }
}
