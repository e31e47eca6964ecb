package dev.ironwright.reports.text;

import dev.ironwright.protocols.Values;
import dev.ironwright.reports.overview.SuspectWording;
import dev.ironwright.reports.overview.TraceOverview;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Formats the key steps and the suspects of a trace for a terminal.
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
        int titleWidth = titleWidth(rows);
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

    /// Returns a blank line and the rows of the suspects, best first, or nothing if there was no
    /// search for them. They follow the verdict, and so cannot be part of the overview above it.
    public List<String> formatSuspects(TraceOverview.Subject subject) {
        if (subject.suspects().isEmpty()) {
            return List.of();
        }
        var suspects = subject.suspects().get();
        var lines = new ArrayList<>(List.of(""));
        if (!suspects.ranked().isEmpty()) {
            var allRows = TraceOverview.of(subject).rows();
            var rows = Values.map(suspects.ranked(), it -> allRows.get(it.stateIndex()));
            var claimName = subject.claimName().orElseThrow();
            lines.add(style.bold("Suspects") + " for " + claimName + ", most likely first:");
            rows.forEach(it -> lines.addAll(formatRow(it, titleWidth(rows))));
        }
        lines.addAll(LineWrapper.wrap(SuspectWording.describeLimits(suspects), "  "));
        return lines;
    }

    private static int titleWidth(List<TraceOverview.Row> rows) {
        return rows.stream()
                .mapToInt(it -> it.title().length())
                .filter(it -> it <= MAX_TITLE_WIDTH)
                .max()
                .orElse(0);
    }

    private List<String> formatRow(TraceOverview.Row row, int titleWidth) {
        var suspectMark = row.suspect().isPresent() ? style.bold(" *") : "  ";
        var margin = suspectMark + (row.hasLoss() ? style.styleError("!") : style.dim("|"));
        var prefix = margin + style.dim("%3s".formatted(row.number())) + "  ";
        var items = new ArrayList<>(List.of(LineWrapper.padRight(row.title(), titleWidth)));
        row.details()
                .forEach(it -> items.add(it.isLoss() ? style.styleRemoved(it.text()) : it.text()));
        var indent = style.dim("  |") + " ".repeat(titleWidth + 7);
        var lines = new ArrayList<>(LineWrapper.wrap(prefix, indent, "  ", items));
        var noteIndent = style.dim("  |") + " ".repeat(7);
        row.suspect()
                .map(SuspectWording::describe)
                .ifPresent(it ->
                        lines.addAll(LineWrapper.wrap(noteIndent + "└ " + it, noteIndent + "  ")));
        return lines;
    }
}
