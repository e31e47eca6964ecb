package dev.ironwright.runtime;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// One client's conversation with the servers: one request after the other.
///
/// Decides what is sent to whom; [Client] does the sending and keeps the time.
public interface ClientSession {

    /// Opens a session of the protocol with the delivery guarantees of the model's network.
    static ClientSession open(
            HostCode code, HostName self, List<HostName> servers, Map<String, String> parameters) {
        var session = code.session(self, servers, parameters);
        if (code.boundsSessions() && session instanceof NumberedSession numbered) {
            numbered.allowEviction();
        }
        if (!code.toleratesDuplicates()) {
            session = new ReliableSession(session, servers);
        }
        return code.expiresSessions() ? new RegisteredSession(session) : session;
    }

    /// Takes over routing hints from a session whose request timed out.
    default void replace(ClientSession abandoned) {}

    /// Returns the message that a host receives when this session ends, if the protocol has one.
    default Optional<byte[]> farewell() {
        return Optional.empty();
    }

    /// Numbers requests from here on, where the protocol numbers them and has room for it. To be called
    /// before the first, and again between requests if [HostCode#boundsSessions].
    ///
    /// A later client may have the name of an earlier one by chance. Servers would take its requests for
    /// old ones if its numbers were not higher.
    default void startAfter(long number) {}

    /// Begins a new request. The one before must have been answered.
    ///
    /// @return what to send
    List<Host.Sent> ask(byte[] request);

    /// The request has waited for too long, or the connection to a server broke: whom to ask again.
    List<Host.Sent> askAgain();

    /// Handles a message from a server.
    ///
    /// @throws SessionExpiredException if the server has discarded this session
    Heard hear(HostName source, byte[] message);

    /// True when the first answer to a request is all that it waits for, whichever server gives it. Then
    /// servers that nobody asks need not answer.
    default boolean takesFirstAnswer() {
        return false;
    }

    /// Returns true if this server's replies only duplicate those of the server that was asked.
    default boolean isRedundant(HostName server) {
        return false;
    }

    /// The server that serves this client, when only one does and it is known.
    default Optional<HostName> leader() {
        return Optional.empty();
    }

    /// What was heard, and what is to be sent because of it, such as a request that was redirected.
    ///
    /// @param answer the answer to the request that waits, when this is it
    record Heard(Optional<byte[]> answer, List<Host.Sent> next) {}
}
