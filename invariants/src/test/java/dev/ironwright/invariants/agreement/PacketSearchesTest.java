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
import dev.ironwright.invariants.fixtures.Sweeps;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

/// Tests the caching of claims over `Packets` by the searches that they make.
class PacketSearchesTest {

    private static final int SEEDS = 16;

    @Tag("integration")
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
    void everyCachingModeMatchesUncachedSearch(String claim) {
        long lateViolations =
                Sweeps.count(
                        Sweeps.anchoredRange(0, SEEDS).parallel(),
                        seed -> assertAgreement(seed, claim));

        assertTrue(
                lateViolations >= 2,
                () -> claim + " has only " + lateViolations + " violations after the caches fill");
    }

    @ParameterizedTest
    @CsvSource({
        "Contains, 4",
        "Matches, 2",
        "Filters, 0",
        "Narrows, 3",
        "Iterates, 2",
        "Collects, 2",
        "Nests, 0",
        "Throws, 7",
        "Refines, 0"
    })
    void everyCachingModeFindsDeepViolationOnSelectedSeeds(String claim, long seed) {
        assertTrue(assertAgreement(seed, claim), "no violation after the caches fill");
    }

    /// Asserts that every caching mode gives the same result as the uncached search. Returns
    /// whether a violation was found deep enough in the search to exercise the caches.
    private static boolean assertAgreement(long seed, String claim) {
        var plan = RandomGossip.PLAN.withMaxDepth(6).withWorkers(1);
        var instance = RandomGossip.withSetClaim(seed, claim);
        var expected = Agreement.check(instance, plan.withOptimizations(Optimizations.UNCACHED));
        for (var mode : List.of(Optimizations.ON, Optimizations.EAGER, Optimizations.SWITCHING)) {
            var report = Agreement.check(instance, plan.withOptimizations(mode));
            assertEquals(outcome(expected), outcome(report), mode::toString);
        }
        return expected.verdict().counterexample().filter(it -> it.length() > 3).isPresent();
    }

    /// Returns the parts of a report that must be equal in all caching modes. State counts are
    /// omitted after an error in the model, because the error stops the search partway through
    /// a breadth-first level.
    private static Object outcome(Report report) {
        return report.verdict() instanceof Verdict.Failed(var mistake, var trace)
                ? List.of(mistake.kind(), trace.map(Trace::length))
                : List.of(Findings.of(report), report.verdict());
    }

    @Tag("extended")
    @ParameterizedTest
    @CsvSource({"Contains, true", "Matches, true", "Iterates, false", "Collects, false"})
    void cachingSkipsMostEvaluationsOfClaimThatOnlyQueriesPackets(String claim, boolean cacheable) {
        var instance =
                Model.of(RandomGossip.class)
                        .within(new RandomGossip.Bounds(2, 5, Integer.MAX_VALUE))
                        .claiming(List.of(claim));
        var report = Agreement.check(instance, RandomGossip.PLAN.withMaxDepth(11));
        long tuples =
                report.coverage().claims().stream()
                        .filter(it -> it.claim().equals(claim))
                        .mapToLong(Coverage.ClaimCoverage::tuples)
                        .sum();
        assertEquals(
                cacheable,
                4 * tuples < report.census().distinct(),
                () -> tuples + " evaluations in " + report.census());
    }
}
