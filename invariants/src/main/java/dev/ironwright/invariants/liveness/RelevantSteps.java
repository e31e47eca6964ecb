package dev.ironwright.invariants.liveness;

import static java.util.stream.Collectors.toList;

import dev.ironwright.explorer.Disabled;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Selects the steps of a trace, and the disabled actions at its end, that best explain why a
/// goal is unreachable.
final class RelevantSteps {

    /// The maximum number of steps to select.
    private static final int MAX_STEPS = 4;

    private static final int NONE = -1;

    private final List<Step> steps;
    private final ActionRelevance relevance;

    RelevantSteps(Trace trace, ActionRelevance relevance) {
        steps = trace.transitions().stream().map(Trace.Transition::step).toList();
        this.relevance = relevance;
    }

    /// Selects the blocked actions closest to the goal. Actions are added by increasing
    /// distance until a level contains an obstacle and no action that merely lacks a packet.
    /// If there is no obstacle at all, only the closest level is returned.
    List<Disabled> closestBlockedActions(List<Disabled> blockedActions) {
        var actionsByDistance =
                blockedActions.stream()
                        .filter(each ->
                                !wasAlreadyReceived(each)
                                        && distance(each) < relevance.irrelevantDistance())
                        .collect(Collectors.groupingBy(this::distance, TreeMap::new, toList()));
        var closestActions = new ArrayList<Disabled>();
        for (var level : actionsByDistance.values()) {
            closestActions.addAll(level);
            if (level.stream().anyMatch(this::isObstacle)
                    && level.stream().noneMatch(GoalObstacles::lacksPacket)) {
                return closestActions;
            }
        }
        return closestActions.stream()
                        .anyMatch(each -> isObstacle(each) || GoalObstacles.lacksPacket(each))
                ? closestActions
                : actionsByDistance.values().stream().findFirst().orElse(List.of());
    }

    private int distance(Disabled disabledAction) {
        return relevance.of(disabledAction.action().getClass());
    }

    /// Returns whether an earlier step of the trace ran the same action on the same packet as
    /// the given disabled action.
    private boolean wasAlreadyReceived(Disabled disabledAction) {
        return disabledAction.packet().isPresent()
                && steps.stream()
                        .anyMatch(step ->
                                step instanceof Step.Taken taken
                                        && taken.action().equals(disabledAction.action())
                                        && taken.received().equals(disabledAction.packet()));
    }

    private boolean isObstacle(Disabled disabledAction) {
        return !GoalObstacles.lacksPacket(disabledAction)
                && steps.stream()
                        .noneMatch(step ->
                                disabledAction.packet().isEmpty()
                                        && action(step).equals(Optional.of(disabledAction.action()))
                                        && disabledAction.host().equals(host(step)));
    }

    /// Returns the indices of the last steps that led to the blocked actions, and of the last
    /// step closest to the goal with its causes.
    List<Integer> stepsTowards(List<Disabled> closestActions) {
        var selectedSteps = new TreeSet<Integer>();
        var candidates = new TreeSet<Integer>();
        closestActions.stream()
                .filter(this::isObstacle)
                .forEach(each -> candidates.add(lastCause(each)));
        candidates.add(mostRelevantStep());
        candidates.remove(NONE);
        while (!candidates.isEmpty() && selectedSteps.size() < MAX_STEPS) {
            int last = candidates.pollLast();
            selectedSteps.add(last);
            int cause = causalPredecessor(last);
            if (cause != NONE) {
                candidates.add(cause);
            }
        }
        return List.copyOf(selectedSteps);
    }

    /// Returns the index of the trace step whose action affects the goal most directly. Among
    /// equally relevant steps, chooses the last.
    private int mostRelevantStep() {
        int minDistance = steps.stream().mapToInt(this::distance).min().orElse(0);
        return lastIndexMatching(steps.size(), step -> distance(step) == minDistance);
    }

    private int distance(Step step) {
        return action(step)
                .map(it -> relevance.of(it.getClass()))
                .orElse(relevance.irrelevantDistance());
    }

    /// Returns the index of the trace step that a disabled action most recently depends on:
    /// the send of its packet if it has one, otherwise the last step of its host.
    private int lastCause(Disabled disabledAction) {
        return lastCause(steps.size(), disabledAction.packet(), disabledAction.host());
    }

    /// Returns the index of the step that causally precedes the given one, or `NONE`.
    private int causalPredecessor(int index) {
        return switch (steps.get(index)) {
            case Step.Taken(var host, var _, var received, var _) ->
                    lastCause(index, received, Optional.of(host));
            case Step.Shared _ -> lastCause(index, Optional.empty(), Optional.empty());
            case Step.Environmental _ -> NONE;
        };
    }

    /// Searches the trace backwards from `index`, and returns the index of the first match or
    /// `NONE`. If a packet is given, the step must have sent it. Otherwise, if a host is
    /// given, the step must belong to that host. Otherwise any step matches.
    private int lastCause(int index, Optional<Packet<?>> packet, Optional<HostId> host) {
        return packet.isPresent()
                ? lastIndexMatching(
                        index,
                        step ->
                                step instanceof Step.Taken taken
                                        && taken.host().equals(packet.get().source())
                                        && taken.sent().contains(packet.get()))
                : lastIndexMatching(index, step -> host.isEmpty() || host.equals(host(step)));
    }

    private int lastIndexMatching(int before, Predicate<Step> condition) {
        int index = before - 1;
        while (index >= 0 && !condition.test(steps.get(index))) {
            index--;
        }
        return index;
    }

    private static Optional<HostId> host(Step step) {
        return step instanceof Step.Taken taken ? Optional.of(taken.host()) : Optional.empty();
    }

    private static Optional<Action<?>> action(Step step) {
        return switch (step) {
            case Step.Taken taken -> Optional.of(taken.action());
            case Step.Shared(var action) -> Optional.of(action);
            case Step.Environmental _ -> Optional.empty();
        };
    }
}
