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
    private final List<Mentions> references;
    private final int[] distances;

    ActionRelevance(Instance instance, ClaimType goal) {
        this.instance = instance;
        actions = instance.model().actions();
        references = actions.stream().map(each -> Mentions.by(each.record(), instance)).toList();
        distances = new int[actions.size()];
        Arrays.fill(distances, actions.size());
        var queue = new ArrayDeque<Integer>();
        assignDistance(
                action -> goal.components().stream().anyMatch(it -> mayChange(action, it)),
                0,
                queue);
        while (!queue.isEmpty()) {
            int next = queue.removeFirst();
            assignDistance(
                    action -> affectsInputOf(action, actions.get(next)),
                    distances[next] + 1,
                    queue);
        }
    }

    private void assignDistance(IntPredicate isSelected, int distance, ArrayDeque<Integer> queue) {
        IntStream.range(0, distances.length)
                .filter(action -> distances[action] == distances.length && isSelected.test(action))
                .forEach(action -> {
                    distances[action] = distance;
                    queue.add(action);
                });
    }

    /// Returns the distance of the action with the given index, or the number of actions if
    /// it cannot affect the goal.
    int of(int action) {
        return distances[action];
    }

    /// Returns a value greater than the distance of any action that can affect the goal.
    int irrelevantDistance() {
        return distances.length;
    }

    int of(Class<?> action) {
        return IntStream.range(0, distances.length)
                .filter(i -> actions.get(i).record() == action)
                .map(this::of)
                .findFirst()
                .orElse(distances.length);
    }

    private boolean mayChange(int action, Component component) {
        return switch (component) {
            case Component.Hosts(var state) -> writes(action, state);
            case Component.AllHosts(var state) -> writes(action, state);
            case Component.Changes(var state) -> writes(action, state);
            case Component.SharedVariables(var type) -> writes(action, type);
            case Component.Packets(var message) -> sends(action, message);
            case Component.AllPackets(var message) -> sends(action, message);
            case Component.AllCopies(var message) -> sends(action, message);
            case Component.Inboxes(var message) -> sends(action, message);
            case Component.GhostVariables(var ghost) -> isObservedByGhost(action, ghost);
            case Component.Abstraction _ -> true;
            case Component.TheEnvironment _, Component.TheBounds _, Component.Values _ -> false;
        };
    }

    private boolean writes(int action, Class<?> state) {
        var type = actions.get(action);
        return type.state() == state || type.shared().filter(state::equals).isPresent();
    }

    private boolean sends(int action, Class<?> message) {
        return concreteMessageTypes(message).anyMatch(references.get(action)::make);
    }

    /// Returns whether an action may change the ghost variables. If the ghost code inspects
    /// particular message types, the action must send one of them; otherwise every action may.
    private boolean isObservedByGhost(int action, Class<?> ghost) {
        var ghostReferences = Mentions.by(ghost, instance);
        var observedMessages =
                actions.stream()
                        .flatMap(each -> each.message().stream())
                        .flatMap(ActionRelevance::concreteMessageTypes)
                        .filter(ghostReferences::read)
                        .toList();
        return observedMessages.isEmpty()
                || observedMessages.stream().anyMatch(references.get(action)::make);
    }

    /// Returns whether the first action may affect the second, by sending a message that the
    /// second receives or by writing state that the second reads.
    private boolean affectsInputOf(int action, ActionType dependentAction) {
        return dependentAction.message().filter(message -> sends(action, message)).isPresent()
                || writes(action, dependentAction.state())
                || dependentAction.shared().filter(shared -> writes(action, shared)).isPresent();
    }

    private static Stream<Class<?>> concreteMessageTypes(Class<?> message) {
        return message.isSealed()
                ? Arrays.stream(message.getPermittedSubclasses())
                        .flatMap(ActionRelevance::concreteMessageTypes)
                : Stream.of(message);
    }
}
