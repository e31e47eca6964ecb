import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The result of evaluating a model action, which the host then applies to its fields.
///
/// @param <S> the host's state type
public sealed interface Outcome<S> {

    /// The action is disabled for the given reason.
    record Skip<S>(String reason) implements Outcome<S> {}

    /// The state is unchanged, but the received packet, if any, is consumed.
    record Stay<S>() implements Outcome<S> {}

    /// A transition to a new state, with the messages to send in order.
    record Move<S>(S next, List<Send> sent) implements Outcome<S> {

        public Move {
            sent = List.copyOf(sent);
        }

        /// Mirrors the model's constructor. Ignores `shared`.
        public Move(S next, List<Send> sent, Optional<Object> shared) {
            this(next, sent);
        }

        /// Hosts share no variables.
        public Optional<Object> shared() {
            return Optional.empty();
        }

        /// Also sends this message.
        public Move<S> send(HostId to, Message message) {
            return broadcast(List.of(to), message);
        }

        /// Also sends this message to each of these hosts.
        public Move<S> broadcast(Iterable<HostId> to, Message message) {
            var all = new ArrayList<>(sent);
            to.forEach(host -> all.add(new Send(host, message)));
            return new Move<>(next, all);
        }

        /// Also sends these messages in order. Faster than repeated calls to `send`.
        public Move<S> sendAll(List<Send> messages) {
            if (sent.isEmpty()) {
                return new Move<>(next, messages);
            }
            var all = new ArrayList<>(sent);
            all.addAll(messages);
            return new Move<>(next, all);
        }
    }

    /// A nondeterministic choice between transitions.
    record OneOf<S>(List<Move<S>> moves) implements Outcome<S> {

        public OneOf {
            moves = List.copyOf(moves);
        }
    }

    /// An outgoing message and its destination.
    record Send(HostId to, Message message) {}

    static <S> Outcome<S> skip(String reason) {
        return new Skip<>(reason);
    }

    static <S> Outcome<S> stay() {
        return new Stay<>();
    }

    static <S> Move<S> to(S next) {
        return new Move<>(next, List.of());
    }

    static <S> Outcome<S> oneOf(Move<S> one, Move<S> other) {
        return new OneOf<>(List.of(one, other));
    }

    static <S> Outcome<S> oneOf(List<Move<S>> moves) {
        return new OneOf<>(moves);
    }
}
