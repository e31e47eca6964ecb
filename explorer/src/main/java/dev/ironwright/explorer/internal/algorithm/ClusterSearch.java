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
import dev.ironwright.explorer.internal.distributed.ClusterTotals;
import dev.ironwright.explorer.internal.distributed.ClusterTraceReconstructor;
import dev.ironwright.explorer.internal.distributed.LevelStore;
import dev.ironwright.explorer.internal.trace.PathBuilder;
import dev.ironwright.explorer.search.CoverageCounters;
import dev.ironwright.explorer.search.InitialStateFilter;
import dev.ironwright.explorer.search.MemoryLimit;
import dev.ironwright.explorer.search.SearchContext;
import dev.ironwright.explorer.search.SearchFindings;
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

    private static final long POLL_INTERVAL_MILLIS = 100;

    private final Tables transitionTables;
    private final SearchContext context;
    private final Cluster cluster;
    private final LevelStore levelStore;
    private final ClusterMember localMember;
    private final SearchLimits limits;
    private final SearchFindings findings;
    private final ClusterTotals clusterTotals;
    private final ClusterTraceReconstructor clusterPaths;
    private final List<int[]> initialStates = new ArrayList<>();
    private final List<Long> cumulativeStateCounts = new ArrayList<>();
    private final long startNanos = System.nanoTime();
    private long distinctStateCount;
    private long queuedStateCount;
    private int depth;
    private int partitionCount;
    private long nanosBeforeResume;

    ClusterSearch(SearchContext context, Cluster cluster) {
        transitionTables = context.transitionTables();
        this.context = context;
        this.cluster = cluster;
        localMember = new ClusterMember(transitionTables, context.claimMonitor());
        levelStore = new LevelStore(context.plan(), transitionTables, localMember.valueCoding());
        limits = new SearchLimits(context, () -> distinctStateCount, () -> 0);
        findings = context.newFindings();
        clusterTotals = new ClusterTotals(transitionTables, context.claimMonitor());
        clusterPaths = new ClusterTraceReconstructor(transitionTables, initialStates);
    }

    @Override
    public SearchResult run() {
        try (var pool = new WorkerPool(transitionTables, context.plan().withWorkers(1), () -> {})) {
            context.listener().on(new Progress.Began(Progress.Phase.INITIAL_STATES));
            awaitWorkers();
            pool.callAndWait(this::initializeLevels, this::pollLimitsAndProgress);
            context.listener().on(new Progress.Began(Progress.Phase.SEARCH));
            while (queuedStateCount > 0) {
                // A paused search waits between levels.
                boolean _ = context.control().proceed();
                pollLimitsAndProgress();
                if (limits.shouldStopBeforeLevel(depth)
                        || findings.shouldStop()
                        || !expandLevel(pool)) {
                    break;
                }
                limits.clearReachedLimit();
            }
        } catch (LimitReachedException _) {
            // The limit is already recorded and appears in the verdict.
        } catch (DiskException _) {
            limits.markReached(Limit.DISK);
        } catch (MistakeException e) {
            findings.recordFailure(new SearchFindings.ModelFailure(e.mistake(), -1, -1));
        } catch (CheckpointException e) {
            throw e;
        } catch (RuntimeException | StackOverflowError e) {
            var modelError = transitionTables.stray(e);
            if (modelError.isEmpty()) {
                throw e;
            }
            findings.recordFailure(new SearchFindings.ModelFailure(modelError.get(), -1, -1));
        }
        var exploredExtent =
                new SearchResult.ExploredExtent(
                        searchStatistics(),
                        limits.reachedLimit(),
                        depth,
                        List.copyOf(cumulativeStateCounts));
        var searchResults =
                new SearchResult.FindingsWithPaths(
                        findings,
                        new PathBuilder(transitionTables, clusterPaths, initialStates),
                        Order.BREADTH_FIRST);
        return new SearchResult(
                transitionTables,
                context.claimMonitor(),
                searchResults,
                clusterTotals,
                exploredExtent);
    }

    private void awaitWorkers() {
        while (!cluster.isReady()) {
            pollLimitsAndProgress();
            if (limits.reachedLimit().isPresent()) {
                throw new LimitReachedException();
            }
            Uninterruptibles.sleepUninterruptibly(Duration.ofMillis(POLL_INTERVAL_MILLIS));
        }
    }

    private LevelTask newLevelTask(int searchLevel) {
        long unreachedGoalBits = 0;
        for (int goalIndex = 0;
                goalIndex < context.claimMonitor().goalNames().size();
                goalIndex++) {
            unreachedGoalBits |= findings.isGoalReached(goalIndex) ? 0 : 1L << goalIndex;
        }
        return new LevelTask(
                levelStore.levelFiles().folder().toString(),
                searchLevel,
                partitionCount,
                context.plan().deadlock(),
                context.plan().keepsGoing(),
                unreachedGoalBits,
                context.plan().stepTime().toNanos());
    }

    /// Adds the initial states, and restores the breadth-first levels of the checkpoint if
    /// there is one. Always returns 0.
    private int initializeLevels() {
        initialStates.addAll(transitionTables.initial(() -> limits.reachedLimit().isEmpty()));
        partitionCount =
                levelStore.savedLevelCount() > 0
                        ? levelStore.readLevelSummary(1).partitionCount()
                        : cluster.partitions();
        var previousLevelTask = newLevelTask(0);
        var unpublishedValues = new HashMap<Long, Object>();
        var outbox = localMember.newOutbox(previousLevelTask, unpublishedValues);
        var transitionRowCounts = new CoverageCounters(transitionTables);
        var initialStateFilter =
                new InitialStateFilter(
                        transitionTables, context.claimMonitor(), findings, transitionRowCounts);
        var seenFingerprints = new HashSet<Long>();
        for (int i = 0; i < initialStates.size(); i++) {
            var state = initialStates.get(i);
            long fingerprint = transitionTables.fingerprint(state);
            if (seenFingerprints.add(fingerprint)
                    && initialStateFilter.passesConstraints(state, i)) {
                initialStateFilter.checkInvariantsAndGoals(
                        state, clusterPaths.registerInitialState(i));
                outbox.addSuccessor(fingerprint, i, 0, -1, state);
            }
        }
        clusterTotals.addInitialStateCounts(transitionRowCounts);
        outbox.flushAll();
        if (levelStore.savedLevelCount() == 0) {
            var mergedPartitions =
                    mergePartitions(outbox.drainCompletedBlocks(), previousLevelTask);
            levelStore
                    .levelFiles()
                    .writeValues(1, localMember.valueCoding().serialize(unpublishedValues));
            var firstLevel = new FinishedLevel(partitionCount, elapsedNanos(), mergedPartitions);
            levelStore.finishLevel(1, firstLevel);
            recordFinishedLevel(firstLevel, previousLevelTask);
        } else {
            for (int searchLevel = 1; searchLevel <= levelStore.savedLevelCount(); searchLevel++) {
                var savedLevel = levelStore.readLevelSummary(searchLevel);
                recordFinishedLevel(savedLevel, newLevelTask(searchLevel - 1));
                nanosBeforeResume = savedLevel.elapsedNanos();
            }
        }
        initialStateFilter.requireInitialStates(distinctStateCount);
        return 0;
    }

    private List<Merged> mergePartitions(List<PartitionData> batches, LevelTask previousLevelTask) {
        var batchesByPartition =
                batches.stream().collect(Collectors.groupingBy(PartitionData::targetPartition));
        return IntStream.range(0, previousLevelTask.partitions())
                .mapToObj(partitionIndex ->
                        localMember.mergePartition(
                                previousLevelTask,
                                partitionIndex,
                                batchesByPartition
                                        .getOrDefault(partitionIndex, List.of())
                                        .iterator()))
                .toList();
    }

    /// Adds the state counts of a completed breadth-first level to the totals, and records the
    /// violations and other findings from that level.
    ///
    /// @param task the task that produced the level
    private void recordFinishedLevel(FinishedLevel finishedLevel, LevelTask task) {
        queuedStateCount = finishedLevel.newStateCount();
        distinctStateCount += queuedStateCount;
        finishedLevel.mergeResults().forEach(clusterTotals::addMergeResult);
        confirmFindings(
                finishedLevel.expansionReports().stream()
                        .flatMap(e -> e.sightings().stream())
                        .toList(),
                task);
        if (queuedStateCount > 0) {
            depth++;
            cumulativeStateCounts.add(distinctStateCount);
        }
    }

    /// Expands one level. Returns false if a limit or a model error stops the search.
    private boolean expandLevel(WorkerPool pool) {
        var task = newLevelTask(depth);
        var mergedPartitions = awaitLevel(cluster.run(task));
        if (mergedPartitions.isEmpty()) {
            return false;
        }
        Preconditions.checkState(
                mergedPartitions.get().size() == partitionCount,
                "the cluster returned %s of %s partitions",
                mergedPartitions.get().size(),
                partitionCount);
        var nextLevel = new FinishedLevel(partitionCount, elapsedNanos(), mergedPartitions.get());
        var unpublishedValues = new HashMap<Long, Object>();
        for (var expansion : nextLevel.expansionReports()) {
            expansion.values().forEach(localMember::registerValue);
            unpublishedValues.putAll(expansion.values());
        }
        levelStore
                .levelFiles()
                .writeValues(depth + 1, localMember.valueCoding().serialize(unpublishedValues));
        pool.callAndWait(
                () -> {
                    recordFinishedLevel(nextLevel, task);
                    return 0;
                },
                this::pollLimitsAndProgress);
        if (findings.modelFailure().isPresent()) {
            return false;
        }
        levelStore.finishLevel(task.level() + 1, nextLevel);
        return true;
    }

    /// Waits for the cluster to finish a breadth-first level. Returns empty if a search limit
    /// is reached first.
    private Optional<List<Merged>> awaitLevel(CompletableFuture<List<Merged>> levelFuture) {
        while (true) {
            try {
                return Optional.of(levelFuture.get(POLL_INTERVAL_MILLIS, TimeUnit.MILLISECONDS));
            } catch (TimeoutException _) {
                pollLimitsAndProgress();
                if (limits.reachedLimit().isPresent()) {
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
    private void confirmFindings(List<Finding> reportedFindings, LevelTask task) {
        var firstFindingByKey = new HashMap<List<Object>, Finding>();
        var sortedFindings =
                reportedFindings.stream()
                        .sorted(
                                Comparator.comparing(Finding::kind)
                                        .thenComparingInt(Finding::what)
                                        .thenComparingLong(Finding::state))
                        .toList();
        for (var finding : sortedFindings) {
            boolean confirmsOnePerKind =
                    finding.kind() == Finding.Kind.MISTAKE
                            || finding.kind() == Finding.Kind.BROKEN
                                    && !context.plan().keepsGoing();
            firstFindingByKey.putIfAbsent(
                    List.of(finding.kind(), confirmsOnePerKind ? 0 : finding.what()), finding);
        }
        firstFindingByKey.values().forEach(representative -> confirmFinding(representative, task));
    }

    private void confirmFinding(Finding finding, LevelTask task) {
        var modelError = finding.mistake();
        if (modelError.isPresent()
                && (finding.state() == -1 || modelError.get().kind() == Mistake.Kind.STEP_HANGS)) {
            findings.recordFailure(new SearchFindings.ModelFailure(modelError.get(), -1, -1));
            return;
        }
        long stateNumber = clusterPaths.reconstructPathTo(finding.state(), task);
        clusterPaths.expandAndCheckState(
                stateNumber, context.claimMonitor(), findings, context.plan().deadlock());
        if (!isConfirmed(finding)) {
            findings.recordFailure(
                    new SearchFindings.ModelFailure(
                            modelError.orElseGet(this::nondeterminismError), stateNumber, -1));
        }
    }

    private boolean isConfirmed(Finding finding) {
        return switch (finding.kind()) {
            case BROKEN ->
                    findings.violations().stream()
                            .anyMatch(it ->
                                    context.plan().keepsGoing()
                                            ? it.claimIndex() == finding.what()
                                            : it.claimIndex() <= finding.what());
            case STUCK -> findings.deadlockStateNumber().isPresent();
            case GOAL -> findings.isGoalReached(finding.what());
            case MISTAKE -> findings.modelFailure().isPresent();
        };
    }

    private Mistake nondeterminismError() {
        return new Mistake(
                Mistake.Kind.UNSTABLE,
                Mistake.Site.of(transitionTables.instance().model().type()),
                "a step or claim returns different results in different cluster processes",
                "The code may depend on the system time, randomness, a static"
                        + " variable or hash iteration order. Make it depend only on its"
                        + " arguments.");
    }

    private void pollLimitsAndProgress() {
        limits.checkLimits();
        var statistics = searchStatistics();
        context.listener()
                .on(
                        new Progress.Snapshot(
                                Progress.Phase.SEARCH,
                                statistics,
                                statistics.footprint().memory()));
    }

    private long elapsedNanos() {
        return nanosBeforeResume + System.nanoTime() - startNanos;
    }

    private Census searchStatistics() {
        return new Census(
                distinctStateCount,
                initialStates.size() + clusterTotals.generatedStateCount(),
                depth,
                queuedStateCount,
                clusterTotals.actionEvaluationCount(),
                Duration.ofNanos(elapsedNanos()),
                Identity.FINGERPRINT,
                new Footprint(0, 0, 0, MemoryLimit.usedHeapBytes(), clusterTotals.writtenBytes()),
                Optional.empty());
    }

    @Override
    public SymmetryUse symmetryUse() {
        return new SymmetryUse(false, "Symmetry reduction is not supported on a cluster.");
    }

    @Override
    public void close() {
        levelStore.close();
    }
}
