package dev.ironwright.invariants.induction.budget;

import dev.ironwright.explorer.Control;

import java.time.Duration;

/// Tracks the time remaining for an induction check, or for one of its proof obligations.
public final class TimeBudget {

    private static final Duration MIN_REMAINING_TIME = Duration.ofMillis(1);

    private final Control control;
    private final long startNanos;
    private final Duration maxElapsed;

    /// Creates a budget that starts now.
    public TimeBudget(InductionLimits limits, Control control) {
        this(control, System.nanoTime(), limits.totalTimeLimit());
    }

    private TimeBudget(Control control, long startNanos, Duration maxElapsed) {
        this.control = control;
        this.startNanos = startNanos;
        this.maxElapsed = maxElapsed;
    }

    /// Returns a shorter budget that starts now and ends no later than this one.
    public TimeBudget subBudget(Duration maxDuration) {
        var deadline = elapsed().plus(maxDuration);
        return new TimeBudget(
                control, startNanos, deadline.compareTo(maxElapsed) < 0 ? deadline : maxElapsed);
    }

    public Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }

    /// Returns whether the time has run out or the check was cancelled.
    public boolean isExhausted() {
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
        return isExhausted()
                ? "the time limit was reached. Increase --max-time, or choose smaller bounds"
                : "a solver call timed out. Choose smaller bounds";
    }
}
