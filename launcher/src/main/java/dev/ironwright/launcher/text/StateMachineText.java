package dev.ironwright.launcher.text;

import dev.ironwright.diagrams.machine.StateMachine;
import dev.ironwright.diagrams.machine.StateMachine.Node;
import dev.ironwright.diagrams.machine.TransitionLabel;
import dev.ironwright.explorer.Report;
import dev.ironwright.reports.TextFormat;
import dev.ironwright.reports.text.AnsiStyle;
import dev.ironwright.reports.text.LineWrapper;

import java.util.ArrayList;
import java.util.List;

/// Formats a state machine as text, listing each state with its outgoing transitions.
public final class StateMachineText {

    private final AnsiStyle style;

    public StateMachineText(AnsiStyle style) {
        this.style = style;
    }

    public List<String> lines(StateMachine machine, Report report) {
        var lines = new ArrayList<String>();
        var fieldNames =
                machine.fieldNames().isEmpty() ? "none" : String.join(", ", machine.fieldNames());
        lines.add("%s by %s".formatted(style.bold(machine.subjectName()), fieldNames));
        for (int i = 0; i < machine.nodes().size(); i++) {
            var node = machine.nodes().get(i);
            lines.add("");
            lines.add("  " + style.bold(nodeName(node)) + style.dim(nodeDetails(node)));
            for (var edge : machine.edges()) {
                if (edge.sourceNodeIndex() == i) {
                    var targetName = nodeName(machine.nodes().get(edge.targetNodeIndex()));
                    edge.transitionLabels()
                            .forEach(step -> lines.add(transitionLine(step, "→ " + targetName)));
                }
            }
            node.selfLoopLabels()
                    .forEach(step -> lines.add(transitionLine(step, style.dim("stays"))));
        }
        lines.add("");
        if (!report.exploredAll()) {
            lines.addAll(
                    LineWrapper.wrap(
                            "The search stopped early, so some states and transitions"
                                    + " may be missing.",
                            ""));
        }
        return lines;
    }

    private static String nodeName(Node node) {
        return String.join(", ", node.labelLines());
    }

    private static String nodeDetails(Node node) {
        var stateCountText =
                node.stateCount() == 1
                        ? ""
                        : "  " + TextFormat.formatCount(node.stateCount(), "state");
        return (node.isInitial() ? "  initial" : "") + stateCountText;
    }

    private static String transitionLine(TransitionLabel label, String targetText) {
        return "    %-32s %s".formatted(label.text(), targetText);
    }
}
