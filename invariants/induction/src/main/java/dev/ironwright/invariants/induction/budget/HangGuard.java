package dev.ironwright.invariants.induction.budget;

import dev.ironwright.explorer.steps.Watchdog;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;

import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;

/// Runs an induction check within its time budget and under a [Watchdog]. Induction runs actions
/// on unreachable states, where they may loop forever.
public final class HangGuard {

    private static final ScopedValue<Watchdog> WATCHDOG = ScopedValue.newInstance();
    private static final ScopedValue<TimeBudget> BUDGET = ScopedValue.newInstance();

    /// The number of polls for which a task may run past its deadline before it is abandoned.
    private static final int GRACE_POLLS = 5;

    private final Watchdog watchdog = new Watchdog();
    private final Duration callTimeout;
    private final TimeBudget budget;
    private int pollsPastDeadline;

    private HangGuard(Duration callTimeout, TimeBudget budget) {
        this.callTimeout = callTimeout;
        this.budget = budget;
    }

    /// Runs a task on a separate thread, and waits until it ends or the budget is exhausted.
    ///
    /// A task that misses the deadline is abandoned, and ends at its next call into model code.
    ///
    /// @param callTimeout the timeout for each call of [#invoke]
    /// @throws MistakeException if a call exceeds that timeout
    public static void runWithWatchdog(Duration callTimeout, TimeBudget budget, Runnable task) {
        var guard = new HangGuard(callTimeout, budget);
        var scope = ScopedValue.where(WATCHDOG, guard.watchdog).where(BUDGET, budget);
        var future = Watchdog.start("induction", Executors.callable(() -> scope.run(task)));
        try {
            if (guard.awaitUninterruptibly(future)) {
                var _ = Watchdog.resultOf(future);
            }
        } catch (TimeOver _) {
            // The task has recorded its results so far.
        }
    }

    /// Returns true when the task ends, or false if it is abandoned.
    private boolean awaitUninterruptibly(Future<?> task) {
        try {
            return Watchdog.await(task, this::keepWaiting);
        } catch (InterruptedException _) {
            try {
                return awaitUninterruptibly(task);
            } finally {
                Thread.currentThread().interrupt();
            }
        }
    }

    private boolean keepWaiting() {
        var site = watchdog.hangingSite(callTimeout);
        if (site.isPresent()) {
            throw hangError(site.get()).asException();
        }
        pollsPastDeadline += budget.isOver() ? 1 : 0;
        return pollsPastDeadline < GRACE_POLLS;
    }

    /// Runs a task with a part of the budget. Returns false if that part ran out first.
    public static boolean within(TimeBudget partialBudget, Runnable work) {
        try {
            ScopedValue.where(BUDGET, partialBudget).run(work);
            return true;
        } catch (TimeOver _) {
            checkDeadline();
            return false;
        }
    }

    /// Aborts the current task if its budget is exhausted.
    public static void checkDeadline() {
        if (isOver()) {
            throw new TimeOver();
        }
    }

    /// Returns true if the budget of the current task is exhausted.
    public static boolean isOver() {
        return BUDGET.isBound() && BUDGET.get().isOver();
    }

    /// Runs model code, under the watchdog if the current thread has one.
    public static <T> T invoke(Supplier<Mistake.Site> site, Supplier<T> code) {
        if (!WATCHDOG.isBound()) {
            return code.get();
        }
        checkDeadline();
        return WATCHDOG.get().run(site, code);
    }

    private Mistake hangError(Mistake.Site site) {
        return new Mistake(
                Mistake.Kind.STEP_HANGS,
                site,
                "model code did not return within %d s in a type-correct state"
                        .formatted(callTimeout.toSeconds()),
                "Look for a loop that does not terminate in an"
                        + " unreachable state. Return skip(\"…\") in that"
                        + " state, or exclude it from the field domains.");
    }
}
