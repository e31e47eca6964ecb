package dev.ironwright.explorer.internal.trace;

import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.search.Monitor;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.Tables;

/// The outcome at the end of a trace (a violation, a goal or a deadlock), which must be
/// preserved when the trace is simplified.
public sealed interface ExecutionEnd {

    /// The last state or step of the trace violates a claim.
    ///
    /// @param claim the claim's index in the model
    record Violates(int claim) implements ExecutionEnd {}

    /// The last state of the trace is the first to satisfy a reachability goal.
    ///
    /// @param goal the goal's index in [Monitor#goalNames]
    record ReachesGoal(int goal) implements ExecutionEnd {}

    /// The trace ends in a deadlock: a non-final state in which at most faults are enabled.
    record Deadlock() implements ExecutionEnd {}

    /// Returns the first claim violated by a state or the step to it, or [Monitor#NONE].
    static int violatedClaim(Monitor monitor, Arrival arrival) {
        int claim = monitor.violation(arrival);
        boolean step = arrival.before() != null && monitor.watchesSteps();
        int stepClaim = step ? monitor.stepViolation(arrival) : Monitor.NONE;
        if (claim == Monitor.NONE || stepClaim == Monitor.NONE) {
            return Math.max(claim, stepClaim);
        }
        return Math.min(claim, stepClaim);
    }

    /// Returns true if the state is a deadlock.
    static boolean isDeadlock(Tables tables, Monitor monitor, int[] state) {
        var rows = new Row[tables.rowsAtMost()];
        int rowCount = tables.rowsOf(state, rows);
        for (int rowIndex = 0; rowIndex < rowCount; rowIndex++) {
            if (rows[rowIndex].progresses()) {
                return false;
            }
        }
        return !monitor.isFinal(state) && !tables.waitsForClocks(state);
    }
}
