package dev.ironwright.invariants.agreement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.reference.NetworksWithoutConnections;
import dev.ironwright.explorer.reference.RandomProtocols;
import dev.ironwright.explorer.reference.ReferenceExplorer;
import dev.ironwright.explorer.reference.ReferenceExplorer.Findings;
import dev.ironwright.invariants.fixtures.Agreement;
import dev.ironwright.invariants.fixtures.QuickSeeds;
import dev.ironwright.invariants.fixtures.Sweeps;
import dev.ironwright.invariants.fixtures.TraceValidator;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.model.Instance;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

import java.util.Set;

/// Tests that all search orders agree on random protocols, with and without a depth limit.
class OrderAgreementTest {

    private static final int SEEDS = 15;
    private static final Set<String> COUNTEREXAMPLE_VERDICTS = Set.of("violated", "deadlock");

    @Tag("integration")
    @ParameterizedTest
    @NetworksWithoutConnections
    void everySearchOrderMatchesReferenceExplorer(Network network) {
        Sweeps.inParallel(
                Sweeps.smallProtocols(SEEDS, network),
                network,
                OrderAgreementTest::assertAgreement);
    }

    @ParameterizedTest
    @NetworksWithoutConnections
    void everySearchOrderMatchesReferenceExplorerOnSelectedSeeds(Network network) {
        Sweeps.inParallel(
                QuickSeeds.randomProtocols(network), network, OrderAgreementTest::assertAgreement);
    }

    @Test
    void everySearchOrderReportsThatAllInitialStatesArePruned() {
        assertAgreement(Network.UNORDERED_DUPLICATING, 105);
        assertAgreement(Network.ORDERED, 1039);
    }

    @Tag("long")
    @ParameterizedTest
    @NetworksWithoutConnections
    void everySearchOrderMatchesReferenceExplorerOnManySeeds(Network network) {
        Sweeps.inParallel(Sweeps.share(0, 2000), network, OrderAgreementTest::assertAgreement);
    }

    private static void assertAgreement(Network network, long seed) {
        var instance = RandomProtocols.instance(seed, network);
        var plan = RandomProtocols.plan(seed);
        var expected = ReferenceExplorer.explore(instance, plan);
        for (int workers = 1; workers <= 2; workers++) {
            assertDeepening(expected, instance, plan.withWorkers(workers));
            assertDepthFirst(expected, instance, plan.withWorkers(workers));
        }
    }

    private static void assertDeepening(Findings expected, Instance instance, Plan plan) {
        var report = Agreement.check(instance, plan.withOrder(Order.ITERATIVE_DEEPENING));
        assertEquals(expected, Findings.of(report));
        new TraceValidator(instance).assertValidTraces(report);
    }

    /// Compares depth-first search with the reference explorer. If the reference finds a
    /// counterexample, depth-first search must find one too, though not necessarily the same.
    /// Otherwise their results must be equal.
    private static void assertDepthFirst(Findings expected, Instance instance, Plan plan) {
        var report = Agreement.check(instance, plan.withOrder(Order.DEPTH_FIRST));
        if (COUNTEREXAMPLE_VERDICTS.contains(expected.verdict())) {
            assertTrue(
                    COUNTEREXAMPLE_VERDICTS.contains(report.verdict().label()),
                    () -> "" + report.verdict());
        } else {
            assertEquals(expected, Findings.of(report));
        }
        new TraceValidator(instance).assertValidTraces(report);
    }
}
