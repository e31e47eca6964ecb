import java.util.List;
import java.util.Optional;

/// The client side of a protocol: converts text requests to messages, and messages to
/// responses. Each client has one instance, whose public constructor takes the client's ID and
/// the list of servers.
public interface Conversation<M extends Message> {

    /// Starts a request after the previous one has completed.
    ///
    /// @return the packets to send
    /// @throws IllegalArgumentException if the request is invalid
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

    /// The client's reaction to a server message.
    ///
    /// @param packets the packets to send
    /// @param answer the response, if the request has completed
    record Heard<M extends Message>(List<Packet<M>> packets, Optional<String> answer) {}
}
