package dev.ironwright.launcher.json;

import com.google.gson.annotations.SerializedName;

import dev.ironwright.diagrams.machine.StateMachine;
import dev.ironwright.diagrams.machine.TransitionLabel;
import dev.ironwright.explorer.Report;
import dev.ironwright.reports.ValueText;

import java.util.List;
import java.util.Map;

/// The output of `states --format json`: the nodes and edges of a host's state diagram.
public record StateDiagramJson(
        String model,
        String host,
        List<String> fields,
        boolean complete,
        List<Node> nodes,
        List<Transition> edges) {

    record Node(
            Map<String, String> values,
            int states,
            boolean initial,
            @SerializedName("staying") List<String> selfLoops) {}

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
