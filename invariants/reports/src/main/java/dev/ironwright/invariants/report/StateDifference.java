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
                .forEach(childDiff -> collectDifferences("", childDiff, changes));
        ValueDiff.elements(before.packets(), after.packets())
                .forEach(childDiff -> collectDifferences("network", childDiff, changes));
        return List.copyOf(changes);
    }

    /// Returns all differences between two values.
    static List<StateDifference> between(String path, Tree before, Tree after) {
        var changes = new ArrayList<StateDifference>();
        collectDifferences(path, new ValueDiff("", "", before, after), changes);
        return List.copyOf(changes);
    }

    private static Map<String, Tree> variables(Snapshot state) {
        var byName = new LinkedHashMap<>(state.hosts());
        state.shared().ifPresent(it -> byName.put("shared", it));
        state.ghost().ifPresent(it -> byName.put("ghost", it));
        state.environment().ifPresent(it -> byName.put("environment", it));
        return byName;
    }

    private static void collectDifferences(
            String parent, ValueDiff diff, List<StateDifference> changes) {
        var path = parent + diff.selector();
        var before = diff.before();
        if (before == null) {
            changes.add(new Added(path, diff.value()));
        } else if (diff.after() == null) {
            changes.add(new Removed(path, before));
        } else if (!diff.unchanged()) {
            var childDiffs = diff.parts();
            if (childDiffs.isEmpty()
                    || (diff.hasOwnText() && path.contains("."))
                    || (diff.content() instanceof Tree.Sequence
                            && isResizedUnlikeQueue(childDiffs.getLast()))) {
                changes.add(new Replaced(path, before, diff.value()));
            } else {
                childDiffs.forEach(childDiff -> collectDifferences(path, childDiff, changes));
            }
        }
    }

    /// Returns whether a list grew or shrank in a way that a queue would not. A queue only
    /// gains elements at its end or loses them at its front.
    ///
    /// @param last the difference between the two lists at the last index
    private static boolean isResizedUnlikeQueue(ValueDiff last) {
        return !last.selector().isEmpty() && (last.before() == null || last.after() == null);
    }
}
