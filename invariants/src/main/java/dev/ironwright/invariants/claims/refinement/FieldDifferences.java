package dev.ironwright.invariants.claims.refinement;

import dev.ironwright.explorer.AbstractRun.Difference;
import dev.ironwright.protocols.model.Records;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/// Compares two values recursively and lists the innermost fields and elements that differ.
final class FieldDifferences {

    private final List<Difference> differences = new ArrayList<>();

    private FieldDifferences() {}

    static List<Difference> between(Object allowed, Object actual) {
        var comparison = new FieldDifferences();
        comparison.compare("", allowed, actual);
        return List.copyOf(comparison.differences);
    }

    private void compare(String path, Object allowed, Object actual) {
        if (Objects.equals(allowed, actual)) {
            return;
        }
        if (allowed instanceof Record first
                && actual instanceof Record second
                && first.getClass() == second.getClass()) {
            compareFields(path, first, second);
        } else if (allowed instanceof Map<?, ?> first && actual instanceof Map<?, ?> second) {
            compareEntries(path, first, second);
        } else if (allowed instanceof List<?> first && actual instanceof List<?> second) {
            compareElements(path, first, second);
        } else if (allowed instanceof Set<?> first && actual instanceof Set<?> second) {
            differences.add(
                    new Difference(
                            path,
                            describeExtraElements(first, second),
                            describeExtraElements(second, first)));
        } else {
            differences.add(new Difference(path, String.valueOf(allowed), String.valueOf(actual)));
        }
    }

    private void compareFields(String path, Record first, Record second) {
        for (var component : Records.components(first.getClass())) {
            compare(
                    childPath(path, component.getName()),
                    Records.get(component, first),
                    Records.get(component, second));
        }
    }

    private void compareEntries(String path, Map<?, ?> first, Map<?, ?> second) {
        var keys = new LinkedHashSet<Object>(first.keySet());
        keys.addAll(second.keySet());
        for (var key : keys) {
            compare(
                    path + "[" + key + "]",
                    first.containsKey(key) ? first.get(key) : "nothing",
                    second.containsKey(key) ? second.get(key) : "nothing");
        }
    }

    private void compareElements(String path, List<?> first, List<?> second) {
        int commonLength = Math.min(first.size(), second.size());
        for (int i = 0; i < commonLength; i++) {
            compare(path + "[" + i + "]", first.get(i), second.get(i));
        }
        if (first.size() != second.size()) {
            differences.add(
                    new Difference(
                            path + "[" + commonLength + "…]",
                            first.subList(commonLength, first.size()).toString(),
                            second.subList(commonLength, second.size()).toString()));
        }
    }

    /// Describes the elements that are only in the first collection.
    private static String describeExtraElements(Collection<?> first, Collection<?> second) {
        var extraElements = first.stream().filter(element -> !second.contains(element)).toList();
        return extraElements.isEmpty() ? "nothing more" : "also " + extraElements;
    }

    private static String childPath(String path, String name) {
        return path.isEmpty() ? name : path + "." + name;
    }
}
