package dev.ironwright.invariants.liveness;

import java.util.List;
import java.util.Optional;

/// The status, in one state, of the step that a liveness proof relies on for progress.
///
/// @param stepDescription a description such as `Grant of host0`
/// @param coveringFairness the fairness assumption that covers the step, if any
/// @param isEnabled whether the step is enabled and changes the state
/// @param disabledReasons why the step is disabled, if it is
public record HelpfulStepStatus(
        String stepDescription,
        Optional<String> coveringFairness,
        boolean isEnabled,
        List<String> disabledReasons) {

    public HelpfulStepStatus {
        disabledReasons = List.copyOf(disabledReasons);
    }
}
