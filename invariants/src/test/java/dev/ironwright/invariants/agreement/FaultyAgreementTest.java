package dev.ironwright.invariants.agreement;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.reference.FaultyProtocols;
import dev.ironwright.explorer.reference.ReferenceExplorer.Findings;
import dev.ironwright.invariants.fixtures.Agreement;
import dev.ironwright.invariants.fixtures.QuickSeeds;
import dev.ironwright.invariants.fixtures.Sweeps;
import dev.ironwright.protocols.Network;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Compares the checker with the reference explorer under crashes, packet loss, duplication,
/// resets, partitions and clocks.
class FaultyAgreementTest {

    private static final int SEEDS = 10;

    @Tag("extended")
    @ParameterizedTest
    @EnumSource(names = "CONNECTIONS", mode = EnumSource.Mode.EXCLUDE)
    void checkerMatchesReferenceExplorerUnderFaults(Network network) {
        Sweeps.inParallel(Sweeps.range(0, SEEDS), network, FaultyAgreementTest::assertAgreement);
    }

    @ParameterizedTest
    @EnumSource
    void checkerMatchesReferenceExplorerOnSelectedSeeds(Network network) {
        Sweeps.inParallel(
                QuickSeeds.faultyProtocols(network),
                network,
                (_, seed) ->
                        assertTrue(
                                assertAgreement(network, seed).distinct()
                                        >= QuickSeeds.MIN_STATES));
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource
    void checkerMatchesReferenceExplorerUnderFaultsOnManySeeds(Network network) {
        Sweeps.inParallel(
                Sweeps.share(SEEDS, SEEDS + 2000), network, FaultyAgreementTest::assertAgreement);
    }

    private static Findings assertAgreement(Network network, long seed) {
        return Agreement.inEveryMode(
                FaultyProtocols.instance(seed, network), FaultyProtocols.plan(seed));
    }
}
