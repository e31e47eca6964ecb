package dev.ironwright.invariants.induction;

import dev.ironwright.protocols.*;

/// A test model in which each host sends its neighbour a grant, once or repeatedly, over a
/// non-duplicating network.
final class Allowance implements Protocol<Allowance.Bounds> {

    record Bounds(@Default("false") boolean often) {}

    record Host(boolean granted, boolean used) {}

    record Grant() implements Message {}

    @Override
    public Setup setup(Bounds bounds) {
        return new Setup()
                .hosts(Host.class, 2, _ -> Outcome.to(new Host(false, false)))
                .over(Network.UNORDERED);
    }

    record Send(Bounds bounds) implements HostAction<Host> {
        @Override
        public Outcome<Host> step(Host self, Local at) {
            if (self.granted && !bounds.often) return skip("has granted");
            return to(new Host(true, self.used)).send(at.next(), new Grant());
        }
    }

    record Use() implements Receive<Host, Grant> {
        @Override
        public Outcome<Host> step(Host self, Packet<Grant> in, Local at) {
            return to(new Host(self.granted, true));
        }
    }

    /// The destination of a grant in flight has not used a grant yet.
    record GrantIsNew(Packet<Grant> grant, At<Host> host) implements Invariant {
        @Override
        public boolean holds() {
            return !grant.destination().equals(host.id()) || !host.state().used;
        }
    }

    record UsedWasGranted(At<Host> one, At<Host> other) implements Invariant {
        @Override
        public boolean holds() {
            return one.id().equals(other.id()) || !one.state().used || other.state().granted;
        }
    }
}
