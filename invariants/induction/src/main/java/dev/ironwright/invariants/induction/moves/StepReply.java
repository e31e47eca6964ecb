package dev.ironwright.invariants.induction.moves;

import dev.ironwright.invariants.induction.budget.HangGuard;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.model.Mistake;

import java.util.Optional;
import java.util.function.Supplier;

/// The outcome of evaluating an action, or a description of the exception that it threw.
///
/// @param outcome empty if the action threw
/// @param failure the description of the exception
record StepReply(Optional<Outcome<?>> outcome, String failure) {

    /// @param site locates the action in the model, for error reports
    static StepReply of(Supplier<Mistake.Site> site, Supplier<Outcome<?>> step) {
        try {
            return new StepReply(Optional.of(HangGuard.invoke(site, step)), "");
        } catch (RuntimeException | StackOverflowError | AssertionError e) {
            return new StepReply(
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
