package dev.ironwright.invariants.liveness;

import static java.util.stream.Collectors.toList;

import dev.ironwright.explorer.Disabled;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Selects the steps of a trace, and the disabled actions at its end, that best explain why a
/// goal is unreachable.
final class RelevantStepSelector {

    /// The maximum number of steps to select.
    private static final int MAX_SELECTED_STEPS = 4;

    private static final int NO_STEP = -1;

    private final Instance modelInstance;
    private final List<Step> steps;
    private final ActionRelevance actionRelevance;

    RelevantStepSelector(Instance modelInstance, Trace trace, ActionRelevance actionRelevance) {
        this.modelInstance = modelInstance;
        steps = trace.transitions().stream().map(Trace.Transition::step).toList();
        this.actionRelevance = actionRelevance;
    }

    /// Selects the blocked actions closest to the goal. Actions are added by increasing
    /// distance until a level contains an obstacle and no action that merely lacks a packet.
    /// If there is no obstacle at all, only the closest level is returned.
    List<Disabled> closestBlockedActions(List<Disabled> blockedActions) {
        var actionsByDistance =
                blockedActions.stream()
                        .filter(blockedAction ->
                                !wasAlreadyReceived(blockedAction)
                                        && goalDistanceOf(blockedAction)
                                                < actionRelevance.irrelevantDistance())
                        .collect(
                                Collectors.groupingBy(
                                        this::goalDistanceOf, TreeMap::new, toList()));
        var closestActions = new ArrayList<Disabled>();
        for (var actionsAtDistance : actionsByDistance.values()) {
            closestActions.addAll(actionsAtDistance);
            if (actionsAtDistance.stream().anyMatch(this::isObstacle)
                    && actionsAtDistance.stream().noneMatch(UnreachedGoalExplainer::lacksPacket)) {
                return closestActions;
            }
        }
        return closestActions.stream()
                        .anyMatch(blockedAction ->
                                isObstacle(blockedAction)
                                        || UnreachedGoalExplainer.lacksPacket(blockedAction))
                ? closestActions
                : actionsByDistance.values().stream().findFirst().orElse(List.of());
    }

    private int goalDistanceOf(Disabled disabledAction) {
        return actionRelevance.distanceOf(disabledAction.action().getClass());
    }

    /// Returns whether an earlier step of the trace ran the same action on the same packet as
    /// the given disabled action.
    private boolean wasAlreadyReceived(Disabled disabledAction) {
        return disabledAction.packet().isPresent()
                && steps.stream()
                        .anyMatch(step ->
                                step instanceof Step.Taken takenStep
                                        && isSameAction(takenStep.action(), disabledAction)
                                        && takenStep.received().equals(disabledAction.packet()));
    }

    private boolean isSameAction(Action<?> takenAction, Disabled disabledAction) {
        return modelInstance
                .withoutSharedValue(takenAction)
                .equals(modelInstance.withoutSharedValue(disabledAction.action()));
    }

    private boolean isObstacle(Disabled disabledAction) {
        return !UnreachedGoalExplainer.lacksPacket(disabledAction)
                && steps.stream()
                        .noneMatch(step ->
                                disabledAction.packet().isEmpty()
                                        && actionOf(step)
                                                .filter(action ->
                                                        isSameAction(action, disabledAction))
                                                .isPresent()
                                        && disabledAction.host().equals(hostOf(step)));
    }

    /// Returns the indices of the last steps that led to the blocked actions, and of the last
    /// step closest to the goal with its causes.
    List<Integer> stepIndicesLeadingTo(List<Disabled> closestActions) {
        var selectedIndices = new TreeSet<Integer>();
        var candidateIndices = new TreeSet<Integer>();
        closestActions.stream()
                .filter(this::isObstacle)
                .forEach(blockedAction -> candidateIndices.add(lastCauseIndex(blockedAction)));
        candidateIndices.add(mostRelevantStepIndex());
        candidateIndices.remove(NO_STEP);
        while (!candidateIndices.isEmpty() && selectedIndices.size() < MAX_SELECTED_STEPS) {
            int lastCandidateIndex = candidateIndices.pollLast();
            selectedIndices.add(lastCandidateIndex);
            int causeIndex = causalPredecessorIndex(lastCandidateIndex);
            if (causeIndex != NO_STEP) {
                candidateIndices.add(causeIndex);
            }
        }
        return List.copyOf(selectedIndices);
    }

    /// Returns the index of the trace step whose action affects the goal most directly. Among
    /// equally relevant steps, chooses the last.
    private int mostRelevantStepIndex() {
        int minDistance = steps.stream().mapToInt(this::goalDistanceOf).min().orElse(0);
        return lastIndexMatching(steps.size(), step -> goalDistanceOf(step) == minDistance);
    }

    private int goalDistanceOf(Step step) {
        return actionOf(step)
                .map(it -> actionRelevance.distanceOf(it.getClass()))
                .orElse(actionRelevance.irrelevantDistance());
    }

    /// Returns the index of the latest trace step that a disabled action depends on. This is
    /// the step that sent the action's packet or, if the action receives no packet, the last
    /// step of its host.
    private int lastCauseIndex(Disabled disabledAction) {
        return lastCauseIndex(steps.size(), disabledAction.packet(), disabledAction.host());
    }

    /// Returns the index of the step that causally precedes the given one, or `NO_STEP`.
    private int causalPredecessorIndex(int stepIndex) {
        return switch (steps.get(stepIndex)) {
            case Step.Taken(var host, var _, var receivedPacket, var _) ->
                    lastCauseIndex(stepIndex, receivedPacket, Optional.of(host));
            case Step.Shared _ -> lastCauseIndex(stepIndex, Optional.empty(), Optional.empty());
            case Step.Environmental _ -> NO_STEP;
        };
    }

    /// Returns the index of the last step before `stepIndex` that sent `packet` or, if
    /// `packet` is empty, that `host` took. If both are empty, any step matches. Returns
    /// `NO_STEP` if no step matches.
    private int lastCauseIndex(int stepIndex, Optional<Packet<?>> packet, Optional<HostId> host) {
        return packet.isPresent()
                ? lastIndexMatching(
                        stepIndex,
                        step ->
                                step instanceof Step.Taken takenStep
                                        && takenStep.host().equals(packet.get().source())
                                        && takenStep.sent().contains(packet.get()))
                : lastIndexMatching(stepIndex, step -> host.isEmpty() || host.equals(hostOf(step)));
    }

    private int lastIndexMatching(int endIndex, Predicate<Step> condition) {
        int stepIndex = endIndex - 1;
        while (stepIndex >= 0 && !condition.test(steps.get(stepIndex))) {
            stepIndex--;
        }
        return stepIndex;
    }

    private static Optional<HostId> hostOf(Step step) {
        return step instanceof Step.Taken takenStep
                ? Optional.of(takenStep.host())
                : Optional.empty();
    }

    private static Optional<Action<?>> actionOf(Step step) {
        return switch (step) {
            case Step.Taken takenStep -> Optional.of(takenStep.action());
            case Step.Shared(var action) -> Optional.of(action);
            case Step.Environmental _ -> Optional.empty();
        };
    }
}
