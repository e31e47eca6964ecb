package dev.ironwright.invariants.reading;

/// Thrown when field reads cannot be tracked for a value or class.
final class ReadTrackingException extends RuntimeException {

    private static final long serialVersionUID = 1;

    ReadTrackingException(String message) {
        super(message);
    }

    ReadTrackingException(String message, Throwable cause) {
        super(message, cause);
    }
}
