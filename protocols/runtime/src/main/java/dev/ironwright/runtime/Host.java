package dev.ironwright.runtime;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/// One host of a protocol, as generated. It does what it is told, at once, and remembers the rest.
///
/// What it does follows from its state, the arguments and nothing else, so that telling it the same
/// things again leads to the same state and the same messages. For one thread at a time.
public interface Host {

    /// What became of a packet.
    enum Reception {
        /// An action took it.
        TAKEN,
        /// No action wants it, now, and nothing has changed. It may be offered again later.
        SKIPPED,
        /// These bytes are no message, and nothing has changed.
        MALFORMED
    }

    /// A message on its way to another host.
    record Sent(HostName to, @SuppressWarnings("ArrayRecordComponent") byte[] message) {}

    /// Offers a packet to the actions that receive. The array must not be modified afterwards.
    ///
    /// @param now milliseconds since 1970
    Reception receive(HostName source, byte[] message, long now);

    /// Gives each action that needs no packet one chance, in a fixed order.
    ///
    /// @param now milliseconds since 1970
    /// @return true when the state changed or something was sent, so that another round may find
    ///     more to do; false when all is as it was
    boolean act(long now);

    /// Takes out what was sent since the last call, in the order sent.
    List<Sent> drain();

    /// The state as it is now. The bytes may be asked for later and from another thread.
    Supplier<byte[]> state();

    /// From now on tells of every step that is taken; first of the state as it is.
    ///
    /// @throws UnsupportedOperationException when this host cannot tell
    default void watch(StepListener listener) {
        throw new UnsupportedOperationException("this host does not tell of its steps");
    }

    /// The fields of the state as short texts, for people.
    Map<String, String> fields();

    /// Returns the saved form of the host's replicated `StateMachine`, if it has one. Servers
    /// must agree on it at the moment when their code is upgraded.
    default Optional<String> stateMachine() {
        return Optional.empty();
    }

    /// Returns the operator's view of this host, if its model is marked `@Replicated`.
    default Optional<ReplicaView> replicaView() {
        return Optional.empty();
    }
}
