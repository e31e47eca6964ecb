package dev.ironwright.invariants.conform;

import dev.ironwright.explorer.Step;

import java.util.Optional;

/// Thrown when a logged step is not allowed by the model.
final class DifferenceException extends Exception {

    private static final long serialVersionUID = 1;

    /// What the host did instead.
    @SuppressWarnings("serial") // never written
    private final Optional<Did> did;

    /// A logged step and the host's state after it.
    record Did(Step.Taken step, Object next) {}

    DifferenceException(String what, Optional<Did> did) {
        super(what);
        this.did = did;
    }

    Optional<Did> did() {
        return did;
    }
}
