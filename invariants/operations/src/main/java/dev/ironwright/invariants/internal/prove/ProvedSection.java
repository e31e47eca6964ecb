package dev.ironwright.invariants.internal.prove;

import static dev.ironwright.invariants.report.TextFormat.formatCount;

import com.google.common.collect.Maps;

import dev.ironwright.invariants.prover.ProofReport;
import dev.ironwright.invariants.report.TextFormat;
import dev.ironwright.invariants.report.document.DocumentBuilder;
import dev.ironwright.protocols.loader.Sources;

import java.util.List;
import java.util.TreeSet;

/// The part of a report that states what is proved, and under which assumptions.
public record ProvedSection(ProofReport proofReport, Sources sources) {
    private static final int MAX_LISTED_ITEMS = 10;

    /// Returns the conditions on the bounds as a phrase, which refers to a list if there are many.
    public static String summaryOf(List<String> parameters) {
        return parameters.size() > MAX_LISTED_ITEMS
                ? "the listed bounds"
                : TextFormat.joinWithAnd(parameters);
    }

    void addTo(DocumentBuilder out) {
        if (!proofReport.findings().theorem().isEmpty()) {
            out.addHeading("Theorem");
        }
        for (var claim : proofReport.findings().theorem()) {
            var comment =
                    sources.doc(claim.record())
                            .map(it -> ": " + it.strip().replaceAll("\\s+", " "));
            out.addText(claim.name() + comment.orElse(""));
        }
        out.addHeading("Proved claims");
        out.addItems("", proofReport.provedClaims());
        new LivenessSection(proofReport.findings()).addArguments(out);
        if (!proofReport.generatedInvariants().isEmpty()) {
            out.addHeading("Generated invariants, also proved");
            out.addItems("", proofReport.generatedInvariants());
        }
        if (!proofReport.omittedClaims().isEmpty()) {
            out.addHeading("Not covered by this proof");
            addOmittedClaims(out);
        }
        if (proofReport.parameters().size() > MAX_LISTED_ITEMS) {
            out.addHeading("Bounds");
            out.addItems("", proofReport.parameters());
        }
        if (!proofReport.assumptions().isEmpty()) {
            out.addHeading("Assumptions");
            proofReport.assumptions().forEach(out::addText);
        }
        out.addHeading("Trusted");
        out.addText(
                "The proof relies on " + TextFormat.joinWithAnd(ProofReport.TRUSTED_PARTS) + ".");
        var statistics = proofReport.statistics();
        var validatedBounds =
                statistics.validatedBounds().stream().filter(it -> !it.isEmpty()).toList();
        out.addText(
                "The translation agreed with the compiled model in %s%s."
                        .formatted(
                                formatCount(statistics.comparisonCount(), "comparison"),
                                validatedBounds.isEmpty()
                                        ? ""
                                        : ", at "
                                                + (proofReport.parameters().size()
                                                                > MAX_LISTED_ITEMS
                                                        ? formatCount(
                                                                        validatedBounds.size(),
                                                                        "choice")
                                                                + " of bounds"
                                                        : String.join("; ", validatedBounds))));
        out.addGap();
        out.addItems(
                "",
                List.of(
                        formatCount(statistics.obligationCount(), "obligation"),
                        formatCount(statistics.solverCallCount(), "solver call"),
                        TextFormat.formatDuration(statistics.elapsed())));
    }

    /// Adds the safety claims of a proof in which only liveness failed.
    void addAsPartialResult(DocumentBuilder out) {
        out.addHeading("Safety claims that were proved");
        out.addItems("", proofReport.provedClaims());
        out.addItems("Bounds", proofReport.parameters());
        out.addHeading("Assumptions of the safety proof");
        proofReport.assumptions().forEach(out::addText);
    }

    private void addOmittedClaims(DocumentBuilder out) {
        var reasons = proofReport.omittedClaims();
        if (reasons.size() <= MAX_LISTED_ITEMS) {
            reasons.forEach((name, reason) -> out.addText(name + ": " + reason));
            return;
        }
        for (var reason : new TreeSet<>(reasons.values())) {
            out.addItems(reason, List.copyOf(Maps.filterValues(reasons, reason::equals).keySet()));
        }
    }
}
