package dev.ironwright.protocols;

import java.util.Optional;
import java.util.function.BooleanSupplier;

/// A named conjunct of a claim: a condition or an implication.
///
/// @param name a short description, unique within the claim
/// @param premise the premise of an implication; empty for an unconditional conjunct
/// @param conclusion evaluated only if the premise is absent or true
public record Part(String name, Optional<BooleanSupplier> premise, BooleanSupplier conclusion) {

    /// Returns true if the premise is absent or true.
    public boolean applies() {
        return premise.isEmpty() || premise.get().getAsBoolean();
    }

    /// Returns true if the premise is false or the conclusion is true.
    public boolean holds() {
        return !applies() || conclusion.getAsBoolean();
    }
}
