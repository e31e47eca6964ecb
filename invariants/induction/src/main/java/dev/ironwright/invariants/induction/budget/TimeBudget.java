package dev.ironwright.invariants.induction.budget;

import dev.ironwright.explorer.Control;

import java.time.Duration;

/// Tracks the time remaining for an induction check, or for one of its proof obligations.
public final class TimeBudget {

    private static final Duration LEAST = Duration.ofMillis(1);

    private final InductionLimits limits;
    private final Control control;
    private final long start;
    private final Duration end;

    /// Begins now.
    public TimeBudget(InductionLimits limits, Control control) {
        this(limits, control, System.nanoTime(), limits.time());
    }

    private TimeBudget(InductionLimits limits, Control control, long start, Duration end) {
        this.limits = limits;
        this.control = control;
        this.start = start;
        this.end = end;
    }

    /// A part of the time that begins now.
    public TimeBudget part(Duration most) {
        var until = elapsed().plus(most);
        return new TimeBudget(limits, control, start, until.compareTo(end) < 0 ? until : end);
    }

    public Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - start);
    }

    /// True when no more should be begun.
    public boolean isOver() {
        return control.stopped() || !end.minus(elapsed()).isPositive();
    }

    public Control control() {
        return control;
    }

    public boolean isCancelled() {
        return control.stopped();
    }

    /// A millisecond at least.
    public Duration left() {
        var left = end.minus(elapsed());
        return left.compareTo(LEAST) < 0 ? LEAST : left;
    }

    /// How long one problem may take.
    public Duration forOne() {
        return left().compareTo(limits.problem()) < 0 ? left() : limits.problem();
    }

    /// Why something was not decided.
    public String why() {
        if (control.stopped()) {
            return "the check was interrupted";
        }
        return isOver()
                ? "the time limit was reached. Increase --max-time, or choose smaller bounds"
                : "a solver call timed out. Choose smaller bounds";
    }
}
