package dev.ironwright.invariants.induction.budget;

import com.google.common.math.LongMath;

import dev.ironwright.explorer.Control;
import dev.ironwright.invariants.internal.advice.Advice;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/// Tracks the time and [Work] remaining for an induction check, or for one of its phases.
public final class TimeBudget {

    private static final Duration MIN_REMAINING_TIME = Duration.ofMillis(1);

    private final Control control;
    private final long startNanos;
    private final Duration maxElapsed;
    private final long maxWork;

    /// Shared with all sub-budgets. Only the thread of the task writes it.
    private final AtomicLong spentWork;

    /// Creates a budget that starts now.
    public TimeBudget(InductionLimits limits, Control control) {
        this(
                control,
                System.nanoTime(),
                limits.totalTimeLimit(),
                limits.maxWork(),
                new AtomicLong());
    }

    private TimeBudget(
            Control control,
            long startNanos,
            Duration maxElapsed,
            long maxWork,
            AtomicLong spentWork) {
        this.control = control;
        this.startNanos = startNanos;
        this.maxElapsed = maxElapsed;
        this.maxWork = maxWork;
        this.spentWork = spentWork;
    }

    /// Returns a budget that ends after some further work, and no later than this one.
    public TimeBudget subBudget(long work) {
        return new TimeBudget(
                control,
                startNanos,
                maxElapsed,
                Math.min(maxWork, LongMath.saturatedAdd(spentWork(), work)),
                spentWork);
    }

    /// Returns the work of the whole check so far.
    public long spentWork() {
        return spentWork.getOpaque();
    }

    void charge(long work) {
        spentWork.setOpaque(spentWork() + work);
    }

    public Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }

    /// Returns whether the work or the time has run out, or the check was cancelled.
    public boolean isExhausted() {
        return spentWork() >= maxWork || isTimedOutOrCancelled();
    }

    boolean isTimedOutOrCancelled() {
        return control.stopped() || !maxElapsed.minus(elapsed()).isPositive();
    }

    public Control control() {
        return control;
    }

    public boolean isCancelled() {
        return control.stopped();
    }

    /// Returns the remaining time, but at least a millisecond.
    public Duration remaining() {
        var remainingTime = maxElapsed.minus(elapsed());
        return remainingTime.compareTo(MIN_REMAINING_TIME) < 0 ? MIN_REMAINING_TIME : remainingTime;
    }

    /// Returns the reason to report for an undecided obligation.
    public String undecidedReason() {
        if (control.stopped()) {
            return "the check was interrupted";
        }
        return isTimedOutOrCancelled()
                ? "the time limit was reached. "
                        + Advice.INCREASE_TIME_LIMIT.text()
                        + ", or choose smaller bounds"
                : "the work limit was reached. Choose smaller bounds";
    }
}
