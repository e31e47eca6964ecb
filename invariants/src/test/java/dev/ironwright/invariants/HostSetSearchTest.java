package dev.ironwright.invariants;

import static dev.ironwright.invariants.SymbolicSearchTest.counters;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Optimizations;
import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.fixtures.Agreement;
import dev.ironwright.protocols.model.Mistake;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Tests the search by host sets and its selection where no explicit search can be the oracle.
@Timeout(120)
class HostSetSearchTest {

    private static final Plan SELECTED = Plan.DEFAULT.withSelectedSets(true).withDeadlock(false);

    /// No breadth-first search replaces the findings of this plan.
    private static final Plan FORCED = SELECTED.withOrder(Order.HOST_SETS).withMany(1);

    private static final String NOT_ALL_RAISED =
            """
            record NotAllRaised(Hosts<Counter> all) implements Invariant {
                public boolean holds() { return all.states().anyMatch(c -> !c.flag.raised); }
            }
            """;

    private static final String SEND_NOTES =
            """
            record Note(boolean isFirst) implements Message {}
            record Send(boolean isFirst) implements HostAction<Counter> {
                public Outcome<Counter> step(Counter c, Local at) {
                    return to(c).send(at.self(), new Note(isFirst));
                }
            }
            """;

    @Test
    void isSelectedForALargeModelAndCountsExactly() {
        var report = Agreement.check(counters(25, 9, ""), SELECTED);

        assertEquals(new Verdict.Holds(), report.verdict());
        assertEquals(Order.HOST_SETS, report.search());
        assertEquals(BigInteger.TEN.pow(25), report.census().states());
        assertEquals(1, report.census().symbolic().orElseThrow().nodes());
    }

    @Test
    void leavesASmallModelToBreadthFirstSearch() {
        var report = Agreement.check(counters(5, 8, ""), SELECTED);

        assertEquals(Order.BREADTH_FIRST, report.search());
        assertEquals(59_049, report.census().distinct());
        assertEquals(5 * 8 + 1, report.census().depth());
    }

    @Test
    void isNotSelectedIfAnOptionNeedsEveryState() {
        var instance = counters(4, 5, "");
        var early = SELECTED.withMany(1 << 10).withPartialOrder(Plan.PartialOrder.OFF);

        assertEquals(Order.HOST_SETS, Agreement.check(instance, early).search());
        for (var plan :
                List.of(
                        early.withSelectedSets(false),
                        early.withMaxDepth(99),
                        early.withMaxStates(99_999),
                        early.withKeepGoing(true),
                        early.withOptimizations(Optimizations.OFF))) {
            var report = Agreement.check(instance, plan);
            assertEquals(Order.BREADTH_FIRST, report.search(), plan::toString);
            assertEquals(6 * 6 * 6 * 6, report.census().distinct());
        }
    }

    @Tag("integration")
    @Test
    void evaluatesAClaimOverAllHostsOnlyOnTheFieldsThatItReads() {
        var report = Agreement.check(counters(8, 6, NOT_ALL_RAISED), FORCED);

        var violated = assertInstanceOf(Verdict.Violated.class, report.verdict());
        assertEquals(8 * 6 + 1, violated.trace().length());
        assertFalse(report.findsShortest());
        assertTrue(report.coverage().claims().getFirst().tuples() < 10_000);
    }

    @Test
    void aShallowViolationGetsAShortestTrace() {
        var plan = SELECTED.withOrder(Order.HOST_SETS);
        var report = Agreement.check(counters(3, 4, NOT_ALL_RAISED), plan);

        assertEquals(Optional.of(13), report.verdict().counterexample().map(Trace::length));
        assertTrue(report.findsShortest());
    }

    @Test
    void anEndlessSetDoesNotHideAViolation() {
        var claim =
                """
                record Small(At<Counter> a, At<Counter> b) implements Invariant {
                    public boolean holds() {
                        return a.id().equals(b.id()) || a.state().n < 40 || b.state().n < 30;
                    }
                }
                """;
        var report = Agreement.check(counters(3, -1, claim), SELECTED);

        assertEquals(Optional.of(71), report.verdict().counterexample().map(Trace::length));
    }

    /// Every step sends, so the nodes are single states, while a decision diagram stays small.
    @Tag("integration")
    @Test
    void symbolicSearchIsSelectedWhereHostSetsGainNothing() {
        var plan = SELECTED.withMany(1 << 14).withPartialOrder(Plan.PartialOrder.OFF);
        var report = Agreement.check(counters(16, 0, SEND_NOTES), plan);

        assertEquals(new Verdict.Holds(), report.verdict());
        assertEquals(Order.SYMBOLIC, report.search());
        assertEquals(1L << 32, report.census().distinct());
    }

    @Test
    void aSearchPastItsWidestLevelIsLeftToFinish() {
        var model = counters(8, 0, SEND_NOTES);
        var plan = SELECTED.withPartialOrder(Plan.PartialOrder.OFF);

        // The symbolic trial is due before the widest level in the first search, and after it in
        // the second.
        assertEquals(Order.SYMBOLIC, Agreement.check(model, plan.withMany(1 << 15)).search());
        assertEquals(Order.BREADTH_FIRST, Agreement.check(model, plan.withMany(3 << 16)).search());
    }

    @Test
    void reportsErrorsOfStepsClaimsAndConstraintsWithTheirTraces() {
        var step =
                """
                record Fail() implements HostAction<Counter> {
                    public Outcome<Counter> step(Counter c, Local at) {
                        return 1 / (c.n - 6) == 9 ? stay() : skip("no");
                    }
                }
                """;
        var claim =
                """
                record Divides(At<Counter> c) implements %s {
                    public boolean holds() { return 1 / (c.state().n - 6) != 9; }
                }
                """;

        for (var members :
                List.of(step, claim.formatted("Invariant"), claim.formatted("Constraint"))) {
            var verdict = Agreement.check(counters(4, 9, members), FORCED).verdict();
            var failed = assertInstanceOf(Verdict.Failed.class, verdict);
            assertEquals(
                    members.equals(step) ? Mistake.Kind.STEP_THREW : Mistake.Kind.CLAIM_THREW,
                    failed.mistake().kind());
            assertEquals(Optional.of(7), failed.trace().map(Trace::length));
        }
    }

    @Test
    void findsADeepDeadlock() {
        var verdict = Agreement.check(counters(12, 9, ""), FORCED.withDeadlock(true)).verdict();

        assertEquals(
                12 * 9 + 1, assertInstanceOf(Verdict.Deadlock.class, verdict).trace().length());
    }

    @Test
    void aLimitMakesTheVerdictInconclusive() {
        var endless = counters(3, -1, "");
        var control = new Control();
        Progress.Listener stopping =
                progress -> {
                    if (progress instanceof Progress.Snapshot it && it.census().cells() > 1_000) {
                        control.stop();
                    }
                };

        for (var plan : List.of(FORCED, SELECTED)) {
            var report = Agreement.check(endless, plan.withMaxTime(Duration.ofMillis(200)));
            assertEquals(Verdict.Limit.TIME, limit(report));
        }
        assertEquals(
                Verdict.Limit.CANCELLED, limit(Checker.check(endless, FORCED, control, stopping)));
    }

    private static Verdict.Limit limit(Report report) {
        return assertInstanceOf(Verdict.HoldsWithin.class, report.verdict()).limit();
    }
}
