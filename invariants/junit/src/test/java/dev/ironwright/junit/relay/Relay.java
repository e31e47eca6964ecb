package dev.ironwright.junit.relay;

import com.google.common.collect.ImmutableSortedSet;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Constraint;
import dev.ironwright.protocols.Default;
import dev.ironwright.protocols.Faults;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.SharedAction;

/// Hosts send colours over a faulty network, and remember the last ones received.
public final class Relay implements Protocol<Relay.Bounds> {

    public record Bounds(@Default("1") int sends) {}

    public enum Colour {
        RED,
        BLUE
    }

    public record Paint(ImmutableSortedSet<Colour> colours) implements Message {}

    public record Host(int sends, Paint last) {}

    public record Lamp(boolean on) {}

    public record Toggle() implements SharedAction<Lamp> {
        @Override
        public Outcome<Lamp> step(Lamp lamp) {
            return to(new Lamp(!lamp.on()));
        }
    }

    public record Emit(Colour colour) implements HostAction<Host> {
        @Override
        public Outcome<Host> step(Host self, Local at) {
            return to(new Host(self.sends() + 1, self.last()))
                    .send(at.next(), new Paint(ImmutableSortedSet.of(colour)));
        }
    }

    public record Store() implements Receive<Host, Paint> {
        @Override
        public Outcome<Host> step(Host self, Packet<Paint> in, Local at) {
            return to(new Host(self.sends(), in.message()));
        }
    }

    public record FewSends(At<Host> host, Bounds bounds) implements Constraint {
        @Override
        public boolean holds() {
            return host.state().sends() <= bounds.sends();
        }
    }

    @Override
    public Setup setup(Bounds bounds) {
        return new Setup()
                .hosts(
                        Host.class,
                        2,
                        _ -> Outcome.to(new Host(0, new Paint(ImmutableSortedSet.of()))))
                .shared(new Lamp(false))
                .over(Network.ORDERED)
                .faults(new Faults().drops(1).duplicates(1).partitions(1));
    }
}
