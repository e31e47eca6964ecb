package dev.ironwright.workbench.explore.tree;

import dev.ironwright.reports.StateSnapshot;
import dev.ironwright.reports.ValueTree;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Counts the differences between values from two versions of a model. Added, removed and
/// renamed fields are not differences.
///
/// @param renamedHosts the new name of each host whose role was renamed
public record ValueDistance(Map<String, String> renamedHosts) {

    /// Pairs the removed names with the added ones in order, if there are equally many.
    public static Map<String, String> renames(
            Collection<String> oldNames, Collection<String> newNames) {
        var removed = oldNames.stream().filter(name -> !newNames.contains(name)).toList();
        var added = newNames.stream().filter(name -> !oldNames.contains(name)).toList();
        return removed.size() == added.size()
                ? IntStream.range(0, added.size())
                        .boxed()
                        .collect(Collectors.toMap(removed::get, added::get))
                : Map.of();
    }

    String newName(String host) {
        return renamedHosts.getOrDefault(host, host);
    }

    int ofStates(StateSnapshot before, StateSnapshot after) {
        return ofVariables(before, after)
                + ofValues(before.network(), after.network())
                + ofOptionals(before.ghostVariables(), after.ghostVariables())
                + ofOptionals(before.environment(), after.environment());
    }

    /// Compares only the hosts and the shared variables.
    int ofVariables(StateSnapshot before, StateSnapshot after) {
        return ofFields(before.statesByHost(), after.statesByHost())
                + ofOptionals(before.sharedVariables(), after.sharedVariables());
    }

    private int ofOptionals(Optional<ValueTree> before, Optional<ValueTree> after) {
        return before.isPresent() && after.isPresent() ? ofValues(before.get(), after.get()) : 0;
    }

    int ofFields(Map<String, ValueTree> before, Map<String, ValueTree> after) {
        var renames = renames(before.keySet(), after.keySet());
        int distance = 0;
        for (var field : before.entrySet()) {
            var counterpart = after.get(renames.getOrDefault(field.getKey(), field.getKey()));
            distance += counterpart == null ? 0 : ofValues(field.getValue(), counterpart);
        }
        return distance;
    }

    int ofValues(ValueTree before, ValueTree after) {
        if (before.equals(after)) {
            return 0;
        }
        return switch (before) {
            case ValueTree.Text(var text) when after instanceof ValueTree.Text(var other) ->
                    newName(text).equals(other) ? 0 : 1;
            case ValueTree.RecordFields it when after instanceof ValueTree.RecordFields other ->
                    ofFields(it.fields(), other.fields());
            case ValueTree.Variant it when after instanceof ValueTree.Variant other ->
                    (it.tag().equals(other.tag()) ? 0 : 1) + ofValues(it.value(), other.value());
            case ValueTree.Sequence it when after instanceof ValueTree.Sequence other ->
                    ofLists(it.elements(), other.elements());
            case ValueTree.Tuple it when after instanceof ValueTree.Tuple other ->
                    ofLists(it.elements(), other.elements());
            case ValueTree.ElementSet it when after instanceof ValueTree.ElementSet other ->
                    ofSets(it.elements(), other.elements());
            case ValueTree.SortedMapValue it when after instanceof ValueTree.SortedMapValue other ->
                    ofSets(entriesOf(it), entriesOf(other));
            default -> 1;
        };
    }

    private int ofLists(List<ValueTree> before, List<ValueTree> after) {
        return Math.abs(before.size() - after.size())
                + IntStream.range(0, Math.min(before.size(), after.size()))
                        .map(i -> ofValues(before.get(i), after.get(i)))
                        .sum();
    }

    private int ofSets(List<ValueTree> before, List<ValueTree> after) {
        var unmatched = new LinkedHashSet<>(after);
        int missingCount = 0;
        for (var element : before) {
            if (!unmatched.remove(element)
                    && !unmatched.removeIf(it -> ofValues(element, it) == 0)) {
                missingCount++;
            }
        }
        return missingCount + unmatched.size();
    }

    private static List<ValueTree> entriesOf(ValueTree.SortedMapValue map) {
        return map.entries().stream()
                .<ValueTree>map(entry -> new ValueTree.Tuple(List.of(entry.key(), entry.value())))
                .toList();
    }
}
