package dev.ironwright.junit.bell;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Default;
import dev.ironwright.protocols.Eventually;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Proof;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Setup;

/// A bell that need not ring, because the setup is not fair.
public final class Bell implements Protocol<Bell.Bounds> {
    public record Bounds(@Default("false") boolean muted) {}

    record Host(boolean hasRung) {}

    @Override
    public Setup setup(Bounds bounds) {
        return new Setup().hosts(Host.class, 1, _ -> Outcome.to(new Host(false))).mayStop();
    }

    record Ring(Bounds bounds) implements HostAction<Host> {
        @Override
        public Outcome<Host> step(Host self, Local at) {
            return bounds.muted ? skip("is muted") : to(new Host(true));
        }
    }

    @Proof(set = "muted=true")
    record Silent(At<Host> host, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return !host.state().hasRung || !bounds.muted;
        }
    }

    @Proof(set = "muted=false")
    record Rings(At<Host> host) implements Eventually {
        @Override
        public boolean holds() {
            return host.state().hasRung;
        }
    }
}
