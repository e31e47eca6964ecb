package dev.ironwright.diagrams.machine;

import dev.ironwright.diagrams.machine.StateMachine.Node;
import dev.ironwright.reports.ValueTree;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/// Merges the states that agree on the selected fields into the nodes of a state machine.
final class StateProjection {

    private final RoleTransitionGraph transitionGraph;
    private final List<String> fieldNames;
    private final Map<Integer, NodeBuilder> nodesByStateId = new HashMap<>();
    private final Map<Map<String, ValueTree>, NodeBuilder> nodesByFieldValues =
            new LinkedHashMap<>();

    /// A state machine node under construction.
    static final class NodeBuilder {

        final int index;
        final TreeSet<TransitionLabel> selfLoopLabels = new TreeSet<>();
        boolean isInitial;
        private int stateCount;

        private NodeBuilder(int index) {
            this.index = index;
        }
    }

    StateProjection(RoleTransitionGraph transitionGraph, List<String> fieldNames) {
        this.transitionGraph = transitionGraph;
        this.fieldNames = fieldNames;
    }

    /// The node of a state, by its id.
    NodeBuilder nodeFor(int stateId) {
        return nodesByStateId.computeIfAbsent(
                stateId,
                _ -> {
                    var fieldValues =
                            StateMachineExtractor.selectFields(
                                    transitionGraph.fieldValuesByState().get(stateId), fieldNames);
                    var node =
                            nodesByFieldValues.computeIfAbsent(
                                    fieldValues, _ -> new NodeBuilder(nodesByFieldValues.size()));
                    node.stateCount++;
                    return node;
                });
    }

    int stateCount() {
        return nodesByStateId.size();
    }

    List<Node> buildNodes() {
        return nodesByFieldValues.entrySet().stream()
                .map(nodeEntry -> {
                    var node = nodeEntry.getValue();
                    return new Node(
                            nodeEntry.getKey(),
                            node.stateCount,
                            node.isInitial,
                            node.selfLoopLabels);
                })
                .toList();
    }
}
