package dev.ironwright.invariants.agreement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Maps;

import dev.ironwright.explorer.Edge;
import dev.ironwright.explorer.Optimizations;
import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.reference.FaultyProtocols;
import dev.ironwright.explorer.reference.RandomProtocols;
import dev.ironwright.explorer.reference.RandomSource;
import dev.ironwright.explorer.reference.ReferenceExplorer;
import dev.ironwright.explorer.reference.ReferenceExplorer.Findings;
import dev.ironwright.invariants.fixtures.Agreement;
import dev.ironwright.invariants.fixtures.Sweeps;
import dev.ironwright.invariants.fixtures.TraceValidator;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.model.Instance;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/// Compares the search by host sets with the reference explorer on random models.
class HostSetAgreementTest {

    /// Deeper models are infinite, with channels that grow without bound.
    private static final int MAX_DEPTH = 60;

    @ParameterizedTest
    @EnumSource
    void agreesOnSelectedSeeds(Network network) {
        assertRandomModelsAgree(network, LongStream.of(1, 2, 4), 400);
    }

    @Tag("integration")
    @Test
    void agreesOnTheDuplicatingNetwork() {
        assertRandomModelsAgree(Network.UNORDERED_DUPLICATING, Sweeps.anchoredRange(0, 8), 1_500);
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource
    void agreesOnManySeeds(Network network) {
        assertRandomModelsAgree(network, Sweeps.anchoredShare(6, 0, 100), 3_000);
    }

    @Tag("integration")
    @Test
    void agreesOnGeneratedSources() {
        assertSourcesAgree(LongStream.of(15, 3));
    }

    @Tag("long")
    @Test
    void agreesOnManyGeneratedSources() {
        assertSourcesAgree(Sweeps.anchoredShare(5, 0, 60));
    }

    private static void assertSourcesAgree(LongStream seeds) {
        Sweeps.forEach(
                seeds,
                seed -> {
                    var source = new SourceFile("Generated.java", RandomSource.of(seed));
                    var instance =
                            Loader.compile(List.of(source))
                                    .model()
                                    .within(Map.of(), Optional.empty());
                    assertTrue(assertAgreement(instance, Plan.DEFAULT, 1 << 20).isPresent());
                });
    }

    private static void assertRandomModelsAgree(Network network, LongStream seeds, int maxStates) {
        var reports = new ConcurrentLinkedQueue<Report>();
        Sweeps.inParallel(
                seeds,
                network,
                (_, seed) -> {
                    var plan = Plan.DEFAULT.withDeadlock(seed % 4 == 0);
                    for (var instance :
                            List.of(
                                    RandomProtocols.instance(seed, network),
                                    FaultyProtocols.instance(seed, network),
                                    PartialOrderAgreementTest.instance(seed, network),
                                    SymmetryAgreementTest.teamWithFaults(seed, network, 0))) {
                        assertAgreement(instance, plan, maxStates).ifPresent(reports::add);
                    }
                });
        assertTrue(
                reports.stream()
                        .flatMap(it -> it.census().symbolic().stream())
                        .anyMatch(it -> it.states().longValueExact() > it.nodes()),
                "no node had several members");
    }

    /// Returns the report of the search by host sets, or empty if the model has too many states.
    private static Optional<Report> assertAgreement(Instance instance, Plan plan, long maxStates) {
        var explicit =
                Agreement.check(
                        instance,
                        plan.withMaxStates(maxStates).withMaxDepth(MAX_DEPTH).withWorkers(1));
        if (explicit.verdict() instanceof Verdict.HoldsWithin
                || explicit.verdict() instanceof Verdict.Failed) {
            return Optional.empty();
        }
        var reference = ReferenceExplorer.exploreBounded(instance, plan);
        // Without a threshold, no breadth-first search replaces the findings of the host sets.
        var forced = plan.withOrder(Order.HOST_SETS).withMany(1);
        var report = Agreement.check(instance, forced.withWorkers(1));
        var eager =
                Agreement.check(
                        instance, forced.withWorkers(3).withOptimizations(Optimizations.EAGER));
        for (var each : List.of(report, eager)) {
            new TraceValidator(instance).assertValidTraces(each);
            assertSameOutcome(reference, explicit, each);
        }
        if (report.exploredAll()) {
            assertEquals(report.census().symbolic(), eager.census().symbolic());
            // The turns interrupt the search at arbitrary points.
            var selected =
                    Agreement.check(
                            instance,
                            plan.withSelectedSets(true)
                                    .withMany(64)
                                    .withSymmetry(Plan.Symmetry.OFF)
                                    .withPartialOrder(Plan.PartialOrder.OFF));
            assertSameOutcome(reference, explicit, selected);
        }
        return Optional.of(report);
    }

    private static void assertSameOutcome(
            ReferenceExplorer.Bounded reference, Report explicit, Report report) {
        var expected = reference.findings();
        var actual = Findings.of(report);
        if (expected.length().isPresent()) {
            // A longer counterexample can end in another finding than the shortest one.
            assertTrue(
                    actual.length().orElse(-1) >= expected.length().getAsInt(), actual::toString);
            return;
        }
        assertEquals(expected.verdict(), actual.verdict(), report.verdict()::toString);
        assertEquals(expected.distinct(), actual.distinct());
        assertEquals(expected.unreached(), actual.unreached());
        assertEquals(
                reference.leftOut(),
                report.remarks().edge().leftOut().stream()
                        .collect(Collectors.toMap(Edge.LeftOut::constraint, Edge.LeftOut::states)));
        assertEquals(explicit.remarks().edge(), report.remarks().edge());
        assertEquals(exercised(explicit), exercised(report));
        assertEquals(ImmutableSet.copyOf(explicit.cells()), ImmutableSet.copyOf(report.cells()));
    }

    /// Returns the facts from which doubts about vacuous claims and unused actions are derived.
    private static List<?> exercised(Report report) {
        return List.of(
                report.coverage().actions().stream().map(it -> it.enabled() > 0).toList(),
                report.coverage().claims().stream().map(it -> it.tuples() > 0).toList(),
                report.coverage().claims().stream()
                        .map(it -> Maps.transformValues(it.premises(), count -> count > 0))
                        .toList());
    }
}
