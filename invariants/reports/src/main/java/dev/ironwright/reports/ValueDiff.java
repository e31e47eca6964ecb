package dev.ironwright.reports;

import com.google.common.collect.LinkedHashMultiset;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// A value before and after a step, which can be split into matching parts. Both the
/// changes in a printed trace and the window's state view are derived from it.
///
/// @param name the field name, key or index; empty for an element of a set
/// @param pathSuffix the suffix that this part adds to a path, such as `.held` or `[2]`
/// @param oldValue the old value, or null if the step added this part
/// @param newValue the new value, or null if the step removed this part
public record ValueDiff(
        String name,
        String pathSuffix,
        @Nullable ValueTree oldValue,
        @Nullable ValueTree newValue) {

    public boolean isUnchanged() {
        return Objects.equals(oldValue, newValue);
    }

    /// Returns the new value, or the old one if it was removed.
    public ValueTree newOrOldValue() {
        return Objects.requireNonNull(newValue == null ? oldValue : newValue);
    }

    /// Returns the value without the variants that wrap it, such as a present `Optional`.
    public ValueTree unwrappedValue() {
        var unwrappedValue = newOrOldValue();
        while (unwrappedValue instanceof ValueTree.Variant variant) {
            unwrappedValue = variant.value();
        }
        return unwrappedValue;
    }

    /// Returns whether the value is a record with a custom `toString`.
    public boolean hasCustomToString() {
        return unwrappedValue() instanceof ValueTree.RecordFields fields
                && fields.customText().isPresent();
    }

    /// Returns the matching parts, including unchanged ones, or none if the shapes differ.
    public List<ValueDiff> childDiffs() {
        return switch (oldValue) {
            case ValueTree.RecordFields(var oldContent, var _)
                    when newValue instanceof ValueTree.RecordFields(var newContent, var _)
                            && !Collections.disjoint(oldContent.keySet(), newContent.keySet()) ->
                    diffEntries(oldContent, newContent, ".%s");
            case ValueTree.Variant(var oldTag, var oldContent)
                    when newValue instanceof ValueTree.Variant(var newTag, var newContent)
                            && oldTag.equals(newTag) ->
                    new ValueDiff(name, pathSuffix, oldContent, newContent).childDiffs();
            case ValueTree.ElementSet(var oldContent)
                    when newValue instanceof ValueTree.ElementSet(var newContent) ->
                    diffElements(oldContent, newContent);
            case ValueTree.SortedMapValue oldContent
                    when newValue instanceof ValueTree.SortedMapValue newContent ->
                    diffEntries(toMap(oldContent), toMap(newContent), "[%s]");
            case ValueTree.Sequence(var oldContent)
                    when newValue instanceof ValueTree.Sequence(var newContent) ->
                    matchByIndex(oldContent, newContent);
            case null, default -> List.of();
        };
    }

    static <K> List<ValueDiff> diffEntries(
            Map<K, ValueTree> oldEntries, Map<K, ValueTree> newEntries, String suffixFormat) {
        var keys = new LinkedHashSet<>(oldEntries.keySet());
        keys.addAll(newEntries.keySet());
        var childDiffs = new ArrayList<ValueDiff>();
        for (var key : keys) {
            var name = key instanceof ValueTree tree ? ValueText.format(tree) : String.valueOf(key);
            childDiffs.add(
                    new ValueDiff(
                            name,
                            suffixFormat.formatted(name),
                            oldEntries.get(key),
                            newEntries.get(key)));
        }
        return childDiffs;
    }

    private static Map<ValueTree, ValueTree> toMap(ValueTree.SortedMapValue table) {
        var valuesByKey = new LinkedHashMap<ValueTree, ValueTree>();
        table.entries().forEach(entry -> valuesByKey.put(entry.key(), entry.value()));
        return valuesByKey;
    }

    /// Matches the elements of two multisets. Removed elements come first.
    static List<ValueDiff> diffElements(List<ValueTree> oldElements, List<ValueTree> newElements) {
        var unmatchedElements = LinkedHashMultiset.create(oldElements);
        var childDiffs = new ArrayList<ValueDiff>();
        newElements.forEach(it ->
                childDiffs.add(
                        new ValueDiff("", "", unmatchedElements.remove(it) ? it : null, it)));
        childDiffs.addAll(
                0, unmatchedElements.stream().map(it -> new ValueDiff("", "", it, null)).toList());
        return childDiffs;
    }

    /// Pairs the elements of two lists by index. If elements were only removed from the front,
    /// as from a queue, the remaining ones are paired with their old positions instead.
    private static List<ValueDiff> matchByIndex(
            List<ValueTree> oldElements, List<ValueTree> newElements) {
        int removedCount = oldElements.size() - newElements.size();
        boolean changesLikeQueue =
                removedCount > 0
                        ? oldElements.subList(removedCount, oldElements.size()).equals(newElements)
                        : newElements.subList(0, oldElements.size()).equals(oldElements);
        int indexShift = changesLikeQueue ? Math.max(0, removedCount) : 0;
        var childDiffs = new ArrayList<ValueDiff>();
        for (int i = 0; i < Math.max(oldElements.size(), newElements.size()); i++) {
            childDiffs.add(
                    new ValueDiff(
                            String.valueOf(i < indexShift ? i : i - indexShift),
                            changesLikeQueue ? "" : "[" + i + "]",
                            elementOrNull(oldElements, i),
                            elementOrNull(newElements, i - indexShift)));
        }
        return childDiffs;
    }

    private static @Nullable ValueTree elementOrNull(List<ValueTree> list, int index) {
        return index >= 0 && index < list.size() ? list.get(index) : null;
    }
}
