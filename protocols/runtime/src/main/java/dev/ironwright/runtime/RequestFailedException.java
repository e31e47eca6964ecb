package dev.ironwright.runtime;

/// A server rejected a request, or the action that received it threw. That server's state is
/// unchanged, and it has sent nothing else. The [Client] stays usable.
public final class RequestFailedException extends IllegalStateException {

    private static final long serialVersionUID = 1;

    private final boolean wasResent;

    /// Reports the failure of a request that was sent once.
    public RequestFailedException(String message) {
        this(message, false);
    }

    /// For internal use; this member is not public API.
    public RequestFailedException(String message, boolean wasResent) {
        super(message);
        this.wasResent = wasResent;
    }

    /// Returns true if the client had resent the request. Another copy of it may then take
    /// effect, as after a timeout.
    public boolean wasResent() {
        return wasResent;
    }
}
