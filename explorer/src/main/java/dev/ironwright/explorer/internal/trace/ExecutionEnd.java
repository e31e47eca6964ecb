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
    /// @param claimIndex the claim's index in the model
    record ViolatesClaim(int claimIndex) implements ExecutionEnd {}

    /// The last state of the trace is the first to satisfy a reachability goal.
    ///
    /// @param goalIndex the goal's index in [Monitor#goalNames]
    record ReachesGoal(int goalIndex) implements ExecutionEnd {}

    /// The trace ends in a deadlock: a non-final state in which at most faults are enabled.
    record Deadlock() implements ExecutionEnd {}

    /// Returns the first claim violated by a state or the step to it, or [Monitor#NONE].
    static int firstViolatedClaimIndex(Monitor claimMonitor, Arrival successor) {
        int claimIndex = claimMonitor.violation(successor);
        boolean checksStepClaims = successor.before() != null && claimMonitor.watchesSteps();
        int stepClaimIndex =
                checksStepClaims ? claimMonitor.stepViolation(successor) : Monitor.NONE;
        if (claimIndex == Monitor.NONE || stepClaimIndex == Monitor.NONE) {
            return Math.max(claimIndex, stepClaimIndex);
        }
        return Math.min(claimIndex, stepClaimIndex);
    }

    /// Returns true if the state is a deadlock.
    static boolean isDeadlock(Tables transitionTables, Monitor claimMonitor, int[] state) {
        var transitionRows = new Row[transitionTables.rowsAtMost()];
        int transitionRowCount = transitionTables.rowsOf(state, transitionRows);
        for (int rowIndex = 0; rowIndex < transitionRowCount; rowIndex++) {
            if (transitionRows[rowIndex].progresses()) {
                return false;
            }
        }
        return !claimMonitor.isFinal(state) && !transitionTables.waitsForClocks(state);
    }
}
