package dev.ironwright.launcher.json;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;

import dev.ironwright.explorer.Disabled;
import dev.ironwright.invariants.itf.ItfValues;
import dev.ironwright.invariants.liveness.GoalObstacle;
import dev.ironwright.invariants.report.TraceEvent;
import dev.ironwright.invariants.report.Trees;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.model.Instance;

import java.util.List;
import java.util.function.Function;

/// Builds the `obstacles` entry of the JSON output, which explains why goals are unreachable.
public final class ObstacleJson {

    private ObstacleJson() {}

    /// Adds the key.
    ///
    /// @param way gives the trace to where a goal is out of reach in the Informal Trace Format
    public static void addTo(
            JsonObject json,
            List<GoalObstacle> obstacles,
            Instance instance,
            Function<GoalObstacle, JsonObject> way) {
        var all = new JsonArray();
        for (var each : obstacles) {
            var obstacle = new JsonObject();
            obstacle.addProperty("goal", each.goal());
            var steps = new JsonArray();
            each.steps().forEach(place -> steps.add(place + 1));
            obstacle.add("steps", steps);
            var disabled = new JsonArray();
            each.disabled().forEach(it -> disabled.add(disabled(it, instance)));
            obstacle.add("disabled", disabled);
            obstacle.add("trace", way.apply(each));
            all.add(obstacle);
        }
        json.add("obstacles", all);
    }

    private static JsonObject disabled(Disabled disabled, Instance instance) {
        var json = new JsonObject();
        json.addProperty("action", TraceEvent.call(disabled.action(), instance));
        json.add("host", VerdictJson.orNull(disabled.host().map(HostId::toString)));
        json.add(
                "packet",
                CheckJson.orNull(disabled.packet().map(it -> ItfValues.json(Trees.of(it)))));
        json.addProperty("reason", disabled.reason());
        return json;
    }
}
