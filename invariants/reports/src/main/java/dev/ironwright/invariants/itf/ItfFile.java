package dev.ironwright.invariants.itf;

import com.google.common.base.Throwables;
import com.google.common.collect.ImmutableMap;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonPrimitive;

import dev.ironwright.invariants.internal.input.InputText;
import dev.ironwright.invariants.report.FileChecksum;
import dev.ironwright.invariants.report.Snapshot;
import dev.ironwright.invariants.report.TraceEvent;
import dev.ironwright.invariants.report.TraceTree;
import dev.ironwright.invariants.report.Tree;
import dev.ironwright.invariants.report.text.ControlCharacters;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.model.BoundsType;

import org.jspecify.annotations.Nullable;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// A trace and its metadata, parsed from an Informal Trace Format file that Ironwright wrote.
///
/// @param loop for a lasso, the zero-based index of the state where the cycle begins
/// @param settings the model's bounds, in command-line syntax
/// @param network the name of the network, if recorded
/// @param verdict the recorded verdict, such as `violated MutualExclusion`
/// @param classPath the model's libraries that exist on this machine
public record ItfFile(
        TraceTree story,
        Optional<Integer> loop,
        Optional<String> model,
        Map<String, String> settings,
        Optional<String> network,
        Optional<String> verdict,
        List<Path> classPath,
        List<TraceNote> notes) {

    /// Reads a trace.
    ///
    /// @throws ItfException if the text is not a trace, or lacks the variables that
    ///   Ironwright writes
    public static ItfFile read(String text) {
        var json = parse(text);
        var meta = json.get("#meta") instanceof JsonObject object ? object : new JsonObject();
        var property = optionalString(meta, "property").map(name -> " " + name).orElse("");
        var trace = traceTree(ItfValues.array(requiredMember(json, "states")));
        return new ItfFile(
                trace,
                nonNull(json.get("loop")).map(index -> loop(index, trace.length())),
                optionalString(meta, "model")
                        .map(name ->
                                optionalString(meta, "variant")
                                        .map(v -> name + ":" + v)
                                        .orElse(name)),
                settings(meta.get("bounds")),
                optionalString(meta, "network"),
                optionalString(meta, "verdict").map(verdict -> verdict + property),
                existingClassPath(meta),
                TraceNote.read(meta));
    }

    private static List<Path> existingClassPath(JsonObject meta) {
        return nonNull(meta.get("classPath")).stream()
                .flatMap(entries -> ItfValues.array(entries).asList().stream())
                .filter(JsonElement::isJsonPrimitive)
                .map(entry -> new File(entry.getAsString()))
                .filter(File::exists)
                .map(File::toPath)
                .toList();
    }

    /// Returns the network with which the trace was found, if the file records it.
    public Optional<Network> foundOver() {
        return network.flatMap(label ->
                Arrays.stream(Network.values())
                        .filter(each -> each.label().equals(label))
                        .findFirst());
    }

    /// Formats a trace with one line per state, so that two traces can be compared with a
    /// line diff.
    public static String text(JsonObject trace) {
        var text = new StringBuilder("{\n");
        text.append("  \"#meta\": ").append(trace.get("#meta")).append(",\n");
        text.append("  \"vars\": ").append(trace.get("vars")).append(",\n");
        if (trace.has("loop")) {
            text.append("  \"loop\": ").append(trace.get("loop")).append(",\n");
        }
        text.append(
                ItfValues.array(trace.get("states")).asList().stream()
                        .map(JsonElement::toString)
                        .collect(
                                Collectors.joining(
                                        ",\n    ", "  \"states\": [\n    ", "\n  ]\n}\n")));
        return ControlCharacters.json(text.toString());
    }

    /// Like [#text], with a checksum that lets a later command overwrite the file.
    public static String sealed(JsonObject trace) {
        return FileChecksum.inJson("\"#meta\": {", text(trace));
    }

    private static Integer loop(JsonElement index, int states) {
        var text = ItfValues.text(index);
        if (text.matches("\\d{1,9}") && Integer.parseInt(text) < states) {
            return Integer.valueOf(text);
        }
        throw new ItfException(
                "the trace's loop index %s is invalid; expected a state index below %d"
                        .formatted(text, states));
    }

    private static JsonObject parse(String text) {
        try {
            if (InputText.json(text) instanceof JsonObject object) {
                return object;
            }
        } catch (InputText.TooDeepException e) {
            throw new ItfException("the trace cannot be read: " + e.getMessage(), e);
        } catch (JsonParseException e) {
            throw new ItfException(
                    "the trace is not valid JSON: " + Throwables.getRootCause(e).getMessage(), e);
        }
        throw new ItfException("expected a JSON object at the top level of the trace");
    }

    private static TraceTree traceTree(JsonArray states) {
        if (states.isEmpty()) {
            throw new ItfException("the trace has no states; expected at least one state");
        }
        var steps = new ArrayList<TraceTree.Moment>();
        for (var json : states.asList().subList(1, states.size())) {
            steps.add(new TraceTree.Moment(event(object(json)), snapshot(object(json))));
        }
        return new TraceTree(snapshot(object(states.get(0))), steps);
    }

    /// Returns a state after a round trip through JSON, for comparison with a stored one.
    static Snapshot jsonRoundTrip(Snapshot snapshot) {
        return snapshot(ItfTrace.state(new JsonObject(), snapshot));
    }

    /// Returns an event after a round trip through JSON.
    static TraceEvent jsonRoundTrip(TraceEvent event) {
        var state = new JsonObject();
        state.add("#meta", ItfTrace.meta(0, event));
        return event(state);
    }

    private static Snapshot snapshot(JsonObject state) {
        return new Snapshot(
                hosts(requiredMember(state, "hosts")),
                ItfValues.tree(requiredMember(state, "network")),
                Optional.ofNullable(state.get("shared")).map(ItfValues::tree),
                Optional.ofNullable(state.get("ghost")).map(ItfValues::tree),
                Optional.ofNullable(state.get("environment")).map(ItfValues::tree));
    }

    private static Map<String, Tree> hosts(JsonElement json) {
        var hosts = ImmutableMap.<String, Tree>builder();
        for (var each : ItfValues.array(requiredMember(object(json), "#map"))) {
            var entry = ItfValues.array(each);
            if (entry.size() != 2) {
                throw ItfValues.unexpected("a [name, state] pair for a host", entry);
            }
            hosts.put(ItfValues.text(entry.get(0)), ItfValues.tree(entry.get(1)));
        }
        return hosts.buildKeepingLast();
    }

    private static TraceEvent event(JsonObject state) {
        var meta = state.get("#meta") instanceof JsonObject object ? object : new JsonObject();
        var kind = optionalString(meta, "environment").orElse("drop");
        if (!kind.equals("drop")) {
            var details = new LinkedHashMap<>(parameters(meta));
            details.keySet().removeAll(List.of("index", "environment"));
            return new TraceEvent.Happened(kind, details);
        }
        if (meta.get("packet") instanceof JsonObject packet) {
            var position = meta.get("position") instanceof JsonPrimitive number ? number : null;
            return new TraceEvent.Dropped(
                    ItfValues.tree(packet), position == null ? 0 : position(position));
        }
        return optionalString(meta, "action")
                .<TraceEvent>map(action ->
                        new TraceEvent.Taken(
                                optionalString(meta, "host"),
                                action,
                                parameters(meta.get("params")),
                                nonNull(meta.get("received")).map(ItfValues::tree),
                                sentPackets(meta.get("sent"))))
                .orElseGet(TraceEvent.Untold::new);
    }

    private static int position(JsonPrimitive json) {
        try {
            return json.getAsInt();
        } catch (NumberFormatException _) {
            throw ItfValues.unexpected("a queue position", json);
        }
    }

    private static Map<String, Tree> parameters(@Nullable JsonElement json) {
        var parameters = ImmutableMap.<String, Tree>builder();
        if (json instanceof JsonObject object) {
            object.entrySet()
                    .forEach(
                            each -> parameters.put(each.getKey(), ItfValues.tree(each.getValue())));
        }
        return parameters.buildKeepingLast();
    }

    private static List<Tree> sentPackets(@Nullable JsonElement json) {
        return json instanceof JsonArray array
                ? array.asList().stream().map(ItfValues::tree).toList()
                : List.of();
    }

    private static Map<String, String> settings(@Nullable JsonElement json) {
        var settings = ImmutableMap.<String, String>builder();
        if (json instanceof JsonObject bounds) {
            bounds.entrySet()
                    .forEach(bound -> settings.put(bound.getKey(), setting(bound.getValue())));
        }
        return settings.buildKeepingLast();
    }

    private static String setting(JsonElement json) {
        return json instanceof JsonArray list
                ? BoundsType.setting(list.asList().stream().map(ItfValues::text).toList())
                : ItfValues.text(json);
    }

    private static Optional<String> optionalString(JsonObject json, String name) {
        return nonNull(json.get(name)).map(ItfValues::text);
    }

    private static Optional<JsonElement> nonNull(@Nullable JsonElement json) {
        return Optional.ofNullable(json).filter(value -> !value.isJsonNull());
    }

    private static JsonElement requiredMember(JsonObject json, String name) {
        var member = json.get(name);
        if (member == null) {
            throw new ItfException(
                    "not an Ironwright trace: expected the key \"%s\", but found only %s"
                            .formatted(name, InputText.excerpt(json.keySet())));
        }
        return member;
    }

    private static JsonObject object(JsonElement json) {
        if (json instanceof JsonObject object) {
            return object;
        }
        throw ItfValues.unexpected("a JSON object", json);
    }
}
