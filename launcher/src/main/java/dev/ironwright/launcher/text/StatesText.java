package dev.ironwright.launcher.text;

import dev.ironwright.explorer.Report;
import dev.ironwright.invariants.report.Words;
import dev.ironwright.invariants.report.machine.StateMachine;
import dev.ironwright.invariants.report.machine.StateMachine.Node;
import dev.ironwright.invariants.report.machine.TransitionLabel;
import dev.ironwright.invariants.report.text.AnsiStyle;
import dev.ironwright.invariants.report.text.LineWrapper;

import java.util.ArrayList;
import java.util.List;

/// Formats a state machine as text, listing each state with its outgoing transitions.
public final class StatesText {

    private final AnsiStyle style;

    public StatesText(AnsiStyle style) {
        this.style = style;
    }

    public List<String> lines(StateMachine machine, Report report) {
        var lines = new ArrayList<String>();
        var fields = machine.fields().isEmpty() ? "none" : String.join(", ", machine.fields());
        lines.add("%s by %s".formatted(style.strong(machine.subject()), fields));
        for (int i = 0; i < machine.nodes().size(); i++) {
            var node = machine.nodes().get(i);
            lines.add("");
            lines.add("  " + style.strong(name(node)) + style.faint(details(node)));
            for (var edge : machine.edges()) {
                if (edge.from() == i) {
                    var to = name(machine.nodes().get(edge.to()));
                    edge.steps().forEach(step -> lines.add(step(step, "→ " + to)));
                }
            }
            node.staying().forEach(step -> lines.add(step(step, style.faint("stays"))));
        }
        lines.add("");
        if (!report.exploredAll()) {
            lines.addAll(
                    LineWrapper.fold(
                            "The search stopped early, so some states and transitions"
                                    + " may be missing.",
                            ""));
        }
        return lines;
    }

    private static String name(Node node) {
        return String.join(", ", node.lines());
    }

    private static String details(Node node) {
        var count = node.states() == 1 ? "" : "  " + Words.count(node.states(), "state");
        return (node.initial() ? "  initial" : "") + count;
    }

    private static String step(TransitionLabel label, String target) {
        return "    %-32s %s".formatted(label.text(), target);
    }
}
