package dev.ironwright.invariants.agreement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.CheckpointException;
import dev.ironwright.explorer.Checkpoints;
import dev.ironwright.explorer.Checkpoints.Origin;
import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Storage;
import dev.ironwright.explorer.Storage.Identity;
import dev.ironwright.explorer.checkpoint.CheckpointFolder;
import dev.ironwright.explorer.checkpoint.Manifest;
import dev.ironwright.explorer.reference.FaultyProtocols;
import dev.ironwright.explorer.reference.NetworksWithoutConnections;
import dev.ironwright.explorer.reference.RandomProtocols;
import dev.ironwright.explorer.reference.RandomSharedReceivers;
import dev.ironwright.explorer.reference.ReferenceExplorer.Findings;
import dev.ironwright.invariants.Checker;
import dev.ironwright.invariants.fixtures.Agreement;
import dev.ironwright.invariants.fixtures.QuickSeeds;
import dev.ironwright.invariants.fixtures.SavedSearch;
import dev.ironwright.invariants.fixtures.SimulatedCluster;
import dev.ironwright.invariants.fixtures.Sweeps;
import dev.ironwright.invariants.fixtures.TraceValidator;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.model.Instance;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.SplittableRandom;

/// Resumed and rechecked searches agree with uninterrupted ones, locally and on a cluster.
@Tag("integration")
class ResumeAgreementTest {

    @TempDir Path folder;

    @ParameterizedTest
    @EnumSource
    void resumedSearchMatchesUninterruptedSearch(Network network) {
        Sweeps.inParallel(Sweeps.range(0, 4), network, this::assertAgreement);
    }

    @ParameterizedTest
    @NetworksWithoutConnections
    void resumedSearchMatchesUninterruptedSearchOnSelectedSeeds(Network network) {
        Sweeps.inParallel(
                QuickSeeds.randomProtocols(network),
                network,
                (_, seed) ->
                        assertAgreement(
                                RandomProtocols.instance(seed, network),
                                RandomProtocols.plan(seed),
                                seed));
    }

    @ParameterizedTest
    @EnumSource
    void resumedClusterSearchMatchesUnderFaults(Network network) {
        assertAgreement(FaultyProtocols.instance(23, network), FaultyProtocols.plan(23), 23);
    }

    @Tag("long")
    @ParameterizedTest
    @NetworksWithoutConnections
    void resumedSearchMatchesUninterruptedSearchOnManySeeds(Network network) {
        Sweeps.inParallel(Sweeps.share(4, 30), network, this::assertAgreement);
    }

    @ParameterizedTest
    @EnumSource(names = {"UNORDERED_DUPLICATING", "ORDERED_LOSSY"})
    void resumedSearchMatchesIfReceivingStepsUseSharedVariables(Network network) {
        Sweeps.inParallel(
                Sweeps.range(0, 5),
                network,
                (_, seed) ->
                        assertAgreement(
                                RandomSharedReceivers.instance(seed, network),
                                RandomSharedReceivers.plan(seed).withMaxDepth(4),
                                seed));
    }

    private void assertAgreement(Network network, long seed) {

        assertAgreement(FaultyProtocols.instance(seed, network), FaultyProtocols.plan(seed), seed);
        assertAgreement(RandomProtocols.instance(seed, network), RandomProtocols.plan(seed), seed);
    }

    private void assertAgreement(Instance instance, Plan base, long seed) {
        boolean cluster = seed % 4 == 3;
        var identity = seed % 4 == 2 ? Identity.EXACT : Identity.FINGERPRINT;
        var plan =
                base.withSymmetry(Plan.Symmetry.OFF)
                        .withPartialOrder(Plan.PartialOrder.OFF)
                        .withWorkers(1 + Math.floorMod(seed, 2))
                        .withKeepGoing(seed % 3 == 0)
                        .withStorage(Storage.DEFAULT.withIdentity(identity));
        var expected = Agreement.check(instance, plan);
        var checkpointFolder = folder.resolve(instance.model().type().getSimpleName() + seed);
        long third = 1 + expected.census().distinct() / 3;
        var _ = check(instance, plan.withMaxStates(third), checkpointFolder, Origin.ANEW, cluster);
        removeDigest(checkpointFolder);
        var _ =
                check(
                        instance,
                        plan.withMaxStates(2 * third),
                        checkpointFolder,
                        Origin.SAVED,
                        cluster);
        // The second run rechecks a finished search, including its findings.
        for (int run = 0; run < 2; run++) {
            var report = check(instance, plan, checkpointFolder, Origin.SAVED, cluster);
            assertEquals(Findings.of(expected), Findings.of(report), report.verdict()::toString);
            new TraceValidator(instance).assertValidTraces(report);
            removeDigest(checkpointFolder);
        }
    }

    @Test
    void resumeFailsIfAnyStateFileOfTheCheckpointIsDamagedOrMissing() throws IOException {
        var search = SavedSearch.over(Network.ORDERED, Identity.FINGERPRINT);
        var _ = check(search.instance(), search.plan().withMaxDepth(2), folder, Origin.ANEW, true);
        List<Path> files;
        try (var all = Files.walk(folder.resolve("levels"))) {
            files = all.filter(Files::isRegularFile).toList();
        }
        assertEquals(19, files.size());
        for (var file : files) {
            var intact = Files.readAllBytes(file);
            var flipped = intact.clone();
            flipped[intact.length / 2] ^= 1;
            for (var bytes :
                    List.of(new byte[0], flipped, Arrays.copyOf(intact, intact.length - 1))) {
                Files.write(file, bytes);
                assertDamaged(search, file);
            }
            Files.delete(file);
            assertDamaged(search, file);
            Files.write(file, intact);
        }
        var report = check(search.instance(), search.plan(), folder, Origin.SAVED, true);
        assertEquals(search.expected(), Findings.of(report));
    }

    private void assertDamaged(SavedSearch search, Path file) {
        var thrown =
                assertThrows(
                        CheckpointException.class,
                        () -> check(search.instance(), search.plan(), folder, Origin.SAVED, true));
        assertTrue(String.valueOf(thrown.getMessage()).contains(file.toString()), thrown::toString);
    }

    /// Removes the code digest from the checkpoint, so that resuming rechecks the saved
    /// states.
    private static void removeDigest(Path checkpointFolder) {
        var saved = CheckpointFolder.readManifest(checkpointFolder);
        var subject = new HashMap<>(saved.searchProperties());
        subject.remove("code");
        try (var checkpoint = CheckpointFolder.reopen(checkpointFolder)) {
            checkpoint.writeManifest(
                    new Manifest(
                            subject,
                            saved.commandArguments(),
                            saved.searchPosition(),
                            saved.counts()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Report check(
            Instance instance, Plan plan, Path checkpointFolder, Origin origin, boolean cluster) {
        var checkpoints =
                new Checkpoints(checkpointFolder, Duration.ofMinutes(5), origin, List.of());
        var saving = plan.withStorage(plan.storage().withCheckpoints(checkpoints));
        if (!cluster) {
            return Agreement.check(instance, saving);
        }
        try (var processes = new SimulatedCluster(instance, new SplittableRandom(1))) {
            return Checker.checkOn(
                    processes, instance, saving, new Control(), Progress.Listener.SILENT);
        }
    }
}
