package dev.ironwright.protocols;

/// An action that reads all packets of one type ever sent to its host, for guards such as "a
/// quorum has promised".
///
/// It requires [Network#UNORDERED_DUPLICATING], because other networks remove delivered
/// packets. Like a [Receive] action, it may have the shared variables as a component, and then
/// write them.
///
/// @param <H> the state type of the acting host
/// @param <M> the message type
public non-sealed interface ReadInbox<H, M extends Message> extends Action<H> {

    /// Selects the messages to pass to [#step]. They are part of the key under which results
    /// are cached, so a narrow filter saves memory.
    default boolean reads(M message) {
        return true;
    }

    /// Returns the outcome for the host `at`, given the packets that [#reads] selects.
    Outcome<H> step(H self, Inbox<M> in, Local at);
}
