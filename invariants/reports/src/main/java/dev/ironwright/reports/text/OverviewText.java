package dev.ironwright.reports.text;

import dev.ironwright.reports.overview.TraceOverview;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Formats the key steps of a trace for a terminal.
public record OverviewText(AnsiStyle style) {

    private static final int MAX_TITLE_WIDTH = 32;

    /// Returns the overview and a blank line, or nothing if the trace is too short to need one.
    ///
    /// @param groupField see [TraceOverview#of(TraceOverview.Subject, Optional)]
    public List<String> formatLines(TraceOverview.Subject subject, Optional<String> groupField) {
        if (subject.trace().transitions().size() < TraceOverview.MIN_FOLDED_STEPS) {
            return List.of();
        }
        var overview = TraceOverview.of(subject, groupField);
        var rows = overview.keyRows();

        var lines = new ArrayList<String>();
        lines.add(style.bold("Overview") + " (" + overview.describe() + "):");
        int titleWidth =
                rows.stream()
                        .mapToInt(it -> it.title().length())
                        .filter(it -> it <= MAX_TITLE_WIDTH)
                        .max()
                        .orElse(0);
        var group = "";
        for (var row : rows) {
            if (!row.group().equals(group)) {
                group = row.group();
                lines.add("  " + style.bold(group));
            }
            lines.addAll(formatRow(row, titleWidth));
        }
        lines.add("");
        return lines;
    }

    private List<String> formatRow(TraceOverview.Row row, int titleWidth) {
        var chainMark = row.link().isPresent() ? style.bold(" *") : "  ";
        var margin = chainMark + (row.hasLoss() ? style.styleError("!") : style.dim("|"));
        var prefix = margin + style.dim("%3s".formatted(row.number())) + "  ";
        var items = new ArrayList<>(List.of(LineWrapper.padRight(row.title(), titleWidth)));
        row.details()
                .forEach(it -> items.add(it.isLoss() ? style.styleRemoved(it.text()) : it.text()));
        var indent = style.dim("  |") + " ".repeat(titleWidth + 7);
        var lines = new ArrayList<>(LineWrapper.wrap(prefix, indent, "  ", items));
        var linkIndent = style.dim("  |") + " ".repeat(7);
        row.link()
                .ifPresent(it ->
                        lines.addAll(
                                LineWrapper.wrap(
                                        linkIndent + "└ " + it.text(), linkIndent + "  ")));
        return lines;
    }
}
