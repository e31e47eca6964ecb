package dev.ironwright.samples.diehard;

import dev.ironwright.protocols.*;

/// The water jug puzzle: measure four gallons with a three-gallon and a five-gallon jug.
///
/// The puzzle is from the film "Die Hard 3". An invariant states that it is never solved, so
/// the shortest counterexample is the shortest solution.
public final class DieHard implements Protocol<DieHard.Bounds> {

    /// The capacities of the jugs and the target amount.
    public record Bounds(
            @Default("3") @Range(min = 0, max = 1000) int small,
            @Default("5") @Range(min = 0, max = 1000) int big,
            @Default("4") @Range(min = 0, max = 1000) int goal) {}

    /// How much water is in the jugs.
    public record Jugs(int small, int big) {}

    @Override
    public Setup setup(Bounds bounds) {
        return new Setup().shared(new Jugs(0, 0));
    }

    /// Fill the small jug at the fountain.
    public record FillSmall(Bounds bounds) implements SharedAction<Jugs> {
        @Override
        public Outcome<Jugs> step(Jugs jugs) {
            return to(new Jugs(bounds.small, jugs.big));
        }
    }

    /// Fill the big jug at the fountain.
    public record FillBig(Bounds bounds) implements SharedAction<Jugs> {
        @Override
        public Outcome<Jugs> step(Jugs jugs) {
            return to(new Jugs(jugs.small, bounds.big));
        }
    }

    /// Pour out the small jug.
    public record EmptySmall() implements SharedAction<Jugs> {
        @Override
        public Outcome<Jugs> step(Jugs jugs) {
            return to(new Jugs(0, jugs.big));
        }
    }

    /// Pour out the big jug.
    public record EmptyBig() implements SharedAction<Jugs> {
        @Override
        public Outcome<Jugs> step(Jugs jugs) {
            return to(new Jugs(jugs.small, 0));
        }
    }

    /// Pour the small jug into the big one, until one is empty or the other full.
    public record SmallToBig(Bounds bounds) implements SharedAction<Jugs> {
        @Override
        public Outcome<Jugs> step(Jugs jugs) {
            int gallonsPoured = Math.min(jugs.small, bounds.big - jugs.big);
            return to(new Jugs(jugs.small - gallonsPoured, jugs.big + gallonsPoured));
        }
    }

    /// Pour the big jug into the small one, until one is empty or the other full.
    public record BigToSmall(Bounds bounds) implements SharedAction<Jugs> {
        @Override
        public Outcome<Jugs> step(Jugs jugs) {
            int gallonsPoured = Math.min(jugs.big, bounds.small - jugs.small);
            return to(new Jugs(jugs.small + gallonsPoured, jugs.big - gallonsPoured));
        }
    }

    /// No jug holds more than it can.
    public record NothingIsSpilled(Jugs jugs, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return jugs.small <= bounds.small && jugs.big <= bounds.big;
        }
    }

    /// The big jug never holds the target amount. A counterexample solves the puzzle.
    public record NotSolved(Jugs jugs, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return jugs.big != bounds.goal;
        }
    }
}
