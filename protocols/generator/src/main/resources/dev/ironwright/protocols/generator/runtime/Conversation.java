import java.util.List;
import java.util.Optional;

/// A program outside as it talks to the hosts: it makes messages of requests, which are texts, and hears
/// the answers.
///
/// Each client has one, with a public constructor that takes its own name and the list of all servers.
public interface Conversation<M extends Message> {

    /// Begins a request. The one before was answered.
    ///
    /// @return what to send
    /// @throws IllegalArgumentException when the request means nothing
    List<Packet<M>> ask(String request);

    /// The answer is late, or a connection has ended: what to send again.
    List<Packet<M>> askAgain();

    /// A host says something.
    Heard<M> hear(HostId source, M message);

    /// Returns the message that lets a server discard its state for this client. The runtime
    /// delivers it when the session ends or expires, and delivers nothing from the client after it.
    /// It must not depend on earlier requests, and every server role must receive it.
    default Optional<M> farewell() {
        return Optional.empty();
    }

    /// What was heard.
    ///
    /// @param packets what to send because of it
    /// @param answer the answer to the request, when it is known now
    record Heard<M extends Message>(List<Packet<M>> packets, Optional<String> answer) {}
}
