package dev.ironwright.workbench.trace.model;

import com.google.common.collect.Maps;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.model.Records;
import dev.ironwright.reports.TraceEvent;
import dev.ironwright.reports.ValueTree;
import dev.ironwright.reports.ValueTrees;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;

/// The first difference between two traces. They may come from different model versions, so
/// values are compared by structure, and states only in the fields that both versions have.
/// Hosts of one role may be exchanged, if the traces then agree for longer.
///
/// @param firstIndex the index of the first step or state that differs, if there is one
/// @param renamedHosts for each exchanged host of the right trace, its name in the left one
public record TraceDivergence(OptionalInt firstIndex, Map<String, String> renamedHosts) {
    public static TraceDivergence between(DisplayedTrace left, DisplayedTrace right) {
        var best = compare(left, right, new HostRenaming(Map.of()));
        for (var renaming : HostRenaming.candidates(left, right)) {
            var candidate = compare(left, right, renaming);
            if (candidate.firstIndex.orElse(Integer.MAX_VALUE)
                    > best.firstIndex.orElse(Integer.MAX_VALUE)) {
                best = candidate;
            }
        }
        return best;
    }

    private static TraceDivergence compare(
            DisplayedTrace left, DisplayedTrace right, HostRenaming renaming) {
        var leftStates = left.trace().states();
        var rightStates = right.trace().states();
        int commonLength = Math.min(leftStates.size(), rightStates.size());
        var matchedStates = new HashMap<String, List<Object>>();
        int i = 0;
        while (i < commonLength
                && (i == 0 || stepTree(left, i).equals(renaming.apply(stepTree(right, i))))
                && statesMatch(leftStates.get(i), rightStates.get(i), renaming, matchedStates)) {
            i++;
        }
        boolean areEqual = i == leftStates.size() && i == rightStates.size();
        return new TraceDivergence(
                areEqual ? OptionalInt.empty() : OptionalInt.of(i), renaming.newNames());
    }

    /// Returns the step that leads to a state, independently of the order of its packets.
    static ValueTree stepTree(DisplayedTrace trace, int stateIndex) {
        var step = trace.trace().transitions().get(stateIndex - 1).step();
        if (!(TraceEvent.of(step, trace.configuredModel().instance())
                instanceof TraceEvent.ActionStep action)) {
            return ValueTrees.of(step);
        }
        var sent = step instanceof Step.Taken taken ? taken.sent() : List.<Packet<?>>of();
        return new ValueTree.Variant(
                action.actionName(),
                new ValueTree.Tuple(
                        List.of(
                                ValueTrees.of(action.hostName()),
                                new ValueTree.RecordFields(action.parameters(), Optional.empty()),
                                new ValueTree.Sequence(action.receivedPacket().stream().toList()),
                                ValueTrees.of(
                                        sent.stream()
                                                .collect(
                                                        Collectors.groupingBy(
                                                                it -> it,
                                                                Collectors.counting()))))));
    }

    /// @param matchedStates the latest pair of each owner, which is not compared again
    private static boolean statesMatch(
            GlobalState left,
            GlobalState right,
            HostRenaming renaming,
            Map<String, List<Object>> matchedStates) {
        var leftValues = statesByOwner(left);
        var rightValues = statesByOwner(right);
        if (!leftValues.keySet().equals(rightValues.keySet())) {
            return false;
        }
        for (var owner : rightValues.entrySet()) {
            var leftValue = Objects.requireNonNull(leftValues.get(renaming.apply(owner.getKey())));
            var pair = List.of(leftValue, owner.getValue());
            if (!pair.equals(matchedStates.put(owner.getKey(), pair))
                    && !equalInCommonFields(leftValue, owner.getValue(), renaming)) {
                return false;
            }
        }
        return true;
    }

    private static Map<String, Object> statesByOwner(GlobalState state) {
        var statesByOwner = new HashMap<String, Object>();
        state.hosts().forEach(host -> statesByOwner.put(host.id().toString(), host.state()));
        state.shared().ifPresent(it -> statesByOwner.put(StateCard.SHARED_CARD_NAME, it));
        return statesByOwner;
    }

    private static boolean equalInCommonFields(Object left, Object right, HostRenaming renaming) {
        if (!(left instanceof Record && right instanceof Record)
                || !left.getClass().getSimpleName().equals(right.getClass().getSimpleName())) {
            return ValueTrees.of(left).equals(renaming.apply(ValueTrees.of(right)));
        }
        var rightFields = fieldsOf(right);
        rightFields.replaceAll((_, value) -> renaming.apply(value));
        return Maps.difference(fieldsOf(left), rightFields).entriesDiffering().isEmpty();
    }

    private static Map<String, ValueTree> fieldsOf(Object record) {
        var fields = new HashMap<String, ValueTree>();
        for (var component : Records.components(record.getClass())) {
            fields.put(component.getName(), ValueTrees.of(Records.get(component, record)));
        }
        return fields;
    }
}
