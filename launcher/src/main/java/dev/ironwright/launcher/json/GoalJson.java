package dev.ironwright.launcher.json;

import com.google.gson.JsonObject;

import dev.ironwright.invariants.scenario.ShortestPathFinder.PathResult;
import dev.ironwright.protocols.model.Instance;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Optional;

/// The output of `check --goal NAME --format json`.
///
/// @param model This is the name of the model, as it was given on the command line.
/// @param bounds The keys are the model's bounds, and each has its typed value.
/// @param goal This is the name of the goal.
/// @param verdict The verdict is `reached`, `unreached`, `unknown` or `error`.
/// @param complete This is true if the search explored all states without reaching the goal.
/// @param steps If the goal was reached, the trace has this number of steps.
/// @param trace This trace, in the Informal Trace Format, leads to the goal.
/// @param obstacles Each element explains why the goal was not reached.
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
            String modelName,
            Instance instance,
            String goalName,
            PathResult searchResult,
            Optional<JsonObject> trace,
            List<ObstacleJson> obstacles) {
        return new GoalJson(
                modelName,
                ModelJsonEncoder.encodeBounds(instance),
                goalName,
                verdictLabel(searchResult),
                searchResult instanceof PathResult.Unreachable,
                searchResult instanceof PathResult.PathFound(var goalTrace, var _)
                        ? goalTrace.length() - 1
                        : null,
                trace.orElse(null),
                obstacles);
    }

    private static String verdictLabel(PathResult searchResult) {
        return switch (searchResult) {
            case PathResult.PathFound _ -> "reached";
            case PathResult.Unreachable _ -> "unreached";
            case PathResult.Inconclusive _ -> "unknown";
            case PathResult.ModelFailed _ -> "error";
        };
    }
}
