package dev.ironwright.runtime;

/// Thrown when a cluster configuration is invalid. The message names the file and line.
public final class BadConfigurationException extends Exception {

    private static final long serialVersionUID = 1L;

    public BadConfigurationException(String message) {
        super(message);
    }

    public BadConfigurationException(String message, Throwable cause) {
        super(message, cause);
    }
}
