package dev.ironwright.invariants.induction;

import dev.ironwright.protocols.*;

/// A test model in which hosts pass a single permit over a non-duplicating network.
final class Permit implements Protocol<Permit.Bounds> {

    record Bounds(@Default("2") int hosts) {}

    record Host(boolean has) {}

    record Pass() implements Message {}

    @Override
    public Setup setup(Bounds bounds) {
        return new Setup()
                .hosts(Host.class, bounds.hosts(), at -> Outcome.to(new Host(at.index() == 0)))
                .over(Network.UNORDERED);
    }

    record Give(HostId host) implements HostAction<Host> {
        @Override
        public Outcome<Host> step(Host self, Local at) {
            if (!self.has) return skip("does not have the permit");
            return to(new Host(false)).send(host, new Pass());
        }
    }

    record Take() implements Receive<Host, Pass> {
        @Override
        public Outcome<Host> step(Host self, Packet<Pass> in, Local at) {
            return to(new Host(true));
        }
    }

    record OneHas(At<Host> one, At<Host> other) implements Invariant {
        @Override
        public boolean holds() {
            return one.id().equals(other.id()) || !(one.state().has && other.state().has);
        }
    }

    record UnderWayOrHeld(Packet<Pass> pass, At<Host> host) implements Invariant {
        @Override
        public boolean holds() {
            return !host.state().has;
        }
    }

    record OnePass(Packet<Pass> one, Packet<Pass> other) implements Invariant {
        @Override
        public boolean holds() {
            return one.equals(other);
        }
    }
}
