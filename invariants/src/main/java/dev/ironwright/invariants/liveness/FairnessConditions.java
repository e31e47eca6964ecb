package dev.ironwright.invariants.liveness;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.rows.Event;
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.Fairness;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/// Maps each transition to the fairness conditions that taking it satisfies. Conditions are
/// created on demand, so packets need not be known in advance. Not thread-safe.
final class FairnessConditions {

    private static final int[] NO_CONDITIONS = new int[0];

    private final List<Fairness> fairnessDeclarations;
    private final List<FairnessCondition> conditions = new ArrayList<>();
    private final Map<FairnessCondition, Integer> idsByCondition = new HashMap<>();
    private final IdentityHashMap<Event, int[]> conditionIdsByPrunedEvent = new IdentityHashMap<>();
    private final FairnessLimit fairnessLimit;
    private final BitSet classifiedEventIds = new BitSet();
    private final BitSet exemptEventIds = new BitSet();
    private int[][] conditionIdsByEvent = new int[64][];

    /// @param fairnessDeclarations the fairness declarations of the setup, or a subset of them
    FairnessConditions(List<Fairness> fairnessDeclarations) {
        this(fairnessDeclarations, FairnessLimit.NONE);
    }

    FairnessConditions(List<Fairness> fairnessDeclarations, FairnessLimit fairnessLimit) {
        this.fairnessDeclarations = List.copyOf(fairnessDeclarations);
        this.fairnessLimit = fairnessLimit;
    }

    /// Returns the ids of the conditions that count as enabled if a step is possible.
    int[] enabledIdsOf(Event event) {
        var conditionIds = conditionIdsOf(event);
        return conditionIds.length > 0 && isExempt(event) ? NO_CONDITIONS : conditionIds;
    }

    /// Returns true if the [FairnessLimit] exempts a step.
    boolean isExempt(Event event) {
        if (fairnessLimit.isEmpty()) {
            return false;
        }
        int eventId = event.id();
        if (eventId == BoundTruncations.NO_EVENT_ID) {
            return fairnessLimit.exempts(event.step());
        }
        if (!classifiedEventIds.get(eventId)) {
            exemptEventIds.set(eventId, fairnessLimit.exempts(event.step()));
            classifiedEventIds.set(eventId);
        }
        return exemptEventIds.get(eventId);
    }

    /// Returns the ids of the conditions that taking a step satisfies.
    int[] conditionIdsOf(Event event) {
        int eventId = event.id();
        if (eventId == BoundTruncations.NO_EVENT_ID) {
            return conditionIdsByPrunedEvent.computeIfAbsent(event, this::computeConditionIds);
        }
        if (eventId >= conditionIdsByEvent.length) {
            conditionIdsByEvent =
                    Arrays.copyOf(
                            conditionIdsByEvent,
                            Math.max(2 * conditionIdsByEvent.length, eventId + 1));
        }
        var cachedIds = conditionIdsByEvent[eventId];
        if (cachedIds == null) {
            cachedIds = computeConditionIds(event);
            conditionIdsByEvent[eventId] = cachedIds;
        }
        return cachedIds;
    }

    private int[] computeConditionIds(Event event) {
        return switch (event.step()) {
            case Step.Taken(var host, var action, var receivedPacket, var _) ->
                    satisfiedConditionIds(event, action, Optional.of(host), receivedPacket);
            case Step.Shared(var action) ->
                    satisfiedConditionIds(event, action, Optional.empty(), Optional.empty());
            case Step.Tick(var host) ->
                    satisfiedConditionIds(new Fairness.Clocks(), "clock of " + host);
            case Step.Restart(var host) ->
                    satisfiedConditionIds(new Fairness.Restart(), "restart of " + host);
            case Step.Heal _ ->
                    satisfiedConditionIds(new Fairness.Healing(), "healing of the partition");
            // The second half belongs to a fault that has begun, so it needs no declaration.
            case Step.Close(var host, var peer, var isFirst) when !isFirst ->
                    new int[] {
                        internCondition(
                                new FairnessCondition(
                                        -1, false, "close by %s to %s".formatted(host, peer)))
                    };
            case Step.Environmental _ -> NO_CONDITIONS;
        };
    }

    private int[] satisfiedConditionIds(
            Event event, Action<?> action, Optional<HostId> host, Optional<Packet<?>> packet) {
        var satisfiedIds = new ArrayList<Integer>();
        var actionName = action.getClass().getSimpleName();
        var hostSuffix = host.map(it -> " of " + it).orElse("");
        var stepDescription = actionName + hostSuffix;
        for (int i = 0; i < fairnessDeclarations.size(); i++) {
            switch (fairnessDeclarations.get(i)) {
                case Fairness.Weak(var actionClass) when actionClass == action.getClass() ->
                        satisfiedIds.add(
                                internCondition(new FairnessCondition(i, false, stepDescription)));
                case Fairness.Strong(var actionClass) when actionClass == action.getClass() ->
                        satisfiedIds.add(
                                internCondition(new FairnessCondition(i, true, stepDescription)));
                case Fairness.OneOf jointFairness
                        when jointFairness.includes(action, event.moved().orElseThrow()) ->
                        satisfiedIds.add(
                                internCondition(
                                        new FairnessCondition(
                                                i,
                                                jointFairness.strong(),
                                                HelpfulSteps.describeActions(jointFairness)
                                                        + hostSuffix)));
                case Fairness.RoundRobin() ->
                        satisfiedIds.add(
                                internCondition(new FairnessCondition(i, false, stepDescription)));
                case Fairness.Delivery() -> {
                    if (packet.isPresent()) {
                        satisfiedIds.add(
                                internCondition(new FairnessCondition(i, true, packet.get())));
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

    private int[] satisfiedConditionIds(Fairness fairnessKind, String stepDescription) {
        return IntStream.range(0, fairnessDeclarations.size())
                .filter(i -> fairnessDeclarations.get(i).equals(fairnessKind))
                .map(i ->
                        internCondition(
                                new FairnessCondition(
                                        i, HelpfulSteps.isStrong(fairnessKind), stepDescription)))
                .toArray();
    }

    private int internCondition(FairnessCondition condition) {
        return idsByCondition.computeIfAbsent(
                condition,
                it -> {
                    conditions.add(it);
                    return conditions.size() - 1;
                });
    }

    FairnessCondition get(int conditionId) {
        return conditions.get(conditionId);
    }

    /// Returns the number of conditions created so far.
    int size() {
        return conditions.size();
    }

    /// Returns whether any condition has been created for the declaration with the given
    /// index.
    boolean hasConditionFor(int declarationIndex) {
        return conditions.stream()
                .anyMatch(condition -> condition.declarationIndex() == declarationIndex);
    }
}
