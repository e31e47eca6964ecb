package dev.ironwright.invariants.agreement;

import static dev.ironwright.invariants.agreement.SymbolicAgreement.assertAgreement;

import dev.ironwright.explorer.reference.FaultyProtocols;
import dev.ironwright.explorer.reference.NetworksWithoutConnections;
import dev.ironwright.explorer.reference.RandomProtocols;
import dev.ironwright.invariants.RandomGossip;
import dev.ironwright.invariants.fixtures.QuickSeeds;
import dev.ironwright.invariants.fixtures.Sweeps;
import dev.ironwright.protocols.Network;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Compares symbolic search with explicit search on random models.
class SymbolicAgreementTest {
    @Tag("integration")
    @ParameterizedTest
    @NetworksWithoutConnections
    void symbolicSearchByLevelsMatchesExplicitSearch(Network network) {
        Sweeps.inParallel(
                Sweeps.smallProtocols(4, network),
                network,
                SymbolicAgreementTest::assertLevelsAgree);
    }

    @ParameterizedTest
    @NetworksWithoutConnections
    void symbolicSearchByLevelsMatchesExplicitSearchOnSelectedSeeds(Network network) {
        Sweeps.inParallel(
                QuickSeeds.randomProtocols(network),
                network,
                SymbolicAgreementTest::assertLevelsAgree);
    }

    @Tag("long")
    @ParameterizedTest
    @NetworksWithoutConnections
    void symbolicSearchByLevelsMatchesExplicitSearchOnManySeeds(Network network) {
        Sweeps.inParallel(Sweeps.share(0, 200), network, SymbolicAgreementTest::assertLevelsAgree);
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
    @ValueSource(strings = {"Contains", "Iterates", "Throws", "Refines"})
    void symbolicSearchMatchesExplicitSearchOnClaimsOverAllPackets(String claim) {
        Sweeps.forEach(
                Sweeps.range(0, 4),
                seed ->
                        assertAgreement(
                                RandomGossip.withSetClaim(seed, claim),
                                RandomGossip.PLAN.withMaxDepth(5),
                                Long.MAX_VALUE));
    }
}
