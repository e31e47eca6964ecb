package dev.ironwright.invariants.liveness;

import dev.ironwright.invariants.Mentions;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Component;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Ranks actions by their dependency distance from a reachability goal. An action has distance
/// 0 if it writes data that the goal reads, and `n + 1` if it writes or sends an input of an
/// action at distance `n`.
final class ActionRelevance {

    private final Instance instance;
    private final List<ActionType> actions;
    private final List<Mentions> code;
    private final int[] distances;

    ActionRelevance(Instance instance, ClaimType goal) {
        this.instance = instance;
        actions = instance.model().actions();
        code = actions.stream().map(each -> Mentions.by(each.record(), instance)).toList();
        distances = new int[actions.size()];
        Arrays.fill(distances, actions.size());
        var waiting = new ArrayDeque<Integer>();
        reach(action -> goal.components().stream().anyMatch(it -> changes(action, it)), 0, waiting);
        while (!waiting.isEmpty()) {
            int next = waiting.removeFirst();
            reach(action -> serves(action, actions.get(next)), distances[next] + 1, waiting);
        }
    }

    private void reach(IntPredicate which, int distance, ArrayDeque<Integer> waiting) {
        IntStream.range(0, distances.length)
                .filter(action -> distances[action] == distances.length && which.test(action))
                .forEach(action -> {
                    distances[action] = distance;
                    waiting.add(action);
                });
    }

    /// The distance of an action, by its place in the model; the number of actions for one that has
    /// nothing to do with the goal.
    int of(int action) {
        return distances[action];
    }

    /// More than the distance of any action that has to do with the goal.
    int farthest() {
        return distances.length;
    }

    int of(Class<?> action) {
        return IntStream.range(0, distances.length)
                .filter(i -> actions.get(i).record() == action)
                .map(this::of)
                .findFirst()
                .orElse(distances.length);
    }

    private boolean changes(int action, Component component) {
        return switch (component) {
            case Component.Hosts(var state) -> moves(action, state);
            case Component.AllHosts(var state) -> moves(action, state);
            case Component.Changes(var state) -> moves(action, state);
            case Component.SharedVariables(var type) -> moves(action, type);
            case Component.Packets(var message) -> sends(action, message);
            case Component.AllPackets(var message) -> sends(action, message);
            case Component.AllCopies(var message) -> sends(action, message);
            case Component.Inboxes(var message) -> sends(action, message);
            case Component.GhostVariables(var ghost) -> isSeen(action, ghost);
            case Component.Abstraction _ -> true;
            case Component.TheEnvironment _, Component.TheBounds _, Component.Values _ -> false;
        };
    }

    private boolean moves(int action, Class<?> state) {
        var type = actions.get(action);
        return type.state() == state || type.shared().filter(state::equals).isPresent();
    }

    private boolean sends(int action, Class<?> message) {
        return messages(message).anyMatch(code.get(action)::make);
    }

    /// Ghost variables that look at messages change with what is sent; others with whatever happens.
    private boolean isSeen(int action, Class<?> ghost) {
        var read = Mentions.by(ghost, instance);
        var seen =
                actions.stream()
                        .flatMap(each -> each.message().stream())
                        .flatMap(ActionRelevance::messages)
                        .filter(read::read)
                        .toList();
        return seen.isEmpty() || seen.stream().anyMatch(code.get(action)::make);
    }

    /// True when an action may change what another needs.
    private boolean serves(int action, ActionType other) {
        return other.message().filter(message -> sends(action, message)).isPresent()
                || moves(action, other.state())
                || other.shared().filter(shared -> moves(action, shared)).isPresent();
    }

    private static Stream<Class<?>> messages(Class<?> message) {
        return message.isSealed()
                ? Arrays.stream(message.getPermittedSubclasses()).flatMap(ActionRelevance::messages)
                : Stream.of(message);
    }
}
