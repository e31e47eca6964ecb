package dev.ironwright.invariants;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Edge;
import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.WalkPlan;
import dev.ironwright.explorer.internal.simulation.RandomWalkSimulator;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.fixtures.Agreement;
import dev.ironwright.protocols.*;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Tests verdicts when the model's constraints prune states.
class PrunedStateTest {

    /// Counts up to its bounds; a constraint may stop it before.
    static final class Counting implements Protocol<Counting.Bounds> {
        record Bounds(@Default("0") int first, @Default("9") int last, @Default("9") int horizon) {}

        record Counter(int n) {}

        record Limit(int n) {}

        @Override
        public Setup setup(Bounds bounds) {
            return new Setup()
                    .hosts(Counter.class, 1, _ -> Outcome.to(new Counter(bounds.first)))
                    .hosts(Limit.class, 1, _ -> Outcome.to(new Limit(20)))
                    .where(Counter.class, Limit.class, (counter, limit) -> counter.n < limit.n);
        }

        record Up(Bounds bounds) implements HostAction<Counter> {
            @Override
            public Outcome<Counter> step(Counter self, Local at) {
                return self.n == bounds.last ? skip("is done") : to(new Counter(self.n + 1));
            }
        }

        record Horizon(At<Counter> counter, Bounds bounds) implements Constraint {
            @Override
            public boolean holds() {
                return counter.state().n <= bounds.horizon;
            }
        }

        record BelowSix(At<Counter> counter) implements Invariant {
            @Override
            public boolean holds() {
                return counter.state().n < 6;
            }
        }

        record BelowFour(At<Counter> counter) implements Invariant {
            @Override
            public boolean holds() {
                return counter.state().n < 4;
            }
        }

        record NeverToFive(Change<Counter> counter) implements StepInvariant {
            @Override
            public boolean holds() {
                return counter.after().n != 5;
            }
        }
    }

    /// A host that beats at most once per tick, `most` times, and waits `pause` ticks in
    /// between.
    static final class Beating implements Protocol<Beating.Beats> {
        record Beats(@Default("2") int last, @Default("99") int most, @Default("0") int pause) {}

        record Heart(int beats, int next) {}

        @Override
        public Setup setup(Beats bounds) {
            return new Setup()
                    .hosts(Heart.class, 1, _ -> Outcome.to(new Heart(0, 0)))
                    .clocks(bounds.last);
        }

        record Beat(Clock now, Beats bounds) implements HostAction<Heart> {
            @Override
            public Outcome<Heart> step(Heart self, Local at) {
                if (self.beats == bounds.most) return skip("has beaten often enough");
                if (now.tick() < self.next) return skip("waits");
                return to(new Heart(self.beats + 1, now.tick() + 1 + bounds.pause));
            }
        }
    }

    /// Lists one initial state twice. The state is pruned, and violates the invariant.
    static final class RepeatedStart implements Protocol<RepeatedStart.NoBounds> {
        record NoBounds() {}

        record Digit(int n) {}

        @Override
        public Setup setup(NoBounds bounds) {
            var start = Outcome.to(new Digit(1));
            return new Setup()
                    .hosts(
                            Digit.class,
                            1,
                            _ -> Outcome.oneOf(List.of(Outcome.to(new Digit(0)), start, start)));
        }

        record Stay() implements HostAction<Digit> {
            @Override
            public Outcome<Digit> step(Digit self, Local at) {
                return to(self);
            }
        }

        record OnlyZero(At<Digit> counter) implements Constraint {
            @Override
            public boolean holds() {
                return counter.state().n == 0;
            }
        }

        record Zero(At<Digit> counter) implements Invariant {
            @Override
            public boolean holds() {
                return counter.state().n == 0;
            }
        }
    }

    @Test
    void violationIsFoundInAPrunedInitialStateThatIsGeneratedTwice() {
        var report = check(instance(RepeatedStart.class, Map.of()), Plan.DEFAULT);
        assertEquals(
                1, assertInstanceOf(Verdict.Violated.class, report.verdict()).trace().length());
    }

    private static Instance instance(Class<?> protocol, Map<String, String> settings) {
        return Model.of(protocol).within(settings, Optional.empty());
    }

    private static Instance counting(int first, int last, int horizon) {
        return instance(
                Counting.class,
                Map.of("first", "" + first, "last", "" + last, "horizon", "" + horizon));
    }

    private static Report check(Instance instance, Plan plan) {
        return Agreement.check(instance, plan.withDeadlock(false));
    }

    @ParameterizedTest
    @EnumSource
    void invariantIsCheckedInPrunedState(Order order) {
        var report = check(counting(0, 9, 3), Plan.DEFAULT.withOrder(order));
        var violated = assertInstanceOf(Verdict.Violated.class, report.verdict());
        assertEquals("BelowFour", violated.property());
        assertEquals(5, violated.trace().length());
        assertEquals(List.of("Horizon"), report.remarks().edge().beyond());
        assertEquals(4, report.census().distinct());
    }

    @ParameterizedTest
    @EnumSource
    void holdsVerdictReportsPrunedStates(Order order) {
        var report = check(counting(0, 9, 2), Plan.DEFAULT.withOrder(order));
        assertInstanceOf(Verdict.Holds.class, report.verdict());
        var leftOut = List.of(new Edge.LeftOut("Horizon", 1, false));
        assertEquals(leftOut, report.remarks().edge().leftOut());
        assertTrue(report.remarks().edge().words().contains("1 state by the constraint Horizon"));
    }

    @ParameterizedTest
    @CsvSource({"5, 3, Horizon", "20, 30, Counting"})
    void modelWithoutInitialStateIsAnErrorInEverySearch(int first, int horizon, String where) {
        var instance = counting(first, 30, horizon);
        var tables = new Tables(instance);
        var simulationReport =
                new RandomWalkSimulator(
                                tables,
                                Monitors.of(tables),
                                new WalkPlan(1, 1, 9, true, WalkPlan.Choice.UNIFORM))
                        .run(new Control(), _ -> {});
        var verdicts =
                Stream.concat(
                        Stream.of(Order.values())
                                .map(order -> check(instance, Plan.DEFAULT.withOrder(order)))
                                .map(Report::verdict),
                        Stream.of(simulationReport.verdict()));
        verdicts.forEach(verdict -> {
            var mistake = assertInstanceOf(Verdict.Failed.class, verdict).mistake();
            assertEquals(Mistake.Kind.NO_INITIAL_STATE, mistake.kind());
            assertTrue(mistake.site().type().endsWith(where), () -> "" + mistake.site());
        });
    }

    /// The cases: the next beat is just after the last tick; no beat is left; the next beat
    /// is within twice the clock bound; the next beat is later than that.
    @ParameterizedTest
    @CsvSource({"99, 0, holds, 3", "1, 0, deadlock, 0", "99, 2, holds, 3", "99, 9, deadlock, 0"})
    void stateBlockedOnlyByClockBoundIsNotADeadlock(
            int most, int pause, String verdict, long stopped) {
        var settings = Map.of("most", "" + most, "pause", "" + pause);
        var report = Agreement.check(instance(Beating.class, settings), Plan.DEFAULT);
        assertEquals(verdict, report.verdict().label());
        assertEquals(stopped, report.remarks().edge().stopped());
    }

    @Test
    void keepGoingOptionReportsEveryViolatedClaim() {
        for (int workers = 1; workers <= 2; workers++) {
            var plan = Plan.DEFAULT.withKeepGoing(true).withWorkers(workers);
            var report = Agreement.check(counting(0, 9, 9), plan);
            var all =
                    Stream.concat(Stream.of(report.verdict()), report.remarks().further().stream())
                            .map(PrunedStateTest::words)
                            .toList();
            assertEquals(List.of("BelowFour 5", "NeverToFive 6", "BelowSix 7", "deadlock 10"), all);
            assertTrue(report.exploredAll());
        }
    }

    private static String words(Verdict verdict) {
        var name =
                verdict instanceof Verdict.Violated violated
                        ? violated.property()
                        : verdict.label();
        return name + " " + verdict.counterexample().map(Trace::length).orElse(0);
    }
}
