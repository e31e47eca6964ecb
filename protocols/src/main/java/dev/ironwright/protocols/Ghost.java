package dev.ironwright.protocols;

import java.util.List;
import java.util.Optional;

/// Ghost (history) variables: a record that observes the hosts' steps and that only claims can
/// read.
///
/// Actions cannot access it, and generated code omits it. Declare it with [Setup#ghost(Ghost)].
/// A model may have several ghosts, and a [HostGhost] also reads the state of the acting host.
///
/// @param <G> the implementing record
public interface Ghost<G extends Ghost<G>> {

    /// Returns the ghost variables after a step, or `this` if they are unchanged. Must be pure.
    G after(HostStep step);

    /// Returns false for steps that never change these variables; [#after] is then not called.
    ///
    /// Ignoring more steps makes partial-order reduction more effective. This method is always
    /// called on the initial value.
    default boolean sees(HostStep step) {
        return true;
    }

    /// A step of a host, as observed by ghost variables.
    ///
    /// @param received the packet received, if any
    /// @param sent the packets sent, in order
    record HostStep(
            HostId host, Action<?> action, Optional<Packet<?>> received, List<Packet<?>> sent) {

        public HostStep {
            sent = List.copyOf(sent);
        }
    }
}
