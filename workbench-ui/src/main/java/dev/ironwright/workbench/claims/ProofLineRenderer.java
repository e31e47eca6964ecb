package dev.ironwright.workbench.claims;

import dev.ironwright.reports.TraceTree;
import dev.ironwright.reports.document.ReportDocument;
import dev.ironwright.reports.document.TitledTrace;
import dev.ironwright.reports.text.AnsiStyle;
import dev.ironwright.reports.text.TraceText;
import dev.ironwright.workbench.claims.ProofResult.Line;
import dev.ironwright.workbench.claims.ReportLine.Style;
import dev.ironwright.workbench.run.ConfiguredModel;
import dev.ironwright.workbench.trace.model.DisplayedTrace;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Converts reports to the storable lines of a [ProofResult], and keeps their traces by index.
final class ProofLineRenderer {

    private final ConfiguredModel subject;
    private final List<ReportLine> allLines = new ArrayList<>();
    private final Set<String> suggestedSources = new HashSet<>();

    ProofLineRenderer(ConfiguredModel subject) {
        this.subject = subject;
    }

    List<ReportLine> allLines() {
        return List.copyOf(allLines);
    }

    /// Omits a lemma from later reports, because it is shown as a suggestion.
    void omitSuggestion(String source) {
        suggestedSources.add(source.strip());
    }

    /// Renders a report without its verdict and suggestions, and with the states to exclude.
    List<Line> linesOf(ReportDocument document) {
        var lines = new ArrayList<Line>();
        var withoutVerdict = new ReportDocument(document.body(), document.warnings(), List.of());
        for (var line : ReportLine.of(subject, withoutVerdict)) {
            if (suggestedSources.contains(line.text().strip())) {
                lines.removeLast(); // The sentence that introduces the suggestion.
                continue;
            }
            lines.add(register(line));
            line.trace()
                    .filter(it -> it.outcome() == DisplayedTrace.TraceOutcome.NOT_INDUCTIVE)
                    .ifPresent(it -> lines.add(stepsOf(it)));
        }
        return lines;
    }

    Line stepsOf(DisplayedTrace trace) {
        var tree = TraceTree.of(trace.trace(), trace.configuredModel().instance());
        var text =
                String.join(
                                "\n",
                                new TraceText(AnsiStyle.NONE)
                                        .formatLines(tree, trace.loopStartIndex()))
                        .stripIndent();
        boolean isArbitrary = trace.outcome() == DisplayedTrace.TraceOutcome.NOT_INDUCTIVE;
        boolean lacksPackets =
                tree.initialState().packetsInFlight().isEmpty()
                        && subject.instance().model().actions().stream()
                                .anyMatch(it -> it.message().isPresent());
        var caption =
                (trace.start() == TitledTrace.Start.REACHABLE
                                ? "reachable state"
                                : "state to exclude")
                        + (lacksPackets ? ", with an empty network" : "");
        return line(Style.CODE, isArbitrary ? text.replaceFirst("start", caption) : text);
    }

    Line line(Style style, String text) {
        return register(ReportLine.of(style, text));
    }

    Line register(ReportLine line) {

        allLines.add(line);
        return new Line(line.style(), line.text(), allLines.size() - 1);
    }
}
