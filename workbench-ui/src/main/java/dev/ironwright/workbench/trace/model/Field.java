package dev.ironwright.workbench.trace.model;

import dev.ironwright.invariants.report.Tree;
import dev.ironwright.invariants.report.Trees;
import dev.ironwright.invariants.report.ValueDiff;
import dev.ironwright.invariants.report.ValueText;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// One line of a state diff: a record component, map entry or collection element.
///
/// @param depth the nesting level, 0 for a top-level component
/// @param name the label, which may be empty for an element
/// @param value the new value, the old value if removed, or empty for a heading
/// @param before the old value, if it changed
public record Field(int depth, String name, String value, Optional<String> before, Kind kind) {

    /// How a step changed a value.
    public enum Kind {
        SAME,
        CHANGED,
        ADDED,
        REMOVED
    }

    /// A changed value is shown on one line up to this length, and is otherwise expanded.
    private static final int MAX_INLINE_CHANGED = 36;

    /// An unchanged value is shown whole up to this length.
    private static final int MAX_INLINE_UNCHANGED = 60;

    /// The lines of a state, compared with the state before.
    public static List<Field> compare(Optional<Object> before, Object after) {
        var lines = new ArrayList<Field>();
        boolean isPlainRecord = after instanceof Record record && Trees.isPlain(record);
        var oldValue =
                before.filter(it -> !isPlainRecord || it.getClass() == after.getClass())
                        .orElse(after);
        var diff = new ValueDiff("", "", Trees.of(oldValue), Trees.of(after));
        var childDiffs = diff.parts();
        boolean expand = isPlainRecord && (diff.unchanged() || !childDiffs.isEmpty());
        (expand ? childDiffs : List.of(diff)).forEach(part -> add(0, part, lines));
        return lines;
    }

    private static void add(int depth, ValueDiff diff, List<Field> lines) {
        var text = ValueText.shown(diff.value());
        var before = diff.before();
        if (before == null || diff.after() == null) {
            var kind = before == null ? Kind.ADDED : Kind.REMOVED;
            lines.add(new Field(depth, diff.name(), text, Optional.empty(), kind));
            return;
        }
        var oldValue =
                diff.unchanged() ? Optional.<String>empty() : Optional.of(ValueText.shown(before));
        var kind = oldValue.isEmpty() ? Kind.SAME : Kind.CHANGED;
        boolean setElement = depth > 0 && diff.name().isEmpty();
        boolean isUnordered =
                diff.content() instanceof Tree.Group || diff.content() instanceof Tree.Table;
        boolean expand =
                oldValue.isEmpty()
                        ? text.length() > MAX_INLINE_UNCHANGED && !setElement
                        : isUnordered
                                || Math.max(text.length(), oldValue.get().length())
                                        > MAX_INLINE_CHANGED;
        var childDiffs = expand && !diff.hasOwnText() ? diff.parts() : List.<ValueDiff>of();
        lines.add(
                childDiffs.isEmpty()
                        ? new Field(depth, diff.name(), text, oldValue, kind)
                        : new Field(depth, diff.name(), "", Optional.empty(), kind));
        childDiffs.forEach(part -> add(depth + 1, part, lines));
    }

    /// True when anything changed.
    public static boolean changed(List<Field> lines) {
        return lines.stream().anyMatch(line -> line.kind() != Kind.SAME);
    }
}
