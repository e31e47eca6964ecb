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
        var logged = withLoggedFields(state, fields);
        return state.equals(logged) || firstDifferingField(host, state, logged).isEmpty();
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
        var logged = withLoggedFields(state, line.getAsJsonObject("changed"));
        var moves =
                switch (outcome) {
                    case Outcome.Skip<?>(var reason) ->
                            throw new DifferenceException(
                                    "the logged action is disabled in the model: " + reason,
                                    loggedStep(self, action, received, List.of(), logged));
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
            difference = difference(step, line.getAsJsonArray("sent"), move.next(), logged);
            if (difference.isEmpty()) {
                return new LoggedStep(step, move.next());
            }
        }
        var sent = moves.isEmpty() ? List.<Outcome.Send>of() : moves.getLast().sent();
        var packets = sent.stream().<Packet<?>>map(s -> new Packet<>(self, s.to(), s.message()));
        throw new DifferenceException(
                difference.orElseThrow(),
                loggedStep(self, action, received, packets.toList(), logged));
    }

    private static Optional<LoggedStep> loggedStep(
            HostId self,
            Action<?> action,
            Optional<Packet<?>> received,
            List<Packet<?>> sent,
            Object next) {
        return Optional.of(new LoggedStep(new Step.Taken(self, action, received, sent), next));
    }

    private Optional<String> difference(
            Step.Taken step, JsonArray logged, Object next, Object loggedNext) {
        var field = firstDifferingField(step.host(), next, loggedNext);
        if (field.isPresent()) {
            return field;
        }
        var sent = step.sent();
        var matched = new ArrayList<Packet<?>>();
        for (var each : logged) {
            var packetJson = each.getAsJsonObject();
            var to = LoggedValues.host(packetJson.get("host").getAsString());
            sent.stream()
                    .filter(packet -> packet.destination().equals(to))
                    .filter(packet ->
                            matchesJson(packet.message(), packetJson.getAsJsonObject("message")))
                    .findFirst()
                    .ifPresent(matched::add);
        }
        boolean isSame =
                matched.size() == logged.size()
                        && (instance.setup().network().ordered()
                                ? matched.equals(sent)
                                : HashMultiset.create(matched).equals(HashMultiset.create(sent)));
        return isSame
                ? Optional.empty()
                : Optional.of("the model sends %s, but the host sent %s".formatted(sent, logged));
    }

    private boolean matchesJson(Message message, JsonObject json) {
        var type = message.getClass();
        return type.getSimpleName().equals(json.get("#").getAsString())
                && message.equals(values.of(json, TypeToken.of(type)));
    }

    /// Describes the first logged field in which the host's state differs from the model's,
    /// if any.
    private Optional<String> firstDifferingField(HostId host, Object next, Object logged) {
        if (next.equals(logged)) {
            return Optional.empty();
        }
        var names = loggedFields.getOrDefault(host, Set.of());
        if (next.getClass() != logged.getClass() || !next.getClass().isRecord()) {
            return Optional.of(
                    "the state is %s in the model, and %s in the host".formatted(next, logged));
        }
        for (var component : Records.components(next.getClass())) {
            var expected = Records.get(component, next);
            var found = Records.get(component, logged);
            if (names.contains(component.getName()) && !expected.equals(found)) {
                return Optional.of(
                        "%s is %s in the model, and %s in the host"
                                .formatted(component.getName(), expected, found));
            }
        }
        return Optional.empty();
    }

    /// Returns a copy of a state with the logged field values. Other fields keep their
    /// values.
    Object withLoggedFields(Object state, JsonObject changed) {
        if (changed.isEmpty()) {
            return state;
        }
        var type = state.getClass();
        var names = new ArrayList<>(changed.keySet());
        names.remove("#");
        if (type.isRecord() && hasComponent(type, names.getFirst())) {
            var components = new ArrayList<Object>();
            for (var component : Records.components(type)) {
                var json = changed.get(component.getName());
                components.add(
                        json == null ? Records.get(component, state) : values.of(json, component));
            }
            return Records.construct(type, components.toArray());
        }
        return values.of(changed.get(names.getFirst()), TypeToken.of(stateType(state)));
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

    /// Returns the model's bounds or their parameter record, if either has the given type.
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
    private Inbox<?> inbox(ReadInbox action, int host, List<Packet<?>> all) {
        var type =
                instance.model().action(action.getClass().getSimpleName()).orElseThrow().message();
        var readable =
                all.stream()
                        .filter(packet -> type.orElseThrow().isInstance(packet.message()))
                        .filter(packet -> action.reads(Objects.requireNonNull(packet.message())))
                        .toList();
        return new Inbox(instance.hosts().get(host), (List) readable);
    }
}
