package dev.ironwright.launcher.json;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;

import dev.ironwright.explorer.Report;
import dev.ironwright.invariants.report.ValueText;
import dev.ironwright.invariants.report.machine.StateMachine;
import dev.ironwright.invariants.report.machine.TransitionLabel;

import java.util.Collection;

/// Builds the output of `states --format json`: the nodes and edges of a host's state diagram.
public final class StatesJson {

    private StatesJson() {}

    public static JsonObject of(String model, StateMachine machine, Report report) {
        var json = new JsonObject();
        json.addProperty("model", model);
        json.addProperty("host", machine.subject());
        var fields = new JsonArray();
        machine.fields().forEach(fields::add);
        json.add("fields", fields);
        json.addProperty("complete", report.exploredAll());
        var nodes = new JsonArray();
        machine.nodes().forEach(node -> nodes.add(node(node)));
        json.add("nodes", nodes);
        var edges = new JsonArray();
        machine.edges().forEach(edge -> edges.add(edge(edge)));
        json.add("edges", edges);
        return json;
    }

    private static JsonObject node(StateMachine.Node node) {
        var json = new JsonObject();
        var values = new JsonObject();
        node.values().forEach((name, value) -> values.addProperty(name, ValueText.shown(value)));
        json.add("values", values);
        json.addProperty("states", node.states());
        json.addProperty("initial", node.initial());
        json.add("staying", steps(node.staying()));
        return json;
    }

    private static JsonObject edge(StateMachine.Edge edge) {
        var json = new JsonObject();
        json.addProperty("from", edge.from());
        json.addProperty("to", edge.to());
        json.add("steps", steps(edge.steps()));
        return json;
    }

    private static JsonArray steps(Collection<TransitionLabel> labels) {
        var all = new JsonArray();
        labels.forEach(label -> all.add(label.text()));
        return all;
    }
}
