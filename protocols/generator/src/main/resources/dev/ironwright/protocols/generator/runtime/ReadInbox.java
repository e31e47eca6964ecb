/// An action copied from the model that reads the packets that a host has received.
///
/// @param <S> the host's state type
public interface ReadInbox<S, M extends Message> extends Rule<S> {

    /// Returns whether the action's inbox includes the message.
    default boolean reads(M message) {
        return true;
    }

    Outcome<S> step(S self, Inbox<M> in, Local at);
}
