package dev.ironwright.launcher.text;

import static dev.ironwright.reports.TextFormat.formatCount;
import static dev.ironwright.reports.text.LineWrapper.wrap;

import static java.util.Comparator.reverseOrder;

import dev.ironwright.explorer.Coverage;
import dev.ironwright.explorer.Coverage.ActionCoverage;
import dev.ironwright.explorer.Coverage.ClaimCoverage;
import dev.ironwright.explorer.Report;
import dev.ironwright.invariants.reduction.TotalityReport;
import dev.ironwright.reports.text.AnsiStyle;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Formats the output of `--coverage`: how often each action was enabled and each claim
/// evaluated.
public final class CoverageText {

    private final Report report;
    private final Coverage coverage;
    private final AnsiStyle style;

    public CoverageText(Report report, AnsiStyle style) {
        this.report = report;
        this.coverage = report.coverage();
        this.style = style;
    }

    public List<String> lines() {
        var lines = new ArrayList<String>();
        var actionNameWidth =
                coverage.actions().stream()
                        .mapToInt(actionCoverage -> actionCoverage.action().length())
                        .max()
                        .orElse(0);
        var rowFormat = "  %-" + Math.max(actionNameWidth, 6) + "s %,15d %15s";
        boolean isExplicitSearch = report.census().symbolic().isEmpty();
        lines.add(
                style.bold(
                        ("  %-" + Math.max(actionNameWidth, 6) + "s %15s %15s")
                                .formatted("action", "enabled", "new states")));
        for (var action : coverage.actions()) {
            lines.add(
                    String.format(
                            Locale.ROOT,
                            rowFormat,
                            action.action(),
                            action.enabled(),
                            isExplicitSearch ? formatCount(action.fresh()) : "-"));
            for (var skipReason : skipReasonsByCount(action)) {
                lines.addAll(
                        wrap(
                                "      "
                                        + style.dim(
                                                String.format(
                                                        Locale.ROOT,
                                                        "skipped %,d times: ",
                                                        skipReason.getValue())),
                                "",
                                List.of(skipReason.getKey())));
            }
        }
        for (var claimCoverage : coverage.claims()) {
            lines.add(claimCoverageLine(claimCoverage));
            claimCoverage
                    .premises()
                    .forEach((premise, applicationCount) ->
                            lines.add(
                                    String.format(
                                            Locale.ROOT,
                                            "      \"%s\" applied %,d times",
                                            premise,
                                            applicationCount)));
        }
        return lines;
    }

    /// Reports whether each action is total, and whether it can be treated as atomic.
    public List<String> totalityLines() {
        return TotalityReport.ofEachAction(report).stream()
                .flatMap(totality -> actionTotalityLines(totality).stream())
                .toList();
    }

    private List<String> actionTotalityLines(TotalityReport totality) {
        long skipCount =
                totality.disabledCountsByReason().values().stream().mapToLong(it -> it).sum();
        var countsText =
                String.format(
                        Locale.ROOT,
                        "%s: %s, %,d moves, %,d stutters, %,d skips",
                        totality.isTotal() ? "total" : style.styleError("not total"),
                        formatCount(totality.evaluationCount(), "evaluation"),
                        totality.transitionCount(),
                        totality.stutterCount(),
                        skipCount);
        var reducibility = totality.reducibility();
        return wrap(
                "  " + style.bold(totality.actionName()) + " ",
                "; ",
                List.of(
                        countsText,
                        reducibility.description()
                                + reducibility
                                        .irreducibleReason()
                                        .map(irreducibleReason ->
                                                ", and is atomic: " + irreducibleReason)
                                        .orElse("")));
    }

    private static List<Map.Entry<String, Long>> skipReasonsByCount(ActionCoverage action) {
        return action.skipped().entrySet().stream()
                .sorted(
                        Map.Entry.<String, Long>comparingByValue(reverseOrder())
                                .thenComparing(Map.Entry.comparingByKey()))
                .toList();
    }

    private String claimCoverageLine(ClaimCoverage claimCoverage) {
        return "  %s was evaluated for %s"
                .formatted(
                        style.bold(claimCoverage.claim()),
                        formatCount(claimCoverage.tuples(), "tuple"));
    }
}
