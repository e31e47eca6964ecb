package dev.ironwright.runtime.internal.net;

/// Thrown to reject a connection. During the greeting, the reason is also sent to the peer.
public final class PeerRejectedException extends Exception {

    private static final long serialVersionUID = 1L;

    private final CloseReason reason;

    public PeerRejectedException(CloseReason reason, String message) {
        super(message);
        this.reason = reason;
    }

    PeerRejectedException(CloseReason reason, String message, Throwable cause) {
        super(message, cause);
        this.reason = reason;
    }

    CloseReason reason() {
        return reason;
    }
}
