package dev.ironwright.explorer.search;

import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.Tables;

/// What an execution was found to end with.
sealed interface ExecutionEnd {

    /// In the last state, or in the step to it, this claim is false.
    ///
    /// @param claim its place in the model
    record Breaks(int claim) implements ExecutionEnd {}

    /// The last state is the first that meets this goal.
    ///
    /// @param goal its place in [Monitor#goalNames]
    record Meets(int goal) implements ExecutionEnd {}

    /// In the last state nothing but a fault is enabled, and it is not final.
    record Stuck() implements ExecutionEnd {}

    /// The first claim that a state breaks, or the step to it, or [Monitor#NONE].
    static int broken(Monitor monitor, Arrival at) {
        int claim = monitor.violation(at);
        boolean step = at.before() != null && monitor.watchesSteps();
        int byStep = step ? monitor.stepViolation(at) : Monitor.NONE;
        if (claim == Monitor.NONE || byStep == Monitor.NONE) {
            return Math.max(claim, byStep);
        }
        return Math.min(claim, byStep);
    }

    /// True when nothing but a fault can happen in a state that is not final.
    static boolean isStuck(Tables tables, Monitor monitor, int[] state) {
        var rows = new Row[tables.rowsAtMost()];
        int n = tables.rowsOf(state, rows);
        for (int r = 0; r < n; r++) {
            if (rows[r].progresses()) {
                return false;
            }
        }
        return !monitor.isFinal(state) && !tables.waitsForClocks(state);
    }
}
