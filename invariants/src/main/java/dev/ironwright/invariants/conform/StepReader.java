package dev.ironwright.invariants.conform;

import com.google.common.collect.HashMultiset;
import com.google.common.reflect.TypeToken;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;

import dev.ironwright.explorer.Step;
import dev.ironwright.invariants.conform.DifferenceException.LoggedStep;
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
final class StepReader {

    private final Instance instance;
    private final LoggedValues values = new LoggedValues();
    private final Map<String, Action<?>> actions = new HashMap<>();

    /// The fields that each host logs. Fields that only claims read are absent from generated
    /// code.
    private final Map<HostId, Set<String>> loggedFields = new HashMap<>();

    StepReader(Instance instance) {
        this.instance = instance;
    }

    /// Returns whether a state matches the one that a start or restart line records.
    boolean matchesLoggedState(HostId host, Object state, JsonObject line) {
        var fields = line.getAsJsonObject("state");
        loggedFields.put(host, fields.keySet());
        var loggedState = withLoggedFields(state, fields);
        return state.equals(loggedState) || firstDifferingField(host, state, loggedState).isEmpty();
    }

    /// Decodes the packet that a line records as received.
    Packet<?> packet(HostId self, JsonObject packetJson) {
        var json = packetJson.getAsJsonObject("message");
        var name = json.get("#").getAsString();
        var message =
                instance.model().actions().stream()
                        .flatMap(action -> action.message().stream())
                        .flatMap(type -> LoggedValues.recordNamed(type, name).stream())
                        .findFirst()
                        .orElseThrow(() ->
                                new IllegalArgumentException(
                                        "no action of the model receives the message type "
                                                + name));
        var source = LoggedValues.host(packetJson.get("host").getAsString());
        return new Packet<>(source, self, (Message) values.of(json, TypeToken.of(message)));
    }

    /// Returns the step of the model that matches a log line.
    ///
    /// @param inbox all packets that were ever sent to the host
    /// @throws DifferenceException if the model has no matching step
    LoggedStep step(
            int host,
            Object state,
            JsonObject line,
            Optional<Packet<?>> received,
            List<Packet<?>> inbox)
            throws DifferenceException {
        var self = instance.hosts().get(host);
        var action = action(line);
        var outcome = evaluate(action, host, state, received, inbox);
        var loggedState = withLoggedFields(state, line.getAsJsonObject("changed"));
        var moves =
                switch (outcome) {
                    case Outcome.Skip<?>(var reason) ->
                            throw new DifferenceException(
                                    "the logged action is disabled in the model: " + reason,
                                    loggedStep(self, action, received, List.of(), loggedState));
                    case Outcome.Stay<?> _ -> List.of(Outcome.to(state));
                    case Outcome.Move<?> move -> List.of(move);
                    case Outcome.OneOf<?>(var alternatives) -> alternatives;
                };
        Optional<String> difference =
                Optional.of("the logged action has no possible outcome in the model");
        for (var move : moves) {
            var sent =
                    move.sent().stream()
                            .<Packet<?>>map(s -> new Packet<>(self, s.to(), s.message()));
            var step = new Step.Taken(self, action, received, sent.toList());
            difference =
                    describeDifference(step, line.getAsJsonArray("sent"), move.next(), loggedState);
            if (difference.isEmpty()) {
                return new LoggedStep(step, move.next());
            }
        }
        var sent = moves.isEmpty() ? List.<Outcome.Send>of() : moves.getLast().sent();
        var packets = sent.stream().<Packet<?>>map(s -> new Packet<>(self, s.to(), s.message()));
        throw new DifferenceException(
                difference.orElseThrow(),
                loggedStep(self, action, received, packets.toList(), loggedState));
    }

    private static Optional<LoggedStep> loggedStep(
            HostId self,
            Action<?> action,
            Optional<Packet<?>> received,
            List<Packet<?>> sent,
            Object nextState) {
        return Optional.of(new LoggedStep(new Step.Taken(self, action, received, sent), nextState));
    }

    private Optional<String> describeDifference(
            Step.Taken step, JsonArray loggedPackets, Object nextState, Object loggedNextState) {
        var field = firstDifferingField(step.host(), nextState, loggedNextState);
        if (field.isPresent()) {
            return field;
        }
        var sent = step.sent();
        var matchedPackets = new ArrayList<Packet<?>>();
        for (var each : loggedPackets) {
            var packetJson = each.getAsJsonObject();
            var to = LoggedValues.host(packetJson.get("host").getAsString());
            sent.stream()
                    .filter(packet -> packet.destination().equals(to))
                    .filter(packet ->
                            matchesJson(packet.message(), packetJson.getAsJsonObject("message")))
                    .findFirst()
                    .ifPresent(matchedPackets::add);
        }
        boolean sentPacketsMatch =
                matchedPackets.size() == loggedPackets.size()
                        && (instance.setup().network().ordered()
                                ? matchedPackets.equals(sent)
                                : HashMultiset.create(matchedPackets)
                                        .equals(HashMultiset.create(sent)));
        return sentPacketsMatch
                ? Optional.empty()
                : Optional.of(
                        "the model sends %s, but the host sent %s".formatted(sent, loggedPackets));
    }

    private boolean matchesJson(Message message, JsonObject json) {
        var type = message.getClass();
        return type.getSimpleName().equals(json.get("#").getAsString())
                && message.equals(values.of(json, TypeToken.of(type)));
    }

    /// Describes the first logged field in which the host's state differs from the model's,
    /// if any.
    private Optional<String> firstDifferingField(
            HostId host, Object nextState, Object loggedState) {
        if (nextState.equals(loggedState)) {
            return Optional.empty();
        }
        var names = loggedFields.getOrDefault(host, Set.of());
        if (nextState.getClass() != loggedState.getClass() || !nextState.getClass().isRecord()) {
            return Optional.of(
                    "the state is %s in the model, and %s in the host"
                            .formatted(nextState, loggedState));
        }
        for (var component : Records.components(nextState.getClass())) {
            var modelValue = Records.get(component, nextState);
            var loggedValue = Records.get(component, loggedState);
            if (names.contains(component.getName()) && !modelValue.equals(loggedValue)) {
                return Optional.of(
                        "%s is %s in the model, and %s in the host"
                                .formatted(component.getName(), modelValue, loggedValue));
            }
        }
        return Optional.empty();
    }

    /// Returns a copy of a state with the logged field values. Other fields keep their
    /// values.
    Object withLoggedFields(Object state, JsonObject changedFields) {
        if (changedFields.isEmpty()) {
            return state;
        }
        var type = state.getClass();
        var names = new ArrayList<>(changedFields.keySet());
        names.remove("#");
        if (type.isRecord() && hasComponent(type, names.getFirst())) {
            var components = new ArrayList<Object>();
            for (var component : Records.components(type)) {
                var json = changedFields.get(component.getName());
                components.add(
                        json == null ? Records.get(component, state) : values.of(json, component));
            }
            return Records.construct(type, components.toArray());
        }
        return values.of(changedFields.get(names.getFirst()), TypeToken.of(stateType(state)));
    }

    private Class<?> stateType(Object state) {
        return instance.setup().roles().stream()
                .<Class<?>>map(role -> role.state())
                .filter(type -> type.isInstance(state))
                .findFirst()
                .orElseThrow();
    }

    private static boolean hasComponent(Class<?> type, String component) {
        for (var each : Records.components(type)) {
            if (each.getName().equals(component)) {
                return true;
            }
        }
        return false;
    }

    private Action<?> action(JsonObject line) {
        var name = line.get("action").getAsString();
        var parameters = line.getAsJsonArray("parameters");
        return actions.computeIfAbsent(name + parameters, _ -> action(name, parameters));
    }

    private Action<?> action(String name, JsonArray parameters) {
        var type =
                instance.model()
                        .action(name)
                        .orElseThrow(() ->
                                new IllegalArgumentException(
                                        "the model has no action named " + name));
        return construct(type, parameters.asList().iterator());
    }

    private Action<?> construct(ActionType type, Iterator<JsonElement> parameters) {
        var components = new ArrayList<Object>();
        for (var component : Records.components(type.record())) {
            components.add(
                    bounds(component.getType())
                            .orElseGet(() -> values.of(parameters.next(), component)));
        }
        return Records.construct(type.record(), components.toArray());
    }

    /// Supplies an action parameter that is not logged because it comes from the model's
    /// configuration. Returns the bounds record or the protocol-parameter record, whichever
    /// has the given type, or empty if neither does.
    private Optional<Object> bounds(Class<?> type) {
        return Stream.of(instance.bounds(), BoundsType.configured(instance.bounds()))
                .filter(type::isInstance)
                .filter(_ -> type.isRecord())
                .<Object>map(each -> each)
                .findFirst();
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private Outcome<?> evaluate(
            Action<?> action,
            int host,
            Object state,
            Optional<Packet<?>> received,
            List<Packet<?>> inbox) {
        var local = instance.local(host);
        return switch (action) {
            case HostAction each -> each.step(state, local);
            case Receive each -> each.step(state, (Packet) received.orElseThrow(), local);
            case ReadInbox each -> each.step(state, inbox(each, host, inbox), local);
            case PairAction _, HostSharedAction _, SharedAction _, ReadHosts _ ->
                    throw new IllegalArgumentException(
                            "running hosts communicate only by packets, but shared"
                                    + " state is accessed by the logged action "
                                    + action.getClass().getSimpleName());
        };
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private Inbox<?> inbox(ReadInbox action, int host, List<Packet<?>> inboxPackets) {
        var type =
                instance.model().action(action.getClass().getSimpleName()).orElseThrow().message();
        var readablePackets =
                inboxPackets.stream()
                        .filter(packet -> type.orElseThrow().isInstance(packet.message()))
                        .filter(packet -> action.reads(Objects.requireNonNull(packet.message())))
                        .toList();
        return new Inbox(instance.hosts().get(host), (List) readablePackets);
    }
}
