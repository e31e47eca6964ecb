package dev.ironwright.invariants.conform;

/// Thrown when step logs are missing or malformed, come from different systems, or do not
/// belong to the model.
public final class UnreadableLogException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public UnreadableLogException(String message) {
        super(message);
    }

    UnreadableLogException(String location, RuntimeException cause) {
        super(location + ": invalid log entry: " + cause.getMessage(), cause);
    }
}
