package dev.ironwright.junit.turnstile;

import dev.ironwright.protocols.*;

/// `WithinCapacity` holds only up to the maximum of `limit`.
public final class Turnstile implements Protocol<Turnstile.Bounds> {
    public record Bounds(@Default("2") @Range(min = 0, max = 3) int limit) {}

    record Gate(int visitors) {}

    @Override
    public Setup setup(Bounds bounds) {
        return new Setup().hosts(Gate.class, 1, _ -> Outcome.to(new Gate(0)));
    }

    record Enter(Bounds bounds) implements HostAction<Gate> {
        @Override
        public Outcome<Gate> step(Gate self, Local at) {
            if (self.visitors >= bounds.limit) return skip("is full");
            return to(new Gate(self.visitors + 1));
        }
    }

    record NeverNegative(At<Gate> gate) implements Invariant {
        @Override
        public boolean holds() {
            return gate.state().visitors >= 0;
        }
    }

    record WithinCapacity(At<Gate> gate) implements Invariant {
        @Override
        public boolean holds() {
            return gate.state().visitors <= 3;
        }
    }
}
