package dev.ironwright.invariants;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import static java.util.stream.Collectors.toMap;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Edge;
import dev.ironwright.explorer.Optimizations;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.reference.RandomProtocols;
import dev.ironwright.explorer.reference.ReferenceExplorer;
import dev.ironwright.explorer.reference.ReferenceExplorer.Findings;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.model.Instance;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.function.LongPredicate;
import java.util.function.ObjLongConsumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Asserts that the checker's results match those of the reference explorer.
public final class Agreement {

    private static final int[] TEAMS = {1, 2, 4};

    /// More states than this take the reference explorer a while.
    private static final int FEW = 500;

    private Agreement() {}

    /// Asserts that both find the same with one, two and four workers, and that all
    /// these searches report the same valid trace.
    ///
    /// @return what both find
    static Findings on(Instance instance, Plan plan) {
        return on(instance, plan, List.of());
    }

    /// As [#on], and also with all optimizations disabled and with all thresholds at their minimum.
    static Findings inEveryMode(Instance instance, Plan plan) {
        return on(
                instance,
                plan,
                List.of(
                        Optimizations.OFF,
                        Optimizations.EAGER,
                        Optimizations.DIRECT,
                        Optimizations.SWITCHING));
    }

    private static Findings on(Instance instance, Plan plan, List<Optimizations> modes) {
        var reference = ReferenceExplorer.exploreBounded(instance, plan);
        var expected = reference.findings();
        var executions = new Executions(instance);
        var verdicts = new HashSet<Verdict>();
        for (int workers : TEAMS) {
            var report = check(instance, plan.withWorkers(workers));
            assertEquals(expected, Findings.of(report), () -> "workers=" + workers);
            assertEquals(reference.leftOut(), leftOut(report), () -> "workers=" + workers);
            verdicts.add(report.verdict());
            executions.assertAllOf(report);
        }
        for (var mode : modes) {
            var report = check(instance, plan.withWorkers(1).withOptimizations(mode));
            assertEquals(expected, Findings.of(report), () -> "optimizations=" + mode);
            verdicts.add(report.verdict());
        }
        assertEquals(1, verdicts.size(), () -> "not the same trace: " + verdicts);
        return expected;
    }

    private static Map<String, Long> leftOut(Report report) {
        return report.remarks().edge().leftOut().stream()
                .collect(toMap(Edge.LeftOut::constraint, Edge.LeftOut::states));
    }

    /// Asserts that `--keep-going` finds the same violations, at the same depths, in all modes.
    ///
    /// @return the length of the shortest counterexample of each violated claim
    static Map<String, Integer> onAllViolations(Instance instance, Plan plan) {
        var keepGoing = plan.withKeepGoing(true);
        var expected =
                violations(
                        check(
                                instance,
                                keepGoing.withWorkers(1).withOptimizations(Optimizations.OFF)));
        for (var mode : List.of(Optimizations.ON, Optimizations.EAGER, Optimizations.SWITCHING)) {
            assertEquals(
                    expected,
                    violations(check(instance, keepGoing.withOptimizations(mode))),
                    () -> "optimizations=" + mode);
        }
        return expected;
    }

    private static Map<String, Integer> violations(Report report) {
        assertNotEquals("error", report.verdict().label(), () -> report.verdict().toString());
        return Stream.concat(Stream.of(report.verdict()), report.remarks().further().stream())
                .filter(Verdict.Violated.class::isInstance)
                .map(Verdict.Violated.class::cast)
                .collect(toMap(Verdict.Violated::property, it -> it.trace().length()));
    }

    /// So many seeds whose random protocols have few states.
    static LongStream small(int count, Network network) {
        return first(count, seed -> isSmall(seed, network));
    }

    /// The first seeds of this kind. They are found one by one: a parallel stream would try thousands at
    /// once.
    static LongStream first(int count, LongPredicate kind) {
        return LongStream.of(
                LongStream.iterate(0, seed -> seed + 1).filter(kind).limit(count).toArray());
    }

    private static boolean isSmall(long seed, Network network) {
        var plan = RandomProtocols.plan(seed).withMaxStates(FEW).withWorkers(1);
        var report = check(RandomProtocols.instance(seed, network), plan);
        return report.census().distinct() < FEW;
    }

    /// Asserts something of each seed, and names the one of which it is wrong.
    public static void ofEach(
            LongStream seeds, Network network, ObjLongConsumer<Network> assertion) {
        seeds.parallel()
                .forEach(seed -> {
                    try {
                        assertion.accept(network, seed);
                    } catch (AssertionError | RuntimeException e) {
                        throw new AssertionError("seed=%d network=%s".formatted(seed, network), e);
                    }
                });
    }

    static Report check(Instance instance, Plan plan) {
        return Checker.check(instance, plan, new Control(), Progress.Listener.SILENT);
    }
}
