package dev.ironwright.runtime.internal.net;

/// Thrown to reject a connection. During the greeting, the reason is also sent to the peer.
public final class RefusedException extends Exception {

    private static final long serialVersionUID = 1L;

    private final CloseReason closing;

    public RefusedException(CloseReason closing, String message) {
        super(message);
        this.closing = closing;
    }

    RefusedException(CloseReason closing, String message, Throwable cause) {
        super(message, cause);
        this.closing = closing;
    }

    CloseReason closing() {
        return closing;
    }
}
