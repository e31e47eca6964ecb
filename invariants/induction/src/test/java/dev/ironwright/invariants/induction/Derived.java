package dev.ironwright.invariants.induction;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Default;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Setup;

import java.util.List;

/// A protocol without domain annotations. Only an unreachable state can count to three.
final class Derived implements Protocol<Derived.Bounds> {

    record Bounds(@Default("1") int counters) {}

    record Counter(int count, boolean eager, List<Boolean> marks) {}

    @Override
    public Setup setup(Bounds bounds) {
        return new Setup()
                .hosts(
                        Counter.class,
                        bounds.counters(),
                        _ -> Outcome.to(new Counter(0, false, List.of(false, false))));
    }

    record Count() implements HostAction<Counter> {
        @Override
        public Outcome<Counter> step(Counter self, Local at) {
            if (self.count >= (self.eager ? 3 : 2)) return skip("is done");
            return to(new Counter(self.count + 1, self.eager, self.marks));
        }
    }

    record AtMostTwo(At<Counter> counter) implements Invariant {
        @Override
        public boolean holds() {
            return counter.state().count <= 2;
        }
    }

    record AtMostThree(At<Counter> counter) implements Invariant {
        @Override
        public boolean holds() {
            return counter.state().count <= 3;
        }
    }
}
