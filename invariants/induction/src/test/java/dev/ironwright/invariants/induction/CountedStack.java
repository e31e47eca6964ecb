package dev.ironwright.invariants.induction;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Default;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.Values;

import java.util.List;

/// Keeps a count next to a list, and never compares the two.
final class CountedStack implements Protocol<CountedStack.Bounds> {
    record Bounds(@Default("3") int capacity) {}

    record Host(int count, List<Boolean> items) {}

    @Override
    public Setup setup(Bounds bounds) {
        return new Setup().hosts(Host.class, 1, _ -> Outcome.to(new Host(0, List.of())));
    }

    record Push(Bounds bounds) implements HostAction<Host> {
        @Override
        public Outcome<Host> step(Host self, Local at) {
            if (self.count >= bounds.capacity) return skip("is full");
            return to(new Host(self.count + 1, Values.append(self.items, true)));
        }
    }

    record Pop() implements HostAction<Host> {
        @Override
        public Outcome<Host> step(Host self, Local at) {
            if (self.items.isEmpty()) return skip("is empty");
            return to(new Host(self.count - 1, self.items.stream().skip(1).toList()));
        }
    }

    record ZeroMeansEmpty(At<Host> host) implements Invariant {
        @Override
        public boolean holds() {
            return host.state().count > 0 || host.state().items.isEmpty();
        }
    }
}
