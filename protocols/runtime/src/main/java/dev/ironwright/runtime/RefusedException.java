package dev.ironwright.runtime;

/// Thrown to reject a connection. During the greeting, the reason is also sent to the peer.
final class RefusedException extends Exception {

    private static final long serialVersionUID = 1L;

    private final Closing closing;

    RefusedException(Closing closing, String message) {
        super(message);
        this.closing = closing;
    }

    RefusedException(Closing closing, String message, Throwable cause) {
        super(message, cause);
        this.closing = closing;
    }

    Closing closing() {
        return closing;
    }
}
