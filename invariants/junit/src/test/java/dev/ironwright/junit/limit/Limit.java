package dev.ironwright.junit.limit;

import dev.ironwright.junit.hashing.Hashes;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Default;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Setup;

/// A test protocol whose invariant holds only if its initial value is below 3.
class Limit implements Protocol<Limit.Bounds> {
    private final int start;

    Limit() {
        this(0);
    }

    Limit(int start) {
        this.start = start;
    }

    record Bounds(@Default("1") int hosts) {}

    record Host(int n) {}

    Host first() {
        return new Host(start);
    }

    @Override
    public Setup setup(Bounds bounds) {
        return new Setup().hosts(Host.class, bounds.hosts(), _ -> Outcome.to(first()));
    }

    record Hash() implements HostAction<Host> {
        @Override
        public Outcome<Host> step(Host self, Local at) {
            return to(new Host(1 - Hashes.bit(self.n)));
        }
    }

    record Small(At<Host> a) implements Invariant {
        @Override
        public boolean holds() {
            return a.state().n() < 3;
        }
    }
}
