package dev.ironwright.explorer.symbolic;

import dev.ironwright.explorer.search.ClaimQuery;
import dev.ironwright.explorer.symbolic.Projections.Projection;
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
final class TupleEvaluation {
    /// Batches double in size until they take this long, which bounds the delay of a stop.
    private static final long BATCH_NANOS = 20_000_000;

    private static final int MIN_BATCH = 1 << 5;
    private static final int MAX_BATCH = 1 << 16;

    /// The number of tuples that a worker takes at once.
    private static final int TUPLES_PER_TAKE = 16;

    /// The work that an evaluation counts as.
    private static final int EVALUATION_WORK = 32;

    private final ClaimQuery query;
    private final List<LevelView> views = new ArrayList<>();
    private final Resources resources;
    private final List<int[]> batch = new ArrayList<>();
    private final int inputsVersion;
    private int batchSize = MIN_BATCH;
    private int failingTuples;
    private int throwingTuples;
    private Optional<Mistake> error = Optional.empty();

    /// The services that all evaluations share.
    ///
    /// @param width the length of a state vector
    /// @param onAllWorkers runs a task on each worker, and waits for all of them
    record Resources(Diagrams diagrams, int width, Consumer<Runnable> onAllWorkers) {}

    /// Ends the evaluation at a tuple for which the claim needs further inputs.
    static final class OutdatedInputsException extends RuntimeException {
        @Serial private static final long serialVersionUID = 1;

        final int[] tuple;

        private OutdatedInputsException(int[] tuple) {
            super(null, null, false, false);
            this.tuple = tuple;
        }
    }

    TupleEvaluation(ClaimQuery query, @Nullable Projection projection, Resources resources) {
        this.query = query;
        this.resources = resources;
        inputsVersion = query.version();
        for (var remainingProjection = projection;
                remainingProjection != null;
                remainingProjection = remainingProjection.rest()) {
            views.add(remainingProjection.view());
        }
    }

    /// Evaluates the query for all tuples of a set.
    ///
    /// @throws OutdatedInputsException if the query's inputs change
    void add(int set) {
        resources.diagrams.forEach(
                set,
                tuple -> {
                    batch.add(tuple);
                    if (batch.size() == batchSize) {
                        flush();
                    }
                });
        flush();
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
    Optional<Mistake> error() {
        return error;
    }

    private void flush() {
        long startNanos = System.nanoTime();
        var failureFlags = new boolean[batch.size()];
        var errors = new ConcurrentSkipListMap<Integer, Mistake>();
        var next = new AtomicInteger();
        Runnable task = () -> evaluate(next, failureFlags, errors);
        // Tracked evaluations hold a lock, and their order decides how the inputs grow.
        if (batch.size() > MIN_BATCH && !query.isNarrowed()) {
            resources.onAllWorkers.accept(task);
        } else {
            task.run();
        }
        failingTuples =
                addTuples(
                        failingTuples,
                        IntStream.range(0, failureFlags.length).filter(i -> failureFlags[i]));
        throwingTuples = addTuples(throwingTuples, errors.keySet().stream().mapToInt(i -> i));
        error = error.or(() -> errors.values().stream().findFirst());
        resources.diagrams.spend(EVALUATION_WORK * batch.size());
        batch.clear();
        if (System.nanoTime() - startNanos < BATCH_NANOS) {
            batchSize = Math.min(MAX_BATCH, 2 * batchSize);
        }
    }

    /// Writes values that yield a tuple to the arguments of the query.
    void load(int[] tuple, int[] before, int[] state, List<Packet<?>> packets) {
        for (int level = 0; level < tuple.length; level++) {
            views.get(level).load(tuple[level], before, state, packets);
        }
    }

    private int addTuples(int set, IntStream indexes) {
        var diagrams = resources.diagrams;
        return diagrams.union(set, diagrams.setOf(indexes.mapToObj(batch::get).toList()));
    }

    private void evaluate(
            AtomicInteger next, boolean[] failureFlags, Map<Integer, Mistake> errors) {
        var before = new int[resources.width];
        var state = new int[resources.width];
        var packets = new ArrayList<Packet<?>>();
        for (int from = next.getAndAdd(TUPLES_PER_TAKE);
                from < failureFlags.length;
                from = next.getAndAdd(TUPLES_PER_TAKE)) {
            for (int i = from; i < Math.min(from + TUPLES_PER_TAKE, failureFlags.length); i++) {
                var tuple = batch.get(i);
                load(tuple, before, state, packets);
                try {
                    failureFlags[i] =
                            query.version() == inputsVersion && query.fails(before, state, packets);
                } catch (MistakeException e) {
                    errors.put(i, e.mistake());
                }
                if (query.version() != inputsVersion) {
                    resources.diagrams.spend(EVALUATION_WORK * (i + 1));
                    throw new OutdatedInputsException(tuple);
                }
            }
        }
    }
}
