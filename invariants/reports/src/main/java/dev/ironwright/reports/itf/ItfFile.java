package dev.ironwright.reports.itf;

import com.google.common.base.Throwables;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ListMultimap;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonPrimitive;

import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.internal.input.InputText;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.model.BoundsType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.reports.FileChecksum;
import dev.ironwright.reports.StallMarks;
import dev.ironwright.reports.StateSnapshot;
import dev.ironwright.reports.TraceEvent;
import dev.ironwright.reports.TraceTree;
import dev.ironwright.reports.ValueTree;
import dev.ironwright.reports.intervention.ManualExecution;
import dev.ironwright.reports.overview.TraceOverview;
import dev.ironwright.reports.text.ControlCharacters;

import org.jspecify.annotations.Nullable;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;

/// A trace and its metadata, parsed from an Informal Trace Format file that Ironwright wrote.
///
/// @param loopStartIndex for a lasso, the zero-based index of the state where the cycle begins
/// @param boundSettings the model's bounds, in command-line syntax
/// @param networkName the name of the network, if recorded
/// @param recordedVerdict the recorded verdict, such as `violated MutualExclusion`
/// @param claimName the claim or goal of that verdict, if recorded
/// @param classPath the model's libraries that exist on this machine
public record ItfFile(
        TraceTree trace,
        Optional<Integer> loopStartIndex,
        Optional<String> modelName,
        Map<String, String> boundSettings,
        Optional<String> networkName,
        Optional<String> recordedVerdict,
        Optional<String> claimName,
        List<Path> classPath,
        List<TraceNote> notes,
        ListMultimap<Integer, String> interventionDirectives,
        Optional<StallMarks> stallMarks) {

    /// Returns the replayed trace with the recorded claim and loop.
    public TraceOverview.Subject subjectOf(Instance instance, Trace replayed) {
        var loopStart = loopStartIndex.map(OptionalInt::of).orElseGet(OptionalInt::empty);
        return new TraceOverview.Subject(instance, replayed, claimName, loopStart, stallMarks);
    }

    /// Returns true if the trace was saved as an execution whose end violates a claim.
    public boolean recordsViolation() {
        return claimName.isPresent() && recordedVerdict.equals(claimName.map("violated "::concat));
    }

    /// Instantiates a model with the recorded bounds and network. A parameter that the model gained
    /// later has the value that restores the earlier behavior.
    public Instance instantiate(Model model) {
        return model.within(model.bounds().withAddedParameters(boundSettings), recordedNetwork());
    }

    /// Reads a trace.
    ///
    /// @throws ItfException if the text is not a trace, or lacks the variables that
    ///   Ironwright writes
    public static ItfFile read(String text) {
        return read(text, Optional.empty());
    }

    /// Reads the text of a trace file, and locates its model and libraries on this machine.
    public static ItfFile read(String text, Path file) {
        return read(text, Optional.of(new StoredPaths(file)));
    }

    private static ItfFile read(String text, Optional<StoredPaths> paths) {
        var json = parseJsonObject(text);
        var metadata = json.get("#meta") instanceof JsonObject object ? object : new JsonObject();
        var claimName = optionalString(metadata, "property");
        var propertySuffix = claimName.map(name -> " " + name).orElse("");
        var trace = parseTrace(ItfValues.requireArray(requiredMember(json, "states")));
        return new ItfFile(
                trace,
                nonNull(json.get("loop"))
                        .map(indexJson -> parseLoopIndex(indexJson, trace.stateCount())),
                modelName(metadata, paths),
                parseBoundSettings(metadata.get("bounds")),
                optionalString(metadata, "network"),
                optionalString(metadata, "verdict")
                        .map(recordedVerdict -> recordedVerdict + propertySuffix),
                claimName,
                existingClassPath(metadata, paths),
                TraceNote.readNotes(metadata),
                TraceInterventions.readDirectives(metadata),
                StoredStall.read(metadata, trace.stateCount()));
    }

    private static Optional<String> modelName(JsonObject metadata, Optional<StoredPaths> paths) {
        var variantSuffix = optionalString(metadata, "variant").map(":"::concat).orElse("");
        var modelPath = optionalString(metadata, "modelPath").map(path -> path + variantSuffix);
        return optionalString(metadata, "model")
                .map(name -> name + variantSuffix)
                .map(name -> paths.map(it -> it.findTraceModel(name, modelPath)).orElse(name));
    }

    private static List<Path> existingClassPath(JsonObject metadata, Optional<StoredPaths> paths) {
        return nonNull(metadata.get("classPath")).stream()
                .flatMap(entries -> ItfValues.requireArray(entries).asList().stream())
                .filter(JsonElement::isJsonPrimitive)
                .map(JsonElement::getAsString)
                .map(entry -> new File(paths.flatMap(it -> it.findLibrary(entry)).orElse(entry)))
                .filter(File::exists)
                .map(File::toPath)
                .toList();
    }

    /// Returns the replayed trace with the faults that this file stores, if it stores any.
    public Optional<ManualExecution> manualExecution(Instance instance, Trace replayedTrace) {
        return interventionDirectives.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        ManualExecution.of(
                                instance,
                                replayedTrace,
                                interventionDirectives,
                                OptionalInt.empty()));
    }

    /// Returns the network with which the trace was found, if the file records it.
    public Optional<Network> recordedNetwork() {
        return networkName.flatMap(networkLabel ->
                Arrays.stream(Network.values())
                        .filter(candidateNetwork -> candidateNetwork.label().equals(networkLabel))
                        .findFirst());
    }

    /// Formats a trace with one line per state, so that two traces can be compared with a
    /// line diff.
    public static String formatTrace(JsonObject trace) {
        var text = new StringBuilder("{\n");
        text.append("  \"#meta\": ").append(trace.get("#meta")).append(",\n");
        text.append("  \"vars\": ").append(trace.get("vars")).append(",\n");
        if (trace.has("loop")) {
            text.append("  \"loop\": ").append(trace.get("loop")).append(",\n");
        }
        text.append(
                ItfValues.requireArray(trace.get("states")).asList().stream()
                        .map(JsonElement::toString)
                        .collect(
                                Collectors.joining(
                                        ",\n    ", "  \"states\": [\n    ", "\n  ]\n}\n")));
        return ControlCharacters.escapeInJson(text.toString());
    }

    /// Like [#formatTrace], with a checksum that lets a later command overwrite the file.
    public static String formatWithChecksum(JsonObject trace) {
        return FileChecksum.insertIntoJson("\"#meta\": {", formatTrace(trace));
    }

    private static Integer parseLoopIndex(JsonElement indexJson, int stateCount) {
        var text = ItfValues.requireString(indexJson);
        if (text.matches("\\d{1,9}") && Integer.parseInt(text) < stateCount) {
            return Integer.valueOf(text);
        }
        throw new ItfException(
                "the trace's loop index %s is invalid; expected a state index below %s"
                        .formatted(text, stateCount));
    }

    private static JsonObject parseJsonObject(String text) {
        try {
            if (InputText.parseJson(text) instanceof JsonObject object) {
                return object;
            }
        } catch (InputText.NestingTooDeepException e) {
            throw new ItfException("the trace cannot be read: " + e.getMessage(), e);
        } catch (JsonParseException e) {
            throw new ItfException(
                    "the trace is not valid JSON: " + Throwables.getRootCause(e).getMessage(), e);
        }
        throw new ItfException("expected a JSON object at the top level of the trace");
    }

    private static TraceTree parseTrace(JsonArray states) {
        if (states.isEmpty()) {
            throw new ItfException("the trace has no states; expected at least one state");
        }
        var steps = new ArrayList<TraceTree.TraceStep>();
        for (var json : states.asList().subList(1, states.size())) {
            steps.add(
                    new TraceTree.TraceStep(
                            parseEvent(requireObject(json)), parseSnapshot(requireObject(json))));
        }
        return new TraceTree(parseSnapshot(requireObject(states.get(0))), steps);
    }

    /// Returns a state after a round trip through JSON, for comparison with a stored one.
    static StateSnapshot jsonRoundTrip(StateSnapshot snapshot) {
        return parseSnapshot(ItfWriter.stateJson(new JsonObject(), snapshot));
    }

    /// Returns an event after a round trip through JSON.
    static TraceEvent jsonRoundTrip(TraceEvent event) {
        var state = new JsonObject();
        state.add("#meta", ItfWriter.metadataJson(0, event));
        return parseEvent(state);
    }

    private static StateSnapshot parseSnapshot(JsonObject state) {
        return new StateSnapshot(
                parseHosts(requiredMember(state, "hosts")),
                ItfValues.fromJson(requiredMember(state, "network")),
                Optional.ofNullable(state.get("shared")).map(ItfValues::fromJson),
                Optional.ofNullable(state.get("ghost")).map(ItfValues::fromJson),
                Optional.ofNullable(state.get("environment")).map(ItfValues::fromJson));
    }

    private static Map<String, ValueTree> parseHosts(JsonElement json) {
        var hosts = ImmutableMap.<String, ValueTree>builder();
        for (var entryJson : ItfValues.requireArray(requiredMember(requireObject(json), "#map"))) {
            var nameAndState = ItfValues.requireArray(entryJson);
            if (nameAndState.size() != 2) {
                throw ItfValues.unexpectedValueError(
                        "a [name, state] pair for a host", nameAndState);
            }
            hosts.put(
                    ItfValues.requireString(nameAndState.get(0)),
                    ItfValues.fromJson(nameAndState.get(1)));
        }
        return hosts.buildKeepingLast();
    }

    private static TraceEvent parseEvent(JsonObject state) {
        var metadata = state.get("#meta") instanceof JsonObject object ? object : new JsonObject();
        var eventKind = optionalString(metadata, "environment").orElse("drop");
        if (!eventKind.equals("drop")) {
            var eventDetails = new LinkedHashMap<>(parseParameters(metadata));
            eventDetails.keySet().removeAll(List.of("index", "environment"));
            return new TraceEvent.EnvironmentEvent(eventKind, eventDetails);
        }
        if (metadata.get("packet") instanceof JsonObject packet) {
            var queuePosition =
                    metadata.get("position") instanceof JsonPrimitive number ? number : null;
            return new TraceEvent.PacketDrop(
                    ItfValues.fromJson(packet),
                    queuePosition == null ? 0 : parseQueuePosition(queuePosition));
        }
        return optionalString(metadata, "action")
                .<TraceEvent>map(actionName ->
                        new TraceEvent.ActionStep(
                                optionalString(metadata, "host"),
                                actionName,
                                parseParameters(metadata.get("params")),
                                nonNull(metadata.get("received")).map(ItfValues::fromJson),
                                parseSentPackets(metadata.get("sent"))))
                .orElseGet(TraceEvent.UnrecordedStep::new);
    }

    private static int parseQueuePosition(JsonPrimitive json) {
        try {
            return json.getAsInt();
        } catch (NumberFormatException _) {
            throw ItfValues.unexpectedValueError("a queue position", json);
        }
    }

    private static Map<String, ValueTree> parseParameters(@Nullable JsonElement json) {
        var parameters = ImmutableMap.<String, ValueTree>builder();
        if (json instanceof JsonObject object) {
            object.entrySet()
                    .forEach(parameterEntry ->
                            parameters.put(
                                    parameterEntry.getKey(),
                                    ItfValues.fromJson(parameterEntry.getValue())));
        }
        return parameters.buildKeepingLast();
    }

    private static List<ValueTree> parseSentPackets(@Nullable JsonElement json) {
        return json instanceof JsonArray array
                ? array.asList().stream().map(ItfValues::fromJson).toList()
                : List.of();
    }

    private static Map<String, String> parseBoundSettings(@Nullable JsonElement json) {
        var boundSettings = ImmutableMap.<String, String>builder();
        if (json instanceof JsonObject bounds) {
            bounds.entrySet()
                    .forEach(bound ->
                            boundSettings.put(bound.getKey(), parseBoundValue(bound.getValue())));
        }
        return boundSettings.buildKeepingLast();
    }

    private static String parseBoundValue(JsonElement json) {
        return json instanceof JsonArray list
                ? BoundsType.setting(list.asList().stream().map(ItfValues::requireString).toList())
                : ItfValues.requireString(json);
    }

    private static Optional<String> optionalString(JsonObject json, String name) {
        return nonNull(json.get(name)).map(ItfValues::requireString);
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

    private static JsonObject requireObject(JsonElement json) {
        if (json instanceof JsonObject object) {
            return object;
        }
        throw ItfValues.unexpectedValueError("a JSON object", json);
    }
}
