package dev.ironwright.protocols.model;

/// Thrown when a user's model contains an error, which [#mistake] describes.
public final class MistakeException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final transient Mistake error;

    public MistakeException(Mistake error) {
        super(error.what() + " (" + error.site().type() + ")");
        this.error = error;
    }

    /// Creates an exception for an error that was detected through `cause`.
    public MistakeException(Mistake error, Throwable cause) {
        super(error.what() + " (" + error.site().type() + ")", cause);
        this.error = error;
    }

    public Mistake mistake() {
        return error;
    }
}
