package dev.ironwright.runtime;

import dev.ironwright.runtime.internal.session.RegisteredSession;
import dev.ironwright.runtime.internal.session.ReliableSession;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The protocol logic of a client with one outstanding request. It decides which messages to
/// send to which servers; [Client] handles I/O and timeouts.
public interface ClientSession {

    /// Opens a session of the protocol with the delivery guarantees of the model's network.
    static ClientSession open(
            HostCode hostCode,
            HostName clientName,
            List<HostName> servers,
            Map<String, String> protocolParameters) {
        var session = hostCode.session(clientName, servers, protocolParameters);
        if (hostCode.boundsSessions() && session instanceof NumberedSession numberedSession) {
            numberedSession.allowEviction();
        }
        if (!hostCode.toleratesDuplicates()) {
            session = new ReliableSession(session, servers, hostCode::repeatsRequest);
        }
        return hostCode.expiresSessions() ? new RegisteredSession(session) : session;
    }

    /// Takes over routing hints from a session whose request timed out.
    default void replace(ClientSession abandonedSession) {}

    /// Continues with the servers to which the service has moved, and returns the messages that
    /// repeat the pending request.
    /// For internal use; this member is not public API.
    default List<Host.Sent> moveTo(List<HostName> servers) {
        throw new UnsupportedOperationException("this protocol's servers cannot move");
    }

    /// Suggests the server for the first request.
    default void prefer(HostName server) {}

    /// Returns the message that a host receives when this session ends, if the protocol has one.
    default Optional<byte[]> farewell() {
        return Optional.empty();
    }

    /// Makes request numbers exceed `requestNumber`, if the protocol's numbers are wide enough.
    /// Call it before the first request, and again between requests if
    /// [HostCode#boundsSessions].
    ///
    /// This keeps servers from discarding requests as duplicates when a new client happens to
    /// reuse an earlier client's name.
    default void startAfter(long requestNumber) {}

    /// Starts a request and returns the messages to send. The previous request must have
    /// completed.
    List<Host.Sent> ask(byte[] request);

    /// Returns the messages to resend after a timeout or a lost connection.
    List<Host.Sent> askAgain();

    /// Reports, before a request starts, that a server has been silent and may be down.
    default void suspect(HostName server) {}

    /// Handles a message from a server.
    ///
    /// @throws SessionExpiredException if the server has discarded this session
    Heard hear(HostName sender, byte[] message);

    /// Returns true if the first reply from any server completes a request, so that other
    /// servers may suppress theirs.
    default boolean takesFirstAnswer() {
        return false;
    }

    /// Returns true if this server's replies only duplicate those of the server that was asked.
    default boolean isRedundant(HostName server) {
        return false;
    }

    /// Returns the presumed leader, if the protocol has one and it is known.
    default Optional<HostName> leader() {
        return Optional.empty();
    }

    /// A client session's reaction to a server message.
    ///
    /// @param answer the response, if the pending request has completed
    /// @param next the messages to send, such as a redirected request
    record Heard(Optional<byte[]> answer, List<Host.Sent> next) {}
}
