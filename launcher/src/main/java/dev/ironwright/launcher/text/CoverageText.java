package dev.ironwright.launcher.text;

import static dev.ironwright.invariants.report.Words.count;
import static dev.ironwright.invariants.report.text.LineWrapper.fold;

import static java.util.Comparator.reverseOrder;

import dev.ironwright.explorer.Coverage;
import dev.ironwright.explorer.Coverage.ActionCoverage;
import dev.ironwright.explorer.Coverage.ClaimCoverage;
import dev.ironwright.explorer.Report;
import dev.ironwright.invariants.reduction.Totality;
import dev.ironwright.invariants.report.text.AnsiStyle;

import java.util.ArrayList;
import java.util.List;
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
        var width = coverage.actions().stream().mapToInt(a -> a.action().length()).max().orElse(0);
        var row = "  %-" + Math.max(width, 6) + "s %,15d %15s";
        boolean isExplicitSearch = report.census().symbolic().isEmpty();
        lines.add(
                style.strong(
                        ("  %-" + Math.max(width, 6) + "s %15s %15s")
                                .formatted("action", "enabled", "new states")));
        for (var action : coverage.actions()) {
            lines.add(
                    row.formatted(
                            action.action(),
                            action.enabled(),
                            isExplicitSearch ? count(action.fresh()) : "-"));
            for (var reason : skipReasonsByCount(action)) {
                lines.addAll(
                        fold(
                                "      "
                                        + style.faint(
                                                "skipped %,d times: ".formatted(reason.getValue())),
                                "",
                                List.of(reason.getKey())));
            }
        }
        for (var claim : coverage.claims()) {
            lines.add(line(claim));
            claim.premises()
                    .forEach((part, times) ->
                            lines.add("      \"%s\" applied %,d times".formatted(part, times)));
        }
        return lines;
    }

    /// Reports whether each action is total, and whether it can be treated as atomic.
    public List<String> totality() {
        return Totality.of(report).stream().flatMap(action -> total(action).stream()).toList();
    }

    private List<String> total(Totality action) {
        long skips = action.skips().values().stream().mapToLong(it -> it).sum();
        var counts =
                "%s: %s, %,d moves, %,d stutters, %,d skips"
                        .formatted(
                                action.total() ? "total" : style.bad("not total"),
                                count(action.cells(), "evaluation"),
                                action.moves(),
                                action.stays(),
                                skips);
        var reducibility = action.reducibility();
        return fold(
                "  " + style.strong(action.action()) + " ",
                "; ",
                List.of(
                        counts,
                        reducibility.words()
                                + reducibility
                                        .refusal()
                                        .map(why -> ", and is atomic: " + why)
                                        .orElse("")));
    }

    private static List<Map.Entry<String, Long>> skipReasonsByCount(ActionCoverage action) {
        return action.skipped().entrySet().stream()
                .sorted(
                        Map.Entry.<String, Long>comparingByValue(reverseOrder())
                                .thenComparing(Map.Entry.comparingByKey()))
                .toList();
    }

    private String line(ClaimCoverage claim) {
        return "  %s was evaluated for %s"
                .formatted(style.strong(claim.claim()), count(claim.tuples(), "tuple"));
    }
}
