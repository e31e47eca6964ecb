package dev.ironwright.operations.check;

import com.google.common.base.Stopwatch;
import com.google.common.base.Throwables;
import com.google.common.base.Ticker;
import com.google.common.collect.Comparators;
import com.google.common.util.concurrent.Uninterruptibles;

import dev.ironwright.explorer.Census;
import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.WalkPlan;
import dev.ironwright.explorer.WalkReport;
import dev.ironwright.explorer.internal.simulation.RandomSearch;
import dev.ironwright.explorer.search.MemoryLimit;
import dev.ironwright.explorer.steps.Watchdog;
import dev.ironwright.invariants.internal.random.RandomSearches;
import dev.ironwright.invariants.liveness.RandomSearchRun;
import dev.ironwright.invariants.liveness.StallReport;
import dev.ironwright.invariants.liveness.StallSearch;
import dev.ironwright.protocols.model.Mistake;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Runs a random search during an exhaustive one, whose progress events pause and resume it. The
/// two share no tables, so the exhaustive search keeps its counts.
final class BackgroundRandomSearch implements Progress.Listener, AutoCloseable {

    /// After a random finding, the exhaustive search has this long to find a shortest one.
    private static final Duration GRACE = Duration.ofSeconds(2);

    // The limits of the search for stalls after a complete check.
    private static final long FINAL_STEPS = 30_000;
    private static final Duration FINAL_TIME = Duration.ofSeconds(5);

    private final RandomSearch search;
    private final StallSearch stalls;
    private final long seed;
    private final Duration minAllowance;
    private final RandomSearchShare share;
    private final Predicate<Verdict> isWanted;
    private final MemoryLimit memory;
    private final Control mainControl;
    private final Control control = new Control();
    private final Stopwatch elapsed;
    private final Stopwatch used;
    private final Stopwatch sinceFinding;
    private @Nullable Future<WalkReport> task;

    /// @param isWanted selects the findings that end the exhaustive search
    /// @param mainControl stops the exhaustive search
    BackgroundRandomSearch(
            ModelCheck check, Predicate<Verdict> isWanted, Control mainControl, Ticker ticker) {
        this.isWanted = isWanted;
        this.mainControl = mainControl;
        var plan = check.searchPlan();
        var walks = RandomSearches.of(check.instance(), check.startingTrace());
        stalls = new StallSearch(check.instance(), check.suspicionListener());
        search = check.checksLiveness() ? stalls.addTo(walks) : walks;
        seed = check.seed();
        // Liveness is usually checked after a trace because its end may be a stall.
        minAllowance =
                check.checksLiveness() && check.startingTrace().isPresent()
                        ? FINAL_TIME
                        : Duration.ZERO;
        share =
                new RandomSearchShare(
                        plan.withWorkers(Math.min(plan.workers(), Plan.DEFAULT.workers())),
                        plan.symmetry() == Plan.Symmetry.AUTO
                                && !check.instance().setup().symmetries().isEmpty());
        memory = new MemoryLimit(plan.storage().memory());
        elapsed = Stopwatch.createStarted(ticker);
        used = Stopwatch.createUnstarted(ticker);
        sinceFinding = Stopwatch.createUnstarted(ticker);
    }

    @Override
    public void on(Progress progress) {
        if (progress instanceof Progress.Ended) {
            close();
        } else if (progress instanceof Progress.Snapshot snapshot
                && snapshot.phase() == Progress.Phase.SEARCH
                && share.isAllowed()) {
            update(snapshot.census());
        } else {
            setWalking(false);
        }
    }

    private void update(Census census) {
        setRunning(elapsed, !mainControl.paused());
        if (finding().isPresent()) {
            setRunning(sinceFinding, true);
            if (sinceFinding.elapsed().compareTo(GRACE) >= 0) {
                mainControl.stop();
            }
            return;
        }
        var allowance = Comparators.max(minAllowance, share.allowance(elapsed.elapsed(), census));
        if (allowance.isPositive() && !control.stopped() && isShortOfMemory(census)) {
            close();
        }
        setWalking(!mainControl.paused() && used.elapsed().compareTo(allowance) < 0);
    }

    /// The random search must not take memory that the exhaustive search needs to finish.
    private boolean isShortOfMemory(Census census) {
        return memory.isNearlyExceeded(census.footprint().set());
    }

    private void setWalking(boolean walks) {
        setRunning(used, walks);
        if (!walks) {
            control.pause();
            return;
        }
        control.resume();
        if (task == null && !control.stopped()) {
            var options = new RandomSearch.Options(seed, Long.MAX_VALUE, WalkPlan.Choice.GUIDED);
            var plan = share.plan().withWorkers(share.threads());
            task = startTask(() -> search.run(options, plan, control, _ -> {}));
        }
    }

    /// Reports a crash as an uncaught exception. The exhaustive search continues, because its
    /// verdict does not depend on the random one.
    static Future<WalkReport> startTask(Supplier<WalkReport> walks) {
        return Watchdog.startDaemon(
                "random-search",
                () -> {
                    try {
                        return walks.get();
                    } catch (RuntimeException | Error e) {
                        var thread = Thread.currentThread();
                        var message =
                                "the random search failed, and the check continues without it: "
                                        + e;
                        thread.getUncaughtExceptionHandler()
                                .uncaughtException(thread, new IllegalStateException(message, e));
                        throw e;
                    }
                });
    }

    private static void setRunning(Stopwatch stopwatch, boolean runs) {
        if (runs && !stopwatch.isRunning()) {
            stopwatch.start();
        } else if (!runs && stopwatch.isRunning()) {
            stopwatch.stop();
        }
    }

    /// Returns the report of the random search, if it has found a counterexample or an error.
    Optional<WalkReport> finding() {
        return Optional.ofNullable(task)
                .filter(it -> it.state() == Future.State.SUCCESS)
                .map(Future::resultNow)
                .filter(it -> isFinding(it.verdict()) && isWanted.test(it.verdict()));
    }

    /// Looks briefly for stalls that need more views than the bounds allow, after a complete search
    /// has left a liveness claim undecided.
    void searchBeyondBounds(Duration timeSpent) {
        if (share.isAllowed() && !mainControl.stopped() && failure().isEmpty()) {
            var options = new RandomSearch.Options(seed, FINAL_STEPS, WalkPlan.Choice.GUIDED);
            var plan = share.plan().withTimeSpent(timeSpent);
            var shortPlan = plan.withMaxTime(Comparators.min(FINAL_TIME, plan.maxTime()));
            task = startTask(() -> search.run(options, shortPlan, mainControl, _ -> {}));
            try {
                var _ = Uninterruptibles.getUninterruptibly(task);
            } catch (ExecutionException _) {
                // The task has reported its crash.
            }
        }
    }

    /// Returns the seed and any crash, if the search has started.
    Optional<RandomSearchRun> summary() {
        return Optional.ofNullable(task).map(_ -> new RandomSearchRun(seed, failure()));
    }

    private Optional<String> failure() {
        return Optional.ofNullable(task)
                .filter(it -> it.state() == Future.State.FAILED)
                .map(it -> Throwables.getRootCause(it.exceptionNow()).toString());
    }

    StallReport stalls(Verdict verdict) {
        return stalls.report(verdict);
    }

    @Override
    public void close() {
        control.stop();
    }

    /// Random draws can miss initial states that the exhaustive search has found.
    private static boolean isFinding(Verdict verdict) {
        return verdict instanceof Verdict.Failed failed
                ? failed.mistake().kind() != Mistake.Kind.NO_INITIAL_STATE
                : !(verdict instanceof Verdict.HoldsWithin);
    }
}
