package dev.ironwright.launcher.grading;

import com.google.common.base.Joiner;
import com.google.common.collect.ImmutableMap;

import dev.ironwright.explorer.Plan;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/// A separately graded part of a course exercise.
///
/// @param task the student's task; a model earns all of the points or none
/// @param hidden whether the claims in `hidden/` apply; their counterexamples are withheld
/// @param configurations the sets of bounds to check, in order; a model must pass all of them
/// @param time each search's time limit
/// @param depth the maximum trace length in states, which stops unbounded models early
/// @param hints hints by claim name or verdict
public record Level(
        String name,
        int points,
        Task task,
        boolean hidden,
        List<Map<String, String>> configurations,
        Duration time,
        int depth,
        Map<String, String> hints) {

    public Level {
        configurations =
                configurations.stream().<Map<String, String>>map(ImmutableMap::copyOf).toList();
        hints = ImmutableMap.copyOf(hints);
    }

    /// Returns the first configuration, which is the only one if the task is a scenario.
    Map<String, String> bounds() {
        return configurations.getFirst();
    }

    /// Names the configuration in an outcome's message, unless the level has only one.
    Outcome labelWithBounds(Map<String, String> bounds, Outcome outcome) {
        if (configurations.size() == 1) {
            return outcome;
        }
        var settings =
                bounds.isEmpty()
                        ? "the default bounds"
                        : Joiner.on(", ").withKeyValueSeparator("=").join(bounds);
        var message = "With %s: %s".formatted(settings, outcome.message());
        return new Outcome(outcome.verdict(), message, outcome.hint(), outcome.detail());
    }

    /// Applies the level's limits to a plan.
    Plan applyLimits(Plan plan) {
        return plan.withMaxTime(time).withMaxDepth(depth);
    }

    /// Returns the hint for the first key that has one, or an empty string.
    String hint(List<String> keys) {
        return keys.stream().filter(hints::containsKey).map(hints::get).findFirst().orElse("");
    }
}
