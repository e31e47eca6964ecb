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
    private final Map<Integer, NodeBuilder> byState = new HashMap<>();
    private final Map<Map<String, Tree>, NodeBuilder> byValues = new LinkedHashMap<>();

    /// A state machine node under construction.
    static final class NodeBuilder {

        final int index;
        final TreeSet<TransitionLabel> staying = new TreeSet<>();
        boolean initial;
        private int states;

        private NodeBuilder(int index) {
            this.index = index;
        }
    }

    StateProjection(LocalSteps steps, List<String> fields) {
        this.steps = steps;
        this.fields = fields;
    }

    /// The node of a state, by its id.
    NodeBuilder of(int state) {
        return byState.computeIfAbsent(
                state,
                _ -> {
                    var values = Machines.selectFields(steps.states().get(state), fields);
                    var node =
                            byValues.computeIfAbsent(values, _ -> new NodeBuilder(byValues.size()));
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
