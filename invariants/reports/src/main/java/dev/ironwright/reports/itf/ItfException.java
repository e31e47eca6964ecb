package dev.ironwright.reports.itf;

/// Thrown when a file is not a valid trace in the Informal Trace Format (ITF).
public final class ItfException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public ItfException(String message) {
        super(message);
    }

    public ItfException(String message, Throwable cause) {
        super(message, cause);
    }
}
