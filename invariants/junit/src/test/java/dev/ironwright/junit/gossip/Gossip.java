package dev.ironwright.junit.gossip;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Default;
import dev.ironwright.protocols.Faults;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.Setup;

/// Hosts raise a durable value by 1 or 2, and pass it on. A crash clears the flag `dirty`.
public final class Gossip implements Protocol<Gossip.Bounds> {

    public record Bounds(
            @Default("2") int hosts, @Default("2") int limit, @Default("false") boolean ordered) {}

    public record Host(int value, boolean dirty) {}

    public record Update(int value) implements Message {}

    public record Raise() implements HostAction<Host> {
        @Override
        public Outcome<Host> step(Host self, Local at) {
            return self.dirty()
                    ? skip("is dirty")
                    : oneOf(raiseTo(self.value() + 1, at), raiseTo(self.value() + 2, at));
        }

        private Outcome.Move<Host> raiseTo(int value, Local at) {
            return to(new Host(value, true))
                    .send(at.next(), new Update(0))
                    .send(at.next(), new Update(value));
        }
    }

    public record Merge() implements Receive<Host, Update> {
        @Override
        public Outcome<Host> step(Host self, Packet<Update> in, Local at) {
            int value = in.message().value();
            return value > self.value() ? to(new Host(value, self.dirty())) : stay();
        }
    }

    public record WithinLimit(At<Host> host, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return host.state().value() <= bounds.limit();
        }
    }

    @Override
    public Setup setup(Bounds bounds) {
        return new Setup()
                .hosts(Host.class, bounds.hosts(), _ -> Outcome.to(new Host(0, false)))
                .over(bounds.ordered() ? Network.ORDERED : Network.UNORDERED_DUPLICATING)
                .faults(new Faults().crashes(Host.class, 1, it -> new Host(it.value(), false)));
    }
}
