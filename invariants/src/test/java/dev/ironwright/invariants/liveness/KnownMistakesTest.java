package dev.ironwright.invariants.liveness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Lasso;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.protocols.*;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Test;

import java.util.List;

/// Regression tests for liveness pitfalls reported in other model checkers.
///
/// Sources: fabracht/tla-rs issues 62 (stuttering), 63 (steps that change nothing) and 64
/// (components for counterexamples); tlaplus/tlaplus issues 59 and 644 (symmetry), 710 (long
/// counterexamples), 839 (constraints) and 1193 (vacuous claims); stateright pull request 3
/// (joins and cycles).
class KnownMistakesTest {

    /// A counter that stops or wraps around at its last value.
    public static final class Ring implements Protocol<Ring.RingBounds> {

        /// Selects the fair actions, the wrap-around and the constraint.
        public record RingBounds(
                @Default("9") int last,
                @Default("false") boolean goes,
                @Default("false") boolean spins,
                @Default("false") boolean round,
                @Default("false") boolean walled) {}

        public record Position(int n) {}

        @Override
        public Setup setup(RingBounds bounds) {
            var setup = new Setup().shared(new Position(0));
            var spinning = bounds.spins ? setup.stronglyFair(Spin.class) : setup;
            return bounds.goes ? spinning.weaklyFair(Go.class) : spinning;
        }

        /// Increments the counter, or stutters if `idle` is set.
        record Go(boolean idle, RingBounds bounds) implements SharedAction<Position> {
            @Override
            public Outcome<Position> step(Position at) {
                if (idle) return stay();
                if (at.n == bounds.last)
                    return bounds.round ? to(new Position(0)) : skip("at the end");
                return to(new Position(at.n + 1));
            }
        }

        /// Always stutters.
        record Spin() implements SharedAction<Position> {
            @Override
            public Outcome<Position> step(Position at) {
                return to(at);
            }
        }

        record Ends(Position at, RingBounds bounds) implements AlwaysEventually {
            @Override
            public boolean holds() {
                return at.n == bounds.last;
            }
        }

        record NeverLeaves(Position at) implements LeadsTo {
            @Override
            public boolean from() {
                return at.n < 0;
            }

            @Override
            public boolean to() {
                return false;
            }
        }

        @When("walled")
        record Wall(Position at) implements Constraint {
            @Override
            public boolean holds() {
                return at.n < 5;
            }
        }
    }

    private static LivenessReport check(Ring.RingBounds bounds) {
        return check(Model.of(Ring.class).within(bounds), Plan.Symmetry.OFF);
    }

    private static LivenessReport check(Instance instance, Plan.Symmetry symmetry) {
        var plan = Plan.DEFAULT.withWorkers(1).withDeadlock(false).withSymmetry(symmetry);
        return LivenessChecker.check(instance, plan, new Control(), Progress.Listener.SILENT);
    }

    private static Lasso lasso(LivenessReport found) {
        return assertInstanceOf(Verdict.NotLive.class, found.report().verdict()).lasso();
    }

    @Test
    void withoutFairnessStutteringViolatesLiveness() {
        var lasso = lasso(check(new Ring.RingBounds(9, false, false, false, false)));
        assertTrue(lasso.stutters());
        assertEquals(1, lasso.trace().length());
    }

    @Test
    void stutteringStepDoesNotSatisfyFairness() {
        var found = check(new Ring.RingBounds(9, true, false, false, false));
        assertEquals("holds", found.report().verdict().label());
    }

    @Test
    void fairnessOfActionThatOnlyStuttersIsReportedAsIneffective() {
        var found = check(new Ring.RingBounds(9, false, true, false, false));
        assertTrue(lasso(found).stutters());
        var duty = new Lasso.Duty("strongly fair Spin", Lasso.Met.CHANGES_NOTHING, 0);
        assertEquals(List.of(duty), lasso(found).duties());
        assertEquals(
                List.of(
                        "strong fairness of Spin has no effect: the step that it covers never"
                                + " changes the state"),
                found.fairnessWarnings());
    }

    @Test
    void livenessCounterexampleIsAShortCycleRatherThanTheWholeScc() {
        var lasso = lasso(Model.of(Grid.class).within(new Grid.GridBounds(4)));
        assertEquals(0, lasso.loop());
        assertEquals(3, lasso.trace().length());
    }

    @Test
    void constraintThatPrunesFairBehavioursGivesIncompleteVerdict() {
        var found = check(new Ring.RingBounds(9, true, false, false, true));
        var within = assertInstanceOf(Verdict.HoldsWithin.class, found.report().verdict());
        assertEquals(Verdict.Limit.CONSTRAINT, within.limit());
        assertEquals(5, found.report().census().distinct());
    }

    @Test
    void stutteringCounterexampleIsFoundDespiteConstraint() {
        var stops = check(new Ring.RingBounds(9, false, false, false, true));
        assertTrue(lasso(stops).stutters());
    }

    @Test
    void leadsToWithUnreachablePremiseIsReportedAsVacuous() {
        var found = check(new Ring.RingBounds(9, true, false, true, false));
        assertEquals("holds", found.report().verdict().label());
        var ends = found.claimResults().getFirst();
        assertEquals(List.of(), ends.warnings());
        var leaves = found.claimResults().getLast();
        assertTrue(
                leaves.warnings().toString().contains("holds trivially"),
                leaves.warnings()::toString);
        assertEquals(List.of("weak fairness of Go"), leaves.unneededFairness());
        assertEquals(List.of(), ends.unneededFairness());
    }

    private static Lasso lasso(Instance instance) {
        return lasso(check(instance, Plan.Symmetry.OFF));
    }

    /// Moves freely on a square grid. The states form one strongly connected component, in
    /// which the claim never holds.
    public static final class Grid implements Protocol<Grid.GridBounds> {

        public record GridBounds(@Default("4") int side) {}

        public record Spot(int x, int y) {}

        @Override
        public Setup setup(GridBounds bounds) {
            return new Setup().shared(new Spot(0, 0)).weaklyFair(Move.class);
        }

        record Move(boolean across, boolean back, GridBounds bounds) implements SharedAction<Spot> {
            @Override
            public Outcome<Spot> step(Spot at) {
                int by = back ? -1 : 1;
                var next = across ? new Spot(at.x + by, at.y) : new Spot(at.x, at.y + by);
                if (Math.min(next.x, next.y) < 0) return skip("at the edge");
                if (Math.max(next.x, next.y) == bounds.side) return skip("at the other edge");
                return to(next);
            }
        }

        record Leaves(Spot at) implements AlwaysEventually {
            @Override
            public boolean holds() {
                return at.x < 0;
            }
        }
    }

    /// Symmetric hosts that alternately eat and stop.
    public static final class Twins implements Protocol<Twins.TwinsBounds> {

        public record TwinsBounds(@Default("2") int twins, @Default("false") boolean fair) {}

        public record Twin(boolean eats) {}

        @Override
        public Setup setup(TwinsBounds bounds) {
            var setup =
                    new Setup()
                            .hosts(Twin.class, bounds.twins, _ -> Outcome.to(new Twin(false)))
                            .symmetric(Twin.class);
            return bounds.fair
                    ? setup.weaklyFair(Eat.class, Stop.class)
                    : setup.weaklyFair(Stop.class);
        }

        record Eat() implements HostAction<Twin> {
            @Override
            public Outcome<Twin> step(Twin self, Local at) {
                return self.eats ? skip("eats") : to(new Twin(true));
            }
        }

        record Stop() implements HostAction<Twin> {
            @Override
            public Outcome<Twin> step(Twin self, Local at) {
                return self.eats ? to(new Twin(false)) : skip("does not eat");
            }
        }

        record Eats(At<Twin> twin) implements AlwaysEventually {
            @Override
            public boolean holds() {
                return twin.state().eats;
            }
        }
    }

    /// Symmetric states must stay distinct along a behaviour, because the host that eats next
    /// may differ from the host that ate last.
    @Test
    void livenessVerdictIsUnaffectedBySymmetryReduction() {
        var unfair = Model.of(Twins.class).within(new Twins.TwinsBounds(2, false));
        var found = check(unfair, Plan.Symmetry.ON);
        assertEquals(3, found.report().census().distinct());
        assertTrue(lasso(found).stutters());
        var fairInstance = Model.of(Twins.class).within(new Twins.TwinsBounds(2, true));
        for (var symmetry : Plan.Symmetry.values()) {
            var holds = check(fairInstance, symmetry);
            assertEquals("holds", holds.report().verdict().label());
            assertEquals(2, holds.claimResults().getFirst().bindingCount());
        }
        assertFalse(check(fairInstance, Plan.Symmetry.ON).report().census().distinct() > 3);
    }

    /// Two paths merge, and only one of them passes the state that the claim requires.
    public static final class Join implements Protocol<Join.JoinBounds> {

        public record JoinBounds() {}

        public record Node(int n) {}

        @Override
        public Setup setup(JoinBounds bounds) {
            return new Setup().shared(new Node(0)).weaklyFair(Up.class);
        }

        /// From 0 by way of 1 or 2 to 3, and back and forth between 3 and 4.
        record Up(boolean second) implements SharedAction<Node> {
            @Override
            public Outcome<Node> step(Node at) {
                return switch (at.n) {
                    case 0 -> to(new Node(second ? 2 : 1));
                    case 3 -> to(new Node(4));
                    default -> to(new Node(3));
                };
            }
        }

        record PassesOne(Node at) implements LeadsTo {
            @Override
            public boolean from() {
                return at.n == 0;
            }

            @Override
            public boolean to() {
                return at.n == 1;
            }
        }
    }

    @Test
    void livenessViolationIsFoundWhenOnlyOneOfTwoMergingPathsCausesIt() {
        var lasso = lasso(Model.of(Join.class).within(new Join.JoinBounds()));
        var nodes =
                lasso.trace().states().stream()
                        .map(state -> ((Join.Node) state.shared().orElseThrow()).n())
                        .toList();
        assertEquals(List.of(0, 2, 3, 4, 3), nodes);
        assertEquals(2, lasso.loop());
    }
}
