package dev.ironwright.protocols;

import java.util.Optional;

/// One stage of a liveness [Chain]: a condition, and the helpful step that makes progress from
/// it.
///
/// @param name a description of the condition, for reports
/// @param in whether the condition holds in the current state
public record Link(String name, boolean in, Helper helper) {

    /// The helpful step that makes progress from a link. The [Setup] must declare it fair.
    public sealed interface Helper {

        /// Progress by an action, with any parameters. The host is empty for a [SharedAction].
        record Act(Class<? extends Action<?>> action, Optional<HostId> host) implements Helper {}

        /// Progress by the delivery of a packet.
        record Deliver(Packet<?> packet) implements Helper {}

        /// Progress by time: the link is left within `ticks` ticks of a host's clock.
        record Pass(int ticks, HostId clock) implements Helper {}
    }

    /// A builder for a link whose helpful step has not been specified yet.
    public record Start(String name, boolean in) {

        /// Completes the link with an action of the given host.
        public Link by(Class<? extends Action<?>> action, HostId host) {
            return new Link(name, in, new Helper.Act(action, Optional.of(host)));
        }

        /// Completes the link with an action on the shared variables.
        public Link by(Class<? extends Action<?>> action) {
            return new Link(name, in, new Helper.Act(action, Optional.empty()));
        }

        /// Completes the link with the delivery of a packet.
        public Link byDelivery(Packet<?> packet) {
            return new Link(name, in, new Helper.Deliver(packet));
        }

        /// Completes the link with a time limit: the host's clock ticks at most `maxTicks` times
        /// between entering and leaving the link.
        public Link within(int maxTicks, HostId clockHost) {
            return new Link(name, in, new Helper.Pass(maxTicks, clockHost));
        }
    }
}
