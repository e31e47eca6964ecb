package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.search.SuccessorGenerator;
import dev.ironwright.protocols.ConnectionReset;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.runtime.StepLog;
import dev.ironwright.runtime.internal.status.StepLogJson;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/// Replays the step logs of servers in the checker's own transition tables.
///
/// This class only proposes the faults that the logs omit. It changes the state in no other way
/// than by a successor that the checker lists, so a wrong proposal cannot make a replay pass.
/// The model's states must count their `steps`, and its packets must be distinct.
final class CheckerReplay {

    private static final JsonElement RESET = StepLogJson.toJson(new ConnectionReset());

    private record Route(HostId source, HostId destination) {
        Route reversed() {
            return new Route(/* source= */ destination, /* destination= */ source);
        }
    }

    /// A packet, and the number of its sender's steps up to the one that sent it.
    private record Sent(JsonElement message, int steps) {}

    /// A host's close of a connection.
    ///
    /// @param steps the number of the host's steps that precede it
    /// @param earlierResets the number of the host's earlier resets that the peer receives
    /// @param arrives whether the peer receives this reset, which is otherwise lost
    private record Close(Route route, int steps, int earlierResets, boolean arrives) {}

    private final SuccessorGenerator checker;
    private final boolean isOrdered;
    private final Map<HostId, List<JsonObject>> logs = new LinkedHashMap<>();
    private final Multiset<HostId> replayedSteps = HashMultiset.create();
    private final List<Close> closes = new ArrayList<>();

    private final Map<Route, Close> lastCloses = new HashMap<>();

    /// For each reset in a queue, whether it arrives.
    private final Map<Route, Deque<Boolean>> resetsInFlight = new HashMap<>();

    private final Multiset<Class<?>> kindsOfSteps = HashMultiset.create();
    private GlobalState state;

    CheckerReplay(Instance instance, Path folder) throws IOException {
        checker = SuccessorGenerator.forSingleVisits(instance);
        isOrdered = instance.setup().network().ordered();
        state = checker.initialStates().getFirst();
        for (var host : instance.hosts()) {
            logs.put(host, durableSteps(folder.resolve(host + StepLog.ENDING)));
        }
        for (var source : instance.hosts()) {
            instance.hosts().forEach(it -> planCloses(new Route(source, it)));
        }
        closes.sort(Comparator.comparingInt(Close::steps));
    }

    private static List<JsonObject> durableSteps(Path file) throws IOException {
        var steps = new ArrayList<JsonObject>();
        for (var text : Files.readAllLines(file)) {
            var line = JsonParser.parseString(text).getAsJsonObject();
            if (line.has("action")) {
                steps.add(line);
            } else {
                int recovered = line.getAsJsonObject("state").get("steps").getAsInt();
                steps.subList(recovered, steps.size()).clear();
            }
        }
        return steps;
    }

    /// Closes as early as possible. After lost packets, it closes again.
    private void planCloses(Route route) {
        var sent = sentOn(route);
        var messages = sent.stream().map(Sent::message).toList();
        var received = receivedOn(route, logs.get(route.destination).size());
        int next = 0;
        int resets = 0;
        for (int i = 0; i < received.size(); i++) {
            if (!received.get(i).equals(RESET)) {
                next = messages.indexOf(received.get(i)) + 1;
                continue;
            }
            int steps = next == 0 ? 0 : sent.get(next - 1).steps;
            int survivor =
                    i + 1 == received.size() ? sent.size() : messages.indexOf(received.get(i + 1));
            if (survivor > next) {
                closes.add(new Close(route, steps, resets, false));
                steps = sent.get(survivor - 1).steps;
            }
            closes.add(new Close(route, steps, resets++, true));
        }
    }

    private List<Sent> sentOn(Route route) {
        var sent = new ArrayList<Sent>();
        queueOf(route).forEach(it -> sent.add(new Sent(StepLogJson.toJson(it.message()), 0)));
        int steps = 0;
        for (var line : logs.get(route.source)) {
            steps++;
            for (var letter : line.getAsJsonArray("sent")) {
                if (hostOf(letter).equals(route.destination)) {
                    sent.add(new Sent(messageOf(letter), steps));
                }
            }
        }
        return sent;
    }

    private List<JsonElement> receivedOn(Route route, int steps) {
        return logs.get(route.destination).subList(0, steps).stream()
                .map(line -> line.get("received"))
                .filter(it -> it != null && hostOf(it).equals(route.source))
                .map(CheckerReplay::messageOf)
                .toList();
    }

    /// Replays all steps, and returns the last state.
    GlobalState run() {
        for (boolean hasMoved = true; hasMoved; ) {
            hasMoved = false;
            for (var host : logs.keySet()) {
                hasMoved |= advance(host);
            }
        }
        logs.forEach((host, log) ->
                assertTrue(
                        replayedSteps.count(host) == log.size(),
                        () -> "the model has no packet for " + log.get(replayedSteps.count(host))));
        return state;
    }

    /// Returns how many steps of a kind the replay has taken.
    int count(Class<? extends Step> kind) {
        return kindsOfSteps.count(kind);
    }

    /// Takes the host's next close or step, unless it waits for a packet.
    private boolean advance(HostId host) {
        int steps = replayedSteps.count(host);
        for (var close : closes) {
            if (close.steps == steps && close.route.source.equals(host)) {
                closes.remove(close);
                close(close);
                return true;
            }
        }
        if (steps == logs.get(host).size()) {
            return false;
        }
        var line = logs.get(host).get(steps);
        if (line.has("received") && !makeDeliverable(host, line.get("received"))) {
            return false;
        }
        take(
                line,
                it ->
                        it instanceof Step.Taken step
                                && step.host().equals(host)
                                && fits(step, line));
        var after = state.hosts().stream().filter(it -> it.id().equals(host)).findFirst();
        var fields = StepLogJson.toJson(after.orElseThrow().state()).getAsJsonObject();
        line.getAsJsonObject("changed")
                .asMap()
                .forEach((name, value) -> assertEquals(fields.get(name), value, line::toString));
        replayedSteps.add(host);
        return true;
    }

    /// A server may close less often than its peer, because adjacent resets merge. The host's last
    /// close before it learns of a reset is therefore repeated, until it has completed the peer's
    /// resets, and begun those that the peer will complete.
    private void close(Close close) {
        var host = close.route.source;
        var peer = close.route.destination;
        var resets = resetsInFlight.computeIfAbsent(close.route, _ -> new ArrayDeque<>());
        var peersLast = lastCloses.get(close.route.reversed());
        boolean mayRepeat = owed(host, peer) == 0 || closesBeforeReceiptOf(peersLast) == 0;
        long count =
                mayRepeat ? owed(host, peer) - owed(peer, host) + closesBeforeReceiptOf(close) : 1;
        for (long i = Math.max(1, count); i > 0; i--) {
            take(
                    close,
                    it ->
                            it instanceof Step.Close step
                                    && step.host().equals(host)
                                    && step.peer().equals(peer));
            resets.add(i == 1 && close.arrives);
        }
        lastCloses.put(close.route, close);
    }

    private int owed(HostId host, HostId peer) {
        var closesLeft = state.environment().orElseThrow().left().closes();
        return closesLeft.getOrDefault(host, Map.of()).getOrDefault(peer, 0);
    }

    /// Returns how often the peer still closes before it learns of this close.
    private long closesBeforeReceiptOf(Close close) {
        return closes.stream()
                .filter(it -> it.route.equals(close.route.reversed()))
                .map(it -> Collections.frequency(receivedOn(close.route, it.steps), RESET))
                .filter(receivedResets -> receivedResets <= close.earlierResets)
                .count();
    }

    /// Loses the packets ahead of one, and returns false if that one is not yet in flight.
    private boolean makeDeliverable(HostId host, JsonElement letter) {
        var route = new Route(hostOf(letter), host);
        var queue = queueOf(route);
        var resets = resetsInFlight.computeIfAbsent(route, _ -> new ArrayDeque<>());
        var arrives = List.copyOf(resets);
        int passedResets = 0;
        for (int i = 0; i < queue.size(); i++) {
            var message = StepLogJson.toJson(queue.get(i).message());
            boolean survives = !message.equals(RESET) || arrives.get(passedResets++);
            if (survives && message.equals(messageOf(letter))) {
                for (int position = i - 1; position >= 0 && isOrdered; position--) {
                    var drop = new Step.Drop(queue.get(position), position);
                    take(drop, drop::equals);
                }
                for (; passedResets > 0; passedResets--) {
                    resets.removeFirst();
                }
                return true;
            }
        }
        return false;
    }

    private void take(Object description, Predicate<Step> isWanted) {
        Trace.Transition transition =
                checker.successors(state).stream()
                        .filter(it -> isWanted.test(it.step()))
                        .findFirst()
                        .orElseThrow(() ->
                                new AssertionError("the model does not allow " + description));
        kindsOfSteps.add(transition.step().getClass());
        state = transition.after();
    }

    private boolean fits(Step.Taken step, JsonObject line) {
        var sent = line.getAsJsonArray("sent").asList();
        return step.action().getClass().getSimpleName().equals(line.get("action").getAsString())
                && step.received().stream()
                        .allMatch(it ->
                                letterOf(it.source(), it.message()).equals(line.get("received")))
                && step.sent().stream()
                        .map(it -> letterOf(it.destination(), it.message()))
                        .toList()
                        .equals(sent);
    }

    private List<Packet<?>> queueOf(Route route) {
        return state.network().stream()
                .filter(it -> new Route(it.source(), it.destination()).equals(route))
                .toList();
    }

    private static JsonElement letterOf(HostId host, Message message) {
        var letter = new JsonObject();
        letter.addProperty("host", host.toString());
        letter.add("message", StepLogJson.toJson(message));
        return letter;
    }

    private HostId hostOf(JsonElement letter) {
        var name = letter.getAsJsonObject().get("host").getAsString();
        return logs.keySet().stream()
                .filter(it -> it.toString().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static JsonElement messageOf(JsonElement letter) {
        return letter.getAsJsonObject().get("message");
    }
}
