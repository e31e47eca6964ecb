package dev.ironwright.protocols.generator;

/// Thrown when code cannot be generated from a model, or the project cannot be written.
public final class GenerationException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public GenerationException(String message) {
        super(message);
    }

    public GenerationException(String message, Throwable cause) {
        super(message, cause);
    }
}
