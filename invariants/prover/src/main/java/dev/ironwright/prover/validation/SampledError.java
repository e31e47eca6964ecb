package dev.ironwright.prover.validation;

import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.UsualCause;

/// An error of the model's code in a state that a random walk reached.
///
/// @param problem a clause, such as `a step threw NullPointerException in the action Join`
public record SampledError(ModelSizes.SizedInstance size, String problem) {

    /// Returns true for the errors whose absence a proof states. The executions that it covers
    /// end at an overflow.
    static boolean isCodeFailure(Mistake error) {
        return switch (error.kind()) {
            case STEP_THREW, CLAIM_THREW, NO_SUCH_HOST -> !UsualCause.isOverflow(error);
            default -> false;
        };
    }
}
