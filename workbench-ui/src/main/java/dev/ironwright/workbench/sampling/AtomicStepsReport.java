package dev.ironwright.workbench.sampling;

import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.reduction.Interleaving;
import dev.ironwright.invariants.reduction.LiptonReduction;
import dev.ironwright.invariants.reduction.Obligation;
import dev.ironwright.invariants.report.text.AnsiStyle;
import dev.ironwright.invariants.report.text.ReductionText;
import dev.ironwright.workbench.claims.ReportLine;
import dev.ironwright.workbench.claims.ReportLine.Style;
import dev.ironwright.workbench.run.Subject;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/// Reports whether a random interleaving of a trace's sends and receives reduces to atomic
/// steps.
final class AtomicStepsReport {

    private AtomicStepsReport() {}

    static List<ReportLine> of(Subject subject, Trace trace, long seed) {
        var network = subject.instance().setup().network();
        var unsupportedReason = Interleaving.refusal(trace, network);
        if (unsupportedReason.isPresent()) {
            return List.of(
                    ReportLine.of(
                            Style.CAUTION,
                            "This trace cannot be reduced to atomic steps: "
                                    + unsupportedReason.get()),
                    ReportLine.of(
                            Style.TEXT,
                            "Reduction requires hosts that communicate only by messages."));
        }
        var log = Interleaving.of(trace, network, new SplittableRandom(seed));
        var text = new ReductionText(AnsiStyle.NONE);
        var violation = Obligation.breach(log);
        if (violation.isPresent()) {
            return toReportLines(
                    ReportLine.of(Style.BAD, "The trace is not reducible"),
                    text.lines(violation.get()));
        }
        var reduction = LiptonReduction.of(log);
        return toReportLines(
                ReportLine.of(Style.GOOD, text.sentence(log, reduction)),
                text.lines(log, reduction));
    }

    private static List<ReportLine> toReportLines(ReportLine first, List<String> text) {
        var lines = new ArrayList<ReportLine>();
        lines.add(first);
        for (var line : text) {
            if (!line.isBlank()) {
                lines.add(ReportLine.of(line.startsWith(" ") ? Style.CODE : Style.HEADING, line));
            }
        }
        return lines;
    }
}
