package dev.ironwright.invariants.reading;

/// Thrown when field reads cannot be tracked for a value or class.
final class UnreadableException extends RuntimeException {

    private static final long serialVersionUID = 1;

    UnreadableException(String message) {
        super(message);
    }

    UnreadableException(String message, Throwable cause) {
        super(message, cause);
    }
}
