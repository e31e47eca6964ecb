package dev.ironwright.operations.explore;

import com.google.common.base.Stopwatch;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Verdict;

import java.util.Optional;

/// The limits that all searches for one answer share.
record SearchBudget(Plan plan, Control control, Stopwatch stopwatch) {

    /// Returns the plan's limit on states, or the given one if the plan has none.
    long statesOr(long defaultLimit) {
        return limitsStates() ? plan.maxStates() : defaultLimit;
    }

    boolean limitsStates() {
        return plan.maxStates() != Plan.Limits.NONE.states();
    }

    /// Returns why all searching must end, if it must.
    Optional<Verdict.Limit> interruption() {
        if (control.stopped()) {
            return Optional.of(Verdict.Limit.CANCELLED);
        }
        return stopwatch.elapsed().compareTo(plan.maxTime()) > 0
                ? Optional.of(Verdict.Limit.TIME)
                : Optional.empty();
    }
}
