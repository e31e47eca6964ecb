package dev.ironwright.reports.overview;

import dev.ironwright.reports.StateDifference;
import dev.ironwright.reports.ValueText;
import dev.ironwright.reports.ValueTrees;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Predicate;

/// A step's change of one field.
///
/// @param owner the host's name, `shared` or `ghost`
/// @param isClaimed whether the claim reads the field
record FieldChange(String owner, String path, Object before, Object after, boolean isClaimed) {

    /// Returns the changes of an owner's state.
    static List<FieldChange> between(
            String owner, Object before, Object after, Predicate<RecordComponent> isRead) {
        if (before.equals(after)) {
            return List.of();
        }
        var oldFields = StateField.allOf(before, isRead);
        var newFields = StateField.allOf(after, isRead);
        if (before.getClass() != after.getClass()
                || !oldFields.keySet().equals(newFields.keySet())) {
            return List.of(new FieldChange(owner, "state", before, after, true));
        }
        var changes = new ArrayList<FieldChange>();
        newFields.forEach((path, field) -> {
            var old = Objects.requireNonNull(oldFields.get(path)).value();
            if (!old.equals(field.value())) {
                changes.add(new FieldChange(owner, path, old, field.value(), field.isClaimed()));
            }
        });
        return changes;
    }

    boolean resizesList() {
        return before instanceof List<?> old
                && after instanceof List<?> now
                && old.size() != now.size();
    }

    /// Lists that grow or shrink count even if the claim does not read them: most are logs.
    boolean isRelevant() {
        return isClaimed || resizesList();
    }

    /// Returns whether the change removes entries or decreases a number. Of the fields that the
    /// claim does not read, only votes and lists count, and no list that is used as a queue.
    ///
    /// @param isLog whether the field is a list of varying length, whose entries should stay
    boolean isLoss(boolean isLog) {
        if (before instanceof List<?> old && after instanceof List<?> now) {
            return isLog
                    && !startsWith(now, old)
                    && (isClaimed || !startsWith(old.reversed(), now.reversed()));
        }
        if (before instanceof Optional<?> old
                && old.isPresent()
                && after instanceof Optional<?> now
                && now.isPresent()) {
            return lowersView(old.get(), now.get());
        }
        return isClaimed
                && switch (after) {
                    case Number now when before instanceof Number old ->
                            now.longValue() < old.longValue();
                    case Set<?> now when before instanceof Set<?> old ->
                            StateField.holdsData(old) && !now.containsAll(old);
                    case Map<?, ?> now when before instanceof Map<?, ?> old ->
                            old.entrySet().stream()
                                    .anyMatch(
                                            it -> losesEntry(it.getValue(), now.get(it.getKey())));
                    case Optional<?> now -> now.isEmpty() && StateField.holdsData(before);
                    default -> false;
                };
    }

    /// Returns true if a value such as a vote is replaced by one of an earlier ballot or view.
    private static boolean lowersView(Object old, Object now) {
        var oldFields = StateField.allOf(old, _ -> false);
        return StateField.allOf(now, _ -> false).entrySet().stream()
                .filter(it ->
                        ViewField.hasUsualName(it.getKey()) && oldFields.containsKey(it.getKey()))
                .anyMatch(it ->
                        it.getValue().value() instanceof Number newView
                                && Objects.requireNonNull(oldFields.get(it.getKey())).value()
                                        instanceof Number oldView
                                && newView.longValue() < oldView.longValue());
    }

    /// Shared variables often map each host to its log.
    private static boolean losesEntry(Object old, @Nullable Object now) {
        return now == null
                || (old instanceof List<?> oldLog
                        && now instanceof List<?> newLog
                        && !startsWith(newLog, oldLog));
    }

    private static boolean startsWith(List<?> list, List<?> prefix) {
        return list.size() >= prefix.size() && list.subList(0, prefix.size()).equals(prefix);
    }

    /// Returns the old and the new value.
    String describeWhole() {
        return "%s %s → %s".formatted(path, ValueText.of(before), ValueText.of(after));
    }

    /// Returns only the parts of a collection that differ, as in `log + a`.
    String describe() {
        if (!(after instanceof Collection || after instanceof Map)) {
            return describeWhole();
        }
        var parts = new StringJoiner(" ");
        var previousPath = "";
        for (var difference :
                StateDifference.between(path, ValueTrees.of(before), ValueTrees.of(after))) {
            if (!difference.valuePath().equals(previousPath)) {
                parts.add(difference.valuePath());
            }
            previousPath = difference.valuePath();
            parts.add(
                    switch (difference) {
                        case StateDifference.Added it -> "+ " + ValueText.format(it.element());
                        case StateDifference.Removed it -> "- " + ValueText.format(it.element());
                        case StateDifference.Replaced it ->
                                ValueText.format(it.oldValue())
                                        + " → "
                                        + ValueText.format(it.newValue());
                    });
        }
        return parts.toString();
    }
}
