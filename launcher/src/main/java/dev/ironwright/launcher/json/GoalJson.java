package dev.ironwright.launcher.json;

import com.google.gson.JsonObject;

import dev.ironwright.invariants.scenario.PathFinder.Way;
import dev.ironwright.protocols.model.Instance;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Optional;

/// The output of `check --goal NAME --format json`.
public record GoalJson(
        String model,
        JsonObject bounds,
        String goal,
        String verdict,
        boolean complete,
        @Nullable Integer steps,
        @Nullable JsonObject trace,
        List<ObstacleJson> obstacles) {

    /// Converts the result of a search for a goal.
    ///
    /// @param trace the path to the goal, in the Informal Trace Format
    public static GoalJson of(
            String model,
            Instance instance,
            String goal,
            Way result,
            Optional<JsonObject> trace,
            List<ObstacleJson> obstacles) {
        return new GoalJson(
                model,
                ModelValues.bounds(instance),
                goal,
                verdictLabel(result),
                result instanceof Way.None,
                result instanceof Way.Found(var path, var _) ? path.length() - 1 : null,
                trace.orElse(null),
                obstacles);
    }

    private static String verdictLabel(Way result) {
        return switch (result) {
            case Way.Found _ -> "reached";
            case Way.None _ -> "unreached";
            case Way.Unknown _ -> "unknown";
            case Way.Failed _ -> "error";
        };
    }
}
