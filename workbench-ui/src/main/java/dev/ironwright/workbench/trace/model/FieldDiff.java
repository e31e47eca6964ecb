package dev.ironwright.workbench.trace.model;

import dev.ironwright.protocols.Values;
import dev.ironwright.reports.ValueDiff;
import dev.ironwright.reports.ValueText;
import dev.ironwright.reports.ValueTree;
import dev.ironwright.reports.ValueTrees;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// One line of a state diff: a record component, map entry or collection element.
///
/// @param nestingDepth the nesting level, 0 for a top-level component
/// @param name the label, which may be empty for an element
/// @param valueText the new value, the old value if removed, or empty for a heading
/// @param oldValueText the old value, if it changed
/// @param selectors the parts of the value's [ValuePath]
/// @param elements the text of each element or entry in `valueText`, by its selector
public record FieldDiff(
        int nestingDepth,
        String name,
        String valueText,
        Optional<String> oldValueText,
        ChangeKind changeKind,
        List<String> selectors,
        Map<String, String> elements) {

    /// Creates a line whose value is not a part of a state.
    public FieldDiff(
            int nestingDepth,
            String name,
            String valueText,
            Optional<String> oldValueText,
            ChangeKind changeKind) {
        this(nestingDepth, name, valueText, oldValueText, changeKind, List.of(), Map.of());
    }

    /// How a step changed a value.
    public enum ChangeKind {
        SAME,
        CHANGED,
        ADDED,
        REMOVED
    }

    /// A changed value is shown on one line up to this length, and is otherwise expanded.
    private static final int MAX_INLINE_CHANGED_LENGTH = 36;

    /// An unchanged value is shown whole up to this length.
    private static final int MAX_INLINE_UNCHANGED_LENGTH = 60;

    /// The lines of a state, compared with the state before.
    public static List<FieldDiff> compareStates(Optional<Object> stateBefore, Object stateAfter) {
        var fieldDiffs = new ArrayList<FieldDiff>();
        boolean isOrdinaryRecord =
                stateAfter instanceof Record stateRecord
                        && ValueTrees.hasDefaultToString(stateRecord);
        var oldValue =
                stateBefore
                        .filter(it -> !isOrdinaryRecord || it.getClass() == stateAfter.getClass())
                        .orElse(stateAfter);
        var diff = new ValueDiff("", "", ValueTrees.of(oldValue), ValueTrees.of(stateAfter));
        var childDiffs = diff.childDiffs();
        boolean shouldExpand = isOrdinaryRecord && (diff.isUnchanged() || !childDiffs.isEmpty());
        if (shouldExpand) {
            childDiffs.forEach(
                    it -> addFieldDiffs(0, it, List.of(selectorOf(diff, it)), fieldDiffs));
        } else {
            addFieldDiffs(0, diff, List.of(), fieldDiffs);
        }
        return fieldDiffs;
    }

    private static String selectorOf(ValueDiff parent, ValueDiff child) {
        return switch (parent.unwrappedValue()) {
            case ValueTree.RecordFields _ -> "." + child.name();
            case ValueTree.ElementSet _ -> "{" + ValueText.format(child.newOrOldValue()) + "}";
            default -> "[" + child.name() + "]";
        };
    }

    private static Map<String, String> elementsOf(ValueTree value) {
        var whole = new ValueDiff("", "", value, value);
        var elements = new LinkedHashMap<String, String>();
        if (!(whole.unwrappedValue() instanceof ValueTree.RecordFields)) {
            var isMap = whole.unwrappedValue() instanceof ValueTree.SortedMapValue;
            whole.childDiffs()
                    .forEach(it ->
                            elements.put(
                                    selectorOf(whole, it),
                                    (isMap ? it.name() + ": " : "")
                                            + ValueText.format(it.newOrOldValue())));
        }
        return elements;
    }

    private static void addFieldDiffs(
            int nestingDepth, ValueDiff diff, List<String> selectors, List<FieldDiff> fieldDiffs) {
        var newValueText = ValueText.format(diff.newOrOldValue());
        var oldTree = diff.oldValue();
        if (oldTree == null || diff.newValue() == null) {
            var changeKind = oldTree == null ? ChangeKind.ADDED : ChangeKind.REMOVED;
            fieldDiffs.add(
                    new FieldDiff(
                            nestingDepth,
                            diff.name(),
                            newValueText,
                            Optional.empty(),
                            changeKind,
                            selectors,
                            Map.of()));
            return;
        }
        var oldValue =
                diff.isUnchanged()
                        ? Optional.<String>empty()
                        : Optional.of(ValueText.format(oldTree));
        var changeKind = oldValue.isEmpty() ? ChangeKind.SAME : ChangeKind.CHANGED;
        boolean isSetElement = nestingDepth > 0 && diff.name().isEmpty();
        boolean isUnordered =
                diff.unwrappedValue() instanceof ValueTree.ElementSet
                        || diff.unwrappedValue() instanceof ValueTree.SortedMapValue;
        boolean shouldExpand =
                oldValue.isEmpty()
                        ? newValueText.length() > MAX_INLINE_UNCHANGED_LENGTH && !isSetElement
                        : isUnordered
                                || Math.max(newValueText.length(), oldValue.get().length())
                                        > MAX_INLINE_CHANGED_LENGTH;
        var childDiffs =
                shouldExpand && !diff.hasCustomToString()
                        ? diff.childDiffs()
                        : List.<ValueDiff>of();
        fieldDiffs.add(
                childDiffs.isEmpty()
                        ? new FieldDiff(
                                nestingDepth,
                                diff.name(),
                                newValueText,
                                oldValue,
                                changeKind,
                                selectors,
                                elementsOf(diff.newOrOldValue()))
                        : new FieldDiff(
                                nestingDepth,
                                diff.name(),
                                "",
                                Optional.empty(),
                                changeKind,
                                selectors,
                                Map.of()));
        childDiffs.forEach(it ->
                addFieldDiffs(
                        nestingDepth + 1,
                        it,
                        Values.append(selectors, selectorOf(diff, it)),
                        fieldDiffs));
    }

    /// True when anything changed.
    public static boolean anyChanged(List<FieldDiff> fieldDiffs) {
        return fieldDiffs.stream().anyMatch(fieldDiff -> fieldDiff.changeKind() != ChangeKind.SAME);
    }
}
