package dev.ironwright.junit.stuck;

import dev.ironwright.protocols.Assumed;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Default;
import dev.ironwright.protocols.Eventually;
import dev.ironwright.protocols.EventuallyAlways;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Proof;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Range;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.Setup;

/// No host ever finishes, and the assumption is never true.
public final class Stuck implements Protocol<Stuck.Bounds> {
    public record Bounds(@Default("2") @Range(min = 1) int hosts) {}

    public record Host(boolean done, boolean busy) {}

    public record Ping() implements Message {}

    @Override
    public Setup setup(Bounds bounds) {
        return new Setup()
                .hosts(Host.class, bounds.hosts(), _ -> Outcome.to(new Host(false, false)))
                .mayStop()
                .weaklyFair(Start.class);
    }

    public record Start() implements HostAction<Host> {
        @Override
        public Outcome<Host> step(Host self, Local at) {
            return self.busy
                    ? skip("is busy")
                    : to(new Host(self.done, true)).send(at.next(), new Ping());
        }
    }

    public record Hear() implements Receive<Host, Ping> {
        @Override
        public Outcome<Host> step(Host self, Packet<Ping> in, Local at) {
            return to(new Host(self.done, true));
        }
    }

    public record NotDone(At<Host> host) implements Invariant {
        @Override
        public boolean holds() {
            return !host.state().done;
        }
    }

    @Assumed("Hosts become idle, and stay busy.")
    public record Calm(At<Host> host) implements EventuallyAlways {
        @Override
        public boolean holds() {
            return host.state().busy && !host.state().busy;
        }
    }

    @Proof(uses = Calm.class)
    public record Finishes(At<Host> host) implements Eventually {
        @Override
        public boolean holds() {
            return host.state().done;
        }
    }
}
