package dev.ironwright.invariants.liveness;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.rows.Event;
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.Fairness;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/// Maps each transition to the fairness conditions that taking it satisfies. Conditions are
/// created on demand, so packets need not be known in advance. Not thread-safe.
final class FairnessConditions {

    private static final int[] NONE = new int[0];

    private final List<Fairness> declared;
    private final List<FairnessCondition> all = new ArrayList<>();
    private final Map<FairnessCondition, Integer> ids = new HashMap<>();
    private final IdentityHashMap<Event, int[]> byRemovedEvent = new IdentityHashMap<>();
    private int[][] byEvent = new int[64][];

    /// @param declared what the setup declares, or some of it
    FairnessConditions(List<Fairness> declared) {
        this.declared = List.copyOf(declared);
    }

    /// The conditions that a step serves.
    int[] of(Event event) {
        int id = event.id();
        if (id == Truncations.NO_ID) {
            return byRemovedEvent.computeIfAbsent(event, this::found);
        }
        if (id >= byEvent.length) {
            byEvent = Arrays.copyOf(byEvent, Math.max(2 * byEvent.length, id + 1));
        }
        var known = byEvent[id];
        if (known == null) {
            known = found(event);
            byEvent[id] = known;
        }
        return known;
    }

    private int[] found(Event event) {
        return switch (event.step()) {
            case Step.Taken(var host, var action, var received, var _) ->
                    served(event, action, Optional.of(host), received);
            case Step.Shared(var action) ->
                    served(event, action, Optional.empty(), Optional.empty());
            case Step.Tick(var host) -> served(new Fairness.Clocks(), "clock of " + host);
            case Step.Restart(var host) -> served(new Fairness.Restart(), "restart of " + host);
            case Step.Heal _ -> served(new Fairness.Healing(), "healing of the partition");
            case Step.Environmental _ -> NONE;
        };
    }

    private int[] served(
            Event event, Action<?> action, Optional<HostId> host, Optional<Packet<?>> packet) {
        var served = new ArrayList<Integer>();
        var name = action.getClass().getSimpleName();
        var of = host.map(it -> " of " + it).orElse("");
        var subject = name + of;
        for (int i = 0; i < declared.size(); i++) {
            switch (declared.get(i)) {
                case Fairness.Weak(var type) when type == action.getClass() ->
                        served.add(id(new FairnessCondition(i, false, subject)));
                case Fairness.Strong(var type) when type == action.getClass() ->
                        served.add(id(new FairnessCondition(i, true, subject)));
                case Fairness.OneOf some when some.includes(action, event.moved().orElseThrow()) ->
                        served.add(
                                id(
                                        new FairnessCondition(
                                                i, some.strong(), HelpfulSteps.names(some) + of)));
                case Fairness.RoundRobin() ->
                        served.add(id(new FairnessCondition(i, false, subject)));
                case Fairness.Delivery() -> {
                    if (packet.isPresent()) {
                        served.add(id(new FairnessCondition(i, true, packet.get())));
                    }
                }
                case Fairness.Weak _,
                        Fairness.Strong _,
                        Fairness.OneOf _,
                        Fairness.Clocks _,
                        Fairness.Restart _,
                        Fairness.Healing _ -> {}
            }
        }
        return served.stream().mapToInt(Integer::intValue).toArray();
    }

    private int[] served(Fairness kind, String subject) {
        return IntStream.range(0, declared.size())
                .filter(i -> declared.get(i).equals(kind))
                .map(i -> id(new FairnessCondition(i, HelpfulSteps.isStrong(kind), subject)))
                .toArray();
    }

    private int id(FairnessCondition condition) {
        return ids.computeIfAbsent(
                condition,
                it -> {
                    all.add(it);
                    return all.size() - 1;
                });
    }

    FairnessCondition get(int id) {
        return all.get(id);
    }

    /// How many were met so far.
    int size() {
        return all.size();
    }

    /// True when a condition was met that this place of what was declared gives.
    boolean anyOf(int place) {
        return all.stream().anyMatch(condition -> condition.declared() == place);
    }
}
