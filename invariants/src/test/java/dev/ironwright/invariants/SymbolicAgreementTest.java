package dev.ironwright.invariants;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableSet;

import dev.ironwright.explorer.Optimizations;
import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.reference.FaultyProtocols;
import dev.ironwright.explorer.reference.RandomProtocols;
import dev.ironwright.explorer.reference.ReferenceExplorer.Findings;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.LongStream;

/// Compares symbolic search with explicit search on random models.
class SymbolicAgreementTest {
    /// The size up to which a model is also searched without optimizations.
    private static final int TINY = 200;

    /// The size up to which a random model is searched without a depth limit.
    private static final int FEW = 1_500;

    private static final int MANY = 20_000;

    /// Deeper models are infinite, with channels that grow without bound.
    private static final int MAX_DEPTH = 60;

    /// The constraints of the random models that read several levels, and so prevent saturation.
    private static final Set<String> GLOBAL_CONSTRAINTS = Set.of("NotCrowded", "Walled");

    @ParameterizedTest
    @EnumSource
    void searchesByLevelsAgree(Network network) {
        Agreement.ofEach(
                Agreement.small(4, network), network, SymbolicAgreementTest::assertLevelsAgree);
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource
    void searchesByLevelsAgreeOnHundreds(Network network) {
        Agreement.ofEach(
                LongStream.range(0, 200), network, SymbolicAgreementTest::assertLevelsAgree);
    }

    private static void assertLevelsAgree(Network network, long seed) {
        assertAgreement(
                RandomProtocols.instance(seed, network),
                RandomProtocols.plan(seed),
                Long.MAX_VALUE);
        assertAgreement(
                FaultyProtocols.instance(seed, network),
                FaultyProtocols.plan(seed),
                Long.MAX_VALUE);
    }

    @ParameterizedTest
    @EnumSource
    void saturationAgrees(Network network) {
        assertSaturationAgrees(network, 6, FEW);
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource
    void saturationAgreesOnHundreds(Network network) {
        assertSaturationAgrees(network, 200, MANY);
    }

    private static void assertSaturationAgrees(Network network, int seeds, int maxStates) {
        var reports = new ConcurrentLinkedQueue<Report>();
        Agreement.ofEach(
                LongStream.range(0, seeds),
                network,
                (_, seed) -> {
                    var plan = Plan.DEFAULT.withDeadlock(seed % 4 == 0);
                    for (var instance :
                            List.of(
                                    RandomProtocols.instance(seed, network),
                                    FaultyProtocols.instance(seed, network),
                                    PartialOrderAgreementTest.instance(seed, network),
                                    SymmetryAgreementTest.troubled(seed, network, 0))) {
                        assertAgreement(saturable(instance), plan, maxStates)
                                .ifPresent(reports::add);
                    }
                });

        var saturated =
                reports.stream()
                        .filter(it -> !it.census().hasDepth() && it.census().distinct() > 20);
        assertTrue(reports.size() >= seeds, () -> reports.size() + " models were small enough");
        assertTrue(saturated.count() >= seeds / 2, "too few searches were completed by saturation");
    }

    /// Removes the constraints that prevent saturation.
    private static Instance saturable(Instance instance) {
        var model = instance.model();
        var claims =
                model.claims().stream()
                        .filter(it -> !GLOBAL_CONSTRAINTS.contains(it.name()))
                        .toList();
        return new Instance(
                new Model(model.type(), model.bounds(), model.actions(), claims, model.limits()),
                instance.bounds(),
                instance.setup(),
                instance.hosts(),
                instance.actions(),
                instance.domains());
    }

    @ParameterizedTest
    @ValueSource(strings = {"Contains", "Iterates", "Throws", "Refines"})
    void claimsOverAllPacketsAgree(String claim) {
        for (int seed = 0; seed < 4; seed++) {
            assertAgreement(
                    RandomGossip.withSetClaim(seed, claim),
                    RandomGossip.PLAN.withMaxDepth(5),
                    Long.MAX_VALUE);
        }
    }

    @Test
    void generatedSourcesAgree() {
        assertSourcesAgree(5);
    }

    @Tag("long")
    @Test
    void aThousandGeneratedSourcesAgree() {
        assertSourcesAgree(1_000);
    }

    private static void assertSourcesAgree(int seeds) {
        var verdicts = ConcurrentHashMap.<String>newKeySet();
        Agreement.ofEach(
                LongStream.range(0, seeds),
                Network.UNORDERED_DUPLICATING,
                (_, seed) -> {
                    var source = new SourceFile("Generated.java", RandomSource.of(seed));
                    var instance =
                            Loader.compile(List.of(source))
                                    .model()
                                    .within(Map.of(), Optional.empty());
                    verdicts.add(
                            assertAgreement(instance, Plan.DEFAULT, Long.MAX_VALUE)
                                    .orElseThrow()
                                    .verdict()
                                    .label());
                });
        assertTrue(verdicts.containsAll(List.of("holds", "violated")), verdicts::toString);
    }

    /// Returns the report of the symbolic search, or empty if the model has too many states.
    private static Optional<Report> assertAgreement(Instance instance, Plan plan, long maxStates) {
        var bounded =
                plan.withMaxStates(maxStates).withMaxDepth(Math.min(plan.maxDepth(), MAX_DEPTH));
        var expected = Agreement.check(instance, bounded.withWorkers(1));
        if (expected.verdict() instanceof Verdict.HoldsWithin(var limit, int depth, var _)
                && (limit == Verdict.Limit.STATES || depth < plan.maxDepth())) {
            return Optional.empty();
        }
        var reports = new ArrayList<Report>();
        for (var mode : List.of(Optimizations.ON, Optimizations.EAGER, Optimizations.OFF)) {
            if (!mode.enabled() && expected.census().distinct() > TINY) {
                continue;
            }
            var report =
                    Agreement.check(
                            instance, plan.withOrder(Order.SYMBOLIC).withOptimizations(mode));
            assertEquals(outcome(expected), outcome(report), () -> mode + ": " + report.verdict());
            if (!(report.verdict() instanceof Verdict.Failed)) {
                new Executions(instance).assertAllOf(report);
            }
            reports.add(report);
        }
        return Optional.of(reports.getFirst());
    }

    /// Counts and coverage are comparable only if no counterexample ends the search.
    private static List<?> outcome(Report report) {
        if (report.verdict().counterexample().isPresent()
                || report.verdict() instanceof Verdict.Failed) {
            var findings = Findings.of(report);
            return List.of(findings.verdict(), findings.property(), findings.length());
        }
        return List.of(
                report.verdict(),
                report.census().distinct(),
                report.goals().keySet(),
                report.remarks().edge(),
                report.coverage().actions().stream().map(it -> it.enabled() > 0).toList(),
                ImmutableSet.copyOf(report.cells()),
                ImmutableSet.copyOf(report.crashes()));
    }
}
