package dev.ironwright.invariants.report.machine;

import dev.ironwright.invariants.report.Tree;
import dev.ironwright.invariants.report.machine.LocalSteps.LocalStep;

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
final class FieldChoice {

    /// The number of nodes that can be read at a glance.
    private static final int PREFERRED_NODES = 9;

    /// All changing fields are shown if that yields at most this many nodes.
    private static final int MAX_NODES_FOR_ALL_FIELDS = 16;

    private final List<Map<String, Tree>> states;
    private final List<String> fields;
    private final List<LocalStep> steps;

    FieldChoice(LocalSteps steps) {
        states = steps.states();
        fields = steps.fields();
        this.steps = steps.steps(Optional.empty());
    }

    List<String> best() {
        var changingFields = fields.stream().filter(this::isChangedByAnyStep).toList();
        if (countNodes(changingFields, MAX_NODES_FOR_ALL_FIELDS) <= MAX_NODES_FOR_ALL_FIELDS) {
            return changingFields;
        }
        var chosenFields = new ArrayList<String>();
        var candidates =
                changingFields.stream()
                        .sorted(
                                Comparator.comparingInt(this::preferenceRank)
                                        .thenComparingInt(field -> values(field).size()))
                        .toList();
        for (var field : candidates) {
            boolean hasBestRank =
                    chosenFields.isEmpty()
                            || preferenceRank(field) == preferenceRank(chosenFields.getFirst());
            var extendedFields = new ArrayList<>(chosenFields);
            extendedFields.add(field);
            if (hasBestRank && countNodes(extendedFields, PREFERRED_NODES) <= PREFERRED_NODES) {
                chosenFields.add(field);
            }
        }
        return fields.stream().filter(chosenFields::contains).toList();
    }

    private boolean isChangedByAnyStep(String field) {
        return steps.stream()
                .anyMatch(step ->
                        !Objects.equals(
                                states.get(step.from()).get(field),
                                states.get(step.to()).get(field)));
    }

    private int preferenceRank(String field) {
        var values = values(field);
        if (values.stream().allMatch(each -> each instanceof Tree.Text)) {
            return 0;
        }
        return values.stream().allMatch(each -> each instanceof Tree.Flag) ? 1 : 2;
    }

    private List<Tree> values(String field) {
        return states.stream()
                .filter(state -> state.containsKey(field))
                .map(state -> state.get(field))
                .distinct()
                .limit(PREFERRED_NODES + 1)
                .toList();
    }

    /// Counts the distinct projections of the states onto the chosen fields, stopping at
    /// `limit + 1`.
    private int countNodes(List<String> chosenFields, int limit) {
        var distinctProjections = new HashSet<Map<String, Tree>>();
        for (var state : states) {
            distinctProjections.add(Machines.selectFields(state, chosenFields));
            if (distinctProjections.size() > limit) {
                break;
            }
        }
        return distinctProjections.size();
    }
}
