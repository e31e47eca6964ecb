package dev.ironwright.launcher.text;

import static dev.ironwright.invariants.report.text.LineWrapper.fold;

import dev.ironwright.invariants.report.ModelWords;
import dev.ironwright.invariants.report.text.AnsiStyle;
import dev.ironwright.protocols.loader.Library;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.loader.Variant;
import dev.ironwright.protocols.model.BoundsType.Bound;
import dev.ironwright.protocols.model.Model;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// Formats the list of built-in protocols, with their bounds, claims, variants and scenarios.
public final class ListText {

    private final AnsiStyle style;

    public ListText(AnsiStyle style) {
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
        lines.add(style.strong(entry.name()));
        if (!entry.summary().isEmpty()) {
            lines.addAll(fold("    ", "", List.of(entry.summary())));
        }
        var bounds = model.bounds().bounds().stream().map(ListText::bound).toList();
        add(lines, "bounds", bounds);
        add(lines, "claims", ModelWords.properties(model));
        add(lines, "bugs", variants(entry, it -> !it.isConfiguration()));
        add(lines, "configurations", variants(entry, Variant::isConfiguration));
        add(lines, "scenarios", entry.scenarios().stream().map(ListText::name).toList());
        return lines;
    }

    private static List<String> variants(Library.Entry entry, Predicate<Variant> filter) {
        return entry.variants().stream().filter(filter).map(it -> ":" + it.name()).toList();
    }

    private static String name(SourceFile scenario) {
        return scenario.name().replaceFirst("\\.scenario$", "");
    }

    private void add(List<String> lines, String label, List<String> items) {
        if (!items.isEmpty()) {
            lines.addAll(fold("    " + style.faint(label) + " ", ", ", items));
        }
    }

    private static String bound(Bound bound) {
        var hasRange = bound.min() > Integer.MIN_VALUE && bound.max() < Integer.MAX_VALUE;
        return bound.name() + "=" + bound.initial() + (hasRange ? " (" + bound.range() + ")" : "");
    }
}
