package dev.ironwright.invariants.induction.budget;

import dev.ironwright.explorer.Control;

import java.time.Duration;

/// Tracks the time remaining for an induction check, or for one of its proof obligations.
public final class TimeBudget {

    private static final Duration MIN_REMAINING = Duration.ofMillis(1);

    private final Control control;
    private final long start;
    private final Duration end;

    /// Creates a budget that starts now.
    public TimeBudget(InductionLimits limits, Control control) {
        this(control, System.nanoTime(), limits.time());
    }

    private TimeBudget(Control control, long start, Duration end) {
        this.control = control;
        this.start = start;
        this.end = end;
    }

    /// Returns a shorter budget that starts now and ends no later than this one.
    public TimeBudget part(Duration maxDuration) {
        var deadline = elapsed().plus(maxDuration);
        return new TimeBudget(control, start, deadline.compareTo(end) < 0 ? deadline : end);
    }

    public Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - start);
    }

    /// Returns whether the time has run out or the check was cancelled.
    public boolean isOver() {
        return control.stopped() || !end.minus(elapsed()).isPositive();
    }

    public Control control() {
        return control;
    }

    public boolean isCancelled() {
        return control.stopped();
    }

    /// Returns the remaining time, but at least a millisecond.
    public Duration left() {
        var remainingTime = end.minus(elapsed());
        return remainingTime.compareTo(MIN_REMAINING) < 0 ? MIN_REMAINING : remainingTime;
    }

    /// Returns the reason to report for an undecided obligation.
    public String why() {
        if (control.stopped()) {
            return "the check was interrupted";
        }
        return isOver()
                ? "the time limit was reached. Increase --max-time, or choose smaller bounds"
                : "a solver call timed out. Choose smaller bounds";
    }
}
