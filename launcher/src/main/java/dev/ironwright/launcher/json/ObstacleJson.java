package dev.ironwright.launcher.json;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;

import dev.ironwright.explorer.Disabled;
import dev.ironwright.invariants.liveness.GoalObstacle;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.TraceEvent;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.Function;

/// The explanation of why a goal was not reached.
///
/// @param goal This is the name of the goal.
/// @param steps These steps of the trace, counted from 1, were the last to make progress.
/// @param disabled These steps are needed next, but are disabled at the end of the trace.
/// @param trace This trace, in the Informal Trace Format, leads to the state closest to the
///     goal.
public record ObstacleJson(
        String goal, List<Integer> steps, List<DisabledStep> disabled, JsonObject trace) {

    /// A step that is disabled.
    ///
    /// @param action This is the action, with its parameters.
    /// @param host This host would take the step. It is null for a shared action.
    /// @param packet The step would receive this packet, if it needs one.
    /// @param reason This is the reason why the step is disabled.
    record DisabledStep(
            String action, @Nullable String host, @Nullable JsonElement packet, String reason) {}

    /// Converts the obstacles of unreachable goals.
    ///
    /// @param traceEncoder returns an obstacle's trace in the Informal Trace Format
    public static List<ObstacleJson> of(
            List<GoalObstacle> obstacles,
            Instance instance,
            Function<GoalObstacle, JsonObject> traceEncoder) {
        return Json.mapToList(
                obstacles,
                obstacle ->
                        new ObstacleJson(
                                obstacle.goalName(),
                                Json.mapToList(
                                        obstacle.progressStepIndices(), stepIndex -> stepIndex + 1),
                                Json.mapToList(
                                        obstacle.blockedActions(),
                                        it -> disabledStep(it, instance)),
                                traceEncoder.apply(obstacle)));
    }

    private static DisabledStep disabledStep(Disabled disabledAction, Instance instance) {
        return new DisabledStep(
                TraceEvent.formatActionCall(disabledAction.action(), instance),
                disabledAction.host().map(HostId::toString).orElse(null),
                disabledAction.packet().map(ModelJsonEncoder::encodeValue).orElse(null),
                disabledAction.reason());
    }
}
