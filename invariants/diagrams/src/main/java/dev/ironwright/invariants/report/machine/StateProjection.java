package dev.ironwright.invariants.report.machine;

import dev.ironwright.invariants.report.Tree;
import dev.ironwright.invariants.report.machine.StateMachine.Node;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/// Merges the states that agree on the selected fields into the nodes of a state machine.
final class StateProjection {

    private final LocalSteps steps;
    private final List<String> fields;
    private final Map<Integer, Building> byState = new HashMap<>();
    private final Map<Map<String, Tree>, Building> byValues = new LinkedHashMap<>();

    /// A state machine node under construction.
    static final class Building {

        final int place;
        final TreeSet<TransitionLabel> staying = new TreeSet<>();
        boolean initial;
        private int states;

        private Building(int place) {
            this.place = place;
        }
    }

    StateProjection(LocalSteps steps, List<String> fields) {
        this.steps = steps;
        this.fields = fields;
    }

    /// The node of a state, by its id.
    Building of(int state) {
        return byState.computeIfAbsent(
                state,
                _ -> {
                    var values = Machines.chosen(steps.states().get(state), fields);
                    var node = byValues.computeIfAbsent(values, _ -> new Building(byValues.size()));
                    node.states++;
                    return node;
                });
    }

    int states() {
        return byState.size();
    }

    List<Node> all() {
        return byValues.entrySet().stream()
                .map(each -> {
                    var node = each.getValue();
                    return new Node(each.getKey(), node.states, node.initial, node.staying);
                })
                .toList();
    }
}
