package dev.ironwright.invariants.agreement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.partialorder.PartialOrderSupport;
import dev.ironwright.explorer.reference.RandomSharedReceivers;
import dev.ironwright.explorer.reference.ReferenceExplorer;
import dev.ironwright.explorer.reference.ReferenceExplorer.Findings;
import dev.ironwright.invariants.fixtures.Agreement;
import dev.ironwright.invariants.fixtures.Sweeps;
import dev.ironwright.invariants.fixtures.TraceValidator;
import dev.ironwright.protocols.Network;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;

/// Compares the searches and reductions with the reference explorer on random protocols whose
/// receiving steps use the shared variables.
class SharedReceiveAgreementTest {

    @Test
    void searchesMatchReferenceOnOneSeed() {
        assertAgreement(LongStream.of(1), Network.UNORDERED, 4);
    }

    @Tag("extended")
    @ParameterizedTest
    @EnumSource
    void searchesMatchReferenceWithEveryFeature(Network network) {
        assertAgreement(Sweeps.range(0, 6), network, 4);
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource
    void searchesMatchReferenceOnManySeeds(Network network) {
        assertAgreement(Sweeps.range(6, 120), network, 7);
    }

    @Tag("integration")
    @ParameterizedTest
    @EnumSource(names = {"UNORDERED_DUPLICATING", "UNORDERED"})
    void saturationMatchesExplicitSearch(Network network) {
        var plan = Plan.DEFAULT.withDeadlock(false).withSymmetry(Plan.Symmetry.OFF);
        long saturatedCount =
                Sweeps.count(
                        Sweeps.anchoredRange(0, 6),
                        seed ->
                                SymbolicAgreement.assertAgreement(
                                                RandomSharedReceivers.instance(seed, network),
                                                plan,
                                                1_500)
                                        .filter(report -> !report.census().hasDepth())
                                        .isPresent());
        assertTrue(saturatedCount > 0);
    }

    private static void assertAgreement(LongStream seeds, Network network, int maxDepth) {
        var reducedSearchCount = new AtomicInteger();
        Sweeps.inParallel(
                seeds,
                network,
                (_, seed) -> {
                    var instance = RandomSharedReceivers.instance(seed, network);
                    var plan = RandomSharedReceivers.plan(seed).withMaxDepth(maxDepth);
                    var expected = Agreement.inEveryMode(instance, plan);
                    var _ = SymbolicAgreement.assertAgreement(instance, plan, Long.MAX_VALUE);

                    var symmetricReport =
                            Agreement.check(instance, plan.withSymmetry(Plan.Symmetry.ON));
                    Agreement.assertConfirms(expected, symmetricReport);
                    new TraceValidator(instance).assertValidTraces(symmetricReport);
                    if (symmetricReport.census().distinct() < expected.distinct()) {
                        reducedSearchCount.incrementAndGet();
                    }
                });
        assertTrue(reducedSearchCount.get() > 0, "symmetry reduced no search");
    }

    @Test
    void partialOrderReductionIsOffIfOnlyReceivingStepsShareVariables() {
        var instance =
                LongStream.iterate(0, seed -> seed + RandomSharedReceivers.Feature.values().length)
                        .mapToObj(seed -> RandomSharedReceivers.instance(seed, Network.UNORDERED))
                        .filter(candidate -> candidate.model().action("Wipe").isEmpty())
                        .findFirst()
                        .orElseThrow();
        assertEquals(
                Optional.of("hosts share variables"), PartialOrderSupport.whyUnsupported(instance));
        var plan = RandomSharedReceivers.plan(1).withMaxDepth(4);
        assertEquals(
                ReferenceExplorer.explore(instance, plan),
                Findings.of(Agreement.check(instance, plan.withMany(5))));
    }
}
