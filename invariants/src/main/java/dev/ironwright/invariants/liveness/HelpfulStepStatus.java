package dev.ironwright.invariants.liveness;

import java.util.List;
import java.util.Optional;

/// The status, in one state, of the step that a liveness proof relies on for progress.
///
/// @param step a description such as `Grant of host0`
/// @param fairness the fairness assumption that covers the step, if any
/// @param enabled whether the step is enabled and changes the state
/// @param reasons why the step is disabled, if it is
public record HelpfulStepStatus(
        String step, Optional<String> fairness, boolean enabled, List<String> reasons) {

    public HelpfulStepStatus {
        reasons = List.copyOf(reasons);
    }
}
