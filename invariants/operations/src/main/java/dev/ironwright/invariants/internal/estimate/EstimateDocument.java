package dev.ironwright.invariants.internal.estimate;

import static dev.ironwright.invariants.report.Words.count;

import static java.util.stream.Collectors.joining;

import dev.ironwright.explorer.Forecast;
import dev.ironwright.invariants.Estimate;
import dev.ironwright.invariants.Growth;
import dev.ironwright.invariants.advice.AdviceText;
import dev.ironwright.invariants.advice.SizeReport;
import dev.ironwright.invariants.report.Sentence;
import dev.ironwright.invariants.report.Severity;
import dev.ironwright.invariants.report.Words;
import dev.ironwright.invariants.report.document.Document;
import dev.ironwright.invariants.report.document.DocumentBlock;
import dev.ironwright.invariants.report.document.DocumentBuilder;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Builds the report of a state space estimate: the size, its causes and how to reduce it.
public record EstimateDocument(Estimation.Result result) {

    private static final double SIGNIFICANT_FACTOR = 1.1;
    private static final String BOUNDS_PREFIX = "Bounds.";

    public Document full() {
        var out = new DocumentBuilder();
        var size = result.size();
        result.symbolic().map(AdviceText::symbolic).ifPresent(out::text);
        addAdvice(size, out);
        if (!size.growths().isEmpty()) {
            out.heading("Growth with each bound");
            size.growths().forEach(growth -> out.text(describeGrowth(growth)));
        }
        addContributions(size.whole(), out);
        var valueCounts = size.whole().shares();
        out.heading("Distinct values found");
        for (var host : valueCounts.hosts()) {
            var fields = new ArrayList<>(List.of(count(host.states(), "state")));
            host.fields().forEach((name, values) -> fields.add(name + " " + count(values)));
            out.items(String.valueOf(host.id()), fields);
        }
        out.items("packets by type", largestFirst(valueCounts.messages()));
        out.items("contents of channels", largestFirst(valueCounts.channels()));
        return out.build(List.of(verdict()));
    }

    /// Reports the effect of `--apply`.
    ///
    /// @param command the command that checks the model with the applied advice
    public Document applied(String command) {
        var out = new DocumentBuilder();
        if (result.applied().isEmpty()) {
            return out.build(
                    List.of(
                            Sentence.careful(
                                    "Not applied: ",
                                    "no advice can be applied without editing the model.")));
        }
        var appliedAdvice = result.applied().get();
        appliedAdvice
                .passed()
                .forEach(it ->
                        out.text("Skipped, because it requires editing the model: " + it.what()));
        out.text(Severity.NEUTRAL, 0, "Applied: " + appliedAdvice.advice().what());
        out.text("before: " + AdviceText.found(result.size().explored()));
        out.text("after:  " + AdviceText.found(appliedAdvice.after()));
        out.text(
                "To keep this reduction, "
                        + appliedAdvice
                                .advice()
                                .write()
                                .map("write %s in the setup and "::formatted)
                                .orElse("")
                        + "run:");
        out.code(command);
        return out.build();
    }

    private static void addAdvice(SizeReport size, DocumentBuilder out) {
        out.heading("How to reduce the state space");
        int number = 1;
        for (var each : size.advice()) {
            out.text("%d. %s: %s".formatted(number++, each.what(), AdviceText.gain(each.gain())));
            out.detail(AdviceText.how(each));
        }
        if (size.advice().isEmpty()) {
            out.text("No significant reduction was found.");
        }
        size.obstacles().forEach(out::text);
    }

    private static List<String> largestFirst(Map<String, Long> counts) {
        return counts.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .map(it -> it.getKey() + " " + count(it.getValue()))
                .toList();
    }

    private static void addContributions(Estimate estimate, DocumentBuilder out) {
        var unmentionedVariables = estimate.unmentioned().orElse(List.of());
        var rows = new ArrayList<List<DocumentBlock.Text>>();
        var negligibleVariables = new ArrayList<String>();
        for (var each : estimate.contributions()) {
            if (each.factor() < SIGNIFICANT_FACTOR) {
                negligibleVariables.add(each.part());
            } else {
                var note =
                        unmentionedVariables.contains(each.part())
                                ? ", which no claim mentions"
                                : "";
                rows.add(
                        List.of(
                                DocumentBlock.Text.of(
                                        String.format(Locale.ROOT, "%,6.1f", each.factor())),
                                DocumentBlock.Text.of(each.part() + note)));
            }
        }
        out.heading("Factor by which each variable multiplies the states");
        if (!rows.isEmpty()) {
            out.table(List.of("factor", "variable"), rows);
        }
        out.items("Negligible", negligibleVariables);
        if (estimate.unmentioned().isEmpty()) {
            out.text("The model's code is not available, so unused variables were not detected.");
        }
        out.items(
                "Variables that no claim mentions",
                unmentionedVariables.stream().filter(it -> !it.startsWith(BOUNDS_PREFIX)).toList());
        out.items(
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
                        "%s: from %d to %d multiplies the states by %.1f",
                        growth.bound(),
                        growth.to() - 1,
                        growth.to(),
                        growth.factor().getAsDouble());
        return growth.states().isEmpty()
                ? measuredText
                : measuredText
                        + "; at this rate, about %s states with %d"
                                .formatted(
                                        approximate(growth.states().getAsDouble()), growth.value());
    }

    private Sentence verdict() {
        var estimate = result.size().whole();
        var exploredText =
                "%s in %s."
                                .formatted(
                                        count(estimate.census().distinct(), "state"),
                                        Words.duration(estimate.census().elapsed()))
                        + result.size().growths().stream()
                                .filter(it -> it.states().isPresent())
                                .map(it ->
                                        " Extrapolating %s gives about %s states."
                                                .formatted(
                                                        it.bound(),
                                                        approximate(it.states().getAsDouble())))
                                .collect(joining());
        if (estimate.complete()) {
            return Sentence.good("Fully explored: ", exploredText);
        }
        return estimate.forecast()
                .map(it ->
                        Sentence.careful(
                                it.whyEndless().isPresent() ? "Unbounded: " : "Estimate: ",
                                forecast(it) + ". Explored " + exploredText))
                .orElse(
                        Sentence.careful(
                                "No estimate: ",
                                "too few levels to extrapolate. Explored " + exploredText));
    }

    /// Describes the predicted number of states, or why the state space appears unbounded.
    public static String forecast(Forecast forecast) {
        return forecast.whyEndless()
                .orElseGet(() ->
                        Double.isInfinite(forecast.states())
                                ? "more than %s states, and still growing"
                                        .formatted(approximate(forecast.low()))
                                : "about %s states in all (90%% interval: %s to %s)"
                                        .formatted(
                                                approximate(forecast.states()),
                                                approximate(forecast.low()),
                                                approximate(forecast.high())));
    }

    private static String approximate(double states) {
        if (Double.isInfinite(states)) {
            return "infinity";
        }
        return states < 1e6
                ? count(Math.round(states))
                : String.format(Locale.ROOT, "%.1e", states).replace("e+0", "e").replace("e+", "e");
    }
}
