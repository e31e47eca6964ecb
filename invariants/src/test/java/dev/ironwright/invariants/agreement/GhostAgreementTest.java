package dev.ironwright.invariants.agreement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.fixtures.Agreement;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Change;
import dev.ironwright.protocols.Default;
import dev.ironwright.protocols.Ghost;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.HostGhost;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.StepInvariant;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;

/// Compares every search with the reference explorer, on random models that have several ghosts, of
/// which one reads the acting host's state.
class GhostAgreementTest {

    private static final Plan PLAN = Plan.DEFAULT.withDeadlock(false).withWorkers(1);

    /// Its actions commute on a host, so only the states that the ghost reads order them.
    public static final class Watched implements Protocol<Watched.Bounds> {

        public record Bounds(@Default("0") int seed, @Default("1000000") int rarity) {
            int roll(int sides, int... inputs) {
                return new SplittableRandom(((long) seed << 32) + Arrays.hashCode(inputs))
                        .nextInt(sides);
            }
        }

        public record Node(int left, int right) {
            int code() {
                return 3 * left + right;
            }
        }

        public record Sink(boolean hasHeard) {}

        public record Note() implements Message {}

        public record Trail(Bounds bounds, int n) implements HostGhost<Trail, Node> {
            @Override
            public boolean sees(HostStep step) {
                return step.action() instanceof Left || bounds.roll(3, 0) == 0;
            }

            @Override
            public Trail after(HostStep step, Change<Node> host) {
                return new Trail(
                        bounds, bounds.roll(4, 1, n, host.before().code(), host.after().code()));
            }

            @Override
            public Trail after(HostStep step) {
                return new Trail(bounds, (n + 1) % 4);
            }
        }

        public record Parity(boolean isOdd) implements Ghost<Parity> {
            @Override
            public boolean sees(HostStep step) {
                return step.received().isPresent();
            }

            @Override
            public Parity after(HostStep step) {
                return new Parity(!isOdd);
            }
        }

        @Override
        public Setup setup(Bounds bounds) {
            return new Setup()
                    .hosts(Node.class, 2, _ -> Outcome.to(new Node(0, 0)))
                    .hosts(Sink.class, 1, _ -> Outcome.to(new Sink(false)))
                    .symmetric(Node.class)
                    .ghost(new Parity(false))
                    .ghost(new Trail(bounds, 0));
        }

        public record Left() implements HostAction<Node> {
            @Override
            public Outcome<Node> step(Node self, Local at) {
                return self.left > 0
                        ? skip("done")
                        : oneOf(
                                List.of(
                                        Outcome.to(new Node(1, self.right)),
                                        Outcome.to(new Node(2, self.right))));
            }
        }

        public record Right() implements HostAction<Node> {
            @Override
            public Outcome<Node> step(Node self, Local at) {
                return self.right > 0
                        ? skip("done")
                        : to(new Node(self.left, 1)).send(at.host(Sink.class), new Note());
            }
        }

        public record Hear() implements Receive<Sink, Note> {
            @Override
            public Outcome<Sink> step(Sink self, Packet<Note> in, Local at) {
                return self.hasHeard ? stay() : to(new Sink(true));
            }
        }

        public record OfState(Trail trail, Bounds bounds) implements Invariant {
            @Override
            public boolean holds() {
                return bounds.roll(bounds.rarity, 2, trail.n) > 0;
            }
        }

        public record OfBoth(Trail trail, Parity parity, At<Sink> sink, Bounds bounds)
                implements Invariant {
            @Override
            public boolean holds() {
                return (sink.state().hasHeard || !parity.isOdd)
                        && bounds.roll(4 * bounds.rarity, 3, trail.n, parity.isOdd ? 1 : 0) > 0;
            }
        }

        public record OfStep(Change<Trail> trail, Bounds bounds) implements StepInvariant {
            @Override
            public boolean holds() {
                return bounds.roll(4 * bounds.rarity, 4, trail.before().n, trail.after().n) > 0;
            }
        }
    }

    @Test
    void searchesAgreeWithTheReference() {
        assertAgreement(0, 4);
    }

    @Tag("long")
    @Test
    void searchesAgreeOnFurtherSeeds() {
        assertAgreement(4, 30);
    }

    /// Ghosts that see one action let partial-order reduction postpone the other, which it must not.
    @Test
    void partialOrderReductionReachesEveryGhostValue() {
        for (int seed = 0; seed < 150; seed++) {
            var instance = instance(seed, 4).claiming(List.of("OfState"));
            assertEquals(
                    labelOf(instance, PLAN.withPartialOrder(Plan.PartialOrder.OFF)),
                    labelOf(instance, PLAN.withPartialOrder(Plan.PartialOrder.ON)),
                    "seed " + seed);
        }
    }

    private static void assertAgreement(int firstSeed, int endSeed) {
        var verdicts = new HashSet<Class<?>>();
        for (int seed = firstSeed; seed < endSeed; seed++) {
            var instance = instance(seed, seed % 2 == 0 ? 1_000_000 : 4);
            var unreduced = PLAN.withSymmetry(Plan.Symmetry.OFF);
            Agreement.inEveryMode(instance, unreduced);
            SymbolicAgreement.assertAgreement(instance, unreduced, 10_000);
            var expected = Agreement.check(instance, unreduced);
            var byHostSets =
                    Agreement.check(instance, unreduced.withOrder(Order.HOST_SETS).withMany(1));
            assertEquals(expected.verdict().label(), byHostSets.verdict().label());
            assertEquals(
                    expected.verdict().label(),
                    labelOf(instance, PLAN.withSymmetry(Plan.Symmetry.ON)));
            verdicts.add(expected.verdict().getClass());
        }
        assertTrue(
                verdicts.contains(Verdict.Holds.class) && verdicts.size() == 2, verdicts::toString);
    }

    private static String labelOf(Instance instance, Plan plan) {
        return Agreement.check(instance, plan).verdict().label();
    }

    private static Instance instance(int seed, int rarity) {
        return Model.of(Watched.class)
                .within(
                        Map.of("seed", "" + seed, "rarity", "" + rarity),
                        Optional.of(List.of(Network.values()).get(seed % 5)));
    }
}
