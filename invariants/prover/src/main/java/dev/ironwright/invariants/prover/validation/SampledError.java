package dev.ironwright.invariants.prover.validation;

import dev.ironwright.protocols.model.Mistake;

/// An error of the model's code in a state that a random walk reached.
///
/// @param problem a clause, such as `a step threw NullPointerException in the action Join`
public record SampledError(ModelSizes.SizedInstance size, String problem) {

    /// Returns true for an overflow, at which the executions that a proof covers end.
    public static boolean isOverflow(String problem) {
        return problem.contains("ArithmeticException") && problem.contains("overflow");
    }

    /// Returns true for the errors whose absence a proof states.
    static boolean isCodeFailure(Mistake error) {
        return switch (error.kind()) {
            case STEP_THREW, CLAIM_THREW, NO_SUCH_HOST -> !isOverflow(error.what());
            default -> false;
        };
    }
}
