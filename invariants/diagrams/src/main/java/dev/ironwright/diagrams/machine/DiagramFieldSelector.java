package dev.ironwright.diagrams.machine;

import dev.ironwright.diagrams.machine.RoleTransitionGraph.LocalStep;
import dev.ironwright.reports.ValueTree;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// Selects the fields of a host's state that give a small, readable state machine diagram. It
/// prefers enums and record variants, then booleans, then other values, and ignores constant
/// fields.
final class DiagramFieldSelector {

    /// The number of nodes that can be read at a glance.
    private static final int PREFERRED_NODE_COUNT = 9;

    /// All changing fields are shown if that yields at most this many nodes.
    private static final int MAX_NODES_FOR_ALL_FIELDS = 16;

    private final List<Map<String, ValueTree>> fieldValuesByState;
    private final List<String> fieldNames;
    private final List<LocalStep> localSteps;

    DiagramFieldSelector(RoleTransitionGraph localSteps) {
        fieldValuesByState = localSteps.fieldValuesByState();
        fieldNames = localSteps.fieldNames();
        this.localSteps = localSteps.steps(Optional.empty());
    }

    List<String> selectBestFields() {
        var changingFields = fieldNames.stream().filter(this::isChangedByAnyStep).toList();
        if (countNodes(changingFields, MAX_NODES_FOR_ALL_FIELDS) <= MAX_NODES_FOR_ALL_FIELDS) {
            return changingFields;
        }
        var chosenFields = new ArrayList<String>();
        var candidateFields =
                changingFields.stream()
                        .sorted(
                                Comparator.comparingInt(this::preferenceRank)
                                        .thenComparingInt(
                                                fieldName -> distinctValuesOf(fieldName).size()))
                        .toList();
        for (var fieldName : candidateFields) {
            boolean hasBestRank =
                    chosenFields.isEmpty()
                            || preferenceRank(fieldName) == preferenceRank(chosenFields.getFirst());
            var extendedFields = new ArrayList<>(chosenFields);
            extendedFields.add(fieldName);
            if (hasBestRank
                    && countNodes(extendedFields, PREFERRED_NODE_COUNT) <= PREFERRED_NODE_COUNT) {
                chosenFields.add(fieldName);
            }
        }
        return fieldNames.stream().filter(chosenFields::contains).toList();
    }

    private boolean isChangedByAnyStep(String fieldName) {
        return localSteps.stream()
                .anyMatch(step ->
                        !Objects.equals(
                                fieldValuesByState.get(step.sourceStateId()).get(fieldName),
                                fieldValuesByState.get(step.targetStateId()).get(fieldName)));
    }

    private int preferenceRank(String fieldName) {
        var distinctValues = distinctValuesOf(fieldName);
        if (distinctValues.stream().allMatch(value -> value instanceof ValueTree.Text)) {
            return 0;
        }
        return distinctValues.stream().allMatch(value -> value instanceof ValueTree.BooleanValue)
                ? 1
                : 2;
    }

    private List<ValueTree> distinctValuesOf(String fieldName) {
        return fieldValuesByState.stream()
                .filter(fieldValues -> fieldValues.containsKey(fieldName))
                .map(fieldValues -> fieldValues.get(fieldName))
                .distinct()
                .limit(PREFERRED_NODE_COUNT + 1)
                .toList();
    }

    /// Returns the number of distinct states when only `chosenFields` are compared. Stops
    /// counting at `maxNodeCount + 1`.
    private int countNodes(List<String> chosenFields, int maxNodeCount) {
        var distinctProjections = new HashSet<Map<String, ValueTree>>();
        for (var fieldValues : fieldValuesByState) {
            distinctProjections.add(StateMachineExtractor.selectFields(fieldValues, chosenFields));
            if (distinctProjections.size() > maxNodeCount) {
                break;
            }
        }
        return distinctProjections.size();
    }
}
