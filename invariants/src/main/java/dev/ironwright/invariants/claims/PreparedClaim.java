package dev.ironwright.invariants.claims;

import dev.ironwright.protocols.model.ClaimType;

import java.util.Optional;

/// A claim with its evaluator and, if it is existential, the source of its witness
/// candidates.
public record PreparedClaim(ClaimEvaluator evaluator, Optional<ObservedPart> candidates) {

    public static PreparedClaim of(ClaimEvaluator evaluator, ObservedParts parts) {
        return new PreparedClaim(evaluator, evaluator.type().witness().map(parts::candidates));
    }

    public ClaimType type() {
        return evaluator.type();
    }
}
