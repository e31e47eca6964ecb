package dev.ironwright.workbench.sampling;

import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.reduction.LiptonReduction;
import dev.ironwright.invariants.reduction.RandomIoInterleaver;
import dev.ironwright.invariants.reduction.ReductionObligation;
import dev.ironwright.reports.text.AnsiStyle;
import dev.ironwright.reports.text.LiptonReductionText;
import dev.ironwright.workbench.claims.ReportLine;
import dev.ironwright.workbench.claims.ReportLine.Style;
import dev.ironwright.workbench.run.ConfiguredModel;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/// Reports whether a random interleaving of a trace's sends and receives reduces to atomic
/// steps.
final class AtomicStepsReport {

    private AtomicStepsReport() {}

    static List<ReportLine> buildReport(ConfiguredModel configuredModel, Trace trace, long seed) {
        var network = configuredModel.instance().setup().network();
        var unsupportedReason = RandomIoInterleaver.unsupportedReason(trace, network);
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
        var interleavedEvents =
                RandomIoInterleaver.interleave(trace, network, new SplittableRandom(seed));
        var formatter = new LiptonReductionText(AnsiStyle.NONE);
        var obligationViolation = ReductionObligation.findViolation(interleavedEvents);
        if (obligationViolation.isPresent()) {
            return toReportLines(
                    ReportLine.of(Style.BAD, "The trace is not reducible"),
                    formatter.formatLines(obligationViolation.get()));
        }
        var reduction = LiptonReduction.reduce(interleavedEvents);
        return toReportLines(
                ReportLine.of(Style.GOOD, formatter.summarySentence(interleavedEvents, reduction)),
                formatter.formatLines(interleavedEvents, reduction));
    }

    private static List<ReportLine> toReportLines(ReportLine headline, List<String> textLines) {
        var reportLines = new ArrayList<ReportLine>();
        reportLines.add(headline);
        for (var line : textLines) {
            if (!line.isBlank()) {
                reportLines.add(
                        ReportLine.of(line.startsWith(" ") ? Style.CODE : Style.HEADING, line));
            }
        }
        return reportLines;
    }
}
