package dev.ironwright.launcher.grading;

import com.google.common.collect.ImmutableMap;

import dev.ironwright.explorer.Plan;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/// A separately graded part of a course exercise.
///
/// @param task the student's task; a model earns all of the points or none
/// @param hidden whether the claims in `hidden/` apply; their counterexamples are withheld
/// @param time the search's time limit
/// @param depth the maximum trace length in states, which stops unbounded models early
/// @param hints hints by claim name or verdict
public record Level(
        String name,
        int points,
        Task task,
        boolean hidden,
        Map<String, String> bounds,
        Duration time,
        int depth,
        Map<String, String> hints) {

    public Level {
        bounds = ImmutableMap.copyOf(bounds);
        hints = ImmutableMap.copyOf(hints);
    }

    /// The plan with what the level limits.
    Plan limited(Plan plan) {
        return plan.withMaxTime(time).withMaxDepth(depth);
    }

    /// The hint for the first of these that has one; empty when none has.
    String hint(List<String> found) {
        return found.stream().filter(hints::containsKey).map(hints::get).findFirst().orElse("");
    }
}
