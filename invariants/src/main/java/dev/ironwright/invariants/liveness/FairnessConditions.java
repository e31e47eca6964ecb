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

    private final List<Fairness> declarations;
    private final List<FairnessCondition> conditions = new ArrayList<>();
    private final Map<FairnessCondition, Integer> ids = new HashMap<>();
    private final IdentityHashMap<Event, int[]> conditionsByRemovedEvent = new IdentityHashMap<>();
    private int[][] conditionsByEvent = new int[64][];

    /// @param declarations the fairness declarations of the setup, or a subset of them
    FairnessConditions(List<Fairness> declarations) {
        this.declarations = List.copyOf(declarations);
    }

    /// Returns the ids of the conditions that taking a step satisfies.
    int[] of(Event event) {
        int id = event.id();
        if (id == Truncations.NO_ID) {
            return conditionsByRemovedEvent.computeIfAbsent(event, this::computeConditions);
        }
        if (id >= conditionsByEvent.length) {
            conditionsByEvent =
                    Arrays.copyOf(
                            conditionsByEvent, Math.max(2 * conditionsByEvent.length, id + 1));
        }
        var cachedIds = conditionsByEvent[id];
        if (cachedIds == null) {
            cachedIds = computeConditions(event);
            conditionsByEvent[id] = cachedIds;
        }
        return cachedIds;
    }

    private int[] computeConditions(Event event) {
        return switch (event.step()) {
            case Step.Taken(var host, var action, var received, var _) ->
                    satisfiedConditions(event, action, Optional.of(host), received);
            case Step.Shared(var action) ->
                    satisfiedConditions(event, action, Optional.empty(), Optional.empty());
            case Step.Tick(var host) ->
                    satisfiedConditions(new Fairness.Clocks(), "clock of " + host);
            case Step.Restart(var host) ->
                    satisfiedConditions(new Fairness.Restart(), "restart of " + host);
            case Step.Heal _ ->
                    satisfiedConditions(new Fairness.Healing(), "healing of the partition");
            case Step.Environmental _ -> NONE;
        };
    }

    private int[] satisfiedConditions(
            Event event, Action<?> action, Optional<HostId> host, Optional<Packet<?>> packet) {
        var satisfiedIds = new ArrayList<Integer>();
        var name = action.getClass().getSimpleName();
        var hostSuffix = host.map(it -> " of " + it).orElse("");
        var subject = name + hostSuffix;
        for (int i = 0; i < declarations.size(); i++) {
            switch (declarations.get(i)) {
                case Fairness.Weak(var type) when type == action.getClass() ->
                        satisfiedIds.add(id(new FairnessCondition(i, false, subject)));
                case Fairness.Strong(var type) when type == action.getClass() ->
                        satisfiedIds.add(id(new FairnessCondition(i, true, subject)));
                case Fairness.OneOf oneOf
                        when oneOf.includes(action, event.moved().orElseThrow()) ->
                        satisfiedIds.add(
                                id(
                                        new FairnessCondition(
                                                i,
                                                oneOf.strong(),
                                                HelpfulSteps.names(oneOf) + hostSuffix)));
                case Fairness.RoundRobin() ->
                        satisfiedIds.add(id(new FairnessCondition(i, false, subject)));
                case Fairness.Delivery() -> {
                    if (packet.isPresent()) {
                        satisfiedIds.add(id(new FairnessCondition(i, true, packet.get())));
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
        return satisfiedIds.stream().mapToInt(Integer::intValue).toArray();
    }

    private int[] satisfiedConditions(Fairness kind, String subject) {
        return IntStream.range(0, declarations.size())
                .filter(i -> declarations.get(i).equals(kind))
                .map(i -> id(new FairnessCondition(i, HelpfulSteps.isStrong(kind), subject)))
                .toArray();
    }

    private int id(FairnessCondition condition) {
        return ids.computeIfAbsent(
                condition,
                it -> {
                    conditions.add(it);
                    return conditions.size() - 1;
                });
    }

    FairnessCondition get(int id) {
        return conditions.get(id);
    }

    /// Returns the number of conditions created so far.
    int size() {
        return conditions.size();
    }

    /// Returns whether any condition has been created for the declaration with the given
    /// index.
    boolean anyOf(int declaration) {
        return conditions.stream().anyMatch(condition -> condition.declared() == declaration);
    }
}
