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
    List<Disabled> next(List<Disabled> blocked) {
        var levels =
                blocked.stream()
                        .filter(each ->
                                !wasAlreadyReceived(each) && distance(each) < relevance.farthest())
                        .collect(Collectors.groupingBy(this::distance, TreeMap::new, toList()));
        var next = new ArrayList<Disabled>();
        for (var level : levels.values()) {
            next.addAll(level);
            if (level.stream().anyMatch(this::isObstacle)
                    && level.stream().noneMatch(GoalObstacles::lacksPacket)) {
                return next;
            }
        }
        return next.stream().anyMatch(each -> isObstacle(each) || GoalObstacles.lacksPacket(each))
                ? next
                : levels.values().stream().findFirst().orElse(List.of());
    }

    private int distance(Disabled disabled) {
        return relevance.of(disabled.action().getClass());
    }

    /// Returns whether the action has already received the same packet earlier in the trace.
    private boolean wasAlreadyReceived(Disabled disabled) {
        return disabled.packet().isPresent()
                && steps.stream()
                        .anyMatch(step ->
                                step instanceof Step.Taken taken
                                        && taken.action().equals(disabled.action())
                                        && taken.received().equals(disabled.packet()));
    }

    private boolean isObstacle(Disabled disabled) {
        return !GoalObstacles.lacksPacket(disabled)
                && steps.stream()
                        .noneMatch(step ->
                                disabled.packet().isEmpty()
                                        && action(step).equals(Optional.of(disabled.action()))
                                        && disabled.host().equals(host(step)));
    }

    /// Returns the indices of the last steps that led to the blocked actions, and of the last
    /// step closest to the goal with its causes.
    List<Integer> stepsTowards(List<Disabled> next) {
        var selected = new TreeSet<Integer>();
        var candidates = new TreeSet<Integer>();
        next.stream().filter(this::isObstacle).forEach(each -> candidates.add(lastCause(each)));
        candidates.add(mostRelevantStep());
        candidates.remove(NONE);
        while (!candidates.isEmpty() && selected.size() < MAX_STEPS) {
            int last = candidates.pollLast();
            selected.add(last);
            int cause = cause(last);
            if (cause != NONE) {
                candidates.add(cause);
            }
        }
        return List.copyOf(selected);
    }

    /// Returns the index of the last step whose action is closest to the goal.
    private int mostRelevantStep() {
        int least = steps.stream().mapToInt(this::distance).min().orElse(0);
        return lastMatching(steps.size(), step -> distance(step) == least);
    }

    private int distance(Step step) {
        return action(step).map(it -> relevance.of(it.getClass())).orElse(relevance.farthest());
    }

    /// Returns the index of the last step that caused the situation in which an action is
    /// blocked.
    private int lastCause(Disabled disabled) {
        return lastCause(steps.size(), disabled.packet(), disabled.host());
    }

    /// Returns the index of the step that causally precedes the given one, or `NONE`.
    private int cause(int index) {
        return switch (steps.get(index)) {
            case Step.Taken(var host, var _, var received, var _) ->
                    lastCause(index, received, Optional.of(host));
            case Step.Shared _ -> lastCause(index, Optional.empty(), Optional.empty());
            case Step.Environmental _ -> NONE;
        };
    }

    /// Returns the index of the last step before `index` that sent the packet. Without a
    /// packet, returns that of the host's last step; without a host, that of the previous
    /// step.
    private int lastCause(int index, Optional<Packet<?>> packet, Optional<HostId> host) {
        return packet.isPresent()
                ? lastMatching(
                        index,
                        step ->
                                step instanceof Step.Taken taken
                                        && taken.host().equals(packet.get().source())
                                        && taken.sent().contains(packet.get()))
                : lastMatching(index, step -> host.isEmpty() || host.equals(host(step)));
    }

    private int lastMatching(int before, Predicate<Step> wanted) {
        int index = before - 1;
        while (index >= 0 && !wanted.test(steps.get(index))) {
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
