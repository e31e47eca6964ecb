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

    static List<Difference> between(Object allowedValue, Object actualValue) {
        var comparison = new FieldDifferences();
        comparison.collectDifferences("", allowedValue, actualValue);
        return List.copyOf(comparison.differences);
    }

    private void collectDifferences(String fieldPath, Object allowedValue, Object actualValue) {
        if (Objects.equals(allowedValue, actualValue)) {
            return;
        }
        if (allowedValue instanceof Record allowedContainer
                && actualValue instanceof Record actualContainer
                && allowedContainer.getClass() == actualContainer.getClass()) {
            compareFields(fieldPath, allowedContainer, actualContainer);
        } else if (allowedValue instanceof Map<?, ?> allowedContainer
                && actualValue instanceof Map<?, ?> actualContainer) {
            compareEntries(fieldPath, allowedContainer, actualContainer);
        } else if (allowedValue instanceof List<?> allowedContainer
                && actualValue instanceof List<?> actualContainer) {
            compareElements(fieldPath, allowedContainer, actualContainer);
        } else if (allowedValue instanceof Set<?> allowedContainer
                && actualValue instanceof Set<?> actualContainer) {
            differences.add(
                    new Difference(
                            fieldPath,
                            describeExtraElements(allowedContainer, actualContainer),
                            describeExtraElements(actualContainer, allowedContainer)));
        } else {
            differences.add(
                    new Difference(
                            fieldPath, String.valueOf(allowedValue), String.valueOf(actualValue)));
        }
    }

    private void compareFields(String fieldPath, Record allowedRecord, Record actualRecord) {
        for (var component : Records.components(allowedRecord.getClass())) {
            collectDifferences(
                    childPath(fieldPath, component.getName()),
                    Records.get(component, allowedRecord),
                    Records.get(component, actualRecord));
        }
    }

    private void compareEntries(String fieldPath, Map<?, ?> allowedMap, Map<?, ?> actualMap) {
        var keysOfBothMaps = new LinkedHashSet<Object>(allowedMap.keySet());
        keysOfBothMaps.addAll(actualMap.keySet());
        for (var key : keysOfBothMaps) {
            collectDifferences(
                    fieldPath + "[" + key + "]",
                    allowedMap.containsKey(key) ? allowedMap.get(key) : "nothing",
                    actualMap.containsKey(key) ? actualMap.get(key) : "nothing");
        }
    }

    private void compareElements(String fieldPath, List<?> allowedList, List<?> actualList) {
        int commonLength = Math.min(allowedList.size(), actualList.size());
        for (int i = 0; i < commonLength; i++) {
            collectDifferences(fieldPath + "[" + i + "]", allowedList.get(i), actualList.get(i));
        }
        if (allowedList.size() != actualList.size()) {
            differences.add(
                    new Difference(
                            fieldPath + "[" + commonLength + "…]",
                            allowedList.subList(commonLength, allowedList.size()).toString(),
                            actualList.subList(commonLength, actualList.size()).toString()));
        }
    }

    /// Describes the members of `elements` that are not in `otherElements`, for use in an
    /// error message.
    private static String describeExtraElements(
            Collection<?> elements, Collection<?> otherElements) {
        var extraElements =
                elements.stream().filter(element -> !otherElements.contains(element)).toList();
        return extraElements.isEmpty() ? "nothing more" : "also " + extraElements;
    }

    private static String childPath(String fieldPath, String name) {
        return fieldPath.isEmpty() ? name : fieldPath + "." + name;
    }
}
