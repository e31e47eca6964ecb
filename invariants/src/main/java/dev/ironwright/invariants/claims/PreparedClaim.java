package dev.ironwright.invariants.claims;

import dev.ironwright.protocols.model.ClaimType;

import java.util.Optional;

/// A claim with its evaluator and, if it is existential, the source of its witness
/// candidates.
public record PreparedClaim(ClaimEvaluator evaluator, Optional<ObservedPart> witnessSource) {

    public static PreparedClaim of(ClaimEvaluator evaluator, ObservedParts observedParts) {
        return new PreparedClaim(
                evaluator, evaluator.claimType().witness().map(observedParts::witnessSource));
    }

    public ClaimType claimType() {
        return evaluator.claimType();
    }
}
