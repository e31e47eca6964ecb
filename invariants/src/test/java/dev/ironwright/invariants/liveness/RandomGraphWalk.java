package dev.ironwright.invariants.liveness;

import dev.ironwright.protocols.*;
import dev.ironwright.protocols.Eventually;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/// A test model that walks a small random graph, with three optionally fair actions and one
/// liveness claim of each kind.
public final class RandomGraphWalk implements Protocol<RandomGraphWalk.Bounds> {

    static final int ACTIONS = 3;

    /// The seed determines the graph, the fairness conditions and the claims.
    public record Bounds(@Default("0") long seed) {

        int nodes() {
            return 2 + Math.floorMod(seed, 5);
        }

        /// Returns the successors of a node under an action. A self-loop counts as
        /// stuttering.
        List<Integer> targets(int action, int node) {
            var random = random(31L * action + node + 1);
            var targets = new ArrayList<Integer>();
            for (int target = 0; target < nodes(); target++) {
                if (random.nextInt(5) == 0) {
                    targets.add(target);
                }
            }
            return targets;
        }

        /// 0 for an action that is not fair, 1 for one that is weakly, 2 for one that is
        /// strongly fair.
        int fairness(int action) {
            return random(1000 + action).nextInt(3);
        }

        boolean from(int node) {
            return random(2000 + node).nextBoolean();
        }

        boolean to(int node) {
            return random(3000 + node).nextInt(3) == 0;
        }

        private SplittableRandom random(long salt) {
            return new SplittableRandom(seed * 7919 + salt * 104_729);
        }
    }

    /// The current node.
    public record Position(int node) {}

    @Override
    public Setup setup(Bounds bounds) {
        var setup = new Setup().shared(new Position(0));
        setup = withFairness(setup, bounds.fairness(0), A.class);
        setup = withFairness(setup, bounds.fairness(1), B.class);
        return withFairness(setup, bounds.fairness(2), C.class);
    }

    private static Setup withFairness(
            Setup setup, int fairnessLevel, Class<? extends Action<?>> action) {
        return switch (fairnessLevel) {
            case 0 -> setup;
            case 1 -> setup.weaklyFair(action);
            default -> setup.stronglyFair(action);
        };
    }

    private static List<Outcome.Move<Position>> moves(Bounds bounds, int action, Position at) {
        return bounds.targets(action, at.node).stream()
                .map(target -> Outcome.to(new Position(target)))
                .toList();
    }

    record A(Bounds bounds) implements SharedAction<Position> {
        @Override
        public Outcome<Position> step(Position shared) {
            return oneOf(moves(bounds, 0, shared));
        }
    }

    record B(Bounds bounds) implements SharedAction<Position> {
        @Override
        public Outcome<Position> step(Position shared) {
            return oneOf(moves(bounds, 1, shared));
        }
    }

    record C(Bounds bounds) implements SharedAction<Position> {
        @Override
        public Outcome<Position> step(Position shared) {
            return oneOf(moves(bounds, 2, shared));
        }
    }

    record Leads(Position place, Bounds bounds) implements LeadsTo {
        @Override
        public boolean from() {
            return bounds.from(place.node);
        }

        @Override
        public boolean to() {
            return bounds.to(place.node);
        }
    }

    record Visits(Position place, Bounds bounds) implements Eventually {
        @Override
        public boolean holds() {
            return bounds.to(place.node);
        }
    }

    record Recurs(Position place, Bounds bounds) implements AlwaysEventually {
        @Override
        public boolean holds() {
            return bounds.to(place.node);
        }
    }

    record Settles(Position place, Bounds bounds) implements EventuallyAlways {
        @Override
        public boolean holds() {
            return bounds.from(place.node);
        }
    }
}
