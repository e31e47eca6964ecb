package dev.ironwright.explorer.reference;

import dev.ironwright.protocols.*;

/// A test protocol with two branches of configurable length: one ends in a deadlock, the other
/// in a violation.
public final class Fork implements Protocol<Fork.Bounds> {

    /// Positions on the two branches, each equal to the length of the trace that ends there.
    ///
    /// @param forbidden the position on the right branch that violates the invariant
    /// @param step the position on the right branch that a step invariant forbids entering
    public record Bounds(
            @Default("9") int deadEnd,
            @Default("9") int forbidden,
            @Default("9") int step,
            @Default("9") int horizon) {}

    /// The branch and the distance along it, starting at 1.
    public record Position(boolean left, int distance) {}

    @Override
    public Setup setup(Bounds bounds) {
        return new Setup().shared(new Position(true, 1), new Position(false, 1));
    }

    /// Advances by one, except at the end of the left branch.
    public record Go(Bounds bounds) implements SharedAction<Position> {
        @Override
        public Outcome<Position> step(Position position) {
            if (position.left && position.distance == bounds.deadEnd) return skip("the road ends");
            return to(new Position(position.left, position.distance + 1));
        }
    }

    /// Excludes the forbidden position.
    public record KeepsOut(Position position, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return position.left || position.distance != bounds.forbidden;
        }
    }

    /// Excludes the forbidden step.
    public record Careful(Change<Position> change, Bounds bounds) implements StepInvariant {
        @Override
        public boolean holds() {
            return change.after().left() || change.after().distance() != bounds.step;
        }
    }

    /// Prunes the states beyond the horizon.
    public record Horizon(Position position, Bounds bounds) implements Constraint {
        @Override
        public boolean holds() {
            return position.distance <= bounds.horizon;
        }
    }
}
