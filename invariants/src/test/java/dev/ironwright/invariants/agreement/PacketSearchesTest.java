package dev.ironwright.invariants.agreement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Coverage;
import dev.ironwright.explorer.Optimizations;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.reference.ReferenceExplorer.Findings;
import dev.ironwright.invariants.RandomGossip;
import dev.ironwright.invariants.fixtures.Agreement;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/// Tests the caching of claims over `Packets` by the searches that they make.
class PacketSearchesTest {

    private static final int SEEDS = 16;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Contains",
                "Matches",
                "Filters",
                "Narrows",
                "Iterates",
                "Collects",
                "Nests",
                "Throws",
                "Refines"
            })
    void everyModeAgreesWithTheUncachedSearch(String claim) {
        var plan = RandomGossip.PLAN.withMaxDepth(6).withWorkers(1);
        var late = new AtomicInteger();
        IntStream.range(0, SEEDS)
                .parallel()
                .forEach(seed -> {
                    var instance = RandomGossip.withSetClaim(seed, claim);
                    var expected =
                            Agreement.check(instance, plan.withOptimizations(Optimizations.OFF));
                    for (var mode :
                            List.of(
                                    Optimizations.ON,
                                    Optimizations.EAGER,
                                    Optimizations.SWITCHING)) {
                        var report = Agreement.check(instance, plan.withOptimizations(mode));
                        assertEquals(
                                outcome(expected),
                                outcome(report),
                                () -> "seed=" + seed + " " + mode);
                    }
                    if (expected.verdict()
                            .counterexample()
                            .filter(it -> it.length() > 3)
                            .isPresent()) {
                        late.incrementAndGet();
                    }
                });
        assertTrue(
                late.get() >= 2,
                () -> claim + " has only " + late + " violations after the caches fill");
    }

    /// A model error ends the search in the middle of a level, so its counts vary.
    private static Object outcome(Report report) {
        return report.verdict() instanceof Verdict.Failed(var mistake, var trace)
                ? List.of(mistake.kind(), trace.map(Trace::length))
                : List.of(Findings.of(report), report.verdict());
    }

    @ParameterizedTest
    @CsvSource({"Contains, true", "Matches, true", "Iterates, false", "Collects, false"})
    void aSearchIsNotEvaluatedForEverySet(String claim, boolean searches) {
        var whole =
                Model.of(RandomGossip.class)
                        .within(new RandomGossip.Bounds(2, 5, Integer.MAX_VALUE))
                        .claiming(List.of(claim));
        var report = Agreement.check(whole, RandomGossip.PLAN.withMaxDepth(11));
        long tuples =
                report.coverage().claims().stream()
                        .filter(it -> it.claim().equals(claim))
                        .mapToLong(Coverage.ClaimCoverage::tuples)
                        .sum();
        assertEquals(
                searches,
                4 * tuples < report.census().distinct(),
                () -> tuples + " evaluations in " + report.census());
    }
}
