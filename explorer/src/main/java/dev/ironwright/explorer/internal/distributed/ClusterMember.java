package dev.ironwright.explorer.internal.distributed;

import com.google.common.collect.AbstractIterator;

import dev.ironwright.explorer.Coverage;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.cluster.Expanded;
import dev.ironwright.explorer.cluster.Finding;
import dev.ironwright.explorer.cluster.LevelTask;
import dev.ironwright.explorer.cluster.Merged;
import dev.ironwright.explorer.cluster.PartitionData;
import dev.ironwright.explorer.cluster.PartitionMerge;
import dev.ironwright.explorer.cluster.PortableStateTranslator;
import dev.ironwright.explorer.cluster.StableHashRegistry;
import dev.ironwright.explorer.cluster.StateBlock;
import dev.ironwright.explorer.cluster.ValueCoding;
import dev.ironwright.explorer.equivalence.StateEquivalence;
import dev.ironwright.explorer.search.Monitor;
import dev.ironwright.explorer.search.SearchFindings;
import dev.ironwright.explorer.search.WorkerPool;
import dev.ironwright.explorer.search.WorkerTotals;
import dev.ironwright.explorer.store.HeapFingerprintSet;
import dev.ironwright.explorer.store.PackedLayout;
import dev.ironwright.explorer.store.StateChunk;
import dev.ironwright.explorer.store.VisitedSet;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;

import org.jspecify.annotations.Nullable;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/// The worker process of a distributed search. It expands the states of a hash partition, and
/// merges the successors that all processes send to a partition.
///
/// Thread-safe: all tasks of a process share one set of transition tables. Tasks are
/// idempotent, so any process may retry them.
public final class ClusterMember {

    private final Tables transitionTables;
    private final Monitor claimMonitor;
    private final ValueCoding valueCoding;
    private final StableHashRegistry hashRegistry;
    private final PortableStateTranslator stateTranslator;
    private final Set<Long> publishedHashes = ConcurrentHashMap.newKeySet();
    private final String processId = UUID.randomUUID().toString();
    private final Map<Integer, VisitedFingerprints> visitedCacheByPartition =
            new ConcurrentHashMap<>();
    private volatile PackedLayout stateLayout = new PackedLayout(new int[0]);
    private int loadedLevelCount;

    /// The visited fingerprints of one partition.
    ///
    /// @param earlierFingerprints the fingerprints up to and including `searchLevel`
    /// @param nextLevelFingerprints the fingerprints of the next level, which become final when
    ///     that level is finished
    private record VisitedFingerprints(
            int searchLevel,
            HeapFingerprintSet earlierFingerprints,
            HeapFingerprintSet nextLevelFingerprints) {

        /// Returns the fingerprints of all levels up to `lastLevel`.
        HeapFingerprintSet fingerprintsUpToLevel(int lastLevel) {
            if (searchLevel < lastLevel) {
                nextLevelFingerprints.forEach(earlierFingerprints::add);
            }
            return earlierFingerprints;
        }
    }

    /// Filters out states that need not be sent to their partition, because this task already
    /// sent them or this process knows that they were visited.
    private static final class SendFilter implements VisitedSet {

        private final LevelTask task;
        private final List<Optional<VisitedFingerprints>> visitedByPartition;
        private final HeapFingerprintSet sentFingerprints = new HeapFingerprintSet();

        SendFilter(LevelTask task, List<Optional<VisitedFingerprints>> visitedByPartition) {
            this.task = task;
            this.visitedByPartition = visitedByPartition;
        }

        @Override
        public boolean add(long fingerprint) {
            if (!sentFingerprints.add(fingerprint)) {
                return false;
            }
            var visitedInPartition = visitedByPartition.get(task.partitionOf(fingerprint));
            return visitedInPartition.isEmpty()
                    || !visitedInPartition.get().earlierFingerprints.contains(fingerprint)
                            && !visitedInPartition
                                    .get()
                                    .nextLevelFingerprints
                                    .contains(fingerprint);
        }

        @Override
        public void close() {
            // No off-heap memory to release.
        }
    }

    public ClusterMember(Tables transitionTables, Monitor claimMonitor) {
        this.transitionTables = transitionTables;
        this.claimMonitor = claimMonitor;
        hashRegistry =
                new StableHashRegistry(StateEquivalence.of(transitionTables.instance().model()));
        stateTranslator = new PortableStateTranslator(transitionTables, hashRegistry);
        valueCoding = new ValueCoding(transitionTables.instance().model());
    }

    public ValueCoding valueCoding() {
        return valueCoding;
    }

    /// Registers a value found by another process.
    ///
    /// @throws MistakeException if its hash collides with that of a different value
    public void registerValue(long hash, Object value) {
        hashRegistry.registerRemoteValue(hash, value);
    }

    /// Loads the values, such as host states and messages, that other processes of the cluster
    /// have written to shared files. Covers all breadth-first levels up to the task's level.
    @SuppressWarnings("unchecked")
    private synchronized void loadPublishedValues(LevelTask task) {
        while (loadedLevelCount < task.level()) {
            var levelValues =
                    valueCoding.deserialize(task.files().values(loadedLevelCount + 1), Map.class);
            ((Map<Long, Object>) levelValues)
                    .forEach((hash, value) -> {
                        hashRegistry.registerRemoteValue(hash, value);
                        publishedHashes.add(hash);
                    });
            loadedLevelCount++;
        }
    }

    /// Creates an outbox for states of the next level.
    public StateOutbox newOutbox(LevelTask task, Map<Long, Object> unpublishedValues) {
        return new StateOutbox(
                transitionTables,
                stateTranslator,
                task,
                block -> collectUnpublishedValues(block, unpublishedValues));
    }

    /// Adds to `unpublishedValues` each model value in a block of states that no process has yet
    /// shared with the cluster.
    private void collectUnpublishedValues(StateBlock block, Map<Long, Object> unpublishedValues) {
        for (int slotIndex = 1; slotIndex < block.slotCount(); slotIndex++) {
            for (var portableKey : block.portableKeysAt(slotIndex)) {
                portableKey.stream()
                        .filter(hash -> !publishedHashes.contains(hash))
                        .forEach(hash ->
                                unpublishedValues.computeIfAbsent(hash, hashRegistry::valueOfHash));
            }
        }
    }

    /// Lazily expands the states of a partition, returning the data to merge.
    public Iterator<PartitionData> expandPartition(LevelTask task, int partitionIndex) {
        return new PartitionExpansion(task, partitionIndex);
    }

    private final class PartitionExpansion extends AbstractIterator<PartitionData> {

        private final int partitionIndex;
        private final Map<Long, Object> unpublishedValues = new HashMap<>();
        private final StateOutbox outbox;
        private final SearchFindings findings;
        private final SendingWorker worker;
        private final DataInputStream statesInput;
        private final WorkerPool pool;
        private final Deque<PartitionData> outgoingData = new ArrayDeque<>();
        private final Deque<StateChunk> pendingChunks = new ArrayDeque<>();
        private boolean isFinished;

        PartitionExpansion(LevelTask task, int partitionIndex) {
            this.partitionIndex = partitionIndex;
            loadPublishedValues(task);
            outbox = newOutbox(task, unpublishedValues);
            findings =
                    new SearchFindings(
                            claimMonitor.goalNames().size(),
                            task.keepsGoing(),
                            this::fingerprintOf);
            worker =
                    new SendingWorker(
                            transitionTables,
                            claimMonitor,
                            new SendFilter(task, cachedVisitedByPartition(task)),
                            findings,
                            task,
                            outbox);
            statesInput = task.files().states(task.level(), partitionIndex);
            var plan =
                    Plan.DEFAULT
                            .withWorkers(1)
                            .withStepTime(Duration.ofNanos(Math.max(1_000_000, task.stepNanos())));
            pool = new WorkerPool(transitionTables, plan, () -> {});
        }

        private long fingerprintOf(long stateNumber) {
            return worker.fingerprintOf(stateNumber);
        }

        @Override
        protected @Nullable PartitionData computeNext() {
            while (outgoingData.isEmpty() && !isFinished) {
                expandNextChunk();
                outgoingData.addAll(outbox.drainCompletedBlocks());
            }
            return outgoingData.isEmpty() ? endOfData() : outgoingData.remove();
        }

        /// Expands the next chunk of states, or finishes the task if none is left or the model
        /// has failed.
        private void expandNextChunk() {
            try {
                if (findings.modelFailure().isEmpty() && loadChunks()) {
                    var nextChunk = pendingChunks.remove();
                    pool.callAndWait(
                            () -> {
                                worker.expandAndSend(nextChunk);
                                return 0;
                            },
                            () -> {});
                    return;
                }
                pool.callAndWait(
                        () -> {
                            transitionTables.verify();
                            stateTranslator.checkHashCollisions();
                            return 0;
                        },
                        () -> {});
            } catch (MistakeException e) {
                findings.recordFailure(new SearchFindings.ModelFailure(e.mistake(), -1, -1));
            } catch (RuntimeException | StackOverflowError e) {
                var modelError = transitionTables.stray(e);
                if (modelError.isEmpty()) {
                    pool.close();
                    throw e;
                }
                findings.recordFailure(new SearchFindings.ModelFailure(modelError.get(), -1, -1));
            }
            finishExpansion();
        }

        private void finishExpansion() {
            isFinished = true;
            pool.close();
            boolean hasHungStep =
                    findings.modelFailure().stream()
                            .anyMatch(failure ->
                                    failure.modelError().kind() == Mistake.Kind.STEP_HANGS);
            if (!hasHungStep) {
                outbox.flushAll();
            }
            try {
                statesInput.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            var workerTotals = new WorkerTotals(transitionTables, claimMonitor, List.of(worker));
            var expansionResult =
                    new Expanded(
                            processId,
                            worker.generatedStateCount(),
                            transitionTables.cells(),
                            hasHungStep
                                    ? new Coverage(List.of(), List.of())
                                    : workerTotals.coverage(),
                            workerTotals.clockBlockedStateCount(),
                            collectFindings(),
                            unpublishedValues);
            outgoingData.addAll(outbox.drainCompletedBlocks());
            outgoingData.add(new PartitionData(partitionIndex, false, serialize(expansionResult)));
        }

        /// Serializes the result of an expansion. If a model error prevents that, serializes a
        /// result that reports the error instead.
        private byte[] serialize(Expanded expansionResult) {
            try {
                return valueCoding.serialize(expansionResult);
            } catch (MistakeException e) {
                var errorFinding =
                        new Finding(Finding.Kind.MISTAKE, 0, -1, Optional.of(e.mistake()));
                return valueCoding.serialize(
                        new Expanded(
                                processId,
                                expansionResult.generated(),
                                expansionResult.cells(),
                                expansionResult.coverage(),
                                expansionResult.stopped(),
                                List.of(errorFinding),
                                Map.of()));
            }
        }

        private List<Finding> collectFindings() {
            var reportedFindings = new ArrayList<Finding>();
            for (var violation : findings.violations()) {
                reportedFindings.add(
                        newFinding(
                                Finding.Kind.BROKEN,
                                violation.claimIndex(),
                                violation.stateNumber()));
            }
            findings.deadlockStateNumber()
                    .ifPresent(it -> reportedFindings.add(newFinding(Finding.Kind.STUCK, 0, it)));
            for (int goalIndex = 0; goalIndex < claimMonitor.goalNames().size(); goalIndex++) {
                if (findings.isGoalReached(goalIndex)) {
                    reportedFindings.add(
                            newFinding(
                                    Finding.Kind.GOAL,
                                    goalIndex,
                                    findings.goalStateNumber(goalIndex)));
                }
            }
            findings.modelFailure()
                    .ifPresent(it ->
                            reportedFindings.add(
                                    new Finding(
                                            Finding.Kind.MISTAKE,
                                            0,
                                            it.stateNumber(),
                                            Optional.of(it.modelError()))));
            return reportedFindings;
        }

        private static Finding newFinding(
                Finding.Kind kind, int claimIndex, long stateFingerprint) {
            return new Finding(kind, claimIndex, stateFingerprint, Optional.empty());
        }

        private boolean loadChunks() {
            try {
                while (pendingChunks.isEmpty()) {
                    if (statesInput.available() == 0) {
                        return false;
                    }
                    var block = StateBlock.read(statesInput);
                    synchronized (transitionTables) {
                        pendingChunks.addAll(
                                new StateBlockTranslator(stateTranslator, transitionTables, block)
                                        .toLocalChunks(stateLayout));
                    }
                }
                stateLayout = pendingChunks.getLast().layout();
                return true;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /// Merges the successors sent to a partition, and writes its part of the next level.
    public Merged mergePartition(
            LevelTask task, int partitionIndex, Iterator<PartitionData> incomingData) {
        var earlierFingerprints = loadVisitedFingerprints(task, partitionIndex);
        var nextLevelFingerprints = new HeapFingerprintSet();
        var mergeResult =
                new PartitionMerge(
                                task,
                                partitionIndex,
                                new PartitionMerge.VisitedSets(
                                        earlierFingerprints, nextLevelFingerprints),
                                valueCoding,
                                transitionTables.instance().model().actions().size(),
                                claimMonitor.constraints().size())
                        .mergeAndWriteFiles(incomingData);
        visitedCacheByPartition.put(
                partitionIndex,
                new VisitedFingerprints(task.level(), earlierFingerprints, nextLevelFingerprints));
        return mergeResult;
    }

    /// Returns the fingerprints of the states visited in one partition, up to the task's
    /// search level. Reads them from disk unless they are cached.
    private HeapFingerprintSet loadVisitedFingerprints(LevelTask task, int partitionIndex) {
        // Evict stale partitions, which another process may have taken over.
        visitedCacheByPartition
                .values()
                .removeIf(cachedVisited -> cachedVisited.searchLevel < task.level() - 1);
        var cachedFingerprints = visitedCacheByPartition.remove(partitionIndex);
        if (cachedFingerprints != null && cachedFingerprints.searchLevel <= task.level()) {
            return cachedFingerprints.fingerprintsUpToLevel(task.level());
        }
        var loadedFingerprints = new HeapFingerprintSet();
        for (int searchLevel = 1; searchLevel <= task.level(); searchLevel++) {
            task.files().fingerprints(searchLevel, partitionIndex, loadedFingerprints::add);
        }
        return loadedFingerprints;
    }

    /// Returns, for each partition of the state space, the fingerprints of visited states that
    /// this process has cached from earlier levels. An element is empty if there are none.
    private List<Optional<VisitedFingerprints>> cachedVisitedByPartition(LevelTask task) {
        return IntStream.range(0, task.partitions())
                .mapToObj(partitionIndex ->
                        Optional.ofNullable(visitedCacheByPartition.get(partitionIndex))
                                .filter(cachedVisited -> cachedVisited.searchLevel < task.level()))
                .toList();
    }
}
