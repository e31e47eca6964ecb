package dev.ironwright.invariants.liveness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Preconditions;
import com.google.common.collect.Iterables;
import com.google.common.util.concurrent.Uninterruptibles;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.WalkPlan;
import dev.ironwright.explorer.internal.simulation.RandomSearch;
import dev.ironwright.invariants.fixtures.UpdateStream;
import dev.ironwright.invariants.internal.random.RandomSearches;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Constraint;
import dev.ironwright.protocols.Default;
import dev.ironwright.protocols.Eventually;
import dev.ironwright.protocols.Faults;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.Trigger;
import dev.ironwright.protocols.Triggered;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;

/// Tests which executions the stall search reports, suspects and skips.
class StallSearchTest {
    private static final Plan PLAN = Plan.DEFAULT.withWorkers(1);
    private static final CountDownLatch HANG = new CountDownLatch(1);

    enum Trap {
        NONE,
        CRASH,
        RESTART,
        LOW_BOUND,
        ASSUMED_BOUND,
        FLICKER,
        STRONG_FLICKER,
        HEARTBEAT,
        THROWS,
        HANGS
    }

    /// A timeout raises a counter until it reaches its target. Nothing reaches a negative target.
    public static final class Climb implements Protocol<Climb.Bounds> {
        record Bounds(@Default("NONE") Trap trap, @Default("5") int target) {
            int limit() {
                return Set.of(Trap.LOW_BOUND, Trap.ASSUMED_BOUND, Trap.THROWS, Trap.HANGS)
                                .contains(trap)
                        ? 2
                        : Integer.MAX_VALUE;
            }
        }

        record Node(int count, boolean isOpen) {}

        @Override
        public Setup setup(Bounds bounds) {
            var setup =
                    new Setup()
                            .hosts(Node.class, 1, _ -> Outcome.to(new Node(0, true)))
                            .mayStop()
                            .roundRobin();
            var crash = new Faults().crashes(Node.class, 1, it -> it);
            return switch (bounds.trap) {
                case CRASH -> setup.faults(crash);
                case RESTART -> setup.faults(crash).fairRestart();
                case ASSUMED_BOUND -> setup.assume("the limit is deliberate", Low.class);
                case STRONG_FLICKER -> setup.stronglyFair(Rise.class);
                default -> setup;
            };
        }

        @Triggered(value = Trigger.TIMEOUT, restartedBy = Heartbeat.class)
        record Rise(Bounds bounds) implements HostAction<Node> {
            @Override
            public Outcome<Node> step(Node self, Local at) {
                if (self.count > bounds.limit() && bounds.trap == Trap.HANGS) {
                    Uninterruptibles.awaitUninterruptibly(HANG);
                }
                Preconditions.checkState(
                        self.count <= bounds.limit() || bounds.trap != Trap.THROWS);
                boolean isOpen = self.isOpen || bounds.trap == Trap.HEARTBEAT;
                return isOpen && self.count != bounds.target
                        ? to(new Node(self.count + 1, true))
                        : skip("rests");
            }
        }

        record Flicker(Bounds bounds) implements HostAction<Node> {
            @Override
            public Outcome<Node> step(Node self, Local at) {
                return bounds.trap == Trap.FLICKER || bounds.trap == Trap.STRONG_FLICKER
                        ? to(new Node(self.count, !self.isOpen))
                        : skip("is steady");
            }
        }

        record Heartbeat(Bounds bounds) implements HostAction<Node> {
            @Override
            public Outcome<Node> step(Node self, Local at) {
                return bounds.trap == Trap.HEARTBEAT
                        ? to(new Node(self.count, !self.isOpen))
                        : skip("is silent");
            }
        }

        record Low(At<Node> node, Bounds bounds) implements Constraint {
            @Override
            public boolean holds() {
                return node.state().count <= bounds.limit();
            }
        }

        record Small(At<Node> node, Bounds bounds) implements Invariant {
            @Override
            public boolean holds() {
                return bounds.target != -2 || node.state().count < 120;
            }
        }

        record Arrives(At<Node> node, Bounds bounds) implements Eventually {
            @Override
            public boolean holds() {
                return node.state().count == bounds.target;
            }
        }
    }

    /// Each host tells the other to wake up, without ever repeating it.
    public static final class Alarm implements Protocol<Alarm.Sizes> {
        record Sizes() {}

        record Sleeper(boolean isAwake) {}

        record Ring() implements Message {}

        @Override
        public Setup setup(Sizes bounds) {
            return new Setup()
                    .hosts(
                            Sleeper.class,
                            2,
                            at -> Outcome.to(new Sleeper(false)).send(at.next(), new Ring()))
                    .over(Network.UNORDERED_LOSSY)
                    .fairDelivery()
                    .mayStop();
        }

        record Wake() implements Receive<Sleeper, Ring> {
            @Override
            public Outcome<Sleeper> step(Sleeper self, Packet<Ring> in, Local at) {
                return to(new Sleeper(true));
            }
        }

        record Wakes(At<Sleeper> node) implements Eventually {
            @Override
            public boolean holds() {
                return node.state().isAwake;
            }
        }
    }

    record Found(Verdict verdict, StallReport stalls) {}

    static Found search(Instance instance, long seed, long steps, Plan plan) {
        var announced = new CopyOnWriteArrayList<String>();
        var stalls = new StallSearch(instance, it -> announced.add(it.claimName()));
        var options = new RandomSearch.Options(seed, steps, WalkPlan.Choice.GUIDED);
        var verdict =
                stalls.addTo(RandomSearches.of(instance, Optional.empty()))
                        .run(options, plan, new Control(), _ -> {})
                        .verdict();
        var report = stalls.report(verdict);
        assertEquals(verdict instanceof Verdict.NotLive, report.confirmed().isPresent());
        report.suspected()
                .forEach(it -> assertEquals(1, Collections.frequency(announced, it.claimName())));
        return new Found(verdict, report);
    }

    private static Instance climb(Trap trap, int target) {
        return Model.of(Climb.class).within(new Climb.Bounds(trap, target));
    }

    @ParameterizedTest
    @CsvSource({
        "NONE, 5, holds-within, 0",
        "NONE, 5000, holds-within, 0",
        "RESTART, 5, holds-within, 0",
        "LOW_BOUND, 5, holds-within, 0",
        "STRONG_FLICKER, 5, holds-within, 0",
        "LOW_BOUND, -1, holds-within, 1",
        "HEARTBEAT, 5, holds-within, 1",
        "ASSUMED_BOUND, 5, liveness, 0",
        "FLICKER, 5, liveness, 0"
    })
    void onlyAFairLoopWithinTheBoundsIsAVerdict(
            Trap trap, int target, String verdict, int suspicions) {
        var found = search(climb(trap, target), 1, 1000, PLAN);
        assertEquals(verdict, found.verdict.label());
        assertEquals(suspicions, found.stalls.suspected().size());
        assertEquals(List.of("Arrives"), found.stalls.searchedClaims());
    }

    @Test
    void stallBeginsWithTheLastingFaultForAnyNumberOfWorkers() {
        var found = search(climb(Trap.CRASH, 5), 1, 1000, PLAN).stalls.confirmed();
        assertEquals(1, found.orElseThrow().start());
        assertEquals(List.of(1), found.orElseThrow().lastingFaults());
        assertEquals(
                found,
                search(climb(Trap.CRASH, 5), 1, 1000, PLAN.withWorkers(3)).stalls.confirmed());
    }

    @Test
    void stalledStateFollowsTheLossThatMatters() {
        var instance = Model.of(Alarm.class).within(new Alarm.Sizes());
        for (int seed = 0; seed < 10; seed++) {
            var prefix =
                    search(instance, seed, 1000, PLAN).stalls.confirmed().orElseThrow().prefix();
            assertEquals(
                    Step.Drop.class,
                    Iterables.getOnlyElement(prefix.transitions()).step().getClass());
        }
    }

    @Test
    void resetStallsAStreamUnlessItIsResent() {
        var claims = List.of("WrittenSurvives");
        var fragile = search(UpdateStream.with("resets=1").claiming(claims), 1, 1000, PLAN);
        var steps = fragile.stalls.confirmed().orElseThrow().prefix().transitions();
        assertTrue(
                steps.stream()
                        .anyMatch(it ->
                                it.step() instanceof Step.Reset
                                        || it.step() instanceof Step.Close));

        var settings = "resets=1 backupCrashes=1 restarts=true resends=true";
        var robust = search(UpdateStream.with(settings).claiming(claims), 1, 1000, PLAN).stalls;
        assertEquals(claims, robust.searchedClaims());
        assertEquals(Optional.empty(), robust.confirmed());
        assertEquals(List.of(), robust.suspected());
    }

    @Test
    void suspicionDoesNotHideAViolation() {
        var found = search(climb(Trap.NONE, -2), 1, 100_000, PLAN);
        assertEquals("violated", found.verdict.label());
        assertEquals(0, Iterables.getOnlyElement(found.stalls.suspected()).start());
    }

    @Test
    void errorBeyondTheBoundsOnlySkipsTheClaim() {
        assertSkipped(Trap.THROWS, PLAN, "IllegalStateException");
    }

    @Test
    void hangBeyondTheBoundsOnlySkipsTheClaim() {
        try {
            assertSkipped(Trap.HANGS, PLAN.withStepTime(Duration.ofSeconds(2)), "did not return");
        } finally {
            HANG.countDown();
        }
    }

    private static void assertSkipped(Trap trap, Plan plan, String reason) {
        var found = search(climb(trap, 5), 1, 1000, plan);
        assertEquals("holds-within", found.verdict.label());
        assertTrue(found.stalls.skippedClaims().get("Arrives").contains(reason), found::toString);
    }
}
