package dev.ironwright.invariants.report;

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
/// @param selector the suffix that this part adds to a path, such as `.held` or `[2]`
/// @param before the old value, or null if the step added this part
/// @param after the new value, or null if the step removed this part
public record ValueDiff(String name, String selector, @Nullable Tree before, @Nullable Tree after) {

    public boolean unchanged() {
        return Objects.equals(before, after);
    }

    /// Returns the new value, or the old one if it was removed.
    public Tree value() {
        return Objects.requireNonNull(after == null ? before : after);
    }

    /// Returns the value without the variants that wrap it, such as a present `Optional`.
    public Tree content() {
        var content = value();
        while (content instanceof Tree.Variant variant) {
            content = variant.value();
        }
        return content;
    }

    /// Returns whether the value is a record with a custom `toString`.
    public boolean hasOwnText() {
        return content() instanceof Tree.Fields fields && fields.words().isPresent();
    }

    /// Returns the matching parts, including unchanged ones, or none if the shapes differ.
    public List<ValueDiff> parts() {
        return switch (before) {
            case Tree.Fields(var old, var _)
                    when after instanceof Tree.Fields(var current, var _)
                            && !Collections.disjoint(old.keySet(), current.keySet()) ->
                    entries(old, current, ".%s");
            case Tree.Variant(var tag, var old)
                    when after instanceof Tree.Variant(var otherTag, var current)
                            && tag.equals(otherTag) ->
                    new ValueDiff(name, selector, old, current).parts();
            case Tree.Group(var old) when after instanceof Tree.Group(var current) ->
                    elements(old, current);
            case Tree.Table old when after instanceof Tree.Table current ->
                    entries(toMap(old), toMap(current), "[%s]");
            case Tree.Sequence(var old) when after instanceof Tree.Sequence(var current) ->
                    matchByIndex(old, current);
            case null, default -> List.of();
        };
    }

    static <K> List<ValueDiff> entries(Map<K, Tree> before, Map<K, Tree> after, String selector) {
        var keys = new LinkedHashSet<>(before.keySet());
        keys.addAll(after.keySet());
        var childDiffs = new ArrayList<ValueDiff>();
        for (var key : keys) {
            var name = key instanceof Tree tree ? ValueText.shown(tree) : String.valueOf(key);
            childDiffs.add(
                    new ValueDiff(name, selector.formatted(name), before.get(key), after.get(key)));
        }
        return childDiffs;
    }

    private static Map<Tree, Tree> toMap(Tree.Table table) {
        var valuesByKey = new LinkedHashMap<Tree, Tree>();
        table.entries().forEach(entry -> valuesByKey.put(entry.key(), entry.value()));
        return valuesByKey;
    }

    /// Matches the elements of two multisets. Removed elements come first.
    static List<ValueDiff> elements(List<Tree> before, List<Tree> after) {
        var unmatchedElements = LinkedHashMultiset.create(before);
        var childDiffs = new ArrayList<ValueDiff>();
        after.forEach(it ->
                childDiffs.add(
                        new ValueDiff("", "", unmatchedElements.remove(it) ? it : null, it)));
        childDiffs.addAll(
                0, unmatchedElements.stream().map(it -> new ValueDiff("", "", it, null)).toList());
        return childDiffs;
    }

    /// Pairs the elements of two lists by index. If elements were only removed from the front,
    /// as from a queue, the remaining ones are paired with their old positions instead.
    private static List<ValueDiff> matchByIndex(List<Tree> before, List<Tree> after) {
        int removedCount = before.size() - after.size();
        boolean isQueue =
                removedCount > 0
                        ? before.subList(removedCount, before.size()).equals(after)
                        : after.subList(0, before.size()).equals(before);
        int shift = isQueue ? Math.max(0, removedCount) : 0;
        var childDiffs = new ArrayList<ValueDiff>();
        for (int i = 0; i < Math.max(before.size(), after.size()); i++) {
            childDiffs.add(
                    new ValueDiff(
                            String.valueOf(i < shift ? i : i - shift),
                            isQueue ? "" : "[" + i + "]",
                            elementOrNull(before, i),
                            elementOrNull(after, i - shift)));
        }
        return childDiffs;
    }

    private static @Nullable Tree elementOrNull(List<Tree> list, int index) {
        return index >= 0 && index < list.size() ? list.get(index) : null;
    }
}
