package dev.ironwright.invariants.liveness;

import dev.ironwright.explorer.Disabled;
import dev.ironwright.explorer.Trace;

import java.util.List;

/// An explanation of why a reachability goal is never satisfied.
///
/// @param goalName the name of the goal
/// @param trace a path to the state that is closest to the goal
/// @param progressStepIndices the zero-based indices of the last transitions that made progress
/// @param blockedActions the actions needed next, and why they are disabled in the last state;
///     empty if no disabled action explains the failure
public record GoalObstacle(
        String goalName,
        Trace trace,
        List<Integer> progressStepIndices,
        List<Disabled> blockedActions) {

    public GoalObstacle {
        progressStepIndices = List.copyOf(progressStepIndices);
        blockedActions = List.copyOf(blockedActions);
    }
}
