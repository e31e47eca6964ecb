package dev.ironwright.workbench.trace.model;

import dev.ironwright.invariants.report.ValueDiff;
import dev.ironwright.invariants.report.ValueText;
import dev.ironwright.invariants.report.ValueTree;
import dev.ironwright.invariants.report.ValueTrees;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// One line of a state diff: a record component, map entry or collection element.
///
/// @param nestingDepth the nesting level, 0 for a top-level component
/// @param name the label, which may be empty for an element
/// @param valueText the new value, the old value if removed, or empty for a heading
/// @param oldValueText the old value, if it changed
public record FieldDiff(
        int nestingDepth,
        String name,
        String valueText,
        Optional<String> oldValueText,
        ChangeKind changeKind) {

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
        (shouldExpand ? childDiffs : List.of(diff))
                .forEach(childDiff -> addFieldDiffs(0, childDiff, fieldDiffs));
        return fieldDiffs;
    }

    private static void addFieldDiffs(
            int nestingDepth, ValueDiff diff, List<FieldDiff> fieldDiffs) {
        var newValueText = ValueText.format(diff.newOrOldValue());
        var oldTree = diff.oldValue();
        if (oldTree == null || diff.newValue() == null) {
            var changeKind = oldTree == null ? ChangeKind.ADDED : ChangeKind.REMOVED;
            fieldDiffs.add(
                    new FieldDiff(
                            nestingDepth, diff.name(), newValueText, Optional.empty(), changeKind));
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
                                nestingDepth, diff.name(), newValueText, oldValue, changeKind)
                        : new FieldDiff(
                                nestingDepth, diff.name(), "", Optional.empty(), changeKind));
        childDiffs.forEach(childDiff -> addFieldDiffs(nestingDepth + 1, childDiff, fieldDiffs));
    }

    /// True when anything changed.
    public static boolean anyChanged(List<FieldDiff> fieldDiffs) {
        return fieldDiffs.stream().anyMatch(fieldDiff -> fieldDiff.changeKind() != ChangeKind.SAME);
    }
}
