package dev.ironwright.reports.suspects;

import dev.ironwright.explorer.Step;
import dev.ironwright.reports.suspects.LocalStep.Branch;

import org.jspecify.annotations.Nullable;

import java.util.Collection;

/// The rule of an [Experiment].
///
/// @param action the action's record, or [Step.Crash]
/// @param branch null for all branches
record Guard(Class<?> action, @Nullable Branch branch, Condition condition) {

    boolean forbids(LocalStep step) {
        return step.branch().action() == action
                && (branch == null || branch.equals(step.branch()))
                && condition.holdsAt(step);
    }

    /// @param branches all branches of the action
    String sentence(Collection<Branch> branches) {
        var change =
                action == Step.Crash.class
                        ? "no host crashes"
                        : subject(branches) + " is not taken";
        return "No violation remains if %s when %s".formatted(change, condition.text());
    }

    private String subject(Collection<Branch> branches) {
        if (branch == null) {
            return action.getSimpleName();
        }
        var line = branch.line();
        var subject =
                "the branch of "
                        + action.getSimpleName()
                        + line.map(it -> " at line " + it.number()).orElse("");
        if (line.isPresent()
                && branches.stream().filter(it -> it.line().equals(line)).count() == 1) {
            return subject;
        }
        var sent = branch.sentTypes();
        return subject + " that sends " + (sent.isEmpty() ? "nothing" : String.join(" and ", sent));
    }
}
