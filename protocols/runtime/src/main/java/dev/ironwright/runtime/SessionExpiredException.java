package dev.ironwright.runtime;

/// The servers have discarded the session of a request, which was executed once or not at all.
///
/// The [Client] stays usable, and opens a new session for its next request.
public final class SessionExpiredException extends IllegalStateException {

    private static final long serialVersionUID = 1;

    private final long requestNumberFloor;

    /// For internal use; this member is not public API.
    public SessionExpiredException(HostName server, long requestNumberFloor) {
        super(
                "the session has expired at %s. Check whether the request was executed before repeating it"
                        .formatted(server));
        this.requestNumberFloor = requestNumberFloor;
    }

    /// Returns a number that the requests of new sessions must exceed.
    /// For internal use; this member is not public API.
    public long floor() {
        return requestNumberFloor;
    }
}
