package dev.ironwright.invariants.agreement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableSet;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Optimizations;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Storage;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.internal.algorithm.Explorer;
import dev.ironwright.explorer.reference.NetworksWithoutConnections;
import dev.ironwright.explorer.reference.RandomProtocols;
import dev.ironwright.explorer.reference.RandomSharedReceivers;
import dev.ironwright.explorer.reference.ReferenceExplorer.Findings;
import dev.ironwright.explorer.search.Monitor;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.RandomGossip;
import dev.ironwright.invariants.claims.monitor.ClaimMonitor;
import dev.ironwright.invariants.fixtures.QuickSeeds;
import dev.ironwright.invariants.fixtures.Sweeps;
import dev.ironwright.invariants.fixtures.TraceValidator;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.model.Instance;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Compares each way of generating successors with the search that has no optimizations, and
/// verifies that the random protocols really take each path.
class SuccessorPathsTest {

    private static final int SEEDS = 40;

    /// How the successors of a state were generated.
    enum Path {
        TABLES,
        BITS,
        DIRECT
    }

    /// The result of one search.
    ///
    /// @param paths the path that generated each new state, without consecutive repetitions
    private record Run(Report report, List<Path> paths) {

        boolean switches(Path from, Path to) {
            return Collections.indexOfSubList(paths, List.of(from, to)) >= 0;
        }
    }

    private static Run run(Instance instance, Plan plan) {
        var tables = new Tables(instance, plan.optimizations());
        var paths = new ArrayList<Path>();
        var monitor = recordingMonitor(new ClaimMonitor(tables), tables, false, paths);
        return new Run(
                Explorer.explore(tables, monitor, plan, new Control(), Progress.Listener.SILENT),
                paths);
    }

    private static Monitor recordingMonitor(
            Monitor monitor, Tables tables, boolean direct, List<Path> paths) {
        InvocationHandler handler =
                (_, method, arguments) -> {
                    if (method.getName().equals("admits")
                            && arguments[0] instanceof Arrival state
                            && state.before() != null) {
                        var path =
                                direct
                                        ? Path.DIRECT
                                        : tables.packetBits().isBits(state.state())
                                                ? Path.BITS
                                                : Path.TABLES;
                        synchronized (paths) {
                            if (paths.isEmpty() || paths.getLast() != path) {
                                paths.add(path);
                            }
                        }
                    }
                    try {
                        var result = method.invoke(monitor, arguments);
                        return result instanceof Monitor other
                                ? recordingMonitor(other, tables, true, paths)
                                : result;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                };
        return (Monitor)
                Proxy.newProxyInstance(
                        Monitor.class.getClassLoader(), new Class<?>[] {Monitor.class}, handler);
    }

    /// Returns the action coverage without the number of new states per action, which depends
    /// on the order of the search.
    private static List<List<?>> coverage(Report report) {
        return report.coverage().actions().stream()
                .<List<?>>map(it -> List.of(it.action(), it.enabled(), it.skipped()))
                .toList();
    }

    private static List<Run> compare(Instance instance, Plan plan, Optimizations mode) {
        var expected =
                run(instance, plan.withWorkers(1).withOptimizations(Optimizations.UNCACHED)).report;
        var spilling = plan.withWorkers(2).withStorage(Storage.DEFAULT.withRoom(0));
        var runs =
                Stream.of(plan.withWorkers(1), spilling)
                        .map(it -> run(instance, it.withOptimizations(mode)))
                        .toList();
        for (var run : runs) {
            assertEquals(Findings.of(expected), Findings.of(run.report));
            assertEquals(expected.verdict(), run.report.verdict());
            assertEquals(coverage(expected), coverage(run.report));
            assertEquals(
                    ImmutableSet.copyOf(expected.cells()), ImmutableSet.copyOf(run.report.cells()));
            new TraceValidator(instance).assertValidTraces(run.report);
        }
        return runs;
    }

    private static List<Run> compare(LongStream seeds, Network network, Optimizations mode) {
        var runs = new ConcurrentLinkedQueue<Run>();
        Sweeps.inParallel(
                seeds,
                network,
                (_, seed) -> {
                    var instance = RandomProtocols.instance(seed, network);
                    var plan = RandomProtocols.plan(seed).withSymmetry(Plan.Symmetry.OFF);
                    runs.add(compare(instance, plan, mode).getFirst());
                });
        return List.copyOf(runs);
    }

    @Tag("integration")
    @ParameterizedTest
    @NetworksWithoutConnections
    void evictingAllRowsInEveryLevelPreservesResults(Network network) {
        long evictions =
                Sweeps.smallProtocols(SEEDS / 2, network)
                        .map(seed ->
                                compareWithEviction(
                                        RandomProtocols.instance(seed, network),
                                        RandomProtocols.plan(seed)))
                        .sum();

        assertTrue(evictions > 0);
    }

    @Test
    void evictingAllRowsPreservesTheCoverageOfPacketBitsets() {
        assertTrue(
                Sweeps.fixed("0 2 8")
                                .map(seed ->
                                        compareWithEviction(
                                                RandomGossip.withMaskClaims(seed),
                                                RandomGossip.PLAN))
                                .sum()
                        > 0);
    }

    @Tag("integration")
    @Test
    void evictingAllRowsPreservesResultsUnderSymmetry() {
        int evictions =
                Sweeps.fixed("0 1 4 6 12 18")
                        .mapToInt(seed ->
                                compareWithEviction(
                                        RandomSharedReceivers.instance(seed, Network.UNORDERED),
                                        RandomSharedReceivers.plan(seed)
                                                .withMaxDepth(4)
                                                .withSymmetry(Plan.Symmetry.ON)))
                        .sum();

        assertTrue(evictions > 0);
    }

    /// Returns the number of evictions.
    private static int compareWithEviction(Instance instance, Plan basePlan) {
        var plan = basePlan.withWorkers(1).withOptimizations(Optimizations.EAGER);
        var expected = run(instance, plan).report;
        var tables = new Tables(instance, plan.optimizations());

        var report =
                Explorer.explore(
                        tables,
                        new ClaimMonitor(tables),
                        plan,
                        new Control(),
                        progress -> {
                            if (progress instanceof Progress.Snapshot) {
                                tables.rowTable().evictAll();
                            }
                        });

        assertEquals(Findings.of(expected), Findings.of(report));
        assertEquals(expected.verdict(), report.verdict());
        assertEquals(coverage(expected), coverage(report));
        assertEquals(ImmutableSet.copyOf(expected.cells()), ImmutableSet.copyOf(report.cells()));
        return tables.rowTable().fullEvictionCount();
    }

    private static void assertAtLeast(int count, List<Run> runs, Predicate<Run> condition) {
        assertTrue(
                runs.stream().filter(condition).count() >= count,
                () ->
                        runs.stream()
                                .map(run -> run.report.census().distinct() + " " + run.paths)
                                .toList()
                                .toString());
    }

    @Tag("extended")
    @ParameterizedTest
    @EnumSource(names = {"UNORDERED_DUPLICATING", "UNORDERED", "ORDERED"})
    void searchThatBypassesStepCacheMatchesUnoptimizedSearch(Network network) {
        var runs = compare(Sweeps.smallProtocols(SEEDS, network), network, Optimizations.DIRECT);
        assertAtLeast(SEEDS / 2, runs, run -> run.paths.contains(Path.DIRECT));
    }

    @ParameterizedTest
    @EnumSource(names = {"UNORDERED_DUPLICATING", "UNORDERED", "ORDERED"})
    void searchThatBypassesStepCacheMatchesUnoptimizedSearchOnSelectedSeeds(Network network) {
        var runs = compare(QuickSeeds.randomProtocols(network), network, Optimizations.DIRECT);

        assertAtLeast(2, runs, run -> run.paths.contains(Path.DIRECT));
    }

    @Tag("extended")
    @ParameterizedTest
    @EnumSource(names = {"UNORDERED_DUPLICATING", "ORDERED"})
    void switchingStepCacheOnAndOffPreservesResults(Network network) {
        var runs = compare(Sweeps.smallProtocols(SEEDS, network), network, Optimizations.SWITCHING);
        assertAtLeast(
                SEEDS / 8,
                runs,
                run ->
                        run.switches(Path.TABLES, Path.DIRECT)
                                && run.switches(Path.DIRECT, Path.TABLES));
    }

    @ParameterizedTest
    @NetworksWithoutConnections
    void switchingStepCacheOnAndOffPreservesResultsOnSelectedSeeds(Network network) {
        var runs = compare(QuickSeeds.randomProtocols(network), network, Optimizations.SWITCHING);

        assertAtLeast(
                3,
                runs,
                run ->
                        run.switches(Path.TABLES, Path.DIRECT)
                                && run.switches(Path.DIRECT, Path.TABLES));
    }

    @Tag("integration")
    @ParameterizedTest
    @CsvSource({
        "UNORDERED_DUPLICATING, EAGER, BITS",
        "UNORDERED_DUPLICATING, SWITCHING, DIRECT",
        "ORDERED, DIRECT, DIRECT"
    })
    void receivingStepsWithSharedVariablesMatchUnoptimizedSearch(
            Network network, Optimizations mode, Path expectedPath) {
        var runs = new ArrayList<Run>();
        Sweeps.forEach(
                Sweeps.fixed("0 1 4 6 12 18"),
                seed ->
                        runs.addAll(
                                compare(
                                        RandomSharedReceivers.instance(seed, network),
                                        RandomSharedReceivers.plan(seed).withMaxDepth(4),
                                        mode)));
        assertAtLeast(2, runs, run -> run.paths.contains(expectedPath));
    }

    @Tag("extended")
    @Test
    void searchWithPacketBitsetsMatchesUnoptimizedSearch() {
        assertPacketBitsAgree(Sweeps.anchoredRange(0, SEEDS), SEEDS / 2, 3);
    }

    @Test
    void searchWithPacketBitsetsMatchesUnoptimizedSearchOnSelectedSeeds() {
        assertPacketBitsAgree(Sweeps.fixed("0 2 8"), 3, 1);
    }

    /// Asserts that searches that store packets as bitsets agree with the unoptimized search.
    /// Also asserts that enough of the searches exercise that representation.
    ///
    /// @param minUses the minimum number of searches that must start using bitsets
    ///
    /// @param minExits the minimum number of searches for each way of ending that use:
    /// switching to cached transitions, switching to uncached transitions, and finding a
    /// violation
    private static void assertPacketBitsAgree(LongStream seeds, int minUses, int minExits) {
        var runs = new ArrayList<Run>();
        Sweeps.forEach(
                seeds,
                seed -> {
                    var instance = RandomGossip.withMaskClaims(seed);
                    for (var mode : List.of(Optimizations.EAGER, Optimizations.SWITCHING)) {
                        runs.add(compare(instance, RandomGossip.PLAN, mode).getFirst());
                    }
                });

        assertAtLeast(minUses, runs, run -> run.switches(Path.TABLES, Path.BITS));
        assertAtLeast(minExits, runs, run -> run.switches(Path.BITS, Path.TABLES));
        assertAtLeast(minExits, runs, run -> run.switches(Path.BITS, Path.DIRECT));
        assertAtLeast(
                minExits,
                runs,
                run ->
                        run.paths.contains(Path.BITS)
                                && run.report.verdict() instanceof Verdict.Violated);
    }

    @Tag("integration")
    @Test
    void searchWithPacketBitsetsMatchesExactSearchAtDefaultSettings() {
        var plan = RandomGossip.PLAN.withMaxDepth(11).withWorkers(2);
        var exact =
                run(
                        RandomGossip.large(),
                        plan.withStorage(Storage.DEFAULT.withIdentity(Storage.Identity.EXACT)));
        var run = run(RandomGossip.large(), plan);
        assertEquals(List.of(Path.TABLES), exact.paths);
        assertTrue(run.switches(Path.TABLES, Path.BITS), run.paths::toString);
        assertEquals(Findings.of(exact.report), Findings.of(run.report));
        assertEquals(coverage(exact.report), coverage(run.report));
    }

    @Tag("long")
    @ParameterizedTest
    @NetworksWithoutConnections
    void everySuccessorGeneratorMatchesUnoptimizedSearchOnManySeeds(Network network) {
        for (var mode :
                List.of(Optimizations.EAGER, Optimizations.DIRECT, Optimizations.SWITCHING)) {
            assertTrue(compare(Sweeps.smallProtocols(200, network), network, mode).size() >= 200);
        }
    }
}
