package dev.ironwright.invariants.liveness;

import dev.ironwright.invariants.Mentions;
import dev.ironwright.protocols.HostGhost;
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

    private final Instance modelInstance;
    private final List<ActionType> actionTypes;
    private final List<Mentions> typeReferencesByAction;
    private final int[] goalDistanceByAction;

    ActionRelevance(Instance modelInstance, ClaimType goal) {
        this.modelInstance = modelInstance;
        actionTypes = modelInstance.model().actions();
        typeReferencesByAction =
                actionTypes.stream()
                        .map(actionType -> Mentions.by(actionType.record(), modelInstance))
                        .toList();
        goalDistanceByAction = new int[actionTypes.size()];
        Arrays.fill(goalDistanceByAction, actionTypes.size());
        var pendingActionIndices = new ArrayDeque<Integer>();
        assignDistance(
                actionIndex ->
                        goal.components().stream()
                                .anyMatch(it -> mayChangeComponent(actionIndex, it)),
                0,
                pendingActionIndices);
        while (!pendingActionIndices.isEmpty()) {
            int reachedActionIndex = pendingActionIndices.removeFirst();
            assignDistance(
                    actionIndex -> affectsInputOf(actionIndex, actionTypes.get(reachedActionIndex)),
                    goalDistanceByAction[reachedActionIndex] + 1,
                    pendingActionIndices);
        }
    }

    private void assignDistance(
            IntPredicate isSelected, int distance, ArrayDeque<Integer> pendingActionIndices) {
        IntStream.range(0, goalDistanceByAction.length)
                .filter(actionIndex ->
                        goalDistanceByAction[actionIndex] == goalDistanceByAction.length
                                && isSelected.test(actionIndex))
                .forEach(actionIndex -> {
                    goalDistanceByAction[actionIndex] = distance;
                    pendingActionIndices.add(actionIndex);
                });
    }

    /// Returns the distance of the action with the given index, or the number of actions if
    /// it cannot affect the goal.
    int distanceOf(int actionIndex) {
        return goalDistanceByAction[actionIndex];
    }

    /// Returns a value greater than the distance of any action that can affect the goal.
    int irrelevantDistance() {
        return goalDistanceByAction.length;
    }

    int distanceOf(Class<?> actionClass) {
        return IntStream.range(0, goalDistanceByAction.length)
                .filter(i -> actionTypes.get(i).record() == actionClass)
                .map(this::distanceOf)
                .findFirst()
                .orElse(goalDistanceByAction.length);
    }

    private boolean mayChangeComponent(int actionIndex, Component component) {
        return switch (component) {
            case Component.Hosts(var stateClass) -> writesState(actionIndex, stateClass);
            case Component.AllHosts(var stateClass) -> writesState(actionIndex, stateClass);
            case Component.Changes(var stateClass) -> writesState(actionIndex, stateClass);
            case Component.SharedVariables(var sharedStateClass) ->
                    writesState(actionIndex, sharedStateClass);
            case Component.Packets(var messageClass) -> sendsMessage(actionIndex, messageClass);
            case Component.AllPackets(var messageClass) -> sendsMessage(actionIndex, messageClass);
            case Component.AllCopies(var messageClass) -> sendsMessage(actionIndex, messageClass);
            case Component.Inboxes(var messageClass) -> sendsMessage(actionIndex, messageClass);
            case Component.GhostVariables(var ghostClass) ->
                    isObservedByGhost(actionIndex, ghostClass);
            case Component.Abstraction _, Component.QueuedPackets _ -> true;
            case Component.TheEnvironment _, Component.TheBounds _, Component.Values _ -> false;
        };
    }

    private boolean writesState(int actionIndex, Class<?> stateClass) {
        var actionType = actionTypes.get(actionIndex);
        return actionType.state() == stateClass
                || actionType.shared().filter(stateClass::equals).isPresent();
    }

    private boolean sendsMessage(int actionIndex, Class<?> messageClass) {
        return concreteMessageTypes(messageClass)
                .anyMatch(typeReferencesByAction.get(actionIndex)::make);
    }

    /// Returns whether an action may change the ghost variables. If the code that updates them
    /// inspects particular message types, only actions that send one of those types count.
    /// Otherwise, all actions count.
    private boolean isObservedByGhost(int actionIndex, Class<?> ghostClass) {
        if (HostGhost.class.isAssignableFrom(ghostClass)) {
            return true;
        }
        var ghostReferences = Mentions.by(ghostClass, modelInstance);
        var observedMessageTypes =
                actionTypes.stream()
                        .flatMap(actionType -> actionType.message().stream())
                        .flatMap(ActionRelevance::concreteMessageTypes)
                        .filter(ghostReferences::read)
                        .toList();
        return observedMessageTypes.isEmpty()
                || observedMessageTypes.stream()
                        .anyMatch(typeReferencesByAction.get(actionIndex)::make);
    }

    /// Returns whether the first action may affect the second, by sending a message that the
    /// second receives or by writing state that the second reads.
    private boolean affectsInputOf(int actionIndex, ActionType dependentAction) {
        return dependentAction
                        .message()
                        .filter(messageClass -> sendsMessage(actionIndex, messageClass))
                        .isPresent()
                || writesState(actionIndex, dependentAction.state())
                || dependentAction
                        .shared()
                        .filter(sharedStateClass -> writesState(actionIndex, sharedStateClass))
                        .isPresent();
    }

    private static Stream<Class<?>> concreteMessageTypes(Class<?> messageClass) {
        return messageClass.isSealed()
                ? Arrays.stream(messageClass.getPermittedSubclasses())
                        .flatMap(ActionRelevance::concreteMessageTypes)
                : Stream.of(messageClass);
    }
}
