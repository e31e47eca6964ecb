package dev.ironwright.protocols.mutator;

/// Thrown when a model cannot be mutated because its source is missing or cannot be parsed.
public final class MutationException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    MutationException(String message) {
        super(message);
    }
}
