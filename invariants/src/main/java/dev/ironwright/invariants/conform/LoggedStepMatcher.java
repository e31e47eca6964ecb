package dev.ironwright.invariants.conform;

import com.google.common.collect.HashMultiset;
import com.google.common.reflect.TypeToken;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;

import dev.ironwright.explorer.Step;
import dev.ironwright.invariants.conform.StepMismatchException.LoggedStep;
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.HostSharedAction;
import dev.ironwright.protocols.Inbox;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.PairAction;
import dev.ironwright.protocols.ReadHosts;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.SharedAction;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.BoundsType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Records;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Decodes a log entry, runs the same action in the model, and compares the resulting state and
/// packets.
final class LoggedStepMatcher {

    private final Instance modelInstance;
    private final LoggedValueDecoder valueDecoder = new LoggedValueDecoder();
    private final Map<String, Action<?>> actionCache = new HashMap<>();

    /// The fields that each host logs. Fields that only claims read are absent from generated
    /// code.
    private final Map<HostId, Set<String>> loggedFieldsByHost = new HashMap<>();

    LoggedStepMatcher(Instance modelInstance) {
        this.modelInstance = modelInstance;
    }

    /// Returns whether a state matches the one that a start or restart line records.
    boolean matchesLoggedState(HostId host, Object hostState, JsonObject logLine) {
        var stateJson = logLine.getAsJsonObject("state");
        loggedFieldsByHost.put(host, stateJson.keySet());
        var loggedState = withLoggedFields(hostState, stateJson);
        return hostState.equals(loggedState)
                || firstDifferingField(host, hostState, loggedState).isEmpty();
    }

    /// Decodes the packet that a line records as received.
    Packet<?> decodeReceivedPacket(HostId hostId, JsonObject packetJson) {
        var messageJson = packetJson.getAsJsonObject("message");
        var messageTypeName = messageJson.get("#").getAsString();
        var messageClass =
                modelInstance.model().actions().stream()
                        .flatMap(action -> action.message().stream())
                        .flatMap(type ->
                                LoggedValueDecoder.recordNamed(type, messageTypeName).stream())
                        .findFirst()
                        .orElseThrow(() ->
                                new IllegalArgumentException(
                                        "no action of the model receives the message type "
                                                + messageTypeName));
        var senderId = LoggedValueDecoder.parseHostId(packetJson.get("host").getAsString());
        return new Packet<>(
                senderId,
                hostId,
                (Message) valueDecoder.decode(messageJson, TypeToken.of(messageClass)));
    }

    /// Returns the step of the model that matches a log line.
    ///
    /// @param inbox all packets that were ever sent to the host
    /// @throws StepMismatchException if the model has no matching step
    LoggedStep matchStep(
            int hostIndex,
            Object hostState,
            JsonObject logLine,
            Optional<Packet<?>> receivedPacket,
            List<Packet<?>> inbox)
            throws StepMismatchException {
        var hostId = modelInstance.hosts().get(hostIndex);
        var action = decodeAction(logLine);
        var outcome = runAction(action, hostIndex, hostState, receivedPacket, inbox);
        var loggedState = withLoggedFields(hostState, logLine.getAsJsonObject("changed"));
        var possibleOutcomes =
                switch (outcome) {
                    case Outcome.Skip<?>(var disabledReason) ->
                            throw new StepMismatchException(
                                    "the logged action is disabled in the model: " + disabledReason,
                                    loggedStep(
                                            hostId,
                                            action,
                                            receivedPacket,
                                            List.of(),
                                            loggedState));
                    case Outcome.Stay<?> _ -> List.of(Outcome.to(hostState));
                    case Outcome.Move<?> possibleOutcome -> List.of(possibleOutcome);
                    case Outcome.OneOf<?>(var alternatives) -> alternatives;
                };
        Optional<String> difference =
                Optional.of("the logged action has no possible outcome in the model");
        for (var possibleOutcome : possibleOutcomes) {
            var sentPackets =
                    possibleOutcome.sent().stream()
                            .<Packet<?>>map(
                                    send -> new Packet<>(hostId, send.to(), send.message()));
            var step = new Step.Taken(hostId, action, receivedPacket, sentPackets.toList());
            difference =
                    describeDifference(
                            step,
                            logLine.getAsJsonArray("sent"),
                            possibleOutcome.next(),
                            loggedState);
            if (difference.isEmpty()) {
                return new LoggedStep(step, possibleOutcome.next());
            }
        }
        var sentPackets =
                possibleOutcomes.isEmpty()
                        ? List.<Outcome.Send>of()
                        : possibleOutcomes.getLast().sent();
        var packets =
                sentPackets.stream()
                        .<Packet<?>>map(send -> new Packet<>(hostId, send.to(), send.message()));
        throw new StepMismatchException(
                difference.orElseThrow(),
                loggedStep(hostId, action, receivedPacket, packets.toList(), loggedState));
    }

    private static Optional<LoggedStep> loggedStep(
            HostId hostId,
            Action<?> action,
            Optional<Packet<?>> receivedPacket,
            List<Packet<?>> sentPackets,
            Object nextState) {
        return Optional.of(
                new LoggedStep(
                        new Step.Taken(hostId, action, receivedPacket, sentPackets), nextState));
    }

    private Optional<String> describeDifference(
            Step.Taken step, JsonArray loggedPackets, Object nextState, Object loggedNextState) {
        var fieldDifference = firstDifferingField(step.host(), nextState, loggedNextState);
        if (fieldDifference.isPresent()) {
            return fieldDifference;
        }
        var sentPackets = step.sent();
        var matchedPackets = new ArrayList<Packet<?>>();
        for (var packetElement : loggedPackets) {
            var packetJson = packetElement.getAsJsonObject();
            var destination = LoggedValueDecoder.parseHostId(packetJson.get("host").getAsString());
            sentPackets.stream()
                    .filter(packet -> packet.destination().equals(destination))
                    .filter(packet ->
                            matchesJson(packet.message(), packetJson.getAsJsonObject("message")))
                    .findFirst()
                    .ifPresent(matchedPackets::add);
        }
        boolean sentPacketsMatch =
                matchedPackets.size() == loggedPackets.size()
                        && (modelInstance.setup().network().ordered()
                                ? matchedPackets.equals(sentPackets)
                                : HashMultiset.create(matchedPackets)
                                        .equals(HashMultiset.create(sentPackets)));
        return sentPacketsMatch
                ? Optional.empty()
                : Optional.of(
                        "the model sends %s, but the host sent %s"
                                .formatted(sentPackets, loggedPackets));
    }

    private boolean matchesJson(Message message, JsonObject json) {
        var type = message.getClass();
        return type.getSimpleName().equals(json.get("#").getAsString())
                && message.equals(valueDecoder.decode(json, TypeToken.of(type)));
    }

    /// Describes the first logged field in which the host's state differs from the model's,
    /// if any.
    private Optional<String> firstDifferingField(
            HostId host, Object nextState, Object loggedState) {
        if (nextState.equals(loggedState)) {
            return Optional.empty();
        }
        var loggedFieldNames = loggedFieldsByHost.getOrDefault(host, Set.of());
        if (nextState.getClass() != loggedState.getClass() || !nextState.getClass().isRecord()) {
            return Optional.of(
                    "the state is %s in the model, and %s in the host"
                            .formatted(nextState, loggedState));
        }
        for (var component : Records.components(nextState.getClass())) {
            var modelValue = Records.get(component, nextState);
            var loggedValue = Records.get(component, loggedState);
            if (loggedFieldNames.contains(component.getName()) && !modelValue.equals(loggedValue)) {
                return Optional.of(
                        "%s is %s in the model, and %s in the host"
                                .formatted(component.getName(), modelValue, loggedValue));
            }
        }
        return Optional.empty();
    }

    /// Returns a copy of a state with the logged field values. Other fields keep their
    /// values.
    Object withLoggedFields(Object hostState, JsonObject changedFields) {
        if (changedFields.isEmpty()) {
            return hostState;
        }
        var type = hostState.getClass();
        var loggedFieldNames = new ArrayList<>(changedFields.keySet());
        loggedFieldNames.remove("#");
        if (type.isRecord() && hasComponent(type, loggedFieldNames.getFirst())) {
            var componentValues = new ArrayList<Object>();
            for (var component : Records.components(type)) {
                var json = changedFields.get(component.getName());
                componentValues.add(
                        json == null
                                ? Records.get(component, hostState)
                                : valueDecoder.decode(json, component));
            }
            return Records.construct(type, componentValues.toArray());
        }
        return valueDecoder.decode(
                changedFields.get(loggedFieldNames.getFirst()), TypeToken.of(stateType(hostState)));
    }

    private Class<?> stateType(Object hostState) {
        return modelInstance.setup().roles().stream()
                .<Class<?>>map(role -> role.state())
                .filter(type -> type.isInstance(hostState))
                .findFirst()
                .orElseThrow();
    }

    private static boolean hasComponent(Class<?> type, String componentName) {
        for (var recordComponent : Records.components(type)) {
            if (recordComponent.getName().equals(componentName)) {
                return true;
            }
        }
        return false;
    }

    private Action<?> decodeAction(JsonObject logLine) {
        var actionName = logLine.get("action").getAsString();
        var parameters = logLine.getAsJsonArray("parameters");
        return actionCache.computeIfAbsent(
                actionName + parameters, _ -> decodeAction(actionName, parameters));
    }

    private Action<?> decodeAction(String actionName, JsonArray parameters) {
        var actionType =
                modelInstance
                        .model()
                        .action(actionName)
                        .orElseThrow(() ->
                                new IllegalArgumentException(
                                        "the model has no action named " + actionName));
        if (actionType.hasSharedComponent()) {
            throw sharedStateError(actionName);
        }
        return constructAction(actionType, parameters.asList().iterator());
    }

    private Action<?> constructAction(ActionType type, Iterator<JsonElement> parameters) {
        var componentValues = new ArrayList<Object>();
        for (var component : Records.components(type.record())) {
            componentValues.add(
                    boundsRecordOfType(component.getType())
                            .orElseGet(() -> valueDecoder.decode(parameters.next(), component)));
        }
        return Records.construct(type.record(), componentValues.toArray());
    }

    /// Returns the model's configuration record of the given type, which is either its bounds
    /// or its protocol parameters. Returns empty if neither has that type. Actions can take
    /// these records as arguments, but logs omit them.
    private Optional<Object> boundsRecordOfType(Class<?> type) {
        return Stream.of(modelInstance.bounds(), BoundsType.configured(modelInstance.bounds()))
                .filter(type::isInstance)
                .filter(_ -> type.isRecord())
                .<Object>map(boundsRecord -> boundsRecord)
                .findFirst();
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private Outcome<?> runAction(
            Action<?> action,
            int hostIndex,
            Object hostState,
            Optional<Packet<?>> receivedPacket,
            List<Packet<?>> inbox) {
        var hostContext = modelInstance.local(hostIndex);
        return switch (action) {
            case HostAction typedAction -> typedAction.step(hostState, hostContext);
            case Receive typedAction ->
                    typedAction.step(hostState, (Packet) receivedPacket.orElseThrow(), hostContext);
            case ReadInbox typedAction ->
                    typedAction.step(
                            hostState, buildInbox(typedAction, hostIndex, inbox), hostContext);
            case PairAction _, HostSharedAction _, SharedAction _, ReadHosts _ ->
                    throw sharedStateError(action.getClass().getSimpleName());
        };
    }

    private static IllegalArgumentException sharedStateError(String actionName) {
        return new IllegalArgumentException(
                "running hosts communicate only by packets, but shared state is accessed by the"
                        + " logged action "
                        + actionName);
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private Inbox<?> buildInbox(ReadInbox action, int hostIndex, List<Packet<?>> inboxPackets) {
        var messageType =
                modelInstance
                        .model()
                        .action(action.getClass().getSimpleName())
                        .orElseThrow()
                        .message();
        var readablePackets =
                inboxPackets.stream()
                        .filter(packet -> messageType.orElseThrow().isInstance(packet.message()))
                        .filter(packet -> action.reads(Objects.requireNonNull(packet.message())))
                        .toList();
        return new Inbox(modelInstance.hosts().get(hostIndex), (List) readablePackets);
    }
}
