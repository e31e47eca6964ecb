package dev.ironwright.invariants.induction.moves;

import dev.ironwright.invariants.induction.budget.HangGuard;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.model.Mistake;

import java.util.Optional;
import java.util.function.Supplier;

/// The outcome of evaluating an action, or a description of the exception that it threw.
///
/// @param outcome empty if the action threw
/// @param failureDescription the description of the exception
record StepEvaluation(Optional<Outcome<?>> outcome, String failureDescription) {

    /// @param errorSite locates the action in the model, for error reports
    static StepEvaluation evaluate(
            Supplier<Mistake.Site> errorSite, Supplier<Outcome<?>> stepFunction) {
        try {
            return new StepEvaluation(
                    Optional.of(HangGuard.invokeModelCode(errorSite, stepFunction)), "");
        } catch (RuntimeException | StackOverflowError | AssertionError e) {
            return new StepEvaluation(
                    Optional.empty(),
                    "the step throws "
                            + e.getClass().getSimpleName()
                            + (e.getMessage() == null ? "" : ": " + e.getMessage()));
        }
    }

    boolean isSkip() {
        return outcome.filter(Outcome.Skip.class::isInstance).isPresent();
    }
}
