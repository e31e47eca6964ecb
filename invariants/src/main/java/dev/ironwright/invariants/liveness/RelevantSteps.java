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

    /// How many steps are told.
    private static final int TOLD = 4;

    private static final int NONE = -1;

    private final List<Step> steps;
    private final ActionRelevance relevance;

    RelevantSteps(Trace trace, ActionRelevance relevance) {
        steps = trace.transitions().stream().map(Trace.Transition::step).toList();
        this.relevance = relevance;
    }

    /// Of the actions that do not lead on, those nearest to the goal, up to where something is in the
    /// way and nothing waits for what is sent to it. Where nothing is, the nearest alone.
    List<Disabled> next(List<Disabled> hindered) {
        var levels =
                hindered.stream()
                        .filter(each -> !isDone(each) && distance(each) < relevance.farthest())
                        .collect(Collectors.groupingBy(this::distance, TreeMap::new, toList()));
        var next = new ArrayList<Disabled>();
        for (var level : levels.values()) {
            next.addAll(level);
            if (level.stream().anyMatch(this::isInTheWay)
                    && level.stream().noneMatch(GoalObstacles::waits)) {
                return next;
            }
        }
        return next.stream().anyMatch(each -> isInTheWay(each) || GoalObstacles.waits(each))
                ? next
                : levels.values().stream().findFirst().orElse(List.of());
    }

    private int distance(Disabled disabled) {
        return relevance.of(disabled.action().getClass());
    }

    /// True when the host has received this packet by this action before.
    private boolean isDone(Disabled disabled) {
        return disabled.packet().isPresent()
                && steps.stream()
                        .anyMatch(step ->
                                step instanceof Step.Taken taken
                                        && taken.action().equals(disabled.action())
                                        && taken.received().equals(disabled.packet()));
    }

    private boolean isInTheWay(Disabled disabled) {
        return !GoalObstacles.waits(disabled)
                && steps.stream()
                        .noneMatch(step ->
                                disabled.packet().isEmpty()
                                        && action(step).equals(Optional.of(disabled.action()))
                                        && disabled.host().equals(host(step)));
    }

    /// The last steps that led to where these actions do not happen, and the last one of those
    /// nearest to the goal with what led to it.
    List<Integer> stepsTowards(List<Disabled> next) {
        var told = new TreeSet<Integer>();
        var open = new TreeSet<Integer>();
        next.stream().filter(this::isInTheWay).forEach(each -> open.add(before(each)));
        open.add(nearest());
        open.remove(NONE);
        while (!open.isEmpty() && told.size() < TOLD) {
            int last = open.pollLast();
            told.add(last);
            int cause = cause(last);
            if (cause != NONE) {
                open.add(cause);
            }
        }
        return List.copyOf(told);
    }

    /// The last step of those nearest to the goal.
    private int nearest() {
        int least = steps.stream().mapToInt(this::distance).min().orElse(0);
        return last(steps.size(), step -> distance(step) == least);
    }

    private int distance(Step step) {
        return action(step).map(it -> relevance.of(it.getClass())).orElse(relevance.farthest());
    }

    /// The step that led to where an action is that does not happen.
    private int before(Disabled disabled) {
        return before(steps.size(), disabled.packet(), disabled.host());
    }

    /// The step that led to another.
    private int cause(int place) {
        return switch (steps.get(place)) {
            case Step.Taken(var host, var _, var received, var _) ->
                    before(place, received, Optional.of(host));
            case Step.Shared _ -> before(place, Optional.empty(), Optional.empty());
            case Step.Environmental _ -> NONE;
        };
    }

    /// The last step before a place that sent this packet; or where there is none, that this host
    /// took; or, of no host, any.
    private int before(int place, Optional<Packet<?>> packet, Optional<HostId> host) {
        return packet.isPresent()
                ? last(
                        place,
                        step ->
                                step instanceof Step.Taken taken
                                        && taken.host().equals(packet.get().source())
                                        && taken.sent().contains(packet.get()))
                : last(place, step -> host.isEmpty() || host.equals(host(step)));
    }

    private int last(int before, Predicate<Step> wanted) {
        int place = before - 1;
        while (place >= 0 && !wanted.test(steps.get(place))) {
            place--;
        }
        return place;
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
