package dev.ironwright.explorer.symbolic;

import dev.ironwright.explorer.search.ClaimQuery;
import dev.ironwright.explorer.symbolic.ClaimProjections.Projection;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;

import org.jspecify.annotations.Nullable;

import java.io.Serial;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// Evaluates a query for each tuple of a projected set, in batches that all workers share.
final class BatchQueryEvaluator {
    /// Batches double in size until they take this long, which bounds the delay of a stop.
    private static final long TARGET_BATCH_NANOS = 20_000_000;

    private static final int MIN_BATCH_SIZE = 1 << 5;
    private static final int MAX_BATCH_SIZE = 1 << 16;

    /// The number of tuples that a worker takes at once.
    private static final int TUPLES_PER_CHUNK = 16;

    /// The work that an evaluation counts as.
    private static final int WORK_PER_EVALUATION = 32;

    private final ClaimQuery query;
    private final List<LevelProjection> levelProjections = new ArrayList<>();
    private final SharedResources resources;
    private final List<int[]> pendingTuples = new ArrayList<>();
    private final int inputsVersion;
    private int batchSize = MIN_BATCH_SIZE;
    private int failingTuples;
    private int throwingTuples;
    private Optional<Mistake> firstError = Optional.empty();

    /// The services that all evaluations share.
    ///
    /// @param stateVectorLength the length of a state vector
    /// @param runOnAllWorkers runs a task on each worker, and waits for all of them
    record SharedResources(
            DecisionDiagrams diagrams, int stateVectorLength, Consumer<Runnable> runOnAllWorkers) {}

    /// Ends the evaluation at a tuple for which the claim needs further inputs.
    static final class OutdatedInputsException extends RuntimeException {
        @Serial private static final long serialVersionUID = 1;

        final int[] tuple;

        private OutdatedInputsException(int[] tuple) {
            super(null, null, false, false);
            this.tuple = tuple;
        }
    }

    BatchQueryEvaluator(
            ClaimQuery query, @Nullable Projection projection, SharedResources resources) {
        this.query = query;
        this.resources = resources;
        inputsVersion = query.version();
        for (var remainingProjection = projection;
                remainingProjection != null;
                remainingProjection = remainingProjection.lowerLevels()) {
            levelProjections.add(remainingProjection.levelProjection());
        }
    }

    /// Evaluates the query for all tuples of a set.
    ///
    /// @throws OutdatedInputsException if the query's inputs change
    void evaluateAll(int tupleSet) {
        resources.diagrams.forEachTuple(
                tupleSet,
                viewIds -> {
                    pendingTuples.add(viewIds);
                    if (pendingTuples.size() == batchSize) {
                        evaluateBatch();
                    }
                });
        evaluateBatch();
    }

    /// Returns the tuples for which the claim is false.
    int failingTuples() {
        return failingTuples;
    }

    /// Returns the tuples for which the claim throws.
    int throwingTuples() {
        return throwingTuples;
    }

    /// Returns the error of the first of those tuples.
    Optional<Mistake> firstError() {
        return firstError;
    }

    private void evaluateBatch() {
        long startNanos = System.nanoTime();
        var failureFlags = new boolean[pendingTuples.size()];
        var errorsByTupleIndex = new ConcurrentSkipListMap<Integer, Mistake>();
        var nextTupleIndex = new AtomicInteger();
        Runnable task = () -> evaluateChunks(nextTupleIndex, failureFlags, errorsByTupleIndex);
        // Tracked evaluations hold a lock, and their order decides how the inputs grow.
        if (pendingTuples.size() > MIN_BATCH_SIZE && !query.isNarrowed()) {
            resources.runOnAllWorkers.accept(task);
        } else {
            task.run();
        }
        failingTuples =
                addTuples(
                        failingTuples,
                        IntStream.range(0, failureFlags.length).filter(i -> failureFlags[i]));
        throwingTuples =
                addTuples(throwingTuples, errorsByTupleIndex.keySet().stream().mapToInt(i -> i));
        firstError = firstError.or(() -> errorsByTupleIndex.values().stream().findFirst());
        resources.diagrams.countWork(WORK_PER_EVALUATION * pendingTuples.size());
        pendingTuples.clear();
        if (System.nanoTime() - startNanos < TARGET_BATCH_NANOS) {
            batchSize = Math.min(MAX_BATCH_SIZE, 2 * batchSize);
        }
    }

    /// Writes values that yield a tuple to the arguments of the query.
    void load(int[] tuple, int[] before, int[] state, List<Packet<?>> packets) {
        for (int level = 0; level < tuple.length; level++) {
            levelProjections.get(level).loadArguments(tuple[level], before, state, packets);
        }
    }

    private int addTuples(int tupleSet, IntStream tupleIndexes) {
        var diagrams = resources.diagrams;
        return diagrams.union(
                tupleSet, diagrams.setOf(tupleIndexes.mapToObj(pendingTuples::get).toList()));
    }

    private void evaluateChunks(
            AtomicInteger nextTupleIndex,
            boolean[] failureFlags,
            Map<Integer, Mistake> errorsByTupleIndex) {
        var stateBefore = new int[resources.stateVectorLength];
        var stateAfter = new int[resources.stateVectorLength];
        var packets = new ArrayList<Packet<?>>();
        for (int chunkStart = nextTupleIndex.getAndAdd(TUPLES_PER_CHUNK);
                chunkStart < failureFlags.length;
                chunkStart = nextTupleIndex.getAndAdd(TUPLES_PER_CHUNK)) {
            for (int i = chunkStart;
                    i < Math.min(chunkStart + TUPLES_PER_CHUNK, failureFlags.length);
                    i++) {
                var viewIds = pendingTuples.get(i);
                load(viewIds, stateBefore, stateAfter, packets);
                try {
                    failureFlags[i] =
                            query.version() == inputsVersion
                                    && query.fails(stateBefore, stateAfter, packets);
                } catch (MistakeException e) {
                    errorsByTupleIndex.put(i, e.mistake());
                }
                if (query.version() != inputsVersion) {
                    resources.diagrams.countWork(WORK_PER_EVALUATION * (i + 1));
                    throw new OutdatedInputsException(viewIds);
                }
            }
        }
    }
}
