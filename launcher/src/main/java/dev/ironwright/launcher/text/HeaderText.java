package dev.ironwright.launcher.text;

import static dev.ironwright.reports.TextFormat.formatCount;

import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.ModelDescriptions;
import dev.ironwright.reports.text.AnsiStyle;
import dev.ironwright.reports.text.LineWrapper;

import java.util.ArrayList;
import java.util.List;

/// Formats the header that a command prints before it analyses a model.
public final class HeaderText {

    private final AnsiStyle style;

    public HeaderText(AnsiStyle style) {
        this.style = style;
    }

    /// Returns the model's name, bounds and size, and a command that repeats the run.
    public List<String> headerLines(String modelName, Instance instance, String rerunCommand) {
        var lines = new ArrayList<String>();
        var boundsText = ModelDescriptions.formatBounds(ModelDescriptions.boundValues(instance));
        lines.addAll(
                LineWrapper.wrap(
                        style.bold(modelName) + (boundsText.isEmpty() ? "" : "  " + boundsText),
                        "  "));
        var modelFacts = new ArrayList<String>();
        if (ModelDescriptions.hasMessages(instance.model())) {
            modelFacts.add(instance.setup().network().label() + " network");
        }
        modelFacts.add(formatCount(instance.hosts().size(), "host"));
        modelFacts.add(
                formatCount(
                        ModelDescriptions.safetyAndLivenessNames(instance.model()).size(),
                        "claim"));
        var goalCount = ModelDescriptions.goalNames(instance.model()).size();
        if (goalCount > 0) {
            modelFacts.add(formatCount(goalCount, "goal"));
        }
        lines.addAll(LineWrapper.wrap("  ", " · ", modelFacts));
        lines.add("  " + style.dim("rerun: ") + rerunCommand);
        return lines;
    }
}
