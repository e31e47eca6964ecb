package dev.ironwright.invariants.agreement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Storage.Identity;
import dev.ironwright.explorer.WalkPlan;
import dev.ironwright.explorer.internal.algorithm.Explorer;
import dev.ironwright.explorer.internal.simulation.RandomWalkSimulator;
import dev.ironwright.explorer.reference.NetworksWithoutConnections;
import dev.ironwright.explorer.reference.RandomProtocols;
import dev.ironwright.explorer.reference.ReferenceExplorer.Findings;
import dev.ironwright.explorer.search.SuccessorGenerator;
import dev.ironwright.explorer.tables.TruncatedFingerprints;
import dev.ironwright.invariants.claims.monitor.ClaimMonitor;
import dev.ironwright.invariants.fixtures.QuickSeeds;
import dev.ironwright.invariants.fixtures.SavedSearch;
import dev.ironwright.invariants.fixtures.Sweeps;
import dev.ironwright.invariants.fixtures.TraceValidator;
import dev.ironwright.protocols.Network;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

/// Tests that an exact search is correct when fingerprints are so short that most collide.
class FingerprintCollisionTest {

    private static final int FINGERPRINT_BITS = 5;

    @Tag("integration")
    @ParameterizedTest
    @NetworksWithoutConnections
    void exactSearchSeparatesStatesWithEqualFingerprints(Network network) {
        Sweeps.forEach(Sweeps.range(0, 20), seed -> assertAgreement(seed, network));
    }

    @ParameterizedTest
    @NetworksWithoutConnections
    void exactSearchSeparatesCollidingStatesOnSelectedSeeds(Network network) {
        Sweeps.forEach(QuickSeeds.randomProtocols(network), seed -> assertAgreement(seed, network));
    }

    @Test
    void simplifiedTraceIsValidWhenFingerprintsCollideAtSameDepth() {
        assertAgreement(35, Network.ORDERED_LOSSY);
    }

    @ParameterizedTest
    @NetworksWithoutConnections
    void shrunkTraceIsValidWhenFingerprintsCollide(Network network) {
        for (int i = 0; i < 8; i++) {
            var instance = RandomProtocols.instance(Seeds.of(i), network);
            var tables = TruncatedFingerprints.of(instance, 2);
            var plan = new WalkPlan(Seeds.of(i), 10, 40, true, WalkPlan.Choice.UNIFORM);
            var walks = new RandomWalkSimulator(tables, new ClaimMonitor(tables), plan);
            var stepper = new SuccessorGenerator(instance);
            var verdict = walks.run(new Control(), _ -> {}).verdict();

            for (var trace : verdict.counterexample().stream().toList()) {
                var state = trace.initial();
                for (var transition : trace.transitions()) {
                    assertTrue(stepper.successors(state).contains(transition), verdict::toString);
                    state = transition.after();
                }
            }
        }
    }

    private static void assertAgreement(long seed, Network network) {
        var search = SavedSearch.of(seed, network, Identity.EXACT);
        var report = search(search);

        assertEquals(search.expected(), Findings.of(report));
        new TraceValidator(search.instance()).assertValidTraces(report);
    }

    private static Report search(SavedSearch search) {
        var tables = TruncatedFingerprints.of(search.instance(), FINGERPRINT_BITS);
        return Explorer.explore(
                tables,
                new ClaimMonitor(tables),
                search.plan(),
                new Control(),
                Progress.Listener.SILENT);
    }
}
