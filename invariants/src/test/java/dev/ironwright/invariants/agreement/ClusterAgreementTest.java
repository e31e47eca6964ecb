package dev.ironwright.invariants.agreement;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.explorer.Checkpoints;
import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Coverage.ActionCoverage;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.reference.FaultyProtocols;
import dev.ironwright.explorer.reference.RandomProtocols;
import dev.ironwright.explorer.reference.ReferenceExplorer.Findings;
import dev.ironwright.invariants.Checker;
import dev.ironwright.invariants.fixtures.Agreement;
import dev.ironwright.invariants.fixtures.Executions;
import dev.ironwright.invariants.fixtures.SeveralProcesses;
import dev.ironwright.invariants.fixtures.Sweeps;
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
import java.util.stream.LongStream;

/// Tests that a distributed search matches a local one, even when processes fail.
class ClusterAgreementTest {

    private static final int SEEDS = 2;

    @TempDir Path folder;

    @ParameterizedTest
    @EnumSource
    void severalFindWhatOneFinds(Network network) {
        Sweeps.inParallel(LongStream.range(0, SEEDS), network, this::assertAgreement);
    }

    @ParameterizedTest
    @EnumSource
    void severalFindWhatOneFindsWhereHostsCrash(Network network) {
        Sweeps.inParallel(
                LongStream.range(0, SEEDS),
                network,
                (over, seed) ->
                        assertAlike(
                                FaultyProtocols.instance(seed, over),
                                FaultyProtocols.plan(seed),
                                "faulty" + over.name() + seed,
                                seed));
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource
    void severalFindWhatOneFindsInThousands(Network network) {
        Sweeps.inParallel(LongStream.range(SEEDS, SEEDS + 100), network, this::assertAgreement);
    }

    private void assertAgreement(Network network, long seed) {
        var plan = RandomProtocols.plan(seed).withKeepGoing(seed % 4 == 0);
        assertAlike(RandomProtocols.instance(seed, network), plan, network.name() + seed, seed);
    }

    private void assertAlike(Instance instance, Plan plan, String name, long seed) {
        var alone = Agreement.check(instance, unreduced(plan));
        var together = check(instance, unreduced(plan), seed);
        assertAlike(alone, together);
        new Executions(instance).assertAllOf(together);
        var home = folder.resolve(name);
        var some = saved(unreduced(plan), home, Checkpoints.Origin.ANEW);
        var _ =
                check(
                        instance,
                        some.withMaxDepth(Math.min(plan.maxDepth(), 1 + (int) seed % 5)),
                        seed);
        var rest = saved(unreduced(plan), home, Checkpoints.Origin.SAVED);
        assertAlike(alone, check(instance, rest, seed + 1));
    }

    private static void assertAlike(Report alone, Report together) {
        assertEquals(Findings.of(alone), Findings.of(together));
        assertEquals(alone.remarks().edge(), together.remarks().edge());
        assertEquals(alone.verdict(), together.verdict());
        assertEquals(alone.remarks().further().size(), together.remarks().further().size());
        assertEquals(exercised(alone), exercised(together));
    }

    private static Report check(Instance instance, Plan plan, long seed) {
        try (var several = new SeveralProcesses(instance, new SplittableRandom(seed))) {
            return Checker.checkOn(
                    several, instance, plan, new Control(), Progress.Listener.SILENT);
        }
    }

    private static Plan saved(Plan plan, Path home, Checkpoints.Origin origin) {
        var wanted = new Checkpoints(home, Duration.ofMinutes(5), origin, List.of());
        return plan.withStorage(plan.storage().withCheckpoints(wanted));
    }

    private static Plan unreduced(Plan plan) {
        return plan.withSymmetry(Plan.Symmetry.OFF).withPartialOrder(Plan.PartialOrder.OFF);
    }

    /// Which of two steps led to a state first is chance.
    private static List<ActionCoverage> exercised(Report report) {
        return report.coverage().actions().stream()
                .map(it -> new ActionCoverage(it.action(), it.enabled(), 0, it.skipped()))
                .toList();
    }
}
