package dev.ironwright.launcher.json;

import com.google.gson.annotations.SerializedName;

import dev.ironwright.explorer.Report;
import dev.ironwright.invariants.report.ValueText;
import dev.ironwright.invariants.report.machine.StateMachine;
import dev.ironwright.invariants.report.machine.TransitionLabel;

import java.util.List;
import java.util.Map;

/// The output of `states --format json`: the nodes and edges of a host's state diagram.
public record StatesJson(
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

    public static StatesJson of(String model, StateMachine machine, Report report) {
        return new StatesJson(
                model,
                machine.subject(),
                machine.fields(),
                report.exploredAll(),
                Json.list(machine.nodes(), StatesJson::node),
                Json.list(
                        machine.edges(),
                        it ->
                                new Transition(
                                        it.from(),
                                        it.to(),
                                        Json.list(it.steps(), TransitionLabel::text))));
    }

    private static Node node(StateMachine.Node node) {
        return new Node(
                Json.mapValues(node.values(), ValueText::shown),
                node.states(),
                node.initial(),
                Json.list(node.staying(), TransitionLabel::text));
    }
}
