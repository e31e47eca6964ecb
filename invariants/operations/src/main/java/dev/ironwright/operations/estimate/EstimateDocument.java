package dev.ironwright.operations.estimate;

import static dev.ironwright.reports.TextFormat.formatCount;

import static java.util.stream.Collectors.joining;

import dev.ironwright.explorer.Forecast;
import dev.ironwright.invariants.Estimate;
import dev.ironwright.invariants.Growth;
import dev.ironwright.reports.Sentence;
import dev.ironwright.reports.Severity;
import dev.ironwright.reports.TextFormat;
import dev.ironwright.reports.advice.AdviceText;
import dev.ironwright.reports.advice.StateSpaceSizeReport;
import dev.ironwright.reports.document.DocumentBlock;
import dev.ironwright.reports.document.DocumentBuilder;
import dev.ironwright.reports.document.ReportDocument;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Builds the report of a state space estimate: the size, its causes and how to reduce it.
public record EstimateDocument(StateSpaceEstimation.EstimateResult estimateResult) {

    private static final double MIN_SIGNIFICANT_FACTOR = 1.1;
    private static final String BOUNDS_PREFIX = "Bounds.";

    public ReportDocument fullReport() {
        var out = new DocumentBuilder();
        var sizeReport = estimateResult.sizeReport();
        estimateResult
                .symbolicTrial()
                .map(AdviceText::recommendSymbolicSearch)
                .ifPresent(out::addText);
        addAdvice(sizeReport, out);
        if (!sizeReport.boundGrowths().isEmpty()) {
            out.addHeading("Growth with each bound");
            sizeReport.boundGrowths().forEach(growth -> out.addText(describeGrowth(growth)));
        }
        addContributions(sizeReport.baselineEstimate(), out);
        var valueCounts = sizeReport.baselineEstimate().shares();
        out.addHeading("Distinct values found");
        for (var hostValueCounts : valueCounts.hosts()) {
            var fieldTexts =
                    new ArrayList<>(List.of(formatCount(hostValueCounts.states(), "state")));
            hostValueCounts
                    .fields()
                    .forEach((fieldName, valueCount) ->
                            fieldTexts.add(fieldName + " " + formatCount(valueCount)));
            out.addItems(String.valueOf(hostValueCounts.id()), fieldTexts);
        }
        out.addItems("packets by type", formatLargestFirst(valueCounts.messages()));
        out.addItems("contents of channels", formatLargestFirst(valueCounts.channels()));
        return out.build(List.of(verdictSentence()));
    }

    /// Reports the effect of `--apply`.
    ///
    /// @param checkCommand the command that checks the model with the applied advice
    public ReportDocument appliedAdviceReport(String checkCommand) {
        var out = new DocumentBuilder();
        if (estimateResult.appliedAdvice().isEmpty()) {
            return out.build(
                    List.of(
                            Sentence.caution(
                                    "Not applied: ",
                                    "no advice can be applied without editing the model.")));
        }
        var appliedAdvice = estimateResult.appliedAdvice().get();
        appliedAdvice
                .skippedAdvice()
                .forEach(it ->
                        out.addText(
                                "Skipped, because it requires editing the model: "
                                        + it.description()));
        out.addText(Severity.NEUTRAL, 0, "Applied: " + appliedAdvice.advice().description());
        out.addText(
                "before: "
                        + AdviceText.describeStateCount(
                                estimateResult.sizeReport().baselineCount()));
        out.addText("after:  " + AdviceText.describeStateCount(appliedAdvice.countAfter()));
        out.addText(
                "To keep this reduction, "
                        + appliedAdvice
                                .advice()
                                .codeToAdd()
                                .map("write %s in the setup and "::formatted)
                                .orElse("")
                        + "run:");
        out.addCode(checkCommand);
        return out.build();
    }

    private static void addAdvice(StateSpaceSizeReport sizeReport, DocumentBuilder out) {
        out.addHeading("How to reduce the state space");
        int adviceNumber = 1;
        for (var advice : sizeReport.advice()) {
            out.addText(
                    "%s. %s: %s"
                            .formatted(
                                    adviceNumber++,
                                    advice.description(),
                                    AdviceText.describeGain(advice.expectedGain())));
            out.addDetail(AdviceText.describeHowToApply(advice));
        }
        if (sizeReport.advice().isEmpty()) {
            out.addText("No significant reduction was found.");
        }
        sizeReport.rejectionReasons().forEach(out::addText);
    }

    private static List<String> formatLargestFirst(Map<String, Long> counts) {
        return counts.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .map(it -> it.getKey() + " " + formatCount(it.getValue()))
                .toList();
    }

    private static void addContributions(Estimate estimate, DocumentBuilder out) {
        var unmentionedVariables = estimate.unmentioned().orElse(List.of());
        var tableRows = new ArrayList<List<DocumentBlock.Text>>();
        var negligibleVariables = new ArrayList<String>();
        // Other parts may determine an unbounded field, whose factor is then close to 1.
        var unboundedParts = estimate.forecast().map(Forecast::growing).orElse(List.of());
        for (var part : unboundedParts) {
            tableRows.add(List.of(DocumentBlock.Text.of("unbounded"), DocumentBlock.Text.of(part)));
        }
        for (var contribution : estimate.contributions()) {
            if (unboundedParts.contains(contribution.part())) {
                continue;
            }
            if (contribution.factor() < MIN_SIGNIFICANT_FACTOR) {
                negligibleVariables.add(contribution.part());
            } else {
                var note =
                        unmentionedVariables.contains(contribution.part())
                                ? ", which no claim mentions"
                                : "";
                tableRows.add(
                        List.of(
                                DocumentBlock.Text.of(
                                        String.format(
                                                Locale.ROOT, "%,6.1f", contribution.factor())),
                                DocumentBlock.Text.of(contribution.part() + note)));
            }
        }
        out.addHeading("Factor by which each variable multiplies the states");
        if (!tableRows.isEmpty()) {
            out.addTable(List.of("factor", "variable"), tableRows);
        }
        out.addItems("Negligible", negligibleVariables);
        if (estimate.unmentioned().isEmpty()) {
            out.addText(
                    "The model's code is not available, so unused variables were not detected.");
        }
        out.addItems(
                "Variables that no claim mentions",
                unmentionedVariables.stream().filter(it -> !it.startsWith(BOUNDS_PREFIX)).toList());
        out.addItems(
                "Bounds that no claim mentions",
                unmentionedVariables.stream()
                        .filter(it -> it.startsWith(BOUNDS_PREFIX))
                        .map(it -> it.substring(BOUNDS_PREFIX.length()))
                        .toList());
    }

    private static String describeGrowth(Growth growth) {
        if (growth.factor().isEmpty()) {
            return growth.bound() + ": the growth could not be measured within the time limit";
        }
        var measuredText =
                String.format(
                        Locale.ROOT,
                        "%s: from %s to %s multiplies the states by %.1f",
                        growth.bound(),
                        growth.to() - 1,
                        growth.to(),
                        growth.factor().getAsDouble());
        return growth.states().isEmpty()
                ? measuredText
                : measuredText
                        + "; at this rate, about %s states with %s"
                                .formatted(
                                        formatApproximately(growth.states().getAsDouble()),
                                        growth.value());
    }

    private Sentence verdictSentence() {
        var estimate = estimateResult.sizeReport().baselineEstimate();
        var exploredText =
                "%s in %s."
                                .formatted(
                                        formatCount(estimate.census().distinct(), "state"),
                                        TextFormat.formatDuration(estimate.census().elapsed()))
                        + estimateResult.sizeReport().boundGrowths().stream()
                                .filter(it -> it.states().isPresent())
                                .map(it ->
                                        " Extrapolating %s gives about %s states."
                                                .formatted(
                                                        it.bound(),
                                                        formatApproximately(
                                                                it.states().getAsDouble())))
                                .collect(joining());
        if (estimate.complete()) {
            return Sentence.good("Fully explored: ", exploredText);
        }
        return estimate.forecast()
                .map(it ->
                        Sentence.caution(
                                it.whyEndless().isPresent() ? "Unbounded: " : "Estimate: ",
                                describeForecast(it) + ". Explored " + exploredText))
                .orElse(
                        Sentence.caution(
                                "No estimate: ",
                                "too few levels to extrapolate. Explored " + exploredText));
    }

    /// Describes the predicted number of states, or why the state space appears unbounded.
    public static String describeForecast(Forecast forecast) {
        return forecast.whyEndless()
                .orElseGet(() ->
                        Double.isInfinite(forecast.states())
                                ? "more than %s states, and still growing"
                                        .formatted(formatApproximately(forecast.low()))
                                : "about %s states in all (90%% interval: %s to %s)"
                                        .formatted(
                                                formatApproximately(forecast.states()),
                                                formatApproximately(forecast.low()),
                                                formatApproximately(forecast.high())));
    }

    private static String formatApproximately(double stateCount) {
        if (Double.isInfinite(stateCount)) {
            return "infinity";
        }
        return stateCount < 1e6
                ? formatCount(Math.round(stateCount))
                : String.format(Locale.ROOT, "%.1e", stateCount)
                        .replace("e+0", "e")
                        .replace("e+", "e");
    }
}
