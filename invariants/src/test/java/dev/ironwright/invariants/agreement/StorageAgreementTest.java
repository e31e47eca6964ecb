package dev.ironwright.invariants.agreement;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Storage;
import dev.ironwright.explorer.reference.NetworksWithoutConnections;
import dev.ironwright.explorer.reference.RandomProtocols;
import dev.ironwright.explorer.reference.ReferenceExplorer;
import dev.ironwright.explorer.reference.ReferenceExplorer.Findings;
import dev.ironwright.invariants.fixtures.Agreement;
import dev.ironwright.invariants.fixtures.QuickSeeds;
import dev.ironwright.invariants.fixtures.SavedSearch;
import dev.ironwright.invariants.fixtures.Sweeps;
import dev.ironwright.invariants.fixtures.TraceValidator;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.model.Instance;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

import java.nio.file.Path;

/// Tests that results depend neither on the storage mode nor on interruptions of the search.
@Tag("integration")
class StorageAgreementTest {

    private static final int SEEDS = 10;

    @TempDir Path folder;

    @ParameterizedTest
    @NetworksWithoutConnections
    void everyStorageModeMatchesReferenceExplorer(Network network) {
        Sweeps.forEach(
                Sweeps.smallProtocols(SEEDS, network), seed -> assertAgreement(seed, network));
    }

    @ParameterizedTest
    @NetworksWithoutConnections
    void everyStorageModeMatchesReferenceExplorerOnSelectedSeeds(Network network) {
        Sweeps.forEach(QuickSeeds.randomProtocols(network), seed -> assertAgreement(seed, network));
    }

    @Tag("long")
    @ParameterizedTest
    @NetworksWithoutConnections
    void everyStorageModeMatchesReferenceExplorerOnManySeeds(Network network) {
        Sweeps.forEach(Sweeps.share(0, 2000), seed -> assertAgreement(seed, network));
    }

    private void assertAgreement(long seed, Network network) {
        var instance = RandomProtocols.instance(seed, network);
        var plan = RandomProtocols.plan(seed).withWorkers(1 + Math.floorMod(seed, 2));
        var expected = ReferenceExplorer.explore(instance, plan);
        var onDisk = plan.withStorage(Storage.DEFAULT.withRoom(0));
        assertFindings(expected, instance, Agreement.check(instance, onDisk));
        var exact = plan.withStorage(Storage.DEFAULT.withIdentity(Storage.Identity.EXACT));
        assertFindings(expected, instance, Agreement.check(instance, exact));
        var checkpointFolder = folder.resolve(network.name() + seed);
        var checkpointed = plan.withStorage(Storage.DEFAULT.withIdentity(identity(seed)));
        var interrupted = new SavedSearch(instance, checkpointed, expected);
        assertFindings(
                expected, instance, interrupted.searchWithInterruptions(checkpointFolder, seed));
    }

    private static void assertFindings(Findings expected, Instance instance, Report report) {
        assertEquals(expected, Findings.of(report));
        new TraceValidator(instance).assertValidTraces(report);
    }

    private static Storage.Identity identity(long seed) {
        return seed % 3 == 0 ? Storage.Identity.EXACT : Storage.Identity.FINGERPRINT;
    }
}
