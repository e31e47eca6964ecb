package dev.ironwright.explorer.internal.algorithm;

import dev.ironwright.explorer.Census;
import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.SearchShortcut;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.search.MemoryLimit;
import dev.ironwright.explorer.search.SearchContext;
import dev.ironwright.explorer.search.SearchFindings;
import dev.ironwright.explorer.search.WorkerPool;
import dev.ironwright.explorer.symbolic.BoundedSymbolicBfs;
import dev.ironwright.explorer.symbolic.HostOrderSelector;
import dev.ironwright.explorer.symbolic.SymbolicEngine;
import dev.ironwright.explorer.symbolic.SymbolicRun;
import dev.ironwright.explorer.tables.LimitReachedException;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.model.Mistake;

import java.math.BigInteger;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;

/// Symbolic search, which saturates where the model and the plan allow it.
///
/// If saturation becomes expensive and a trial finds a better order of the hosts, the search
/// starts over with that. Saturation does not find states by shortest paths, so a
/// [BoundedSymbolicBfs] gets a small share of the work, and more once a violation is known.
final class SymbolicSearch implements SearchAlgorithm {
    /// The work of one saturation at which other orders of the hosts are tried.
    private static final int REORDERING_WORK_THRESHOLD = 1 << 22;

    /// The work at which the first [BoundedSymbolicBfs] runs. Later ones follow at each fourfold.
    private static final int WORK_BEFORE_FIRST_PROBE = 1 << 22;

    /// The least work that the search for a shortest counterexample may take.
    private static final long MIN_SHORTENING_WORK_BUDGET = 1L << 27;

    /// The largest supported number of hosts, since all their channels are created up front.
    static final int MAX_HOSTS = 200;

    /// The work between two polls in the units of [SearchAllowance], which are four times as large.
    private static final int ALLOWANCE_PER_POLL = SymbolicEngine.WORK_PER_POLL / 4;

    private final SearchContext context;
    private final Tables transitionTables;
    private final SearchLimits limits;
    private final WorkerPool pool;
    private final HostOrderSelector hostOrders;
    private final BoundedSymbolicBfs levelSearch;
    private final long startNanos = System.nanoTime();
    private final Map<String, Trace> goalTraces = new LinkedHashMap<>();
    private final ToLongFunction<BigInteger> maxWork;
    private long work;

    /// The most states so far, which a restart with another order does not lower.
    private BigInteger coveredStates = BigInteger.ZERO;

    private SymbolicEngine engine;
    private volatile SymbolicRun currentRun;
    private boolean mayReorderHosts = true;
    private long workAtNextProbe = WORK_BEFORE_FIRST_PROBE;
    private Progress.Phase phase = Progress.Phase.INITIAL_STATES;
    private volatile boolean isFinished;

    /// @param maxWork returns the work that a number of states justifies; see [SearchAllowance]
    SymbolicSearch(SearchContext context, ToLongFunction<BigInteger> maxWork) {
        this.maxWork = maxWork;
        this.context = context;
        transitionTables = context.transitionTables();
        if (transitionTables.hosts() > MAX_HOSTS) {
            throw Mistake.malformed(
                    transitionTables.instance().model().type(),
                    "symbolic search supports at most %s hosts, but the model has %s"
                            .formatted(MAX_HOSTS, transitionTables.hosts()),
                    "Lower the number of hosts, or use --search breadth-first.");
        }
        var unsupported = SearchShortcut.SYMBOLIC.firstUnsupportedIn(transitionTables.instance());
        if (unsupported.isPresent()) {
            throw Mistake.malformed(
                    transitionTables.instance().model().type(),
                    "symbolic search does not support " + unsupported.get().description(),
                    "Use --search breadth-first.");
        }
        limits = new SearchLimits(context, this::distinctStateCount, () -> 0);
        pool = new WorkerPool(transitionTables, context.plan(), () -> {});
        hostOrders = new HostOrderSelector(context, pool, this::throwIfLimitReached);
        levelSearch = new BoundedSymbolicBfs(context, pool, this::throwIfLimitReached);
        engine =
                new SymbolicEngine(
                        context,
                        HostOrderSelector.declaredOrder(transitionTables),
                        pool,
                        this::checkLimitsAndProbe);
        currentRun = new SymbolicRun(engine, engine.canSaturate(), Set.of());
    }

    @Override
    public SearchResult run() {
        runRecordingFailure(this::explore);
        boolean hasHungStep =
                currentRun.findings().modelFailure().stream()
                        .anyMatch(it -> it.modelError().kind() == Mistake.Kind.STEP_HANGS);
        if (currentRun.usesSaturation()
                && currentRun.findings().hasViolationOrFailure()
                && !hasHungStep
                && limits.reachedLimit().isEmpty()) {
            runRecordingFailure(this::shortenCounterexample);
        }
        return buildSearchResult();
    }

    private void runRecordingFailure(Runnable task) {
        try {
            limits.enforceDuring(task);
        } catch (LimitReachedException _) {
            // The limit or finding is already recorded and appears in the verdict.
        } catch (OutOfMemoryError e) {
            if (phase == Progress.Phase.SEARCH
                    && currentRun.usesSaturation()
                    && transitionTables.stray(e).isPresent()) {
                // Saturation runs model code beyond violations, where other searches have ended.
                runRecordingFailure(this::shortenCounterexample);
            }
            limits.markReached(Verdict.Limit.MEMORY);
        } catch (RuntimeException | StackOverflowError e) {
            currentRun.findings().recordFailure(transitionTables, e);
        }
    }

    private void enterPhase(Progress.Phase nextPhase) {
        phase = nextPhase;
        context.listener().on(new Progress.Began(phase));
    }

    private void explore() {
        enterPhase(Progress.Phase.INITIAL_STATES);
        pool.runAndWait(this::addInitialStates, this::reportProgress);
        enterPhase(Progress.Phase.SEARCH);
        while (hasWorkLeft()
                && !limits.shouldStopBeforeLevel(currentRun.progress().searchDepth())) {
            pool.runAndWait(this::expandFrontier, this::reportProgress);
            reportProgress();
        }
    }

    private void shortenCounterexample() {
        enterPhase(Progress.Phase.TRACE);
        long workBudget = Math.max(MIN_SHORTENING_WORK_BUDGET, engine.workUnits());
        pool.runAndWait(
                () -> levelSearch.findCounterexample(workBudget).ifPresent(this::replaceRun),
                this::reportProgress);
    }

    private void replaceRun(SymbolicRun nextRun) {
        goalTraces.putAll(buildSearchResult().goalTraces());
        currentRun = nextRun;
    }

    private boolean hasWorkLeft() {
        return currentRun.hasFrontier() && !currentRun.findings().hasViolationOrFailure();
    }

    private void addInitialStates() {
        currentRun.start(transitionTables.initial(this::isWithinLimits));
    }

    private void expandFrontier() {
        currentRun.runRound();
        transitionTables.verify();
        int reorderingThreshold =
                transitionTables.optimizations().threshold(REORDERING_WORK_THRESHOLD, 64);
        if (mayReorderHosts
                && currentRun.saturationWork() > reorderingThreshold
                && hasWorkLeft()
                && engine.firstError().isEmpty()) {
            mayReorderHosts = false;
            hostOrders
                    .findCheaperOrder(currentRun.maxValueDepth())
                    .ifPresent(this::restartWithHostOrder);
        }
        if (!currentRun.hasFrontier() && !currentRun.findings().hasViolationOrFailure()) {
            hostOrders
                    .firstError()
                    .or(levelSearch::firstError)
                    .ifPresent(it ->
                            currentRun
                                    .findings()
                                    .recordFailure(new SearchFindings.ModelFailure(it, -1, -1)));
        }
    }

    private void restartWithHostOrder(List<Integer> hostOrder) {
        var reachedGoals = Set.copyOf(buildSearchResult().goalTraces().keySet());
        engine = new SymbolicEngine(context, hostOrder, pool, this::checkLimitsAndProbe);
        replaceRun(new SymbolicRun(engine, true, reachedGoals));
        addInitialStates();
    }

    private SearchResult buildSearchResult() {
        var searchOrder = currentRun.usesSaturation() ? Order.SYMBOLIC : Order.BREADTH_FIRST;
        var searchResults =
                new SearchResult.FindingsWithPaths(
                        currentRun.findings(), currentRun.pathsToFindings(), searchOrder);
        var exploredExtent =
                new SearchResult.ExploredExtent(
                        searchStatistics(),
                        limits.reachedLimit(),
                        Math.max(currentRun.progress().searchDepth(), levelSearch.searchedDepth()),
                        List.of());
        return new SearchResult(
                        transitionTables,
                        context.claimMonitor(),
                        searchResults,
                        currentRun.totals(),
                        exploredExtent)
                .mergedWithEarlier(goalTraces, 0);
    }

    /// Throws if a search limit has been reached, and periodically runs a short breadth-first
    /// search. The breadth-first search finds short counterexamples early, which the
    /// saturation algorithm can take arbitrarily long to find.
    private void checkLimitsAndProbe() {
        throwIfLimitReached();
        if (engine.workUnits() >= workAtNextProbe
                && currentRun.usesSaturation()
                && !currentRun.findings().hasViolationOrFailure()) {
            workAtNextProbe *= 4;
            var runWithFinding =
                    levelSearch.findCounterexample(
                            WORK_BEFORE_FIRST_PROBE / 2 + engine.workUnits() / 16);
            if (runWithFinding.isPresent()) {
                replaceRun(runWithFinding.get());
                throw new LimitReachedException();
            }
        }
    }

    private void throwIfLimitReached() {
        work += ALLOWANCE_PER_POLL;
        coveredStates = coveredStates.max(currentRun.progress().stateCount());
        if (phase == Progress.Phase.SEARCH && work > maxWork.applyAsLong(coveredStates)) {
            limits.markReached(Verdict.Limit.CANCELLED);
        }
        if (!isWithinLimits()) {
            throw new LimitReachedException();
        }
    }

    private boolean isWithinLimits() {
        context.control().proceed();
        limits.checkLimits();
        return !isFinished && limits.reachedLimit().isEmpty();
    }

    private void reportProgress() {
        limits.poll();
        var statistics = searchStatistics();
        context.listener()
                .on(new Progress.Snapshot(phase, statistics, statistics.footprint().memory()));
    }

    /// Returns the number of distinct states, capped below `Long.MAX_VALUE` because that value
    /// means "no state limit".
    private long distinctStateCount() {
        return Math.min(searchStatistics().distinct(), Long.MAX_VALUE - 1);
    }

    private Census searchStatistics() {
        var observedRun = currentRun;
        var stateSpaceSize = observedRun.progress();
        return Census.of(
                new Census.Symbolic(
                        Order.SYMBOLIC,
                        stateSpaceSize.stateCount(),
                        stateSpaceSize.nodeCount(),
                        !observedRun.usesSaturation()),
                stateSpaceSize.searchDepth(),
                transitionTables.cells(),
                Duration.ofNanos(System.nanoTime() - startNanos),
                MemoryLimit.usedHeapBytes());
    }

    @Override
    public void close() {
        isFinished = true;
        pool.close();
    }
}
