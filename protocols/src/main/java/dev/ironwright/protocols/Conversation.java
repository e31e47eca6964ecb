package dev.ironwright.protocols;

import java.util.List;
import java.util.Optional;

/// The client side of a generated service: translates text requests into protocol messages, and
/// server messages into responses.
///
/// Each client has its own instance. An implementation needs a public constructor that takes
/// the client's [HostId] and the list of all servers.
public interface Conversation<M extends Message> {

    /// Starts a request after the previous one has completed.
    ///
    /// @return the packets to send
    /// @throws IllegalArgumentException if the request is malformed
    List<Packet<M>> ask(String request);

    /// Returns the packets to resend after a timeout or a closed connection.
    List<Packet<M>> askAgain();

    /// Reports, before a request starts, that a server has been silent and may be down.
    default void suspect(HostId server) {}

    /// Handles a message from a server.
    Heard<M> hear(HostId source, M message);

    /// Returns the message that lets a server discard its state for this client. The runtime
    /// delivers it when the session ends or expires, and delivers nothing from the client after it.
    /// It must not depend on earlier requests, and every server role must receive it.
    default Optional<M> farewell() {
        return Optional.empty();
    }

    /// The result of handling a server's message.
    ///
    /// @param packets the packets to send next
    /// @param answer the response, if the request is now complete
    record Heard<M extends Message>(List<Packet<M>> packets, Optional<String> answer) {}
}
