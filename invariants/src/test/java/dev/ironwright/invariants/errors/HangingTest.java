package dev.ironwright.invariants.errors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Iterables;
import com.google.common.util.concurrent.Uninterruptibles;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Optimizations;
import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.WalkPlan;
import dev.ironwright.explorer.internal.simulation.RandomWalkSimulator;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.Monitors;
import dev.ironwright.invariants.fixtures.Failures;
import dev.ironwright.protocols.*;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Ghost;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.Inbox;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Reachable;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;

/// Tests that a check terminates with an error when model code hangs.
@Timeout(60)
class HangingTest {

    private static final Plan SHORT_STEP_TIMEOUT = Plan.DEFAULT.withStepTime(Duration.ofSeconds(1));
    private static final CountDownLatch ALL_TESTED = new CountDownLatch(1);
    private static final Set<Thread> HANGING_THREADS = ConcurrentHashMap.newKeySet();

    @AfterAll
    static void releaseHangingThreads() {
        ALL_TESTED.countDown();
    }

    private static boolean hangs() {
        HANGING_THREADS.add(Thread.currentThread());
        Uninterruptibles.awaitUninterruptibly(ALL_TESTED);
        return true;
    }

    /// Takes the default step timeout, because a simulation has no option for it.
    @Tag("long")
    @Test
    void simulationReportsHangingStep() {
        var tables = new Tables(Model.of(Step.class).within(new None()));
        var plan = new WalkPlan(Seeds.of(0), 1000, 10, false, WalkPlan.Choice.UNIFORM);
        var report =
                new RandomWalkSimulator(tables, Monitors.of(tables), plan)
                        .run(new Control(), _ -> {});

        assertEquals(
                Mistake.Kind.STEP_HANGS,
                assertInstanceOf(Verdict.Failed.class, report.verdict()).mistake().kind());
    }

    record None() {}

    record Counter(int n) {}

    record Note(int n) implements Message {}

    private static Setup counters() {
        return new Setup()
                .hosts(
                        Counter.class,
                        2,
                        at -> Outcome.to(new Counter(0)).send(at.next(), new Note(0)));
    }

    static final class Step implements Protocol<None> {
        @Override
        public Setup setup(None bounds) {
            return counters();
        }

        record Count(boolean twice) implements HostAction<Counter> {
            @Override
            public Outcome<Counter> step(Counter self, Local at) {
                if (self.n == 3 && twice) hangs();
                return to(new Counter(self.n + (twice ? 2 : 1)));
            }
        }

        record GetsToTwo(At<Counter> at) implements Reachable {
            @Override
            public boolean holds() {
                return at.state().n == 2;
            }
        }
    }

    @Tag("integration")
    @Test
    void symbolicSearchReportsHangingStep() {
        var report = Failures.report(Step.class, SHORT_STEP_TIMEOUT.withOrder(Order.SYMBOLIC));

        assertEquals(Optional.of("Count(twice=true)"), assertHangReported(report).site().action());
    }

    @Tag("integration")
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 4})
    void hangingStepIsReportedWithActionAndState(int workers) {
        var report = Failures.report(Step.class, SHORT_STEP_TIMEOUT.withWorkers(workers));
        var mistake = assertHangReported(report);
        assertEquals("a step did not return within 1 s", mistake.what());
        assertEquals(Optional.of("Count(twice=true)"), mistake.site().action());
        assertTrue(mistake.site().state().orElseThrow().endsWith(" = Counter[n=3]"));
        assertEquals(Step.Count.class.getName(), mistake.site().type());
        assertTrue(mistake.usualCause().contains("loop"));
        assertTrue(HANGING_THREADS.stream().allMatch(Thread::isDaemon));
    }

    @Tag("integration")
    @Test
    void hangingStepIsReportedWhenStepCacheIsBypassed() {
        var mistake =
                assertHangReported(
                        Failures.report(
                                Step.class,
                                SHORT_STEP_TIMEOUT.withOptimizations(Optimizations.DIRECT)));
        assertEquals(Optional.of("Count(twice=true)"), mistake.site().action());
    }

    static final class ThrowsBefore implements Protocol<None> {
        @Override
        public Setup setup(None bounds) {
            var starts =
                    IntStream.of(4, 2, 0, 1).mapToObj(n -> Outcome.to(new Counter(n))).toList();
            return new Setup().hosts(Counter.class, 1, _ -> Outcome.oneOf(starts));
        }

        record ThrowOrHang() implements HostAction<Counter> {
            @Override
            public Outcome<Counter> step(Counter self, Local at) {
                if (self.n == 1) hangs();
                return to(new Counter(2 / self.n));
            }
        }
    }

    /// No trace to the exception can be built, because the hanging step holds the lock of the
    /// tables. Both states are in one chunk, because the ids 2 and 3 both need two bits.
    @Test
    void hangingStepIsReportedInsteadOfEarlierException() {
        assertHangReported(Failures.report(ThrowsBefore.class, SHORT_STEP_TIMEOUT.withWorkers(1)));
    }

    static final class InClaim implements Protocol<None> {
        @Override
        public Setup setup(None bounds) {
            return counters();
        }

        record Count() implements HostAction<Counter> {
            @Override
            public Outcome<Counter> step(Counter self, Local at) {
                return to(new Counter(self.n + 1));
            }
        }

        record Ponders(At<Counter> at, Packet<Note> note) implements Invariant {
            @Override
            public boolean holds() {
                return at.state().n < 3 || hangs();
            }
        }
    }

    static final class InGhost implements Protocol<None> {
        record Sleeper(int n) implements Ghost<Sleeper> {
            @Override
            public Sleeper after(HostStep step) {
                return new Sleeper(n < 2 || hangs() ? n + 1 : n);
            }
        }

        @Override
        public Setup setup(None bounds) {
            return counters().ghost(new Sleeper(0));
        }

        record Count() implements HostAction<Counter> {
            @Override
            public Outcome<Counter> step(Counter self, Local at) {
                return to(new Counter(self.n + 1));
            }
        }
    }

    static final class InFilter implements Protocol<None> {
        @Override
        public Setup setup(None bounds) {
            return counters();
        }

        record Look() implements ReadInbox<Counter, Note> {
            @Override
            public boolean reads(Note message) {
                return hangs();
            }

            @Override
            public Outcome<Counter> step(Counter self, Inbox<Note> in, Local at) {
                return stay();
            }
        }
    }

    static final class InStart implements Protocol<None> {
        @Override
        public Setup setup(None bounds) {
            return new Setup()
                    .hosts(Counter.class, 1, _ -> Outcome.to(new Counter(hangs() ? 0 : 1)));
        }
    }

    static final Map<String, Class<?>> PROTOCOLS_BY_HANGING_TYPE =
            Map.of(
                    "Ponders", InClaim.class,
                    "Sleeper", InGhost.class,
                    "Look", InFilter.class,
                    "Counter", InStart.class);

    @Tag("integration")
    @ParameterizedTest
    @ValueSource(strings = {"Ponders", "Sleeper", "Look", "Counter"})
    void hangInAClaimGhostUpdatePacketFilterOrInitializerIsReportedByName(String name) {
        var protocol = PROTOCOLS_BY_HANGING_TYPE.get(name);
        var mistake =
                assertHangReported(Failures.report(protocol, SHORT_STEP_TIMEOUT.withWorkers(2)));
        assertTrue(mistake.what().contains(name), mistake::what);
        assertTrue(mistake.site().type().endsWith("$" + name));
    }

    private static Mistake assertHangReported(Report report) {
        var failed = assertInstanceOf(Verdict.Failed.class, report.verdict());
        assertEquals(Mistake.Kind.STEP_HANGS, failed.mistake().kind(), failed::toString);
        assertEquals(Optional.empty(), failed.trace());
        assertEquals(Map.of(), report.goals());
        assertEquals(List.of(), report.coverage().actions());
        assertTrue(Iterables.isEmpty(report.cells()));
        assertFalse(report.verdict().label().startsWith("holds"));
        return failed.mistake();
    }
}
