package dev.ironwright.launcher.json;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;

import dev.ironwright.explorer.Disabled;
import dev.ironwright.invariants.liveness.GoalObstacle;
import dev.ironwright.invariants.report.TraceEvent;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.model.Instance;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.Function;

/// An element of `obstacles`, which explains why a goal is unreachable.
///
/// @param trace the path to the state closest to the goal
public record ObstacleJson(
        String goal, List<Integer> steps, List<DisabledStep> disabled, JsonObject trace) {

    record DisabledStep(
            String action, @Nullable String host, @Nullable JsonElement packet, String reason) {}

    /// Converts the obstacles of unreachable goals.
    ///
    /// @param toItf returns an obstacle's trace in the Informal Trace Format
    public static List<ObstacleJson> of(
            List<GoalObstacle> obstacles,
            Instance instance,
            Function<GoalObstacle, JsonObject> toItf) {
        return Json.list(
                obstacles,
                obstacle ->
                        new ObstacleJson(
                                obstacle.goal(),
                                Json.list(obstacle.steps(), index -> index + 1),
                                Json.list(obstacle.disabled(), it -> disabledStep(it, instance)),
                                toItf.apply(obstacle)));
    }

    private static DisabledStep disabledStep(Disabled step, Instance instance) {
        return new DisabledStep(
                TraceEvent.call(step.action(), instance),
                step.host().map(HostId::toString).orElse(null),
                step.packet().map(ModelValues::value).orElse(null),
                step.reason());
    }
}
