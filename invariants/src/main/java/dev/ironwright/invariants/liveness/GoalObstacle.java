package dev.ironwright.invariants.liveness;

import dev.ironwright.explorer.Disabled;
import dev.ironwright.explorer.Trace;

import java.util.List;

/// An explanation of why a reachability goal is never satisfied.
///
/// @param goal the name of the goal
/// @param trace a path to the state that is closest to the goal
/// @param steps the zero-based indices of the last transitions that made progress
/// @param disabled the actions needed next, and why they are disabled in the last state; empty
///   if no disabled action explains the failure
public record GoalObstacle(String goal, Trace trace, List<Integer> steps, List<Disabled> disabled) {

    public GoalObstacle {
        steps = List.copyOf(steps);
        disabled = List.copyOf(disabled);
    }
}
