package dev.ironwright.reports.itf;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;

import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.liveness.Stall;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.StallMarks;
import dev.ironwright.reports.StateSnapshot;
import dev.ironwright.reports.TraceEvent;
import dev.ironwright.reports.TraceTree;
import dev.ironwright.reports.ValueTree;
import dev.ironwright.reports.Version;
import dev.ironwright.reports.document.TitledTrace;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Writes a trace in the Informal Trace Format (ITF).
///
/// The variables are `hostsJson` (a map from names to states), `network` and, if the model has
/// them, `shared`, `ghost` and `environment`. Each state's `#meta` describes the step that led
/// to it.
public final class ItfWriter {

    private static final String FORMAT_DESCRIPTION_URL =
            "https://apalache-mc.org/docs/adr/015adr-trace.html";
    private static final String TOOL_NAME = "Ironwright";

    private ItfWriter() {}

    /// The counterexample of a verdict, when it has one.
    ///
    /// @param modelName the model as named on the command line, with its variant
    public static Optional<JsonObject> counterexampleJson(
            String modelName, Loaded loadedModel, Instance instance, Verdict verdict) {
        var origin =
                TraceOrigin.of(
                        modelName,
                        loadedModel,
                        instance,
                        verdict.label(),
                        violatedPropertyName(verdict));
        var json =
                verdict.counterexample()
                        .map(trace -> traceJson(origin, TraceTree.of(trace, instance)));
        if (verdict instanceof Verdict.NotLive(var _, var _, var lasso)) {
            json.ifPresent(it -> it.addProperty("loop", lasso.loop()));
        }
        return json;
    }

    /// Returns the lasso of a stall, or the steps that lead to a suspected one. A suspected run is
    /// omitted, because it may leave the bounds and would then not replay.
    public static JsonObject stallJson(
            String modelName, Loaded loadedModel, Instance instance, Stall stall) {
        var titled = TitledTrace.of(stall);
        var origin =
                TraceOrigin.of(
                        modelName,
                        loadedModel,
                        instance,
                        titled.verdictLabel(),
                        titled.claimName());
        var json = traceJson(origin, TraceTree.of(titled.withinBounds(), instance));
        stall.lasso().ifPresent(it -> json.addProperty("loop", it.loop()));
        StoredStall.addToTrace(json, StallMarks.of(stall));
        return json;
    }

    private static Optional<String> violatedPropertyName(Verdict verdict) {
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
    public static JsonObject traceJson(TraceOrigin origin, TraceTree trace) {
        var json = new JsonObject();
        json.add("#meta", metadataJson(origin));
        var variableNames = new JsonArray();
        variablesJson(trace.initialState()).keySet().forEach(variableNames::add);
        json.add("vars", variableNames);
        var states = new JsonArray();
        states.add(stateJson(metadataJson(0), trace.initialState()));
        for (var step : trace.steps()) {
            states.add(stateJson(metadataJson(states.size(), step.event()), step.stateAfter()));
        }
        json.add("states", states);
        return json;
    }

    private static JsonObject metadataJson(TraceOrigin origin) {
        var metadata = new JsonObject();
        metadata.addProperty("format", "ITF");
        metadata.addProperty("format-description", FORMAT_DESCRIPTION_URL);
        metadata.addProperty("description", "Created by " + TOOL_NAME + " " + Version.NUMBER);
        metadata.addProperty("tool", TOOL_NAME);
        metadata.addProperty("version", Version.NUMBER);
        metadata.addProperty("model", origin.modelName());
        metadata.add("variant", stringOrJsonNull(origin.variantName()));
        if (!origin.classPath().isEmpty()) {
            var classPathEntries = new JsonArray();
            origin.classPath().forEach(entry -> classPathEntries.add(entry.toString()));
            metadata.add("classPath", classPathEntries);
        }
        metadata.add("bounds", boundsJson(origin.bounds()));
        metadata.addProperty("network", origin.network().label());
        metadata.addProperty("verdict", origin.verdictLabel());
        metadata.add("property", stringOrJsonNull(origin.violatedProperty()));
        return metadata;
    }

    /// Bounds as plain JSON: numbers, booleans, texts, and lists of them.
    public static JsonObject boundsJson(Map<String, Object> bounds) {
        var json = new JsonObject();
        bounds.forEach((name, value) -> json.add(name, boundValueJson(value)));
        return json;
    }

    private static JsonElement boundValueJson(Object value) {
        return switch (value) {
            case Number number -> new JsonPrimitive(number);
            case Boolean flag -> new JsonPrimitive(flag);
            case List<?> list -> {
                var array = new JsonArray();
                list.forEach(element -> array.add(boundValueJson(element)));
                yield array;
            }
            case Enum<?> constant -> new JsonPrimitive(constant.name());
            default -> new JsonPrimitive(value.toString());
        };
    }

    private static JsonElement stringOrJsonNull(Optional<String> text) {
        return text.<JsonElement>map(JsonPrimitive::new).orElse(JsonNull.INSTANCE);
    }

    static JsonObject stateJson(JsonObject metadata, StateSnapshot snapshot) {
        var json = new JsonObject();
        json.add("#meta", metadata);
        variablesJson(snapshot).forEach(json::add);
        return json;
    }

    /// The variables of a state as JSON, by name.
    static Map<String, JsonElement> variablesJson(StateSnapshot snapshot) {
        var variables = new LinkedHashMap<String, JsonElement>();
        variables.put("hosts", hostsJson(snapshot));
        variables.put("network", ItfValues.toJson(snapshot.network()));
        snapshot.sharedVariables()
                .ifPresent(sharedVariables ->
                        variables.put("shared", ItfValues.toJson(sharedVariables)));
        snapshot.ghostVariables()
                .ifPresent(
                        ghostVariables -> variables.put("ghost", ItfValues.toJson(ghostVariables)));
        snapshot.environment().ifPresent(it -> variables.put("environment", ItfValues.toJson(it)));
        return variables;
    }

    /// Encodes the hosts' states as a map keyed by host name. The entries keep the order in
    /// which the model declares the hosts, because readers of the file may rely on it.
    private static JsonElement hostsJson(StateSnapshot snapshot) {
        return ItfValues.toJson(
                new ValueTree.SortedMapValue(
                        snapshot.statesByHost().entrySet().stream()
                                .map(host ->
                                        new ValueTree.MapEntry(
                                                new ValueTree.Text(host.getKey()), host.getValue()))
                                .toList()));
    }

    private static JsonObject metadataJson(int stateIndex) {
        var metadata = new JsonObject();
        metadata.addProperty("index", stateIndex);
        return metadata;
    }

    static JsonObject metadataJson(int stateIndex, TraceEvent event) {
        var metadata = metadataJson(stateIndex);
        switch (event) {
            case TraceEvent.ActionStep(
                            var host,
                            var actionName,
                            var parameters,
                            var receivedPacket,
                            var sentPackets) -> {
                metadata.addProperty("action", actionName);
                metadata.add(
                        "params",
                        ItfValues.toJson(new ValueTree.RecordFields(parameters, Optional.empty())));
                metadata.add("host", stringOrJsonNull(host));
                metadata.add(
                        "received",
                        receivedPacket.map(ItfValues::toJson).orElse(JsonNull.INSTANCE));
                metadata.add("sent", ItfValues.toJson(new ValueTree.Sequence(sentPackets)));
            }
            case TraceEvent.PacketDrop(var packet, var queuePosition) -> {
                metadata.addProperty("environment", "drop");
                metadata.add("packet", ItfValues.toJson(packet));
                metadata.addProperty("position", queuePosition);
            }
            case TraceEvent.EnvironmentEvent(var eventKind, var eventDetails) -> {
                metadata.addProperty("environment", eventKind);
                eventDetails.forEach((name, value) -> metadata.add(name, ItfValues.toJson(value)));
            }
            case TraceEvent.UnrecordedStep() -> {}
        }
        return metadata;
    }
}
