package dev.ironwright.invariants.itf;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;

import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.report.Snapshot;
import dev.ironwright.invariants.report.TraceEvent;
import dev.ironwright.invariants.report.TraceTree;
import dev.ironwright.invariants.report.Tree;
import dev.ironwright.invariants.report.Version;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.model.Instance;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Writes a trace in the Informal Trace Format (ITF).
///
/// The variables are `hosts` (a map from names to states), `network` and, if the model has
/// them, `shared`, `ghost` and `environment`. Each state's `#meta` describes the step that led
/// to it.
public final class ItfTrace {

    private static final String DESCRIPTION = "https://apalache-mc.org/docs/adr/015adr-trace.html";
    private static final String TOOL = "Ironwright";

    private ItfTrace() {}

    /// The counterexample of a verdict, when it has one.
    ///
    /// @param modelName the model as named on the command line, with its variant
    public static Optional<JsonObject> counterexample(
            String modelName, Loaded loaded, Instance instance, Verdict verdict) {
        var origin = Origin.of(modelName, loaded, instance, verdict.label(), property(verdict));
        var json =
                verdict.counterexample().map(trace -> json(origin, TraceTree.of(trace, instance)));
        if (verdict instanceof Verdict.NotLive(var _, var _, var lasso)) {
            json.ifPresent(it -> it.addProperty("loop", lasso.loop()));
        }
        return json;
    }

    private static Optional<String> property(Verdict verdict) {
        return switch (verdict) {
            case Verdict.Violated(var name, var _, var _, var _) -> Optional.of(name);
            case Verdict.NotLive(var name, var _, var _) -> Optional.of(name);
            case Verdict.BrokenLink(var name, var _, var _, var _, var _) -> Optional.of(name);
            case Verdict.Holds _,
                    Verdict.HoldsWithin _,
                    Verdict.Deadlock _,
                    Verdict.Unreached _,
                    Verdict.Failed _ ->
                    Optional.empty();
        };
    }

    /// The whole trace as one JSON object.
    public static JsonObject json(Origin origin, TraceTree trace) {
        var json = new JsonObject();
        json.add("#meta", meta(origin));
        var vars = new JsonArray();
        variables(trace.initial()).keySet().forEach(vars::add);
        json.add("vars", vars);
        var states = new JsonArray();
        states.add(state(meta(0), trace.initial()));
        for (var step : trace.later()) {
            states.add(state(meta(states.size(), step.event()), step.after()));
        }
        json.add("states", states);
        return json;
    }

    private static JsonObject meta(Origin origin) {
        var meta = new JsonObject();
        meta.addProperty("format", "ITF");
        meta.addProperty("format-description", DESCRIPTION);
        meta.addProperty("description", "Created by " + TOOL + " " + Version.NUMBER);
        meta.addProperty("tool", TOOL);
        meta.addProperty("version", Version.NUMBER);
        meta.addProperty("model", origin.model());
        meta.add("variant", orNull(origin.variant()));
        if (!origin.classPath().isEmpty()) {
            var entries = new JsonArray();
            origin.classPath().forEach(entry -> entries.add(entry.toString()));
            meta.add("classPath", entries);
        }
        meta.add("bounds", bounds(origin.bounds()));
        meta.addProperty("network", origin.network().label());
        meta.addProperty("verdict", origin.verdict());
        meta.add("property", orNull(origin.property()));
        return meta;
    }

    /// Bounds as plain JSON: numbers, booleans, texts, and lists of them.
    public static JsonObject bounds(Map<String, Object> bounds) {
        var json = new JsonObject();
        bounds.forEach((name, value) -> json.add(name, bound(value)));
        return json;
    }

    private static JsonElement bound(Object value) {
        return switch (value) {
            case Number number -> new JsonPrimitive(number);
            case Boolean flag -> new JsonPrimitive(flag);
            case List<?> list -> {
                var array = new JsonArray();
                list.forEach(element -> array.add(bound(element)));
                yield array;
            }
            case Enum<?> constant -> new JsonPrimitive(constant.name());
            default -> new JsonPrimitive(value.toString());
        };
    }

    private static JsonElement orNull(Optional<String> text) {
        return text.<JsonElement>map(JsonPrimitive::new).orElse(JsonNull.INSTANCE);
    }

    static JsonObject state(JsonObject meta, Snapshot snapshot) {
        var json = new JsonObject();
        json.add("#meta", meta);
        variables(snapshot).forEach(json::add);
        return json;
    }

    /// The variables of a state as JSON, by name.
    static Map<String, JsonElement> variables(Snapshot snapshot) {
        var variables = new LinkedHashMap<String, JsonElement>();
        variables.put("hosts", hosts(snapshot));
        variables.put("network", ItfValues.json(snapshot.network()));
        snapshot.shared().ifPresent(shared -> variables.put("shared", ItfValues.json(shared)));
        snapshot.ghost().ifPresent(ghost -> variables.put("ghost", ItfValues.json(ghost)));
        snapshot.environment().ifPresent(it -> variables.put("environment", ItfValues.json(it)));
        return variables;
    }

    /// Encodes the hosts as a map in the order of the setup, which readers of the file may
    /// rely on.
    private static JsonElement hosts(Snapshot snapshot) {
        return ItfValues.json(
                new Tree.Table(
                        snapshot.hosts().entrySet().stream()
                                .map(host ->
                                        new Tree.Entry(
                                                new Tree.Text(host.getKey()), host.getValue()))
                                .toList()));
    }

    private static JsonObject meta(int index) {
        var meta = new JsonObject();
        meta.addProperty("index", index);
        return meta;
    }

    static JsonObject meta(int index, TraceEvent event) {
        var meta = meta(index);
        switch (event) {
            case TraceEvent.Taken(var host, var action, var parameters, var received, var sent) -> {
                meta.addProperty("action", action);
                meta.add("params", ItfValues.json(new Tree.Fields(parameters, Optional.empty())));
                meta.add("host", orNull(host));
                meta.add("received", received.map(ItfValues::json).orElse(JsonNull.INSTANCE));
                meta.add("sent", ItfValues.json(new Tree.Sequence(sent)));
            }
            case TraceEvent.Dropped(var packet, var position) -> {
                meta.addProperty("environment", "drop");
                meta.add("packet", ItfValues.json(packet));
                meta.addProperty("position", position);
            }
            case TraceEvent.Happened(var kind, var details) -> {
                meta.addProperty("environment", kind);
                details.forEach((name, value) -> meta.add(name, ItfValues.json(value)));
            }
            case TraceEvent.Untold() -> {}
        }
        return meta;
    }
}
