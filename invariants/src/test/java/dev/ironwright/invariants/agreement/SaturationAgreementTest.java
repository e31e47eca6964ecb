package dev.ironwright.invariants.agreement;

import static dev.ironwright.invariants.agreement.SymbolicAgreement.assertAgreement;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.reference.FaultyProtocols;
import dev.ironwright.explorer.reference.NetworksWithoutConnections;
import dev.ironwright.explorer.reference.RandomProtocols;
import dev.ironwright.invariants.fixtures.Sweeps;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.LongStream;

/// Compares saturation with explicit search on random models.
class SaturationAgreementTest {
    /// The size up to which a random model is searched without a depth limit.
    private static final int MAX_STATES = 1_500;

    private static final int MAX_STATES_IN_LONG_TEST = 20_000;

    /// The constraints of the random models that read several levels, and so prevent saturation.
    private static final Set<String> GLOBAL_CONSTRAINTS = Set.of("NotCrowded", "Walled");

    @Tag("integration")
    @ParameterizedTest
    @NetworksWithoutConnections
    void saturationMatchesExplicitSearch(Network network) {
        assertSaturationAgrees(network, Sweeps.anchoredRange(0, 6), 6, MAX_STATES);
    }

    /// On every network, saturation completes the search of at least two models of these seeds.
    @ParameterizedTest
    @NetworksWithoutConnections
    void saturationMatchesExplicitSearchOnSelectedSeeds(Network network) {
        assertSaturationAgrees(network, LongStream.of(1, 2, 4), 4, 400);
    }

    @Tag("long")
    @ParameterizedTest
    @NetworksWithoutConnections
    void saturationMatchesExplicitSearchOnManySeeds(Network network) {
        int minModels = Seeds.usesShare() ? 6 : 200;
        assertSaturationAgrees(
                network, Sweeps.anchoredShare(6, 0, 200), minModels, MAX_STATES_IN_LONG_TEST);
    }

    private static void assertSaturationAgrees(
            Network network, LongStream seeds, int minModels, int maxStates) {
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
                        assertAgreement(withoutGlobalConstraints(instance), plan, maxStates)
                                .ifPresent(reports::add);
                    }
                });

        var saturated =
                reports.stream()
                        .filter(it -> !it.census().hasDepth() && it.census().distinct() > 20);
        assertTrue(reports.size() >= minModels, () -> reports.size() + " models were small enough");
        assertTrue(
                saturated.count() >= minModels / 2,
                "too few searches were completed by saturation");
    }

    /// Returns the model without its global constraints, which the saturation algorithm does
    /// not support.
    private static Instance withoutGlobalConstraints(Instance instance) {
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
}
