package dev.ironwright.invariants.conform;

import com.google.common.collect.HashMultiset;
import com.google.common.reflect.TypeToken;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;

import dev.ironwright.explorer.Step;
import dev.ironwright.invariants.conform.DifferenceException.Did;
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

    /// The fields that hosts tell of. What only claims read is not generated.
    private final Map<HostId, Set<String>> told = new HashMap<>();

    StepReader(Instance instance) {
        this.instance = instance;
    }

    /// True when a host begins in this state, as its line says.
    boolean isAt(HostId host, Object state, JsonObject line) {
        var fields = line.getAsJsonObject("state");
        told.put(host, fields.keySet());
        var logged = next(state, fields);
        return state.equals(logged) || field(host, state, logged).isEmpty();
    }

    /// The packet that a line says was received.
    Packet<?> packet(HostId self, JsonObject letter) {
        var json = letter.getAsJsonObject("message");
        var name = json.get("#").getAsString();
        var message =
                instance.model().actions().stream()
                        .flatMap(action -> action.message().stream())
                        .flatMap(type -> LoggedValues.kind(type, name).stream())
                        .findFirst()
                        .orElseThrow(() ->
                                new IllegalArgumentException(
                                        "no action of the model receives the message type "
                                                + name));
        var source = LoggedValues.host(letter.get("host").getAsString());
        return new Packet<>(source, self, (Message) values.of(json, TypeToken.of(message)));
    }

    /// The step of the model that does what the line says.
    ///
    /// @param inbox what the host was ever sent
    /// @throws DifferenceException when the model does something else
    Did step(
            int host,
            Object state,
            JsonObject line,
            Optional<Packet<?>> received,
            List<Packet<?>> inbox)
            throws DifferenceException {
        var self = instance.hosts().get(host);
        var action = action(line);
        var outcome = ask(action, host, state, received, inbox);
        var logged = next(state, line.getAsJsonObject("changed"));
        var moves =
                switch (outcome) {
                    case Outcome.Skip<?>(var reason) ->
                            throw new DifferenceException(
                                    "the logged action is disabled in the model: " + reason,
                                    did(self, action, received, List.of(), logged));
                    case Outcome.Stay<?> _ -> List.of(Outcome.to(state));
                    case Outcome.Move<?> move -> List.of(move);
                    case Outcome.OneOf<?>(var several) -> several;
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
                return new Did(step, move.next());
            }
        }
        var sent = moves.isEmpty() ? List.<Outcome.Send>of() : moves.getLast().sent();
        var packets = sent.stream().<Packet<?>>map(s -> new Packet<>(self, s.to(), s.message()));
        throw new DifferenceException(
                difference.orElseThrow(), did(self, action, received, packets.toList(), logged));
    }

    private static Optional<Did> did(
            HostId self,
            Action<?> action,
            Optional<Packet<?>> received,
            List<Packet<?>> sent,
            Object next) {
        return Optional.of(new Did(new Step.Taken(self, action, received, sent), next));
    }

    private Optional<String> difference(
            Step.Taken step, JsonArray logged, Object next, Object loggedNext) {
        var field = field(step.host(), next, loggedNext);
        if (field.isPresent()) {
            return field;
        }
        var sent = step.sent();
        var letters = new ArrayList<Packet<?>>();
        for (var each : logged) {
            var letter = each.getAsJsonObject();
            var to = LoggedValues.host(letter.get("host").getAsString());
            sent.stream()
                    .filter(packet -> packet.destination().equals(to))
                    .filter(packet -> says(packet.message(), letter.getAsJsonObject("message")))
                    .findFirst()
                    .ifPresent(letters::add);
        }
        boolean isSame =
                letters.size() == logged.size()
                        && (instance.setup().network().ordered()
                                ? letters.equals(sent)
                                : HashMultiset.create(letters).equals(HashMultiset.create(sent)));
        return isSame
                ? Optional.empty()
                : Optional.of("the model sends %s, but the host sent %s".formatted(sent, logged));
    }

    private boolean says(Message message, JsonObject json) {
        var type = message.getClass();
        return type.getSimpleName().equals(json.get("#").getAsString())
                && message.equals(values.of(json, TypeToken.of(type)));
    }

    /// The first field in which the host is not as the model says.
    private Optional<String> field(HostId host, Object next, Object logged) {
        if (next.equals(logged)) {
            return Optional.empty();
        }
        var names = told.getOrDefault(host, Set.of());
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

    /// A state with the fields that a line tells of. What the model has besides is as it was.
    Object next(Object state, JsonObject changed) {
        if (changed.isEmpty()) {
            return state;
        }
        var type = state.getClass();
        var names = new ArrayList<>(changed.keySet());
        names.remove("#");
        if (type.isRecord() && has(type, names.getFirst())) {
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

    private static boolean has(Class<?> type, String component) {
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

    /// The bounds, or the parameters in them, for a component of that type.
    private Optional<Object> bounds(Class<?> type) {
        return Stream.of(instance.bounds(), BoundsType.configured(instance.bounds()))
                .filter(type::isInstance)
                .filter(_ -> type.isRecord())
                .<Object>map(each -> each)
                .findFirst();
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private Outcome<?> ask(
            Action<?> action,
            int host,
            Object state,
            Optional<Packet<?>> received,
            List<Packet<?>> inbox) {
        var at = instance.local(host);
        return switch (action) {
            case HostAction each -> each.step(state, at);
            case Receive each -> each.step(state, (Packet) received.orElseThrow(), at);
            case ReadInbox each -> each.step(state, inbox(each, host, inbox), at);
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
        var read =
                all.stream()
                        .filter(packet -> type.orElseThrow().isInstance(packet.message()))
                        .filter(packet -> action.reads(Objects.requireNonNull(packet.message())))
                        .toList();
        return new Inbox(instance.hosts().get(host), (List) read);
    }
}
