package dev.ironwright.invariants.induction;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Setup;

/// A test model whose switches are never armed, and therefore stay off.
final class Switches implements Protocol<Switches.Bounds> {
    record Bounds() {}

    record Switch(boolean armed, boolean on) {}

    @Override
    public Setup setup(Bounds bounds) {
        return new Setup().hosts(Switch.class, 3, _ -> Outcome.to(new Switch(false, false)));
    }

    record Flip() implements HostAction<Switch> {
        @Override
        public Outcome<Switch> step(Switch self, Local at) {
            return self.armed ? to(new Switch(true, true)) : skip("is not armed");
        }
    }

    record Off(At<Switch> node) implements Invariant {
        @Override
        public boolean holds() {
            return !node.state().on;
        }
    }

    record AnyThree(At<Switch> first, At<Switch> second, At<Switch> third) implements Invariant {
        @Override
        public boolean holds() {
            return true;
        }
    }
}
