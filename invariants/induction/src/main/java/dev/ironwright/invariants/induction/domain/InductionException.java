package dev.ironwright.invariants.induction.domain;

/// Thrown when an induction check cannot run because a type has no finite domain, a size limit
/// is exceeded, or the model uses an unsupported feature.
public final class InductionException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public InductionException(String message) {
        super(message);
    }
}
