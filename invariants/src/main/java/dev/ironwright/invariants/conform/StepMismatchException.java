package dev.ironwright.invariants.conform;

import dev.ironwright.explorer.Step;

import java.util.Optional;

/// Thrown when a logged step is not allowed by the model.
final class StepMismatchException extends Exception {

    private static final long serialVersionUID = 1;

    /// The step that the host logged, if it could be decoded.
    @SuppressWarnings("serial") // never written
    private final Optional<LoggedStep> loggedStep;

    /// A logged step and the host's state after it.
    record LoggedStep(Step.Taken step, Object nextHostState) {}

    StepMismatchException(String message, Optional<LoggedStep> loggedStep) {
        super(message);
        this.loggedStep = loggedStep;
    }

    Optional<LoggedStep> loggedStep() {
        return loggedStep;
    }
}
