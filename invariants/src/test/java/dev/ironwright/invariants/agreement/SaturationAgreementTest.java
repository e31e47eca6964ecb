package dev.ironwright.invariants.agreement;

import static dev.ironwright.invariants.agreement.SymbolicAgreement.assertAgreement;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.reference.FaultyProtocols;
import dev.ironwright.explorer.reference.RandomProtocols;
import dev.ironwright.invariants.fixtures.Sweeps;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.LongStream;

/// Compares saturation with explicit search on random models.
class SaturationAgreementTest {
    /// The size up to which a random model is searched without a depth limit.
    private static final int FEW = 1_500;

    private static final int MANY = 20_000;

    /// The constraints of the random models that read several levels, and so prevent saturation.
    private static final Set<String> GLOBAL_CONSTRAINTS = Set.of("NotCrowded", "Walled");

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
        Sweeps.inParallel(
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
}
