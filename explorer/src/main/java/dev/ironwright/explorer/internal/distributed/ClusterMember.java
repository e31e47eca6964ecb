package dev.ironwright.explorer.internal.distributed;

import com.google.common.collect.AbstractIterator;

import dev.ironwright.explorer.Coverage;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.cluster.Expanded;
import dev.ironwright.explorer.cluster.Finding;
import dev.ironwright.explorer.cluster.LevelTask;
import dev.ironwright.explorer.cluster.LocalValues;
import dev.ironwright.explorer.cluster.Merged;
import dev.ironwright.explorer.cluster.PartitionData;
import dev.ironwright.explorer.cluster.PartitionMerge;
import dev.ironwright.explorer.cluster.StableStates;
import dev.ironwright.explorer.cluster.StateBlock;
import dev.ironwright.explorer.cluster.ValueCoding;
import dev.ironwright.explorer.equivalence.StateEquivalence;
import dev.ironwright.explorer.search.Findings;
import dev.ironwright.explorer.search.Monitor;
import dev.ironwright.explorer.search.WorkerPool;
import dev.ironwright.explorer.search.WorkerTotals;
import dev.ironwright.explorer.store.Chunk;
import dev.ironwright.explorer.store.HeapSet;
import dev.ironwright.explorer.store.PackedLayout;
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

    private final Tables tables;
    private final Monitor monitor;
    private final ValueCoding coding;
    private final LocalValues values;
    private final StableStates stableStates;
    private final Set<Long> publishedHashes = ConcurrentHashMap.newKeySet();
    private final String processId = UUID.randomUUID().toString();
    private final Map<Integer, Visited> visited = new ConcurrentHashMap<>();
    private volatile PackedLayout layout = new PackedLayout(new int[0]);
    private int levelsLoaded;

    /// The visited fingerprints of one partition.
    ///
    /// @param earlierLevels the fingerprints up to and including `level`
    /// @param nextLevel the fingerprints of the next level, which become final when that level is
    ///   finished
    private record Visited(int level, HeapSet earlierLevels, HeapSet nextLevel) {

        /// Returns the fingerprints of all levels up to `lastLevel`.
        HeapSet upTo(int lastLevel) {
            if (level < lastLevel) {
                nextLevel.forEach(earlierLevels::add);
            }
            return earlierLevels;
        }
    }

    /// Filters out states that need not be sent to their partition, because this task already
    /// sent them or this process knows that they were visited.
    private static final class SendFilter implements VisitedSet {

        private final LevelTask task;
        private final List<Optional<Visited>> visitedByPartition;
        private final HeapSet sentByTask = new HeapSet();

        SendFilter(LevelTask task, List<Optional<Visited>> visitedByPartition) {
            this.task = task;
            this.visitedByPartition = visitedByPartition;
        }

        @Override
        public boolean add(long fingerprint) {
            if (!sentByTask.add(fingerprint)) {
                return false;
            }
            var partitionVisited = visitedByPartition.get(task.partitionOf(fingerprint));
            return partitionVisited.isEmpty()
                    || !partitionVisited.get().earlierLevels.contains(fingerprint)
                            && !partitionVisited.get().nextLevel.contains(fingerprint);
        }

        @Override
        public void close() {
            // No off-heap memory to release.
        }
    }

    public ClusterMember(Tables tables, Monitor monitor) {
        this.tables = tables;
        this.monitor = monitor;
        values = new LocalValues(StateEquivalence.of(tables.instance().model()));
        stableStates = new StableStates(tables, values);
        coding = new ValueCoding(tables.instance().model());
    }

    public ValueCoding coding() {
        return coding;
    }

    /// Registers a value found by another process.
    ///
    /// @throws MistakeException if its hash collides with that of a different value
    public void registerValue(long hash, Object value) {
        values.registerPublished(hash, value);
    }

    /// Loads the model values that other processes have shared through files, for all search
    /// levels up to that of the task.
    @SuppressWarnings("unchecked")
    private synchronized void loadPublishedValues(LevelTask task) {
        while (levelsLoaded < task.level()) {
            var levelValues = coding.read(task.files().values(levelsLoaded + 1), Map.class);
            ((Map<Long, Object>) levelValues)
                    .forEach((hash, value) -> {
                        values.registerPublished(hash, value);
                        publishedHashes.add(hash);
                    });
            levelsLoaded++;
        }
    }

    /// Creates an outbox for states of the next level.
    public StateOutbox outbox(LevelTask task, Map<Long, Object> unpublished) {
        return new StateOutbox(
                tables, stableStates, task, block -> collectUnpublished(block, unpublished));
    }

    /// Adds to `unpublished` each model value in a block of states that no process has yet
    /// shared with the cluster.
    private void collectUnpublished(StateBlock block, Map<Long, Object> unpublished) {
        for (int index = 1; index < block.width(); index++) {
            for (var content : block.namesAt(index)) {
                content.stream()
                        .filter(hash -> !publishedHashes.contains(hash))
                        .forEach(hash -> unpublished.computeIfAbsent(hash, values::value));
            }
        }
    }

    /// Lazily expands the states of a partition, returning the data to merge.
    public Iterator<PartitionData> expand(LevelTask task, int partition) {
        return new Expansion(task, partition);
    }

    private final class Expansion extends AbstractIterator<PartitionData> {

        private final int partition;
        private final Map<Long, Object> unpublished = new HashMap<>();
        private final StateOutbox outbox;
        private final Findings findings;
        private final SendingWorker worker;
        private final DataInputStream states;
        private final WorkerPool pool;
        private final Deque<PartitionData> outgoing = new ArrayDeque<>();
        private final Deque<Chunk> chunks = new ArrayDeque<>();
        private boolean finished;

        Expansion(LevelTask task, int partition) {
            this.partition = partition;
            loadPublishedValues(task);
            outbox = outbox(task, unpublished);
            findings =
                    new Findings(
                            monitor.goalNames().size(), task.keepsGoing(), this::fingerprintOf);
            worker =
                    new SendingWorker(
                            tables,
                            monitor,
                            new SendFilter(task, cachedPartitions(task)),
                            findings,
                            task,
                            outbox);
            states = task.files().states(task.level(), partition);
            var plan =
                    Plan.DEFAULT
                            .withWorkers(1)
                            .withStepTime(Duration.ofNanos(Math.max(1_000_000, task.stepNanos())));
            pool = new WorkerPool(tables, plan, () -> {});
        }

        private long fingerprintOf(long number) {
            return worker.fingerprint(number);
        }

        @Override
        protected @Nullable PartitionData computeNext() {
            while (outgoing.isEmpty() && !finished) {
                expandNextChunk();
                outgoing.addAll(outbox.take());
            }
            return outgoing.isEmpty() ? endOfData() : outgoing.remove();
        }

        /// Expands the next chunk of states, or finishes the task if none is left or the model
        /// has failed.
        private void expandNextChunk() {
            try {
                if (findings.failure().isEmpty() && loadChunks()) {
                    var next = chunks.remove();
                    pool.call(
                            () -> {
                                worker.send(next);
                                return 0;
                            },
                            () -> {});
                    return;
                }
                pool.call(
                        () -> {
                            tables.verify();
                            stableStates.verifyNewValues();
                            return 0;
                        },
                        () -> {});
            } catch (MistakeException e) {
                findings.failed(new Findings.Failure(e.mistake(), -1, -1));
            } catch (RuntimeException | StackOverflowError e) {
                var modelError = tables.stray(e);
                if (modelError.isEmpty()) {
                    pool.close();
                    throw e;
                }
                findings.failed(new Findings.Failure(modelError.get(), -1, -1));
            }
            finish();
        }

        private void finish() {
            finished = true;
            pool.close();
            boolean hangs =
                    findings.failure().stream()
                            .anyMatch(f -> f.mistake().kind() == Mistake.Kind.STEP_HANGS);
            if (!hangs) {
                outbox.close();
            }
            try {
                states.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            var totals = new WorkerTotals(tables, monitor, List.of(worker));
            var expansionResult =
                    new Expanded(
                            processId,
                            worker.generated(),
                            tables.cells(),
                            hangs ? new Coverage(List.of(), List.of()) : totals.coverage(),
                            totals.stopped(),
                            collectFindings(),
                            unpublished);
            outgoing.addAll(outbox.take());
            outgoing.add(new PartitionData(partition, false, serialize(expansionResult)));
        }

        /// Serializes the result of an expansion. If a model error prevents that, serializes a
        /// result that reports the error instead.
        private byte[] serialize(Expanded expansionResult) {
            try {
                return coding.write(expansionResult);
            } catch (MistakeException e) {
                var errorFinding =
                        new Finding(Finding.Kind.MISTAKE, 0, -1, Optional.of(e.mistake()));
                return coding.write(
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
            for (var violation : findings.broken()) {
                reportedFindings.add(
                        finding(Finding.Kind.BROKEN, violation.claim(), violation.state()));
            }
            findings.deadlock()
                    .ifPresent(it -> reportedFindings.add(finding(Finding.Kind.STUCK, 0, it)));
            for (int goal = 0; goal < monitor.goalNames().size(); goal++) {
                if (findings.isGoalReached(goal)) {
                    reportedFindings.add(
                            finding(Finding.Kind.GOAL, goal, findings.goalState(goal)));
                }
            }
            findings.failure()
                    .ifPresent(it ->
                            reportedFindings.add(
                                    new Finding(
                                            Finding.Kind.MISTAKE,
                                            0,
                                            it.state(),
                                            Optional.of(it.mistake()))));
            return reportedFindings;
        }

        private static Finding finding(Finding.Kind kind, int claimIndex, long state) {
            return new Finding(kind, claimIndex, state, Optional.empty());
        }

        private boolean loadChunks() {
            try {
                while (chunks.isEmpty()) {
                    if (states.available() == 0) {
                        return false;
                    }
                    var block = StateBlock.read(states);
                    synchronized (tables) {
                        chunks.addAll(new LocalStates(stableStates, tables, block).chunks(layout));
                    }
                }
                layout = chunks.getLast().layout();
                return true;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /// Merges the successors sent to a partition, and writes its part of the next level.
    public Merged merge(LevelTask task, int partition, Iterator<PartitionData> incomingData) {
        var earlierLevels = loadVisited(task, partition);
        var nextLevel = new HeapSet();
        var mergeResult =
                new PartitionMerge(
                                task,
                                partition,
                                new PartitionMerge.VisitedSets(earlierLevels, nextLevel),
                                coding,
                                tables.instance().model().actions().size(),
                                monitor.constraints().size())
                        .write(incomingData);
        visited.put(partition, new Visited(task.level(), earlierLevels, nextLevel));
        return mergeResult;
    }

    /// Returns the fingerprints of the states visited in one partition, up to the task's
    /// search level. Reads them from disk unless they are cached.
    private HeapSet loadVisited(LevelTask task, int partition) {
        // Evict stale partitions, which another process may have taken over.
        visited.values().removeIf(each -> each.level < task.level() - 1);
        var cachedSet = visited.remove(partition);
        if (cachedSet != null && cachedSet.level <= task.level()) {
            return cachedSet.upTo(task.level());
        }
        var loadedSet = new HeapSet();
        for (int level = 1; level <= task.level(); level++) {
            task.files().fingerprints(level, partition, loadedSet::add);
        }
        return loadedSet;
    }

    /// Returns the locally cached fingerprints of each partition.
    private List<Optional<Visited>> cachedPartitions(LevelTask task) {
        return IntStream.range(0, task.partitions())
                .mapToObj(partition ->
                        Optional.ofNullable(visited.get(partition))
                                .filter(each -> each.level < task.level()))
                .toList();
    }
}
