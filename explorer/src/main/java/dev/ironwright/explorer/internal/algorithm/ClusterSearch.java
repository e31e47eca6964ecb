package dev.ironwright.explorer.internal.algorithm;

import com.google.common.base.Preconditions;
import com.google.common.util.concurrent.Uninterruptibles;

import dev.ironwright.explorer.Census;
import dev.ironwright.explorer.CheckpointException;
import dev.ironwright.explorer.Footprint;
import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Storage.Identity;
import dev.ironwright.explorer.SymmetryUse;
import dev.ironwright.explorer.Verdict.Limit;
import dev.ironwright.explorer.cluster.Cluster;
import dev.ironwright.explorer.cluster.Finding;
import dev.ironwright.explorer.cluster.FinishedLevel;
import dev.ironwright.explorer.cluster.LevelTask;
import dev.ironwright.explorer.cluster.Merged;
import dev.ironwright.explorer.cluster.PartitionData;
import dev.ironwright.explorer.internal.distributed.ClusterMember;
import dev.ironwright.explorer.internal.distributed.ClusterPaths;
import dev.ironwright.explorer.internal.distributed.ClusterTotals;
import dev.ironwright.explorer.internal.distributed.LevelStore;
import dev.ironwright.explorer.internal.trace.Paths;
import dev.ironwright.explorer.search.Findings;
import dev.ironwright.explorer.search.InitialStateFilter;
import dev.ironwright.explorer.search.MemoryLimit;
import dev.ironwright.explorer.search.RowCounts;
import dev.ironwright.explorer.search.SearchContext;
import dev.ironwright.explorer.search.WorkerPool;
import dev.ironwright.explorer.store.DiskException;
import dev.ironwright.explorer.tables.LimitReachedException;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Coordinates a distributed breadth-first search, one level at a time.
///
/// When a worker process reports a violation, deadlock, goal or model error, the coordinator
/// reconstructs the path and expands that state again to confirm the report.
final class ClusterSearch implements SearchAlgorithm {

    private static final long TICK_MILLIS = 100;

    private final Tables tables;
    private final SearchContext context;
    private final Cluster cluster;
    private final LevelStore store;
    private final ClusterMember member;
    private final SearchLimits limits;
    private final Findings findings;
    private final ClusterTotals totals;
    private final ClusterPaths paths;
    private final List<int[]> initial = new ArrayList<>();
    private final List<Long> distinctByLevel = new ArrayList<>();
    private final long startNanos = System.nanoTime();
    private long distinct;
    private long queued;
    private int depth;
    private int partitions;
    private long nanosBefore;

    ClusterSearch(SearchContext context, Cluster cluster) {
        tables = context.tables();
        this.context = context;
        this.cluster = cluster;
        member = new ClusterMember(tables, context.monitor());
        store = new LevelStore(context.plan(), tables, member.coding());
        limits = new SearchLimits(context, () -> distinct, () -> 0);
        findings = context.newFindings();
        totals = new ClusterTotals(tables, context.monitor());
        paths = new ClusterPaths(tables, initial);
    }

    @Override
    public Exploration run() {
        try (var pool = new WorkerPool(tables, context.plan().withWorkers(1), () -> {})) {
            context.listener().on(new Progress.Began(Progress.Phase.INITIAL_STATES));
            awaitWorkers();
            pool.call(this::initialize, this::tick);
            context.listener().on(new Progress.Began(Progress.Phase.SEARCH));
            while (queued > 0) {
                // A paused search waits between levels.
                boolean _ = context.control().proceed();
                tick();
                if (limits.stopBefore(depth) || findings.shouldStop() || !expand(pool)) {
                    break;
                }
                limits.clear();
            }
        } catch (LimitReachedException _) {
            // The limit is already recorded and appears in the verdict.
        } catch (DiskException _) {
            limits.reach(Limit.DISK);
        } catch (MistakeException e) {
            findings.failed(new Findings.Failure(e.mistake(), -1, -1));
        } catch (CheckpointException e) {
            throw e;
        } catch (RuntimeException | StackOverflowError e) {
            var modelError = tables.stray(e);
            if (modelError.isEmpty()) {
                throw e;
            }
            findings.failed(new Findings.Failure(modelError.get(), -1, -1));
        }
        var extent =
                new Exploration.Extent(
                        census(), limits.reached(), depth, List.copyOf(distinctByLevel));
        var result =
                new Exploration.Found(
                        findings, new Paths(tables, paths, initial), Order.BREADTH_FIRST);
        return new Exploration(tables, context.monitor(), result, totals, extent);
    }

    private void awaitWorkers() {
        while (!cluster.isReady()) {
            tick();
            if (limits.reached().isPresent()) {
                throw new LimitReachedException();
            }
            Uninterruptibles.sleepUninterruptibly(Duration.ofMillis(TICK_MILLIS));
        }
    }

    private LevelTask task(int level) {
        long unreachedGoals = 0;
        for (int goal = 0; goal < context.monitor().goalNames().size(); goal++) {
            unreachedGoals |= findings.isGoalReached(goal) ? 0 : 1L << goal;
        }
        return new LevelTask(
                store.files().folder().toString(),
                level,
                partitions,
                context.plan().deadlock(),
                context.plan().keepsGoing(),
                unreachedGoals,
                context.plan().stepTime().toNanos());
    }

    /// Adds the initial states, and restores the search levels of the checkpoint if there is
    /// one.
    private int initialize() {
        initial.addAll(tables.initial(() -> limits.reached().isEmpty()));
        partitions = store.saved() > 0 ? store.read(1).partitions() : cluster.partitions();
        var before = task(0);
        var unpublished = new HashMap<Long, Object>();
        var outbox = member.outbox(before, unpublished);
        var rowCounts = new RowCounts(tables);
        var filter = new InitialStateFilter(tables, context.monitor(), findings, rowCounts);
        var fingerprints = new HashSet<Long>();
        for (int i = 0; i < initial.size(); i++) {
            var state = initial.get(i);
            long fingerprint = tables.fingerprint(state);
            if (fingerprints.add(fingerprint) && filter.admits(state, i)) {
                filter.check(state, paths.begin(i));
                outbox.add(fingerprint, i, 0, -1, state);
            }
        }
        totals.begin(rowCounts);
        outbox.close();
        if (store.saved() == 0) {
            var mergedPartitions = merged(outbox.take(), before);
            store.files().writeValues(1, member.coding().write(unpublished));
            var first = new FinishedLevel(partitions, nanos(), mergedPartitions);
            store.finish(1, first);
            addLevel(first, before);
        } else {
            for (int level = 1; level <= store.saved(); level++) {
                var savedLevel = store.read(level);
                addLevel(savedLevel, task(level - 1));
                nanosBefore = savedLevel.nanos();
            }
        }
        filter.require(distinct);
        return 0;
    }

    private List<Merged> merged(List<PartitionData> batches, LevelTask before) {
        var byPartition = batches.stream().collect(Collectors.groupingBy(PartitionData::to));
        return IntStream.range(0, before.partitions())
                .mapToObj(partition ->
                        member.merge(
                                before,
                                partition,
                                byPartition.getOrDefault(partition, List.of()).iterator()))
                .toList();
    }

    /// Adds the counts and findings of a finished level.
    ///
    /// @param task the task that produced the level
    private void addLevel(FinishedLevel level, LevelTask task) {
        queued = level.found();
        distinct += queued;
        level.merged().forEach(totals::add);
        confirm(level.expanded().stream().flatMap(e -> e.sightings().stream()).toList(), task);
        if (queued > 0) {
            depth++;
            distinctByLevel.add(distinct);
        }
    }

    /// Expands one level. Returns false if a limit or a model error stops the search.
    private boolean expand(WorkerPool pool) {
        var task = task(depth);
        var mergedPartitions = await(cluster.run(task));
        if (mergedPartitions.isEmpty()) {
            return false;
        }
        Preconditions.checkState(
                mergedPartitions.get().size() == partitions,
                "the cluster returned %s of %s partitions",
                mergedPartitions.get().size(),
                partitions);
        var next = new FinishedLevel(partitions, nanos(), mergedPartitions.get());
        var unpublished = new HashMap<Long, Object>();
        for (var expansion : next.expanded()) {
            expansion.values().forEach(member::registerValue);
            unpublished.putAll(expansion.values());
        }
        store.files().writeValues(depth + 1, member.coding().write(unpublished));
        pool.call(
                () -> {
                    addLevel(next, task);
                    return 0;
                },
                this::tick);
        if (findings.failure().isPresent()) {
            return false;
        }
        store.finish(task.level() + 1, next);
        return true;
    }

    /// Waits for the cluster to finish a breadth-first level. Returns empty if a search limit
    /// is reached first.
    private Optional<List<Merged>> await(CompletableFuture<List<Merged>> levelFuture) {
        while (true) {
            try {
                return Optional.of(levelFuture.get(TICK_MILLIS, TimeUnit.MILLISECONDS));
            } catch (TimeoutException _) {
                tick();
                if (limits.reached().isPresent()) {
                    levelFuture.cancel(true);
                    return Optional.empty();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new CompletionException(e);
            } catch (ExecutionException e) {
                throw e.getCause() instanceof RuntimeException cause
                        ? cause
                        : new CompletionException(e);
            }
        }
    }

    /// Reproduces the findings that the cluster reported, such as violations. For each
    /// distinct finding, expands locally one state in which it was reported.
    private void confirm(List<Finding> reports, LevelTask task) {
        var first = new HashMap<List<Object>, Finding>();
        var inOrder =
                reports.stream()
                        .sorted(
                                Comparator.comparing(Finding::kind)
                                        .thenComparingInt(Finding::what)
                                        .thenComparingLong(Finding::state))
                        .toList();
        for (var finding : inOrder) {
            boolean oncePerKind =
                    finding.kind() == Finding.Kind.MISTAKE
                            || finding.kind() == Finding.Kind.BROKEN
                                    && !context.plan().keepsGoing();
            first.putIfAbsent(List.of(finding.kind(), oncePerKind ? 0 : finding.what()), finding);
        }
        first.values().forEach(each -> confirm(each, task));
    }

    private void confirm(Finding finding, LevelTask task) {
        var modelError = finding.mistake();
        if (modelError.isPresent()
                && (finding.state() == -1 || modelError.get().kind() == Mistake.Kind.STEP_HANGS)) {
            findings.failed(new Findings.Failure(modelError.get(), -1, -1));
            return;
        }
        long number = paths.to(finding.state(), task);
        paths.expand(number, context.monitor(), findings, context.plan().deadlock());
        if (!isConfirmed(finding)) {
            findings.failed(
                    new Findings.Failure(
                            modelError.orElseGet(this::nondeterminismError), number, -1));
        }
    }

    private boolean isConfirmed(Finding finding) {
        return switch (finding.kind()) {
            case BROKEN ->
                    findings.broken().stream()
                            .anyMatch(it ->
                                    context.plan().keepsGoing()
                                            ? it.claim() == finding.what()
                                            : it.claim() <= finding.what());
            case STUCK -> findings.deadlock().isPresent();
            case GOAL -> findings.isGoalReached(finding.what());
            case MISTAKE -> findings.failure().isPresent();
        };
    }

    private Mistake nondeterminismError() {
        return new Mistake(
                Mistake.Kind.UNSTABLE,
                Mistake.Site.of(tables.instance().model().type()),
                "a step or claim returns different results in different cluster processes",
                "The code may depend on the system time, randomness, a static"
                        + " variable or hash iteration order. Make it depend only on its"
                        + " arguments.");
    }

    private void tick() {
        limits.check();
        var census = census();
        context.listener()
                .on(
                        new Progress.Snapshot(
                                Progress.Phase.SEARCH, census, census.footprint().memory()));
    }

    private long nanos() {
        return nanosBefore + System.nanoTime() - startNanos;
    }

    private Census census() {
        return new Census(
                distinct,
                initial.size() + totals.generated(),
                depth,
                queued,
                totals.cells(),
                Duration.ofNanos(nanos()),
                Identity.FINGERPRINT,
                new Footprint(0, 0, 0, MemoryLimit.heap(), totals.bytes()));
    }

    @Override
    public SymmetryUse symmetry() {
        return new SymmetryUse(false, "Symmetry reduction is not supported on a cluster.");
    }

    @Override
    public void close() {
        store.close();
    }
}
