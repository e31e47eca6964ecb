package dev.ironwright.reports;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// One difference between two states: a value that was replaced, added or removed.
public sealed interface StateDifference {

    /// Returns the location of the value, such as `host1.held` or `server0.prepares[client2]`.
    String valuePath();

    record Replaced(String valuePath, ValueTree oldValue, ValueTree newValue)
            implements StateDifference {}

    record Added(String valuePath, ValueTree element) implements StateDifference {}

    record Removed(String valuePath, ValueTree element) implements StateDifference {}

    /// Returns all differences between two states.
    static List<StateDifference> between(StateSnapshot stateBefore, StateSnapshot stateAfter) {
        var differences = new ArrayList<StateDifference>();
        ValueDiff.diffEntries(variablesByName(stateBefore), variablesByName(stateAfter), "%s")
                .forEach(childDiff -> collectDifferences("", childDiff, differences));
        ValueDiff.diffElements(stateBefore.packetsInFlight(), stateAfter.packetsInFlight())
                .forEach(childDiff -> collectDifferences("network", childDiff, differences));
        return List.copyOf(differences);
    }

    /// Returns all differences between two values.
    static List<StateDifference> between(String valuePath, ValueTree oldValue, ValueTree newValue) {
        var differences = new ArrayList<StateDifference>();
        collectDifferences(valuePath, new ValueDiff("", "", oldValue, newValue), differences);
        return List.copyOf(differences);
    }

    private static Map<String, ValueTree> variablesByName(StateSnapshot state) {
        var variablesByName = new LinkedHashMap<>(state.statesByHost());
        state.sharedVariables().ifPresent(it -> variablesByName.put("shared", it));
        state.ghostVariables().ifPresent(it -> variablesByName.put("ghost", it));
        state.environment().ifPresent(it -> variablesByName.put("environment", it));
        return variablesByName;
    }

    private static void collectDifferences(
            String parentPath, ValueDiff diff, List<StateDifference> differences) {
        var valuePath = parentPath + diff.pathSuffix();
        var oldValue = diff.oldValue();
        if (oldValue == null) {
            differences.add(new Added(valuePath, diff.newOrOldValue()));
        } else if (diff.newValue() == null) {
            differences.add(new Removed(valuePath, oldValue));
        } else if (!diff.isUnchanged()) {
            var childDiffs = diff.childDiffs();
            if (childDiffs.isEmpty()
                    || (diff.hasCustomToString() && valuePath.contains("."))
                    || (diff.unwrappedValue() instanceof ValueTree.Sequence
                            && isResizedUnlikeQueue(childDiffs.getLast()))) {
                differences.add(new Replaced(valuePath, oldValue, diff.newOrOldValue()));
            } else {
                childDiffs.forEach(
                        childDiff -> collectDifferences(valuePath, childDiff, differences));
            }
        }
    }

    /// Returns true if a list changed its length other than by only appending elements or only
    /// removing them from the front.
    ///
    /// @param lastElementDiff the difference between the old and the new list at the last
    /// index
    private static boolean isResizedUnlikeQueue(ValueDiff lastElementDiff) {
        return !lastElementDiff.pathSuffix().isEmpty()
                && (lastElementDiff.oldValue() == null || lastElementDiff.newValue() == null);
    }
}
