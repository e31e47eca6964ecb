package dev.ironwright.protocols;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The result of evaluating an action: disabled, a stuttering step, or one or more transitions.
/// Create outcomes with the methods of [Action].
///
/// @param <S> the state that the action changes
public sealed interface Outcome<S> {

    /// The outcome of a disabled action, with the reason.
    record Skip<S>(String reason) implements Outcome<S> {}

    /// A stuttering step: the state is unchanged, but a received packet is consumed.
    record Stay<S>() implements Outcome<S> {}

    /// A transition to a next state, which may also send messages and write shared state. It is
    /// immutable: each builder method returns a copy.
    ///
    /// @param sent the messages, in send order
    /// @param shared the new value, if any, of the shared variables or of the other host in a
    ///   [PairAction]
    record Move<S>(S next, List<Send> sent, Optional<Object> shared) implements Outcome<S> {

        public Move {
            sent = List.copyOf(sent);
        }

        /// Also sends this message.
        public Move<S> send(HostId destination, Message message) {
            return broadcast(List.of(destination), message);
        }

        /// Also sends this message to each of these hosts.
        public Move<S> broadcast(Iterable<HostId> destinations, Message message) {
            var allSends = new ArrayList<>(sent);
            destinations.forEach(host -> allSends.add(new Send(host, message)));
            return new Move<>(next, allSends, shared);
        }

        /// Also sends these messages, in order. This is faster than repeated calls to [#send].
        public Move<S> sendAll(List<Send> messages) {
            if (sent.isEmpty()) {
                return new Move<>(next, messages, shared);
            }
            var allSends = new ArrayList<>(sent);
            allSends.addAll(messages);
            return new Move<>(next, allSends, shared);
        }

        /// Also sets the shared variables, or the state of the other host in a [PairAction].
        public Move<S> write(Object newSharedState) {
            return new Move<>(next, sent, Optional.of(newSharedState));
        }
    }

    /// A nondeterministic choice among transitions.
    record OneOf<S>(List<Move<S>> moves) implements Outcome<S> {

        public OneOf {
            moves = List.copyOf(moves);
        }
    }

    /// An outgoing message and its destination.
    record Send(HostId to, Message message) {

        public Send {
            if (message instanceof ConnectionReset) {
                throw new IllegalArgumentException(
                        "only the network sends a ConnectionReset; declare a message of your own");
            }
        }
    }

    /// Returns a transition to `nextState` that sends no messages.
    static <S> Move<S> to(S nextState) {
        return new Move<>(nextState, List.of(), Optional.empty());
    }

    /// Returns a nondeterministic choice among transitions.
    static <S> Outcome<S> oneOf(List<Move<S>> moves) {
        return new OneOf<>(moves);
    }
}
