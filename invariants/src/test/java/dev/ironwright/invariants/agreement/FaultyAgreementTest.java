package dev.ironwright.invariants.agreement;

import dev.ironwright.explorer.reference.FaultyProtocols;
import dev.ironwright.invariants.fixtures.Agreement;
import dev.ironwright.invariants.fixtures.Sweeps;
import dev.ironwright.protocols.Network;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.stream.LongStream;

/// Compares the checker with the reference explorer under crashes, packet loss, duplication,
/// partitions and clocks.
class FaultyAgreementTest {

    private static final int SEEDS = 10;

    @ParameterizedTest
    @EnumSource
    void bothExplorersAgree(Network network) {
        Sweeps.inParallel(
                LongStream.range(0, SEEDS),
                network,
                (it, seed) ->
                        Agreement.inEveryMode(
                                FaultyProtocols.instance(seed, it), FaultyProtocols.plan(seed)));
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource
    void bothExplorersAgreeOnThousands(Network network) {
        Sweeps.inParallel(
                LongStream.range(SEEDS, SEEDS + 2000),
                network,
                FaultyAgreementTest::assertAgreement);
    }

    private static void assertAgreement(Network network, long seed) {
        Agreement.on(FaultyProtocols.instance(seed, network), FaultyProtocols.plan(seed));
    }
}
