package dev.ironwright.grader;

import com.google.common.base.Joiner;
import com.google.common.collect.ImmutableMap;

import dev.ironwright.explorer.Plan;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/// A separately graded part of a course exercise.
///
/// @param task the student's task; a model earns all of the points or none
/// @param usesHiddenClaims whether the claims in `hidden/` apply; their counterexamples are
///     withheld
/// @param boundConfigurations the sets of bounds to check, in order; a model must pass all of them
/// @param maxSearchTime each search's time limit
/// @param maxDepth the maximum trace length in states, which stops unbounded models early
/// @param hintsByClaimOrVerdict hints by claim name or verdict
public record LabLevel(
        String name,
        int maxPoints,
        StudentTask task,
        boolean usesHiddenClaims,
        List<Map<String, String>> boundConfigurations,
        Duration maxSearchTime,
        int maxDepth,
        Map<String, String> hintsByClaimOrVerdict) {

    public LabLevel {
        boundConfigurations =
                boundConfigurations.stream()
                        .<Map<String, String>>map(ImmutableMap::copyOf)
                        .toList();
        hintsByClaimOrVerdict = ImmutableMap.copyOf(hintsByClaimOrVerdict);
    }

    /// Returns the first configuration, which is the only one if the task is a scenario.
    Map<String, String> firstBounds() {
        return boundConfigurations.getFirst();
    }

    /// Names the configuration in an outcome's message, unless the level has only one.
    LevelOutcome labelWithBounds(Map<String, String> bounds, LevelOutcome outcome) {
        return boundConfigurations.size() == 1 ? outcome : prefixWithBounds(bounds, outcome);
    }

    /// Names the bounds in an outcome's message.
    static LevelOutcome prefixWithBounds(Map<String, String> bounds, LevelOutcome outcome) {
        var boundsText =
                bounds.isEmpty()
                        ? "the default bounds"
                        : Joiner.on(", ").withKeyValueSeparator("=").join(bounds);
        var message = "With %s: %s".formatted(boundsText, outcome.message());
        return outcome.withMessage(message);
    }

    LabLevel withTimeFactor(int factor) {
        return new LabLevel(
                name,
                maxPoints,
                task,
                usesHiddenClaims,
                boundConfigurations,
                maxSearchTime.multipliedBy(factor),
                maxDepth,
                hintsByClaimOrVerdict);
    }

    /// Applies the level's limits to a plan.
    Plan applyLimits(Plan plan) {
        return plan.withMaxTime(maxSearchTime).withMaxDepth(maxDepth);
    }

    /// Returns the hint for the first key that has one, or an empty string.
    String firstHintFor(List<String> hintKeys) {
        return hintKeys.stream()
                .filter(hintsByClaimOrVerdict::containsKey)
                .map(hintsByClaimOrVerdict::get)
                .findFirst()
                .orElse("");
    }
}
