package dev.ironwright.launcher.json;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;

import dev.ironwright.explorer.Edge;
import dev.ironwright.invariants.report.ModelBounds;
import dev.ironwright.protocols.model.Instance;

import java.util.List;

/// Builds the JSON entries that report where a model's constraints and clock bounds pruned the
/// search: `leftOut`, `beyond`, `stoppedByClocks` and `boundedBy`.
public final class PruningJson {

    private PruningJson() {}

    public static void addTo(JsonObject json, Edge edge) {
        var leftOut = new JsonArray();
        for (var each : edge.leftOut()) {
            var constraint = new JsonObject();
            constraint.addProperty("constraint", each.constraint());
            constraint.addProperty("states", each.states());
            constraint.addProperty("atLeast", each.atLeast());
            leftOut.add(constraint);
        }
        json.add("leftOut", leftOut);
        json.add("beyond", texts(edge.beyond()));
        json.addProperty("stoppedByClocks", edge.stopped());
    }

    /// The value of the key `boundedBy`: every bound in force, with its assumption or null.
    public static JsonArray bounds(Instance instance) {
        var all = new JsonArray();
        for (var bound : new ModelBounds(instance).all()) {
            var json = new JsonObject();
            json.addProperty("kind", LivenessJson.word(bound.kind()));
            json.addProperty("name", bound.name());
            json.addProperty("assumption", bound.assumption().orElse(null));
            all.add(json);
        }
        return all;
    }

    static JsonArray texts(List<String> all) {
        var json = new JsonArray();
        all.forEach(json::add);
        return json;
    }
}
