package dev.ironwright.invariants.agreement;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.explorer.Checkpoints;
import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Coverage.ActionCoverage;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.reference.FaultyProtocols;
import dev.ironwright.explorer.reference.NetworksWithoutConnections;
import dev.ironwright.explorer.reference.RandomProtocols;
import dev.ironwright.explorer.reference.RandomSharedReceivers;
import dev.ironwright.explorer.reference.ReferenceExplorer.Findings;
import dev.ironwright.invariants.Checker;
import dev.ironwright.invariants.fixtures.Agreement;
import dev.ironwright.invariants.fixtures.QuickSeeds;
import dev.ironwright.invariants.fixtures.SimulatedCluster;
import dev.ironwright.invariants.fixtures.Sweeps;
import dev.ironwright.invariants.fixtures.TraceValidator;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.model.Instance;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;

/// Tests that a distributed search matches a local one, even when processes fail.
class ClusterAgreementTest {

    private static final int SEEDS = 2;

    @TempDir Path folder;

    @Tag("integration")
    @ParameterizedTest
    @NetworksWithoutConnections
    void clusterMatchesLocalSearch(Network network) {
        Sweeps.inParallel(Sweeps.range(0, SEEDS), network, this::assertAgreement);
    }

    @ParameterizedTest
    @NetworksWithoutConnections
    void clusterMatchesLocalSearchOnOneSelectedSeed(Network network) {
        Sweeps.inParallel(
                QuickSeeds.randomProtocols(network).limit(1), network, this::assertAgreement);
    }

    @Tag("integration")
    @ParameterizedTest
    @EnumSource
    void clusterMatchesLocalSearchOnModelsWithFaults(Network network) {
        Sweeps.inParallel(
                Sweeps.range(0, SEEDS),
                network,
                (over, seed) ->
                        assertSameResults(
                                FaultyProtocols.instance(seed, over),
                                FaultyProtocols.plan(seed),
                                "faulty" + over.name() + seed,
                                seed));
    }

    @Tag("integration")
    @ParameterizedTest
    @EnumSource(names = {"UNORDERED_DUPLICATING", "ORDERED_LOSSY"})
    void clusterMatchesLocalSearchIfReceivingStepsUseSharedVariables(Network network) {
        Sweeps.inParallel(
                Sweeps.range(0, SEEDS),
                network,
                (_, seed) ->
                        assertSameResults(
                                RandomSharedReceivers.instance(seed, network),
                                RandomSharedReceivers.plan(seed),
                                "shared" + seed,
                                seed));
    }

    @Tag("long")
    @ParameterizedTest
    @NetworksWithoutConnections
    void clusterMatchesLocalSearchOnManySeeds(Network network) {
        Sweeps.inParallel(Sweeps.share(SEEDS, SEEDS + 100), network, this::assertAgreement);
    }

    private void assertAgreement(Network network, long seed) {
        var plan = RandomProtocols.plan(seed).withKeepGoing(seed % 4 == 0);
        assertSameResults(
                RandomProtocols.instance(seed, network), plan, network.name() + seed, seed);
    }

    private void assertSameResults(Instance instance, Plan plan, String name, long seed) {
        var local = Agreement.check(instance, unreduced(plan));
        var distributed = check(instance, unreduced(plan), seed);
        assertSameResults(local, distributed);
        new TraceValidator(instance).assertValidTraces(distributed);
        var checkpointFolder = folder.resolve(name);
        var firstRun = withCheckpoints(unreduced(plan), checkpointFolder, Checkpoints.Origin.ANEW);
        var _ =
                check(
                        instance,
                        firstRun.withMaxDepth(
                                Math.min(plan.maxDepth(), 1 + Math.floorMod(seed, 5))),
                        seed);
        var resumedRun =
                withCheckpoints(unreduced(plan), checkpointFolder, Checkpoints.Origin.SAVED);
        assertSameResults(local, check(instance, resumedRun, seed + 1));
    }

    private static void assertSameResults(Report local, Report distributed) {
        assertEquals(Findings.of(local), Findings.of(distributed));
        assertEquals(local.remarks().edge(), distributed.remarks().edge());
        assertEquals(local.verdict(), distributed.verdict());
        assertEquals(local.remarks().further().size(), distributed.remarks().further().size());
        assertEquals(comparableCoverage(local), comparableCoverage(distributed));
    }

    private static Report check(Instance instance, Plan plan, long seed) {
        try (var cluster = new SimulatedCluster(instance, new SplittableRandom(seed))) {
            return Checker.checkOn(
                    cluster, instance, plan, new Control(), Progress.Listener.SILENT);
        }
    }

    private static Plan withCheckpoints(
            Plan plan, Path checkpointFolder, Checkpoints.Origin origin) {
        var checkpoints =
                new Checkpoints(checkpointFolder, Duration.ofMinutes(5), origin, List.of());
        return plan.withStorage(plan.storage().withCheckpoints(checkpoints));
    }

    private static Plan unreduced(Plan plan) {
        return plan.withSymmetry(Plan.Symmetry.OFF).withPartialOrder(Plan.PartialOrder.OFF);
    }

    /// Returns the action coverage without the counts of new states, which depend on the
    /// order in which workers reach a state.
    private static List<ActionCoverage> comparableCoverage(Report report) {
        return report.coverage().actions().stream()
                .map(it -> new ActionCoverage(it.action(), it.enabled(), 0, it.skipped()))
                .toList();
    }
}
