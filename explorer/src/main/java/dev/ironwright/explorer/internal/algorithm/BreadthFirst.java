package dev.ironwright.explorer.internal.algorithm;

import dev.ironwright.explorer.Census;
import dev.ironwright.explorer.CheckpointException;
import dev.ironwright.explorer.Footprint;
import dev.ironwright.explorer.Optimizations;
import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.SymmetryUse;
import dev.ironwright.explorer.Verdict.Limit;
import dev.ironwright.explorer.checkpoint.Manifest;
import dev.ironwright.explorer.checkpoint.Manifest.Counts;
import dev.ironwright.explorer.direct.ActionCounts;
import dev.ironwright.explorer.direct.DirectPolicy;
import dev.ironwright.explorer.internal.trace.Paths;
import dev.ironwright.explorer.rows.Channel;
import dev.ironwright.explorer.search.Findings;
import dev.ironwright.explorer.search.Frontier;
import dev.ironwright.explorer.search.InitialStateFilter;
import dev.ironwright.explorer.search.MemoryLimit;
import dev.ironwright.explorer.search.SearchContext;
import dev.ironwright.explorer.search.Worker;
import dev.ironwright.explorer.search.WorkerPool;
import dev.ironwright.explorer.search.WorkerTotals;
import dev.ironwright.explorer.store.Chunk;
import dev.ironwright.explorer.store.ChunkLog;
import dev.ironwright.explorer.store.DiskException;
import dev.ironwright.explorer.store.FingerprintSet;
import dev.ironwright.explorer.store.PackedLayout;
import dev.ironwright.explorer.tables.LimitReachedException;
import dev.ironwright.explorer.tables.Tables;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Parallel breadth-first search, which finds shortest counterexamples.
///
/// Each level is completed before its violations are reported, so the result does not depend on
/// the number of workers or on their scheduling.
final class BreadthFirst implements SearchAlgorithm {

    /// Narrow levels are split into small chunks, so that all workers finish at about the
    /// same time.
    private static final int CHUNKS_PER_WORKER = 8;

    private static final int MIN_CHUNK = 64;

    /// The number of channel contents from which states store their packets as bits.
    private static final int MANY_CONTENTS = 1 << 9;

    private final Tables tables;
    private final SearchContext context;
    private final FingerprintSet visited;
    private final Optional<CheckpointSaver> saver;
    private final ChunkLog log;
    private final SearchLimits limits;
    private final StateReduction reduction;
    private final DirectPolicy direct;
    private boolean mayUseBits;
    private final Findings findings;
    private final List<Worker> workers;
    private final List<int[]> initial = new ArrayList<>();
    private final long startNanos = System.nanoTime();
    private long nanosBefore;
    private Frontier level;
    private PackedLayout layout = new PackedLayout(new int[0]);
    private long initialDistinct;
    private Progress.Phase phase = Progress.Phase.INITIAL_STATES;
    private int depth;

    /// The cumulative number of states at each level.
    private final List<Long> totals = new ArrayList<>();

    private volatile boolean finished;

    /// @throws CheckpointException if the checkpoint cannot be created or resumed
    BreadthFirst(SearchContext context) {
        this(context, StateReduction.of(context));
    }

    BreadthFirst(SearchContext context, StateReduction reduction) {
        tables = context.tables();
        this.context = context;
        visited = new FingerprintSet();
        saver =
                context.plan()
                        .storage()
                        .checkpoints()
                        .map(options -> new CheckpointSaver(options, tables, context.plan()));
        log =
                saver.map(CheckpointSaver::log)
                        .orElseGet(() -> ChunkLog.temporary(context.plan().storage().room()));
        level = new Frontier(log, 0, 0);
        limits =
                new SearchLimits(
                        context, this::distinct, () -> visited.bytes() + log.fileInMemoryBytes());
        this.reduction = reduction;
        boolean needsIds = reduction.needsIds() || saver.isPresent();
        mayUseBits = !needsIds;
        direct =
                new DirectPolicy(
                        tables,
                        !needsIds
                                && context.monitor().supportsDirect()
                                && context.plan().optimizations() != Optimizations.TABLES);
        findings = context.newFindings();
        workers =
                IntStream.range(0, context.plan().workers())
                        .mapToObj(_ ->
                                reduction.worker(
                                        context.monitor(),
                                        visited,
                                        findings,
                                        context.plan().deadlock()))
                        .toList();
    }

    @Override
    public Exploration run() {
        try (var pool = new WorkerPool(tables, context.plan(), visited::close)) {
            if (saver.isPresent()) {
                // A checkpoint requires that every chunk is expanded completely.
                search(pool);
            } else {
                limits.enforceDuring(() -> search(pool));
            }
        } catch (LimitReachedException _) {
            // The limit is already recorded and appears in the verdict.
        } catch (OutOfMemoryError _) {
            limits.reach(Limit.MEMORY);
        } catch (DiskException _) {
            limits.reach(Limit.DISK);
        } catch (CheckpointException e) {
            throw e;
        } catch (RuntimeException | StackOverflowError e) {
            findings.failed(tables, e);
        } finally {
            finished = true;
        }
        return exploration();
    }

    private void search(WorkerPool pool) {
        begin(Progress.Phase.INITIAL_STATES);
        initialize(pool);
        begin(Progress.Phase.SEARCH);
        save();
        expandLevels(pool);
        save();
    }

    private Exploration exploration() {
        var searchResults =
                new Exploration.Found(
                        findings,
                        reduction.paths(Paths.lookupInLog(log), initial),
                        Order.BREADTH_FIRST);
        var extent =
                new Exploration.Extent(
                        census(),
                        limits.reached(),
                        reduction.completeLevels(depth),
                        List.copyOf(totals));
        return new Exploration(tables, context.monitor(), searchResults, totals(), extent);
    }

    private WorkerTotals totals() {
        return new WorkerTotals(tables, context.monitor(), workers);
    }

    @Override
    public SymmetryUse symmetry() {
        return reduction.use();
    }

    @Override
    public boolean needsTables() {
        return direct.hasFailed();
    }

    @Override
    public void close() {
        log.close();
        saver.ifPresent(CheckpointSaver::close);
    }

    private void begin(Progress.Phase next) {
        phase = next;
        context.listener().on(new Progress.Began(next));
    }

    private void expandLevels(WorkerPool pool) {
        while (queued() > 0) {
            if (!level.hasStarted()) {
                totals.add(distinct());
            }
            snapshot();
            if (!level.hasStarted() && (limits.stopBefore(depth) || findings.shouldStop())) {
                return;
            }
            if (reduction.shouldRestart(distinct())) {
                return;
            }
            if (!finishLevel(pool)) {
                return;
            }
            limits.clear();
            advanceLevel();
            if (checkpointDue()) {
                save();
            }
        }
    }

    /// Expands the rest of the level. Returns false if a limit or a model error stops it.
    private boolean finishLevel(WorkerPool pool) {
        while (!level.exhausted()) {
            allowBitsIfUseful();
            if (direct.isDue(distinct())) {
                pool.run(this::chooseDirectSlots, this::tick);
            }
            layout = expand(pool);
            pool.run(this::verify, this::tick);
            if (direct.hasFailed()) {
                limits.reach(Limit.CANCELLED);
                return false;
            }
            if (!level.exhausted()) {
                if (limits.reached().isPresent() || findings.failure().isPresent()) {
                    return false;
                }
                save();
            }
        }
        return true;
    }

    private void advanceLevel() {
        level = level.nextLevel();
        depth += queued() > 0 ? 1 : 0;
    }

    private boolean checkpointDue() {
        return saver.isPresent() && saver.get().isDue();
    }

    private void save() {
        if (findings.failure().isEmpty()) {
            saver.ifPresent(it -> it.save(log, level.level(), depth, counts()));
        }
    }

    private void verify() {
        tables.verify();
        reduction.verify();
        direct.verify();
    }

    private void allowBitsIfUseful() {
        if (mayUseBits
                && workers.getFirst().supportsBits()
                && Stream.of(tables.channels()).mapToInt(Channel::size).sum()
                        >= tables.optimizations().threshold(MANY_CONTENTS, 4)
                && context.monitor().supportsBits()) {
            mayUseBits = false;
            workers.forEach(Worker::allowBits);
        }
    }

    private void chooseDirectSlots() {
        direct.decide(distinct())
                .ifPresent(slots -> workers.forEach(it -> it.evaluateDirectly(slots, direct)));
    }

    private PackedLayout expand(WorkerPool pool) {
        var from = level;
        var startLayout = layout;
        int workersNeeded = Math.min(workers.size(), level.chunks());
        int capacity =
                Math.clamp(
                        queued() / CHUNKS_PER_WORKER / workers.size(), MIN_CHUNK, Chunk.CAPACITY);
        var tasks =
                workers.stream()
                        .limit(workersNeeded)
                        .map(worker ->
                                pool.start(() ->
                                        worker.expand(
                                                from::take,
                                                new Frontier.Writer(log, startLayout, capacity),
                                                this::shouldContinue)))
                        .toList();
        return pool.awaitAll(tasks, this::tick).stream().reduce(layout, PackedLayout::or);
    }

    /// Adds the initial states, or restores the states of a checkpoint.
    private void initialize(WorkerPool pool) {
        var savedManifest = saver.flatMap(CheckpointSaver::saved);
        if (savedManifest.isPresent()) {
            restoreCheckpoint(saver.orElseThrow(), savedManifest.get(), pool);
        } else {
            layout = pool.call(this::addInitialStates, this::tick);
            advanceLevel();
        }
    }

    private void restoreCheckpoint(
            CheckpointSaver checkpointSaver, Manifest savedManifest, WorkerPool pool) {
        Consumer<Chunk> reader = checkpointSaver.needsRecheck() ? _ -> {} : this::markVisited;
        initial.addAll(pool.call(() -> checkpointSaver.restore(log, reader), this::tick));
        if (checkpointSaver.needsRecheck()) {
            new CheckpointRecheck(context, reduction, visited, log)
                    .run(savedManifest, initial, pool, this::withinLimits, this::tick);
        }
        var counts = savedManifest.counts();
        initialDistinct = counts.initialDistinct();
        nanosBefore = counts.nanos();
        findings.restore(counts.found());
        workers.getFirst().restore(counts);
        workers.forEach(Worker::assumeUncheckedParents);
        level = new Frontier(log, savedManifest.position().level());
        depth = savedManifest.position().depth();
    }

    private void markVisited(Chunk chunk) {
        var state = new int[tables.width()];
        for (int i = 0; i < chunk.size(); i++) {
            chunk.get(i, state, tables.slots());
            var _ = visited.add(reduction.key(state, tables));
        }
        layout = layout.or(chunk.layout());
    }

    /// Returns true unless a search limit has been reached. The limit on the number of states
    /// is ignored here, because it would select an arbitrary subset of the initial states.
    /// Another thread updates the limits in [#tick].
    private boolean mayAddInitialStates() {
        return limits.reached().filter(limit -> limit != Limit.STATES).isEmpty();
    }

    private PackedLayout addInitialStates() {
        initial.addAll(tables.initial(this::mayAddInitialStates));
        reduction.begin(initial);
        var initialStateFilter =
                new InitialStateFilter(
                        tables, context.monitor(), findings, workers.getFirst().counts());
        var writer = new Frontier.Writer(log, layout);
        for (int i = 0; i < initial.size(); i++) {
            if (!mayAddInitialStates()) {
                throw new LimitReachedException();
            }
            var state = reduction.representative(initial.get(i));
            long fingerprint = reduction.key(state, tables);
            if (visited.add(fingerprint) && initialStateFilter.admits(state, i)) {
                initialDistinct++;
                long number = writer.add(fingerprint, 0, state, tables.slots());
                writer.initial(i);
                initialStateFilter.check(state, number);
            }
        }
        initialStateFilter.require(initialDistinct);
        return writer.close();
    }

    /// Returns true if a worker should expand another batch of states, and false if it must
    /// pause or stop.
    private boolean shouldContinue() {
        return withinLimits()
                && !checkpointDue()
                && findings.failure().isEmpty()
                && !direct.isDue(distinct())
                && !direct.hasFailed();
    }

    private boolean withinLimits() {
        context.control().proceed();
        limits.check();
        return !finished && limits.reached().isEmpty();
    }

    /// Checks the limits and reports progress, about ten times per second while the workers
    /// run.
    private void tick() {
        limits.check();
        limits.poll();
        snapshot();
    }

    private void snapshot() {
        var census = census();
        context.listener().on(new Progress.Snapshot(phase, census, census.footprint().memory()));
    }

    private long distinct() {
        return initialDistinct + sum(Worker::distinct);
    }

    /// Returns the number of states found but not yet expanded.
    private long queued() {
        return distinct() - sum(Worker::expanded);
    }

    private Census census() {
        return new Census(
                distinct(),
                initial.size() + sum(Worker::generated),
                depth,
                Math.max(0, queued()),
                tables.cells()
                        + totals().direct().stream().mapToLong(ActionCounts::evaluations).sum(),
                Duration.ofNanos(nanos()),
                context.plan().storage().identity(),
                footprint());
    }

    private long sum(ToLongFunction<Worker> count) {
        return workers.stream().mapToLong(count).sum();
    }

    private long nanos() {
        return nanosBefore + System.nanoTime() - startNanos;
    }

    private Counts counts() {
        return new SavedCounts(tables, workers).of(initialDistinct, nanos(), totals(), findings);
    }

    private Footprint footprint() {
        return new Footprint(
                visited.bytes(),
                reduction.bytes(),
                log.memoryBytes(),
                MemoryLimit.heap(),
                log.diskBytes());
    }
}
