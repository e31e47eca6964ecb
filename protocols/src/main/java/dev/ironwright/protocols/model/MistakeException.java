package dev.ironwright.protocols.model;

/// Thrown when a user's model contains an error, which [#mistake] describes.
public final class MistakeException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final transient Mistake mistake;

    public MistakeException(Mistake mistake) {
        super(mistake.what() + " (" + mistake.site().type() + ")");
        this.mistake = mistake;
    }

    /// Creates an exception for an error that was detected through `cause`.
    public MistakeException(Mistake mistake, Throwable cause) {
        super(mistake.what() + " (" + mistake.site().type() + ")", cause);
        this.mistake = mistake;
    }

    public Mistake mistake() {
        return mistake;
    }
}
