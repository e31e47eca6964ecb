package dev.ironwright.launcher.text;

import static dev.ironwright.reports.text.LineWrapper.wrap;

import dev.ironwright.protocols.internal.FileNames;
import dev.ironwright.protocols.loader.Library;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.loader.Variant;
import dev.ironwright.protocols.model.BoundsType.Bound;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.reports.ModelDescriptions;
import dev.ironwright.reports.text.AnsiStyle;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// Formats the list of built-in protocols, with their bounds, claims, variants and scenarios.
public final class ProtocolListText {

    private final AnsiStyle style;

    public ProtocolListText(AnsiStyle style) {
        this.style = style;
    }

    public List<String> lines(List<Library.Entry> entries) {
        var lines = new ArrayList<String>();
        for (var entry : entries) {
            lines.addAll(lines(entry));
        }
        lines.add("");
        lines.add(
                "Run ./ironwright check NAME to check a protocol. Use NAME:BUG to add a seeded"
                        + " bug,");
        lines.add("or NAME:CONFIGURATION to select a named set of bounds.");
        return lines;
    }

    private List<String> lines(Library.Entry entry) {
        var model = Model.of(entry.type());
        var lines = new ArrayList<String>();
        lines.add(style.bold(entry.name()));
        if (!entry.summary().isEmpty()) {
            lines.addAll(wrap("    ", "", List.of(entry.summary())));
        }
        var boundTexts =
                model.bounds().bounds().stream().map(ProtocolListText::formatBound).toList();
        addLabelledList(lines, "bounds", boundTexts);
        addLabelledList(lines, "claims", ModelDescriptions.selectablePropertyNames(model));
        addLabelledList(lines, "bugs", variantLabels(entry, Variant::isSeededBug));
        addLabelledList(
                lines,
                "correct variants",
                variantLabels(entry, it -> !it.isConfiguration() && !it.isSeededBug()));
        addLabelledList(lines, "configurations", variantLabels(entry, Variant::isConfiguration));
        addLabelledList(
                lines,
                "scenarios",
                entry.scenarios().stream().map(ProtocolListText::scenarioName).toList());
        return lines;
    }

    private static List<String> variantLabels(
            Library.Entry entry, Predicate<Variant> variantFilter) {
        return entry.variants().stream().filter(variantFilter).map(it -> ":" + it.name()).toList();
    }

    private static String scenarioName(SourceFile scenarioFile) {
        return FileNames.withoutExtension(scenarioFile.name(), ".scenario");
    }

    private void addLabelledList(List<String> lines, String label, List<String> values) {
        if (!values.isEmpty()) {
            lines.addAll(wrap("    " + style.dim(label) + " ", ", ", values));
        }
    }

    private static String formatBound(Bound bound) {
        var hasRange = bound.min() > Integer.MIN_VALUE && bound.max() < Integer.MAX_VALUE;
        return bound.name() + "=" + bound.initial() + (hasRange ? " (" + bound.range() + ")" : "");
    }
}
