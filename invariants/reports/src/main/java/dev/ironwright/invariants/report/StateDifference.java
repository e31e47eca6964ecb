package dev.ironwright.invariants.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// One difference between two states: a value that was replaced, added or removed.
public sealed interface StateDifference {

    /// Returns the location of the value, such as `host1.held` or `server0.prepares[client2]`.
    String path();

    record Replaced(String path, Tree before, Tree after) implements StateDifference {}

    record Added(String path, Tree element) implements StateDifference {}

    record Removed(String path, Tree element) implements StateDifference {}

    /// Returns all differences between two states.
    static List<StateDifference> between(Snapshot before, Snapshot after) {
        var changes = new ArrayList<StateDifference>();
        ValueDiff.entries(variables(before), variables(after), "%s")
                .forEach(part -> collect("", part, changes));
        ValueDiff.elements(before.packets(), after.packets())
                .forEach(part -> collect("network", part, changes));
        return List.copyOf(changes);
    }

    /// Returns all differences between two values.
    static List<StateDifference> between(String path, Tree before, Tree after) {
        var changes = new ArrayList<StateDifference>();
        collect(path, new ValueDiff("", "", before, after), changes);
        return List.copyOf(changes);
    }

    private static Map<String, Tree> variables(Snapshot state) {
        var byName = new LinkedHashMap<>(state.hosts());
        state.shared().ifPresent(it -> byName.put("shared", it));
        state.ghost().ifPresent(it -> byName.put("ghost", it));
        state.environment().ifPresent(it -> byName.put("environment", it));
        return byName;
    }

    private static void collect(String parent, ValueDiff diff, List<StateDifference> changes) {
        var path = parent + diff.selector();
        var before = diff.before();
        if (before == null) {
            changes.add(new Added(path, diff.value()));
        } else if (diff.after() == null) {
            changes.add(new Removed(path, before));
        } else if (!diff.unchanged()) {
            var parts = diff.parts();
            if (parts.isEmpty()
                    || (diff.hasOwnText() && path.contains("."))
                    || (diff.content() instanceof Tree.Sequence && isRewritten(parts.getLast()))) {
                changes.add(new Replaced(path, before, diff.value()));
            } else {
                parts.forEach(part -> collect(path, part, changes));
            }
        }
    }

    /// Returns whether a list changed its length other than by appending or by removing from
    /// the front, given the difference at its last index.
    private static boolean isRewritten(ValueDiff last) {
        return !last.selector().isEmpty() && (last.before() == null || last.after() == null);
    }
}
