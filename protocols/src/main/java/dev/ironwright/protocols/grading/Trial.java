package dev.ironwright.protocols.grading;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Packet;

import java.util.List;
import java.util.function.Supplier;

/// One run of a [RuleCheck]. It supplies reproducible random choices, runs the student's code,
/// and records the inputs and results for the feedback.
public interface Trial {

    /// The result of a step. If no action was enabled, the state is unchanged and nothing is sent.
    ///
    /// @param next the host's state after the step
    record Step<S>(S next, List<Packet<?>> sent) {

        public Step {
            sent = List.copyOf(sent);
        }

        /// Returns the sent packets of one type.
        public <M extends Message> List<Packet<M>> sent(Class<M> messageType) {
            return sent.stream()
                    .filter(packet -> messageType.isInstance(packet.message()))
                    .map(packet ->
                            new Packet<>(
                                    packet.source(),
                                    packet.destination(),
                                    messageType.cast(packet.message())))
                    .toList();
        }
    }

    /// Sets the protocol's bounds for this trial. Until then, the default bounds apply.
    void useBounds(Record bounds);

    /// Returns the hosts with the given state class.
    List<HostId> hosts(Class<?> stateClass);

    /// Returns a random number from `min` to `max`, inclusive.
    int between(int min, int max);

    /// Returns a random number from 1 to `max`, whose number of digits is about uniform. Powers of
    /// two are more likely than other numbers, because they expose narrowing casts.
    default int magnitude(int max) {
        if (max < 1) {
            throw new IllegalArgumentException("max must be positive, but is " + max);
        }
        int powerOfTwo = 1 << between(0, Integer.SIZE - 1 - Integer.numberOfLeadingZeros(max));
        return oneIn(4)
                ? powerOfTwo
                : between(powerOfTwo, (int) Math.min(max, 2L * powerOfTwo - 1));
    }

    /// Returns true with a probability of 1 in `n`.
    default boolean oneIn(int n) {
        return between(1, n) == 1;
    }

    /// Returns a random element of a non-empty list.
    default <T> T pick(List<T> choices) {
        return choices.get(between(0, choices.size() - 1));
    }

    /// Returns the elements in a random order.
    <T> List<T> shuffled(List<T> elements);

    /// Takes a random enabled step among the submitted actions of a host, whatever their names.
    /// With packets, the candidates are the `Receive` and `ReadInbox` actions for those packets.
    /// Without, they are the `HostAction` and `ReadInbox` actions.
    <S> Step<S> step(HostId host, S state, List<? extends Packet<?>> inbox);

    /// Takes a step that needs no packet, such as a timeout.
    default <S> Step<S> step(HostId host, S state) {
        return step(host, state, List.of());
    }

    /// Delivers one packet to its destination, which is in the given state.
    default <S> Step<S> deliver(Packet<?> packet, S state) {
        return step(packet.destination(), state, List.of(packet));
    }

    /// Calls a submitted method that is not an action. The name and the arguments are only shown
    /// in the feedback.
    <R> R call(String methodName, List<?> arguments, Supplier<R> invocation);

    /// Adds an event that the check simulates itself, such as a crash, to the feedback.
    void note(String event);

    /// Fails the trial unless the condition is true.
    ///
    /// @param requirement a sentence that tells the student what must be true
    void require(boolean condition, String requirement);
}
