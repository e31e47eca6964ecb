package dev.ironwright.explorer.internal.algorithm;

import dev.ironwright.explorer.Census;
import dev.ironwright.explorer.CheckpointException;
import dev.ironwright.explorer.Footprint;
import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.SymmetryUse;
import dev.ironwright.explorer.Verdict.Limit;
import dev.ironwright.explorer.checkpoint.Manifest;
import dev.ironwright.explorer.checkpoint.Manifest.SearchCounts;
import dev.ironwright.explorer.direct.ActionOutcomeCounters;
import dev.ironwright.explorer.direct.SlotInterningPolicy;
import dev.ironwright.explorer.internal.trace.PathBuilder;
import dev.ironwright.explorer.search.Frontier;
import dev.ironwright.explorer.search.InitialStateFilter;
import dev.ironwright.explorer.search.MemoryLimit;
import dev.ironwright.explorer.search.SearchContext;
import dev.ironwright.explorer.search.SearchFindings;
import dev.ironwright.explorer.search.SearchWorker;
import dev.ironwright.explorer.search.WorkerPool;
import dev.ironwright.explorer.search.WorkerTotals;
import dev.ironwright.explorer.store.ChunkLog;
import dev.ironwright.explorer.store.DiskException;
import dev.ironwright.explorer.store.FingerprintSet;
import dev.ironwright.explorer.store.PackedLayout;
import dev.ironwright.explorer.store.StateChunk;
import dev.ironwright.explorer.tables.LimitReachedException;
import dev.ironwright.explorer.tables.Tables;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/// Parallel breadth-first search, which finds shortest counterexamples.
///
/// Each level is completed before its violations are reported, so the result does not depend on
/// the number of workers or on their scheduling.
final class BreadthFirstSearch implements SearchAlgorithm {

    /// Narrow levels are split into small chunks, so that all workers finish at about the
    /// same time.
    private static final int CHUNKS_PER_WORKER = 8;

    private static final int MIN_STATES_PER_CHUNK = 64;

    private final Tables transitionTables;
    private final SearchContext context;
    private final FingerprintSet visitedStates;
    private final Optional<CheckpointSaver> checkpointSaver;
    private final ChunkLog stateLog;
    private final SearchLimits limits;
    private final StateReduction reduction;
    private final SlotInterningPolicy interningPolicy;
    private final SuccessorPathSelector pathSelector;
    private final SearchFindings findings;
    private final List<SearchWorker> workers;
    private final List<int[]> initialStates = new ArrayList<>();
    private final long startNanos = System.nanoTime();
    private long nanosBeforeResume;
    private Frontier frontier;
    private PackedLayout stateLayout = new PackedLayout(new int[0]);
    private long distinctInitialStates;
    private Progress.Phase phase = Progress.Phase.INITIAL_STATES;
    private int depth;

    /// The cumulative number of states at each level.
    private final List<Long> cumulativeStateCounts = new ArrayList<>();

    private BooleanSupplier shouldExpandLevel = () -> true;
    private volatile boolean isFinished;

    /// @throws CheckpointException if the checkpoint cannot be created or resumed
    BreadthFirstSearch(SearchContext context) {
        this(context, StateReduction.of(context));
    }

    BreadthFirstSearch(SearchContext context, StateReduction reduction) {
        transitionTables = context.transitionTables();
        this.context = context;
        visitedStates = new FingerprintSet(context.plan().storage().memory());
        var plan = context.plan();
        var checkpointOptions = plan.storage().checkpoints();
        checkpointSaver =
                checkpointOptions.map(it -> new CheckpointSaver(it, transitionTables, plan));
        stateLog =
                checkpointSaver
                        .map(CheckpointSaver::openStateLog)
                        .orElseGet(() -> ChunkLog.createTemporary(plan.storage().room()));
        frontier = new Frontier(stateLog, 0, 0);
        limits =
                new SearchLimits(
                        context,
                        this::distinctStateCount,
                        () -> visitedStates.memoryBytes() + stateLog.ramBackedFileBytes());
        this.reduction = reduction;
        findings = context.newFindings();
        var monitor = context.claimMonitor();
        workers =
                IntStream.range(0, plan.workers())
                        .mapToObj(_ ->
                                reduction.newWorker(
                                        monitor, visitedStates, findings, plan.deadlock()))
                        .toList();
        pathSelector = new SuccessorPathSelector(context, reduction, workers);
        interningPolicy = pathSelector.interningPolicy();
    }

    /// Like [#run], but stops before a level if a test of the statistics so far is false.
    SearchResult runWhile(Predicate<Census> test) {
        shouldExpandLevel = () -> test.test(searchStatistics());
        return run();
    }

    @Override
    public SearchResult run() {
        try (var pool = new WorkerPool(transitionTables, context.plan(), visitedStates::close)) {
            if (checkpointSaver.isPresent()) {
                // A checkpoint requires that every chunk is expanded completely.
                search(pool);
            } else {
                limits.enforceDuring(() -> search(pool));
            }
        } catch (LimitReachedException _) {
            // The limit is already recorded and appears in the verdict.
        } catch (OutOfMemoryError _) {
            limits.markReached(Limit.MEMORY);
        } catch (DiskException _) {
            limits.markReached(Limit.DISK);
        } catch (CheckpointException e) {
            throw e;
        } catch (RuntimeException | StackOverflowError e) {
            findings.recordFailure(transitionTables, e);
        } finally {
            isFinished = true;
        }
        return buildSearchResult();
    }

    private void search(WorkerPool pool) {
        enterPhase(Progress.Phase.INITIAL_STATES);
        initializeFrontier(pool);
        enterPhase(Progress.Phase.SEARCH);
        saveCheckpoint();
        expandLevels(pool);
        if (checkpointSaver.isEmpty()) {
            pool.runAndWait(
                    () -> reduction.finishVerification(distinctStateCount(), pool), () -> {});
        }
        saveCheckpoint();
    }

    private SearchResult buildSearchResult() {
        var pathBuilder =
                reduction.newPathBuilder(PathBuilder.lookupInLog(stateLog), initialStates);
        var searchResults =
                new SearchResult.FindingsWithPaths(findings, pathBuilder, Order.BREADTH_FIRST);
        var exploredExtent =
                new SearchResult.ExploredExtent(
                        searchStatistics(),
                        limits.reachedLimit(),
                        reduction.completeLevelCount(depth),
                        List.copyOf(cumulativeStateCounts));
        return new SearchResult(
                transitionTables,
                context.claimMonitor(),
                searchResults,
                workerTotals(),
                exploredExtent);
    }

    boolean hasDirectSlots() {
        return interningPolicy.hasDirectSlots();
    }

    private WorkerTotals workerTotals() {
        return new WorkerTotals(transitionTables, context.claimMonitor(), workers);
    }

    @Override
    public SymmetryUse symmetryUse() {
        return reduction.symmetryUse();
    }

    @Override
    public boolean mustRerunWithInterning() {
        return interningPolicy.mayHaveMergedStates();
    }

    @Override
    public void close() {
        stateLog.close();
        checkpointSaver.ifPresent(CheckpointSaver::close);
    }

    private void enterPhase(Progress.Phase nextPhase) {
        phase = nextPhase;
        context.listener().on(new Progress.Began(nextPhase));
    }

    private void expandLevels(WorkerPool pool) {
        while (queuedStateCount() > 0) {
            if (!frontier.hasStarted()) {
                cumulativeStateCounts.add(distinctStateCount());
            }
            reportProgress();
            if (!frontier.hasStarted()
                    && (limits.shouldStopBeforeLevel(depth) && limits.mustStop(workers)
                            || findings.shouldStop())) {
                return;
            }
            if (!shouldExpandLevel.getAsBoolean()) {
                limits.markReached(Limit.CANCELLED);
                return;
            }
            if (reduction.shouldRestart(distinctStateCount()) || !finishLevel(pool)) {
                return;
            }
            limits.clearReachedLimit();
            advanceLevel();
            if (isCheckpointDue()) {
                saveCheckpoint();
            }
        }
    }

    /// Expands the remaining states at the current depth. Returns true if all were expanded,
    /// and false if a search limit or an error in the model stopped the search.
    private boolean finishLevel(WorkerPool pool) {
        while (!frontier.isExhausted()) {
            pathSelector.enableBitsetsIfUseful();
            if (pathSelector.isSlotChangeDue(distinctStateCount(), frontier.hasStarted())) {
                pool.runAndWait(
                        () -> pathSelector.changeDirectSlots(distinctStateCount(), depth),
                        this::pollLimitsAndProgress);
            }
            stateLayout = expandFrontier(pool);

            if (interningPolicy.mayHaveMergedStates()) {
                limits.markReached(Limit.CANCELLED);
                return false;
            }
            if (!frontier.isExhausted()) {
                if (findings.modelFailure().isPresent() || limits.mustStop(workers)) {
                    return false;
                }
                saveCheckpoint();
            }
        }
        return true;
    }

    private void advanceLevel() {
        frontier = frontier.nextLevel();
        depth += queuedStateCount() > 0 ? 1 : 0;
    }

    private boolean isCheckpointDue() {
        return checkpointSaver.isPresent() && checkpointSaver.get().isCheckpointDue();
    }

    private void saveCheckpoint() {
        if (findings.modelFailure().isEmpty()) {
            checkpointSaver.ifPresent(
                    it -> it.save(stateLog, frontier.chunkRange(), depth, checkpointCounts()));
        }
    }

    private void verifyStoredValues(WorkerPool pool) {
        transitionTables.verify();
        if (checkpointSaver.isEmpty()) {
            reduction.startVerification(distinctStateCount(), pool);
        }
        reduction.verifyAssumptions();
        interningPolicy.verifyValuesHashable();
    }

    private PackedLayout expandFrontier(WorkerPool pool) {
        var sourceFrontier = frontier;
        var startLayout = stateLayout;
        int workersNeeded = Math.min(workers.size(), frontier.remainingChunkCount());
        int chunkCapacity =
                Math.clamp(
                        queuedStateCount() / CHUNKS_PER_WORKER / workers.size(),
                        MIN_STATES_PER_CHUNK,
                        StateChunk.MAX_STATES);
        var unfinishedWorkers = new AtomicInteger(workersNeeded);
        Function<SearchWorker, PackedLayout> expansion =
                worker -> {
                    var writer = new Frontier.Writer(stateLog, startLayout, chunkCapacity);
                    var layout =
                            worker.expand(
                                    sourceFrontier::takeNextChunk, writer, this::shouldContinue);
                    // A separate task would put the threads to sleep once more in every level.
                    if (unfinishedWorkers.decrementAndGet() == 0) {
                        verifyStoredValues(pool);
                    }
                    return layout;
                };
        var activeWorkers = workers.subList(0, workersNeeded).stream();
        var tasks = activeWorkers.map(it -> pool.submit(() -> expansion.apply(it))).toList();
        return pool.awaitAll(tasks, this::pollLimitsAndProgress).stream()
                .reduce(stateLayout, PackedLayout::mergedWith);
    }

    /// Adds the initial states, or restores the states of a checkpoint.
    private void initializeFrontier(WorkerPool pool) {
        var savedManifest = checkpointSaver.flatMap(CheckpointSaver::savedManifest);
        if (savedManifest.isPresent()) {
            restoreCheckpoint(checkpointSaver.orElseThrow(), savedManifest.get(), pool);
        } else {
            stateLayout = pool.callAndWait(this::addInitialStates, this::pollLimitsAndProgress);
            advanceLevel();
        }
    }

    private void restoreCheckpoint(
            CheckpointSaver checkpointSource, Manifest savedManifest, WorkerPool pool) {
        Consumer<StateChunk> chunkConsumer =
                checkpointSource.needsRecheck() ? _ -> {} : this::markVisited;
        initialStates.addAll(
                pool.callAndWait(
                        () -> checkpointSource.restoreStates(stateLog, chunkConsumer),
                        this::pollLimitsAndProgress));
        var savedCounts = savedManifest.counts();
        if (checkpointSource.needsRecheck()) {
            var recheck = new CheckpointRecheck(context, reduction, visitedStates, stateLog);
            savedCounts =
                    recheck.run(
                            savedManifest,
                            initialStates,
                            pool,
                            this::isWithinLimits,
                            this::pollLimitsAndProgress);
        }
        distinctInitialStates = savedCounts.distinctInitialStates();
        nanosBeforeResume = savedCounts.elapsedNanos();
        findings.restore(savedCounts.encodedFindings(), claimIndex -> claimIndex);
        workers.getFirst().restoreCounters(savedCounts);
        workers.forEach(SearchWorker::assumeUncheckedParents);
        frontier = new Frontier(stateLog, savedManifest.searchPosition().currentLevel());
        depth = savedManifest.searchPosition().depth();
    }

    private void markVisited(StateChunk chunk) {
        var state = new int[transitionTables.width()];
        for (int i = 0; i < chunk.size(); i++) {
            chunk.unpackState(i, state, transitionTables.slots());
            var _ = visitedStates.add(reduction.visitedSetKey(state, transitionTables));
        }
        stateLayout = stateLayout.mergedWith(chunk.layout());
    }

    /// Returns true unless a search limit has been reached. The limit on the number of states
    /// is ignored here, because it would select an arbitrary subset of the initial states.
    /// Another thread updates the limits in [#pollLimitsAndProgress].
    private boolean mayAddInitialStates() {
        return limits.reachedLimit().filter(limit -> limit != Limit.STATES).isEmpty();
    }

    private PackedLayout addInitialStates() {
        initialStates.addAll(transitionTables.initial(this::mayAddInitialStates));
        reduction.validateInitialStates(initialStates);
        var initialStateFilter =
                new InitialStateFilter(
                        transitionTables,
                        context.claimMonitor(),
                        findings,
                        workers.getFirst().coverageCounters());
        var frontierWriter = new Frontier.Writer(stateLog, stateLayout);
        for (int i = 0; i < initialStates.size(); i++) {
            if (!mayAddInitialStates()) {
                throw new LimitReachedException();
            }
            var state = reduction.representativeState(initialStates.get(i));
            long fingerprint = reduction.visitedSetKey(state, transitionTables);
            if (visitedStates.add(fingerprint) && initialStateFilter.passesConstraints(state, i)) {
                distinctInitialStates++;
                long stateNumber =
                        frontierWriter.add(fingerprint, 0, state, transitionTables.slots());
                frontierWriter.markAsInitialState(i);
                initialStateFilter.checkInvariantsAndGoals(state, stateNumber);
            }
        }
        initialStateFilter.requireInitialStates(distinctInitialStates);
        return frontierWriter.finishAndGetLayout();
    }

    /// Returns true if a worker should expand another batch of states, and false if it must
    /// pause or stop.
    private boolean shouldContinue() {
        return isWithinLimits()
                && !isCheckpointDue()
                && findings.modelFailure().isEmpty()
                && !pathSelector.isSlotChangeDue(distinctStateCount(), true)
                && !interningPolicy.mayHaveMergedStates();
    }

    private boolean isWithinLimits() {
        context.control().proceed();
        limits.checkLimits();
        return !isFinished && limits.reachedLimit().isEmpty();
    }

    /// Checks the limits and reports progress, about ten times per second while the workers
    /// run.
    private void pollLimitsAndProgress() {
        limits.checkLimits();
        limits.poll();
        reportProgress();
    }

    private void reportProgress() {
        var statistics = searchStatistics();
        context.listener()
                .on(new Progress.Snapshot(phase, statistics, statistics.footprint().memory()));
    }

    private long distinctStateCount() {
        return distinctInitialStates + sumOverWorkers(SearchWorker::distinctStateCount);
    }

    /// Returns the number of states found but not yet expanded.
    private long queuedStateCount() {
        return distinctStateCount() - sumOverWorkers(SearchWorker::expandedStateCount);
    }

    private Census searchStatistics() {
        var uncachedCounters = workerTotals().uncachedActionCounters().stream();
        return new Census(
                distinctStateCount(),
                initialStates.size() + sumOverWorkers(SearchWorker::generatedStateCount),
                depth,
                Math.max(0, queuedStateCount()),
                transitionTables.cells()
                        + uncachedCounters.mapToLong(ActionOutcomeCounters::evaluationCount).sum(),
                Duration.ofNanos(elapsedNanos()),
                context.plan().storage().identity(),
                memoryFootprint(),
                Optional.empty());
    }

    private long sumOverWorkers(ToLongFunction<SearchWorker> workerCounter) {
        return workers.stream().mapToLong(workerCounter).sum();
    }

    private long elapsedNanos() {
        return nanosBeforeResume + System.nanoTime() - startNanos;
    }

    private SearchCounts checkpointCounts() {
        return new CheckpointCountCollector(transitionTables, workers)
                .collectCounts(distinctInitialStates, elapsedNanos(), workerTotals(), findings);
    }

    private Footprint memoryFootprint() {
        return new Footprint(
                visitedStates.memoryBytes(),
                reduction.heapBytes(),
                stateLog.memoryBytes(),
                MemoryLimit.usedHeapBytes(),
                stateLog.diskBytes());
    }
}
