package dev.ironwright.invariants;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Census;
import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.estimate.SymbolicTrial;
import dev.ironwright.invariants.fixtures.Agreement;
import dev.ironwright.invariants.fixtures.ImpureCounter;
import dev.ironwright.invariants.liveness.LivenessChecker;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Tests symbolic search where explicit search cannot serve as the oracle: on huge and infinite
/// state spaces, at limits, and with errors in the model.
@Timeout(120)
class SymbolicSearchTest {
    private static final Plan PLAN = Plan.DEFAULT.withOrder(Order.SYMBOLIC).withDeadlock(false);

    /// Compiles a model in which each host has an independent counter. The Java source in
    /// `members` is added to the model's class.
    static Instance counters(int hosts, int last, String members) {
        var source =
                """
                import dev.ironwright.protocols.*;
                import java.util.*;
                public class Counters implements Protocol<Counters.Bounds> {
                    record Bounds() {}
                    record Flag(boolean raised) {}
                    record Counter(int n, Flag flag) {}
                    public Setup setup(Bounds b) {
                        return new Setup().hosts(Counter.class, %d, at -> Outcome.to(new Counter(0, new Flag(false))));
                    }
                    record Count() implements HostAction<Counter> {
                        public Outcome<Counter> step(Counter c, Local at) {
                            return c.n == %2$d ? skip("done") : to(new Counter(c.n + 1, new Flag(c.n + 1 == %2$d)));
                        }
                    }
                    %3$s
                }
                """
                        .formatted(hosts, last, members);
        return Loader.compile(List.of(new SourceFile("Counters.java", source)))
                .model()
                .within(Map.of(), Optional.empty());
    }

    private static Verdict verdict(Instance instance) {
        return Agreement.check(instance, PLAN).verdict();
    }

    @Test
    void stateCountIsExactBeyondTheRangeOfLong() {
        var report = Agreement.check(counters(25, 9, ""), PLAN);

        assertEquals(new Verdict.Holds(), report.verdict());
        assertEquals(BigInteger.TEN.pow(25), report.census().states());
        assertEquals(Long.MAX_VALUE, report.census().distinct());
        assertEquals(26, report.census().symbolic().orElseThrow().nodes());
    }

    @Tag("integration")
    @Test
    void claimOverAllHostsIsEvaluatedOnlyPerCombinationOfTheFieldsItReads() {
        var claim =
                """
                record NotAllRaised(Hosts<Counter> all) implements Invariant {
                    public boolean holds() { return all.states().anyMatch(c -> !c.flag.raised); }
                }
                """;
        var report = Agreement.check(counters(8, 6, claim), PLAN);

        var violated = assertInstanceOf(Verdict.Violated.class, report.verdict());
        assertEquals(8 * 6 + 1, violated.trace().length());
        assertTrue(report.coverage().claims().getFirst().tuples() < 100_000);
    }

    /// The abstraction function does not read the flags, but they become part of its result.
    @Test
    void refinementViolationIsFoundWhenAbstractionCopiesWholeRecords() {
        var refinement =
                """
                record Flags(List<Flag> all) {}
                static class Constant implements Specification<Bounds> {
                    public Setup setup(Bounds b) { return new Setup().shared(new Flags(Collections.nCopies(6, new Flag(false)))); }
                    record Keep() implements SharedAction<Flags> {
                        public Outcome<Flags> step(Flags flags) { return to(flags); }
                    }
                }
                record Refines(Hosts<Counter> all) implements Refinement<Flags> {
                    public Specified specification() { return new Constant().within(new Bounds()); }
                    public Flags abstraction() { return new Flags(all.states().map(c -> c.flag).toList()); }
                }
                """;

        var violated =
                assertInstanceOf(Verdict.Violated.class, verdict(counters(6, 7, refinement)));
        assertEquals("Refines", violated.property());
        assertEquals(8, violated.trace().length());
    }

    @Test
    void aShallowViolationIsFoundInAnInfiniteStateSpace() {
        var claim =
                """
                record Small(At<Counter> a, At<Counter> b) implements Invariant {
                    public boolean holds() { return a.id().equals(b.id()) || a.state().n < 7 || b.state().n < 5; }
                }
                """;
        var report = Agreement.check(counters(3, -1, claim), PLAN);

        assertEquals(Optional.of(13), report.verdict().counterexample().map(Trace::length));
        assertTrue(report.findsShortest());
    }

    /// The first round already has 2^40 combinations of the fields that the claim reads.
    @Tag("integration")
    @Test
    void shallowViolationIsFoundWithoutWaitingForSaturationToFinish() {
        var claim =
                """
                record BelowTwo(Hosts<Counter> all) implements Invariant {
                    public boolean holds() { return all.states().allMatch(c -> c.n < 2); }
                }
                """;

        assertEquals(
                Optional.of(3),
                verdict(counters(40, 9, claim)).counterexample().map(Trace::length));
    }

    @Test
    void stepErrorInPrunedStateIsNotReported() {
        var members =
                """
                record Fail() implements HostAction<Counter> {
                    public Outcome<Counter> step(Counter c, Local at) { return 1 / (c.n - 6) == 9 ? stay() : skip("no"); }
                }
                """;
        var bounded =
                """
                record Few(At<Counter> c) implements Constraint {
                    public boolean holds() { return c.state().n < 6; }
                }
                """;

        var report = Agreement.check(counters(4, 9, members + bounded), PLAN);
        assertEquals(new Verdict.Holds(), report.verdict());
        assertEquals(6 * 6 * 6 * 6, report.census().distinct());
        assertFalse(report.census().hasDepth(), "the constraint did not prevent saturation");

        var failed = assertInstanceOf(Verdict.Failed.class, verdict(counters(4, 9, members)));
        assertEquals(Mistake.Kind.STEP_THREW, failed.mistake().kind());
        assertEquals(Optional.of(7), failed.trace().map(Trace::length));
    }

    @Test
    void claimHoldsWhenItWouldThrowOnlyInUnreachableStates() {
        var members =
                """
                record Sum(At<Counter> a, At<Counter> b) implements Constraint {
                    public boolean holds() { return a.id().equals(b.id()) || a.state().n + b.state().n <= 9; }
                }
                record Divides(At<Counter> a, At<Counter> b) implements Invariant {
                    public boolean holds() { return a.id().equals(b.id()) || 99 / (%d - a.state().n - b.state().n) != 1000; }
                }
                """;

        assertEquals(new Verdict.Holds(), verdict(counters(2, 9, members.formatted(12))));
        var failed =
                assertInstanceOf(
                        Verdict.Failed.class, verdict(counters(2, 9, members.formatted(8))));
        assertEquals(Mistake.Kind.CLAIM_THREW, failed.mistake().kind());
        assertEquals(Optional.of(9), failed.trace().map(Trace::length));
    }

    @Test
    void anImpureStepIsReported() {
        var instance = Model.of(ImpureCounter.class).within(Map.of(), Optional.empty());

        var failed = assertInstanceOf(Verdict.Failed.class, verdict(instance));
        assertEquals(Mistake.Kind.UNSTABLE, failed.mistake().kind());
    }

    @Test
    void livenessClaimsAreNeverReportedAsHolding() {
        var claim =
                """
                record Ends(At<Counter> c) implements AlwaysEventually {
                    public boolean holds() { return c.state().n == 3; }
                }
                """;
        var result =
                LivenessChecker.check(
                        counters(2, 3, claim), PLAN, new Control(), Progress.Listener.SILENT);

        assertEquals(Verdict.Limit.UNSUPPORTED, limit(result.report()));
        assertEquals(List.of("Ends"), result.undecidedClaimNames());
    }

    @Test
    void searchStoppedByLimitGivesInconclusiveVerdict() {
        var endless = counters(3, -1, "");

        assertEquals(
                Verdict.Limit.STATES, limit(Agreement.check(endless, PLAN.withMaxStates(1_000))));
        assertEquals(
                Verdict.Limit.TIME,
                limit(Agreement.check(endless, PLAN.withMaxTime(Duration.ofMillis(200)))));
        var control = new Control();
        Progress.Listener stopping =
                progress -> {
                    if (progress instanceof Progress.Snapshot it
                            && it.census().distinct() > 1_000) {
                        control.stop();
                    }
                };
        assertEquals(
                Verdict.Limit.CANCELLED, limit(Checker.check(endless, PLAN, control, stopping)));
    }

    @Test
    void searchCanStartFromLastStateOfTrace() {
        var claim =
                """
                record Three(At<Counter> c) implements Reachable {
                    public boolean holds() { return c.state().n == 3; }
                }
                """;
        var instance = counters(3, 5, claim);
        var trace = Agreement.check(instance, PLAN).goals().get("Three");

        var report =
                Checker.checkAfter(trace, instance, PLAN, new Control(), Progress.Listener.SILENT);
        assertEquals(4, trace.length());
        assertEquals(3 * 6 * 6, report.census().distinct());
    }

    @Test
    void tooManyHostsAreRejected() {
        var thrown = assertThrows(MistakeException.class, () -> verdict(counters(201, 1, "")));

        assertTrue(thrown.mistake().what().contains("at most 200 hosts"), thrown::getMessage);
    }

    @Test
    void trialRunRecommendsSymbolicSearchOnlyIfItBeatsExplicitSearch() {
        var instance = counters(12, 9, "");
        var explicit =
                Agreement.check(instance, Plan.DEFAULT.withDeadlock(false).withMaxStates(1_000))
                        .census();

        var trial = SymbolicTrial.run(instance, PLAN, explicit, new Control()).orElseThrow();
        assertTrue(trial.isConclusive());
        assertEquals(BigInteger.TEN.pow(12), trial.statistics().states());

        var fast = new Census(1_000_000_000, 0, 1, 0, 0, Duration.ofSeconds(1));
        var brief = PLAN.withMaxTime(Duration.ofMillis(200));
        assertEquals(
                Optional.empty(),
                SymbolicTrial.run(
                        counters(1, -1, "").claiming(List.of()), brief, fast, new Control()));
    }

    private static Verdict.Limit limit(Report report) {
        return assertInstanceOf(Verdict.HoldsWithin.class, report.verdict()).limit();
    }
}
