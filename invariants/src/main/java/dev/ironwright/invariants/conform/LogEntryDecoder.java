package dev.ironwright.invariants.conform;

import static dev.ironwright.invariants.conform.LoggedValueDecoder.asArray;
import static dev.ironwright.invariants.conform.LoggedValueDecoder.asLong;
import static dev.ironwright.invariants.conform.LoggedValueDecoder.asObject;
import static dev.ironwright.invariants.conform.LoggedValueDecoder.asText;
import static dev.ironwright.invariants.conform.LoggedValueDecoder.parseHostId;

import com.google.common.collect.Lists;
import com.google.common.collect.Sets;
import com.google.common.reflect.TypeToken;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;

import dev.ironwright.invariants.internal.input.InputText;
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.Added;
import dev.ironwright.protocols.ConnectionReset;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.BoundsType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Records;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Validates and decodes the lines of one host's log, in order, and records their omissions.
final class LogEntryDecoder {

    private final Instance instance;
    private final HostId host;
    private final Class<?> stateType;
    private final Set<HostId> loggedHosts;
    private final Set<String> omissions;
    private final ClientDeliveryChecker clientDeliveries;
    private final LoggedValueDecoder values = new LoggedValueDecoder();
    private final Map<String, Class<?>> messageTypes = new HashMap<>();
    private final Map<String, RecordComponent> stateFields = new LinkedHashMap<>();

    /// The fields that `changed` covers: those that a start line has listed.
    private final Set<String> trackedFields = new HashSet<>();

    private final boolean isGenerated;
    private long timestampMillis;

    /// @param omissions collects descriptions of everything that cannot be compared
    LogEntryDecoder(
            Instance instance,
            StepLogFile file,
            Set<HostId> loggedHosts,
            Set<String> omissions,
            int maxRequests) {
        this.instance = instance;
        this.loggedHosts = loggedHosts;
        this.omissions = omissions;
        host = file.host();
        isGenerated = file.isOfGeneratedServer();
        stateType = instance.role(instance.indexOf(host)).state();
        clientDeliveries = new ClientDeliveryChecker(instance, maxRequests);
        if (stateType.isRecord()) {
            Records.components(stateType).forEach(it -> stateFields.put(it.getName(), it));
        }
    }

    /// @throws IllegalArgumentException if the line is malformed or does not belong to the model
    LogEntry decode(JsonObject line, String location) {
        readCommonKeys(line);
        var kind = kindOf(line);
        var type = Optional.ofNullable(line.get("action")).map(this::actionType);
        var received =
                Optional.ofNullable(line.get(kind == LogEntry.Kind.KEPT ? "kept" : "received"))
                        .map(json -> decodePacket(json, true));
        var sent =
                Optional.ofNullable(line.get("sent"))
                        .map(json ->
                                asArray(json, "\"sent\"").asList().stream()
                                        .map(it -> decodePacket(it, false))
                                        .toList());
        var omittedParameters = new ArrayList<String>();
        var actions =
                type.map(it -> decodeActions(it, line.get("parameters"), omittedParameters))
                        .orElse(List.of());
        omissions.addAll(omittedParameters);
        if (type.isPresent() && sent.isEmpty()) {
            omissions.add("the packets sent by " + type.get().name());
        }
        if (type.isPresent()
                && received.isEmpty()
                && Receive.class.isAssignableFrom(type.get().record())) {
            omissions.add("the packet received by " + type.get().name());
        }
        var deliveryProblem =
                received.flatMap(LoggedPacket::exact)
                        .filter(packet -> !loggedHosts.contains(packet.source()))
                        .flatMap(packet ->
                                clientDeliveries.checkDelivery(
                                        packet,
                                        line.has("delivery")
                                                ? asLong(line.get("delivery"), "\"delivery\"")
                                                : 0));
        if (kind == LogEntry.Kind.START && isGenerated) {
            clientDeliveries.recordRestart();
        } else if (!sent.orElse(List.of()).isEmpty()) {
            clientDeliveries.recordSend();
        }
        return new LogEntry(
                location,
                timestampMillis,
                line.has("time"),
                kind,
                type,
                actions,
                !omittedParameters.isEmpty(),
                received,
                sent,
                decodeFields(line, kind),
                deliveryProblem);
    }

    private void readCommonKeys(JsonObject line) {
        for (var key : line.keySet()) {
            if (!LogKeys.isKnown(key)) {
                omissions.add("the unknown key \"" + InputText.excerpt(key) + "\"");
            }
        }
        if (line.has("host") && !parseHostId(asText(line.get("host"), "\"host\"")).equals(host)) {
            throw new IllegalArgumentException(
                    "the log of %s has a line of %s; write one file for each host"
                            .formatted(host, line.get("host")));
        }
        if (line.has("time")) {
            timestampMillis =
                    LoggedValueDecoder.asNumber(
                                    line.get("time"), "\"time\" (milliseconds since 1970)")
                            .longValue();
        }
    }

    private static LogEntry.Kind kindOf(JsonObject line) {
        if (line.has("action") && !line.has("kept")) {
            return LogEntry.Kind.STEP;
        }
        if (line.has("kept") == (line.has("state") || line.has("protocol"))
                || Stream.of("action", "parameters", "received", "sent", "changed")
                        .anyMatch(line::has)) {
            throw new IllegalArgumentException(
                    "expected a step with \"action\", a start with \"state\" and no packets, or"
                            + " only a \"kept\" packet, but found the keys "
                            + InputText.excerpt(line.keySet()));
        }
        return line.has("kept") ? LogEntry.Kind.KEPT : LogEntry.Kind.START;
    }

    private LoggedFields decodeFields(JsonObject line, LogEntry.Kind kind) {
        var logged = new HashMap<String, Object>();
        Set<String> unchanged = Set.of();
        if (line.has("changed")) {
            addFields(asObject(line.get("changed"), "\"changed\""), logged);
            if (!logged.containsKey(LoggedFields.WHOLE_STATE)) {
                unchanged = Sets.difference(trackedFields, logged.keySet()).immutableCopy();
            }
        }
        if (line.has("state")) {
            addFields(asObject(line.get("state"), "\"state\""), logged);
        }
        if (kind == LogEntry.Kind.START) {
            trackedFields.addAll(logged.keySet());
        }
        var compared = Sets.union(logged.keySet(), unchanged);
        if (kind != LogEntry.Kind.KEPT && !compared.contains(LoggedFields.WHOLE_STATE)) {
            for (var name : stateType.isRecord() ? stateFields.keySet() : Set.of("state")) {
                if (!compared.contains(name)) {
                    omissions.add("the field " + stateType.getSimpleName() + "." + name);
                }
            }
        }
        return new LoggedFields(logged, unchanged);
    }

    private void addFields(JsonObject json, Map<String, Object> logged) {
        for (var name : json.keySet()) {
            if (name.equals("#")) {
                continue;
            }
            var field = stateFields.get(name);
            var valueJson = json.get(name);
            boolean isWholeState =
                    !stateType.isRecord()
                            || (valueJson instanceof JsonObject object
                                    && new JsonPrimitive(stateType.getSimpleName())
                                            .equals(object.get("#")));
            if (field == null && !isWholeState) {
                throw LoggedValueDecoder.unknownFieldError(stateType, name);
            }
            var value =
                    field == null
                            ? values.decode(valueJson, TypeToken.of(stateType))
                            : values.decode(valueJson, field);
            var earlierValue = logged.put(field == null ? LoggedFields.WHOLE_STATE : name, value);
            if (earlierValue != null && !earlierValue.equals(value)) {
                throw new IllegalArgumentException(
                        "the line has two values for " + name + "; log only one");
            }
        }
    }

    private ActionType actionType(JsonElement json) {
        var name = asText(json, "\"action\"");
        var type =
                instance.model()
                        .action(name)
                        .orElseThrow(() ->
                                new IllegalArgumentException(
                                        "the model has no action named %s; use one of %s"
                                                .formatted(
                                                        InputText.excerpt(name),
                                                        instance.model().actions().stream()
                                                                .map(ActionType::name)
                                                                .toList())));
        if (type.hasSharedComponent()
                || (type.message().isEmpty()
                        && !HostAction.class.isAssignableFrom(type.record()))) {
            throw new IllegalArgumentException(
                    "running hosts communicate only by packets, but shared state is accessed by the"
                            + " logged action "
                            + name);
        }
        return type;
    }

    private List<Action<?>> decodeActions(
            ActionType type, @Nullable JsonElement json, List<String> omitted) {
        var components = Records.components(type.record());
        var names =
                components.stream()
                        .filter(it -> boundsOfType(it.getType()).isEmpty())
                        .map(RecordComponent::getName)
                        .toList();
        var byName = json instanceof JsonObject object ? object : new JsonObject();
        if (json instanceof JsonArray array && array.size() == names.size()) {
            IntStream.range(0, names.size()).forEach(i -> byName.add(names.get(i), array.get(i)));
        } else if (json != null && !(json.isJsonObject() && names.containsAll(byName.keySet()))) {
            throw new IllegalArgumentException(
                    "%s has the parameters %s, but the line has %s; list all of them, name some in an object, or omit \"parameters\""
                            .formatted(type.name(), names, InputText.excerpt(json)));
        }
        var domains = new ArrayList<List<?>>();
        for (int i = 0; i < components.size(); i++) {
            var component = components.get(i);
            var name = component.getName();
            if (byName.has(name)) {
                domains.add(List.of(values.decode(byName.get(name), component)));
            } else if (names.contains(name)) {
                omitted.add("the parameter " + type.name() + "." + name);
                domains.add(instance.domains().of(type.record(), type.parameters().get(i)));
            } else {
                domains.add(List.of(boundsOfType(component.getType()).orElseThrow()));
            }
        }
        return Lists.<Object>cartesianProduct(domains).stream()
                .<Action<?>>map(tuple -> Records.construct(type.record(), tuple.toArray()))
                .toList();
    }

    /// Returns the bounds or the protocol's parameters, which logs omit, if they have this type.
    private Optional<Object> boundsOfType(Class<?> type) {
        return type.isRecord()
                ? Stream.<Object>of(instance.bounds(), BoundsType.configured(instance.bounds()))
                        .filter(type::isInstance)
                        .findFirst()
                : Optional.empty();
    }

    private LoggedPacket decodePacket(JsonElement element, boolean isReceived) {
        var json = asObject(element, "a packet");
        var peer =
                isReceived && !json.has("host")
                        ? Optional.<HostId>empty()
                        : Optional.of(
                                parseHostId(asText(json.get("host"), "the \"host\" of a packet")));
        if (peer.isEmpty()) {
            omissions.add("the senders of packets");
        }
        if (!json.has("message")) {
            omissions.add("the messages of packets");
            return new LoggedPacket(json, peer, _ -> true, Optional.empty());
        }
        var message = asObject(json.get("message"), "\"message\"");
        var typeName = asText(message.get("#"), "the type name \"#\" of a message");
        if (isReceived) {
            var type = messageTypes.computeIfAbsent(typeName, this::receivedType);
            if (peer.isPresent()
                    && Records.components(type).stream()
                            .allMatch(it ->
                                    message.has(it.getName())
                                            || it.isAnnotationPresent(Added.class))) {
                var exact = (Message) values.decode(message, TypeToken.of(type));
                return new LoggedPacket(
                        json,
                        peer,
                        exact::equals,
                        Optional.of(new Packet<>(peer.get(), host, exact)));
            }
        }
        // A message type that no action receives is known only when the model sends it.
        var tests = new HashMap<Class<?>, Predicate<Message>>();
        return new LoggedPacket(
                json,
                peer,
                it ->
                        it.getClass().getSimpleName().equals(typeName)
                                && tests.computeIfAbsent(
                                                it.getClass(), type -> messageTest(type, message))
                                        .test(it),
                Optional.empty());
    }

    private Predicate<Message> messageTest(Class<?> type, JsonObject json) {
        LoggedValueDecoder.requireKnownFields(type, json);
        Predicate<Message> test = _ -> true;
        for (var field : Records.components(type)) {
            if (json.has(field.getName())) {
                var value = values.decode(json.get(field.getName()), field);
                test = test.and(message -> value.equals(Records.get(field, message)));
            } else {
                omissions.add("the field " + type.getSimpleName() + "." + field.getName());
            }
        }
        return test;
    }

    private Class<?> receivedType(String name) {
        if (name.equals(ConnectionReset.class.getSimpleName())
                && instance.setup().network() == Network.CONNECTIONS) {
            return ConnectionReset.class;
        }
        return instance.model().actions().stream()
                .flatMap(action -> action.message().stream())
                .flatMap(type ->
                        LoggedValueDecoder.recordNamed(type, name)
                                .or(() ->
                                        Stream.of(instance.model().type().getDeclaredClasses())
                                                .filter(it ->
                                                        it.isRecord()
                                                                && type.isAssignableFrom(it)
                                                                && it.getSimpleName().equals(name))
                                                .findFirst())
                                .stream())
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException(
                                "no action of the model receives the message type " + name));
    }
}
