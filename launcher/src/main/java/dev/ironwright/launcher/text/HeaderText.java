package dev.ironwright.launcher.text;

import static dev.ironwright.invariants.report.Words.count;

import dev.ironwright.invariants.report.ModelWords;
import dev.ironwright.invariants.report.text.AnsiStyle;
import dev.ironwright.invariants.report.text.LineWrapper;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayList;
import java.util.List;

/// Formats the header that a command prints before it analyses a model.
public final class HeaderText {

    private final AnsiStyle style;

    public HeaderText(AnsiStyle style) {
        this.style = style;
    }

    /// Returns the model's name, bounds and size, and a command that repeats the run.
    public List<String> header(String name, Instance instance, String rerunCommand) {
        var lines = new ArrayList<String>();
        var bounds = ModelWords.settings(ModelWords.bounds(instance));
        lines.addAll(
                LineWrapper.fold(
                        style.strong(name) + (bounds.isEmpty() ? "" : "  " + bounds), "  "));
        var details = new ArrayList<String>();
        if (ModelWords.hasMessages(instance.model())) {
            details.add(instance.setup().network().label() + " network");
        }
        details.add(count(instance.hosts().size(), "host"));
        details.add(count(ModelWords.invariants(instance.model()).size(), "claim"));
        var goals = ModelWords.goals(instance.model()).size();
        if (goals > 0) {
            details.add(count(goals, "goal"));
        }
        lines.addAll(LineWrapper.fold("  ", " · ", details));
        lines.add("  " + style.faint("rerun: ") + rerunCommand);
        return lines;
    }
}
