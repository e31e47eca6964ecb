package dev.ironwright.invariants.agreement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.math.Quantiles;

import dev.ironwright.explorer.reference.NetworksWithoutConnections;
import dev.ironwright.explorer.reference.RandomProtocols;
import dev.ironwright.explorer.reference.ReferenceExplorer.Findings;
import dev.ironwright.invariants.fixtures.Agreement;
import dev.ironwright.invariants.fixtures.QuickSeeds;
import dev.ironwright.invariants.fixtures.Sweeps;
import dev.ironwright.protocols.Network;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;

import java.util.Collections;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.LongStream;

/// Compares the checker with the reference explorer on random protocols.
class RandomAgreementTest {

    private static final int SEEDS = 25;

    /// These seeds were selected for a count of 800 to 2,000 states in the reference explorer. Only
    /// about one seed in fifty qualifies, so selecting them on every run would take too long.
    private static LongStream largeSeeds(Network network) {
        return Sweeps.fixed(
                switch (network) {
                    case UNORDERED_DUPLICATING ->
                            "8 57 100 115 138 159 335 569 576 581 619 662 687 711 832 879 1019 1075"
                                    + " 1094 1135 1197 1237 1309 1364 1381";
                    case UNORDERED ->
                            "35 61 100 112 214 346 425 702 715 720 728 770 795 844 846 919 970 992"
                                    + " 1220 1237 1241 1381 1399 1433 1472";
                    case UNORDERED_LOSSY ->
                            "68 92 100 191 216 273 346 362 374 388 400 581 662 695 759 790 795 879"
                                    + " 883 970 1030 1144 1198 1282 1297";
                    case ORDERED, CONNECTIONS ->
                            "51 95 116 182 255 263 284 309 331 453 542 572 602 662 695 707 957 1135"
                                    + " 1205 1228 1262 1312 1364 1365 1421";
                    case ORDERED_LOSSY ->
                            "51 96 112 367 517 542 591 618 662 720 728 844 902 1030 1048 1059 1186"
                                    + " 1276 1297 1314 1484 1525 1552 1571 1587";
                });
    }

    @Tag("extended")
    @ParameterizedTest
    @NetworksWithoutConnections
    void checkerMatchesReferenceExplorerOnRotatingLargeStateSpaces(Network network) {
        Sweeps.inParallel(
                Seeds.rotating(largeSeeds(network), 5),
                network,
                (it, seed) -> assertTrue(assertAgreement(it, seed).distinct() >= 800));
    }

    @Tag("long")
    @ParameterizedTest
    @NetworksWithoutConnections
    void checkerMatchesReferenceExplorerOnLargeStateSpaces(Network network) {
        var counts = new ConcurrentLinkedQueue<Long>();
        Sweeps.inParallel(
                largeSeeds(network),
                network,
                (it, seed) -> counts.add(assertAgreement(it, seed).distinct()));
        assertEquals(SEEDS, counts.size());
        assertTrue(Collections.min(counts) >= 800, counts::toString);
        assertTrue(Quantiles.median().compute(counts) >= 1_000, counts::toString);
    }

    @Tag("extended")
    @ParameterizedTest
    @NetworksWithoutConnections
    void checkerMatchesReferenceExplorerOnSmallStateSpaces(Network network) {
        Sweeps.inParallel(
                Sweeps.smallProtocols(SEEDS, network),
                network,
                RandomAgreementTest::assertAgreement);
    }

    @ParameterizedTest
    @NetworksWithoutConnections
    void checkerMatchesReferenceExplorerOnSelectedSeeds(Network network) {
        Sweeps.inParallel(
                QuickSeeds.randomProtocols(network),
                network,
                (_, seed) ->
                        assertTrue(
                                assertAgreement(network, seed).distinct()
                                        >= QuickSeeds.MIN_STATES));
    }

    @Tag("long")
    @ParameterizedTest
    @NetworksWithoutConnections
    void checkerMatchesReferenceExplorerOnManySeeds(Network network) {
        Sweeps.inParallel(Sweeps.share(0, 2000), network, RandomAgreementTest::assertAgreement);
    }

    private static Findings assertAgreement(Network network, long seed) {
        return Agreement.inEveryMode(
                RandomProtocols.instance(seed, network), RandomProtocols.plan(seed));
    }
}
