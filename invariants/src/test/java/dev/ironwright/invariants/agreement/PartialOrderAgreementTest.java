package dev.ironwright.invariants.agreement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Plan.PartialOrder;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.reference.NetworksWithoutConnections;
import dev.ironwright.explorer.reference.RandomErrands;
import dev.ironwright.invariants.Checker;
import dev.ironwright.invariants.fixtures.Agreement;
import dev.ironwright.invariants.fixtures.Sweeps;
import dev.ironwright.protocols.Final;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.PacketCopies;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.LongStream;

/// Tests on random protocols that partial-order reduction preserves every verdict.
class PartialOrderAgreementTest {

    private static final Model FULL_MODEL = Model.of(RandomErrands.class);
    private static final int SEEDS = 25;
    private static final long MAX_STATES = 20_000;

    @Tag("integration")
    @ParameterizedTest
    @NetworksWithoutConnections
    void reductionPreservesVerdict(Network network) {
        assertTrue(countReduced(Sweeps.anchoredRange(0, SEEDS), network) > SEEDS / 20);
    }

    /// The reduction prunes states in each of these models.
    @ParameterizedTest
    @CsvSource({
        "UNORDERED_DUPLICATING, 12 13 21",
        "UNORDERED, 23 29 35",
        "UNORDERED_LOSSY, 1 10 17",
        "ORDERED, 29 35 68",
        "ORDERED_LOSSY, 23 26 33"
    })
    void reductionPreservesVerdictOnSelectedSeeds(Network network, String seeds) {
        assertEquals(3, countReduced(Sweeps.fixed(seeds), network));
    }

    @Tag("long")
    @ParameterizedTest
    @NetworksWithoutConnections
    void reductionPreservesVerdictOnManySeeds(Network network) {
        assertTrue(countReduced(Sweeps.range(SEEDS, SEEDS + 2000), network) > 2000 / 20);
    }

    /// A step fails before the counterexample that is found first.
    @ParameterizedTest
    @CsvSource({"893, UNORDERED_DUPLICATING", "1442, ORDERED_LOSSY"})
    void reducedSearchFindsStepErrorThatPrecedesCounterexample(long seed, Network network) {
        var _ = assertSameVerdict(seed, network);
    }

    private static long countReduced(LongStream seeds, Network network) {
        return Sweeps.count(seeds, seed -> assertSameVerdict(seed, network));
    }

    /// Asserts that partial-order reduction preserves the verdict. Returns whether the reduced
    /// search visited fewer states than the full search.
    private static boolean assertSameVerdict(long seed, Network network) {
        var random = new SplittableRandom(~seed);
        var instance = instance(seed, network);
        var plan =
                Plan.DEFAULT
                        .withDeadlock(random.nextBoolean())
                        .withMaxStates(MAX_STATES)
                        .withWorkers(1 + random.nextInt(2));
        var unreduced = check(instance, plan.withPartialOrder(PartialOrder.OFF));
        if (unreduced.verdict() instanceof Verdict.HoldsWithin) {
            return false;
        }
        // The reduced search may go deeper than the full search, so it gets a higher limit.
        var largerPlan = plan.withMaxStates(10 * MAX_STATES);
        var reduced = check(instance, largerPlan.withPartialOrder(PartialOrder.ON));
        assertEquals(summary(unreduced.verdict()), summary(reduced.verdict()));
        var auto = check(instance, largerPlan.withMany(40));
        assertEquals(summary(unreduced.verdict()), summary(auto.verdict()), "auto");
        boolean complete = unreduced.verdict().counterexample().isEmpty();
        return complete && reduced.census().distinct() < unreduced.census().distinct();
    }

    private static Report check(Instance instance, Plan plan) {
        return Checker.check(instance, plan, new Control(), Progress.Listener.SILENT);
    }

    /// Describes the verdict with its claim, goals or kind of error, but without the trace.
    private static String summary(Verdict verdict) {
        return switch (verdict) {
            case Verdict.Violated violated ->
                    violated.property() + violated.trace().transitions().size();
            case Verdict.Unreached(var goals) -> "unreached " + goals;
            case Verdict.Failed(var mistake, var _) -> "error " + mistake.kind();
            default -> verdict.label();
        };
    }

    static Instance instance(long seed, Network network) {
        var random = new SplittableRandom(seed);
        var rarities = new int[] {20, 100, 1000, 1_000_000};
        var bounds =
                Map.of(
                        "seed", String.valueOf(seed),
                        "runners", String.valueOf(1 + random.nextInt(2)),
                        "porters", String.valueOf(random.nextInt(3)),
                        "breath", String.valueOf(1 + random.nextInt(2)),
                        "rarity", String.valueOf(rarities[random.nextInt(rarities.length)]),
                        "mishap", random.nextInt(4) == 0 ? "20" : "1000000",
                        "watched", String.valueOf(random.nextInt(3) == 0));
        boolean watched = bounds.get("watched").equals("true");
        var model =
                new Model(
                        FULL_MODEL.type(),
                        FULL_MODEL.bounds(),
                        FULL_MODEL.actions().stream().filter(_ -> random.nextInt(5) > 0).toList(),
                        FULL_MODEL.claims().stream()
                                .filter(claim -> watched || !claim.name().equals("Logged"))
                                .filter(_ -> random.nextInt(4) == 0)
                                .toList(),
                        seed % 4 == 3 ? FULL_MODEL.limits() : List.of());
        return model.within(bounds, Optional.of(network));
    }

    /// A packet that is never received is a deadlock, which its loss ends.
    static final class Unread implements Protocol<Unread.Bounds> {
        record Bounds() {}

        record Peer(boolean isDone) {}

        record Letter() implements Message {}

        @Override
        public Setup setup(Bounds bounds) {
            return new Setup()
                    .hosts(Peer.class, 3, _ -> Outcome.to(new Peer(false)))
                    .over(Network.UNORDERED_LOSSY);
        }

        record Finish() implements HostAction<Peer> {
            @Override
            public Outcome<Peer> step(Peer self, Local at) {
                if (self.isDone) return skip("is done");
                var done = to(new Peer(true));
                return at.index() == 0 ? done.send(at.self(), new Letter()) : done;
            }
        }

        record Ignore() implements Receive<Peer, Letter> {
            @Override
            public Outcome<Peer> step(Peer self, Packet<Letter> in, Local at) {
                return skip("does not read");
            }
        }

        record Quiet(PacketCopies<Letter> letters) implements Final {
            @Override
            public boolean holds() {
                return letters.isEmpty();
            }
        }
    }

    @Test
    void deadlockThatALossEndsIsFoundIfTheFinalClaimCountsCopies() {
        var instance = Model.of(Unread.class).within(new Unread.Bounds());

        var report = Agreement.check(instance, Plan.DEFAULT.withPartialOrder(Plan.PartialOrder.ON));

        assertEquals("deadlock", report.verdict().label());
    }
}
