package dev.ironwright.launcher.json;

import com.google.gson.annotations.SerializedName;

import dev.ironwright.diagrams.machine.StateMachine;
import dev.ironwright.diagrams.machine.TransitionLabel;
import dev.ironwright.explorer.Report;
import dev.ironwright.reports.ValueText;

import java.util.List;
import java.util.Map;

/// The output of `states --format json`: the nodes and edges of a host's state diagram.
///
/// @param model This is the name of the model, as it was given on the command line.
/// @param host The diagram shows this host, this role, or the `system`.
/// @param fields States that agree on these fields share a node.
/// @param complete This is true if the search explored all states within the bounds.
/// @param nodes These are the nodes of the diagram.
/// @param edges These are the edges between different nodes.
public record StateDiagramJson(
        String model,
        String host,
        List<String> fields,
        boolean complete,
        List<Node> nodes,
        List<Transition> edges) {

    /// A node of a state diagram.
    ///
    /// @param values The keys are the fields, and each has its value as text.
    /// @param states The node merges this number of states.
    /// @param initial This is true if the node has an initial state.
    /// @param selfLoops These steps lead from the node to itself.
    record Node(
            Map<String, String> values,
            int states,
            boolean initial,
            @SerializedName("staying") List<String> selfLoops) {}

    /// An edge of a state diagram.
    ///
    /// @param from The edge leaves the node with this zero-based index.
    /// @param to The edge enters the node with this zero-based index.
    /// @param steps These steps lead along the edge.
    record Transition(int from, int to, List<String> steps) {}

    public static StateDiagramJson of(String modelName, StateMachine machine, Report report) {
        return new StateDiagramJson(
                modelName,
                machine.subjectName(),
                machine.fieldNames(),
                report.exploredAll(),
                Json.mapToList(machine.nodes(), StateDiagramJson::nodeJson),
                Json.mapToList(
                        machine.edges(),
                        it ->
                                new Transition(
                                        it.sourceNodeIndex(),
                                        it.targetNodeIndex(),
                                        Json.mapToList(
                                                it.transitionLabels(), TransitionLabel::text))));
    }

    private static Node nodeJson(StateMachine.Node node) {
        return new Node(
                Json.mapValues(node.fieldValues(), ValueText::format),
                node.stateCount(),
                node.isInitial(),
                Json.mapToList(node.selfLoopLabels(), TransitionLabel::text));
    }
}
