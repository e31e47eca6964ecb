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

    /// As many states as one takes in at a glance.
    private static final int FEW = 9;

    /// So many are shown whole, in all that changes.
    private static final int ALL = 16;

    private final List<Map<String, Tree>> states;
    private final List<String> fields;
    private final List<LocalStep> steps;

    FieldChoice(LocalSteps steps) {
        states = steps.states();
        fields = steps.fields();
        this.steps = steps.steps(Optional.empty());
    }

    List<String> best() {
        var changing = fields.stream().filter(this::changes).toList();
        if (nodes(changing, ALL) <= ALL) {
            return changing;
        }
        var chosen = new ArrayList<String>();
        var candidates =
                changing.stream()
                        .sorted(
                                Comparator.comparingInt(this::rank)
                                        .thenComparingInt(field -> values(field).size()))
                        .toList();
        for (var field : candidates) {
            boolean telling = chosen.isEmpty() || rank(field) == rank(chosen.getFirst());
            var more = new ArrayList<>(chosen);
            more.add(field);
            if (telling && nodes(more, FEW) <= FEW) {
                chosen.add(field);
            }
        }
        return fields.stream().filter(chosen::contains).toList();
    }

    private boolean changes(String field) {
        return steps.stream()
                .anyMatch(step ->
                        !Objects.equals(
                                states.get(step.from()).get(field),
                                states.get(step.to()).get(field)));
    }

    private int rank(String field) {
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
                .limit(FEW + 1)
                .toList();
    }

    /// How many states differ in these fields; no more than one too many are counted.
    private int nodes(List<String> chosen, int most) {
        var met = new HashSet<Map<String, Tree>>();
        for (var state : states) {
            met.add(Machines.chosen(state, chosen));
            if (met.size() > most) {
                break;
            }
        }
        return met.size();
    }
}
