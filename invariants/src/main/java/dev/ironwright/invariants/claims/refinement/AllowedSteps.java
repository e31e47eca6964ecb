package dev.ironwright.invariants.claims.refinement;

import dev.ironwright.invariants.claims.ClaimEvaluator;
import dev.ironwright.protocols.Refinement;
import dev.ironwright.protocols.model.MistakeException;

import java.util.Optional;

/// The specification steps to which a protocol step may correspond. Both components may depend on
/// the state before that step.
///
/// @param maxSteps the result of [Refinement#steps]
public record AllowedSteps(BoundedSpecification specification, int maxSteps) {

    /// @throws MistakeException if a method of the claim throws
    static AllowedSteps of(ClaimEvaluator evaluator, Refinement<?> claim) {
        return new AllowedSteps(
                BoundedSpecification.of(evaluator, claim),
                evaluator.invokeClaimMethod(claim, "steps", claim::steps));
    }

    /// Returns empty if a method of the claim throws, which is an error only if a step from this
    /// state changes the abstract state.
    public static Optional<AllowedSteps> ifDefined(ClaimEvaluator evaluator, Refinement<?> claim) {
        try {
            return Optional.of(of(evaluator, claim));
        } catch (MistakeException _) {
            return Optional.empty();
        }
    }
}
