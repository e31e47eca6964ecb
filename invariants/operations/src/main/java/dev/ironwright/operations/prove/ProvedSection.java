package dev.ironwright.operations.prove;

import static dev.ironwright.reports.TextFormat.formatCount;

import com.google.common.collect.Maps;
import com.google.common.collect.Multimaps;

import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.Sources;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.prover.ContractUse;
import dev.ironwright.prover.ProofReport;
import dev.ironwright.prover.liveness.LivenessResult;
import dev.ironwright.reports.Severity;
import dev.ironwright.reports.TextFormat;
import dev.ironwright.reports.document.DocumentBuilder;

import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// The part of a report that states what is proved, and under which assumptions.
public record ProvedSection(ProofReport proofReport, Sources sources) {
    private static final int MAX_LISTED_ITEMS = 10;
    private static final Pattern LONG_LIST =
            Pattern.compile("(: [\\w.]+, [\\w.]+)(?:, [\\w.]+){6,}\\.");
    private static final Pattern UNRESTRICTED = Pattern.compile("any \\S+|\\S+ >= -?\\d");

    /// The released form of a bound without conditions in [ProofReport#parameters].
    private static final Pattern FREE_BOUND = Pattern.compile("any (\\S+)");

    /// Returns the conditions on the bounds as a phrase, which refers to a list if there are many.
    public static String summaryOf(List<String> parameters) {
        return parameters.size() > MAX_LISTED_ITEMS
                ? "with the listed bounds"
                : phraseOf(parameters);
    }

    /// Returns a phrase such as `with hosts >= 1, for all values of terms`.
    public static String phraseOf(List<String> parameters) {
        var conditions = new ArrayList<String>();
        var freeBounds = new ArrayList<String>();
        for (var parameter : parameters) {
            var free = FREE_BOUND.matcher(parameter);
            if (free.matches()) {
                freeBounds.add(free.group(1));
            } else {
                conditions.add(parameter);
            }
        }
        var phrase = new StringJoiner(", ");
        if (!conditions.isEmpty()) {
            phrase.add("with " + TextFormat.joinWithAnd(conditions));
        }
        if (!freeBounds.isEmpty()) {
            phrase.add("for all values of " + TextFormat.joinWithAnd(freeBounds));
        }
        return phrase.toString();
    }

    static String commentOf(Class<?> type, Sources sources) {
        return sources.doc(type).orElse("").strip().replaceAll("\\s+", " ");
    }

    private void addTheorem(DocumentBuilder out) {
        var groups =
                Multimaps.index(
                        proofReport.findings().theorem(),
                        it -> proofReport.testedContractsOf(it.name()).isEmpty());
        groups.asMap()
                .forEach((isUnconditional, claims) -> {
                    out.addHeading(
                            isUnconditional ? "Theorem" : "Theorem, assuming tested contracts");
                    for (var claim : claims) {
                        var comment = commentOf(claim.record(), sources);
                        out.addText(claim.name() + (comment.isEmpty() ? "" : ": " + comment));
                    }
                });
    }

    private void addClaims(String heading, DocumentBuilder out) {
        var groups =
                Multimaps.index(
                        proofReport.provedClaims(), it -> proofReport.testedContractsOf(it).size());
        new TreeMap<>(groups.asMap())
                .forEach((count, names) -> {
                    out.addHeading(heading + ContractsSection.qualifier(count));
                    out.addItems("", List.copyOf(names));
                });
    }

    private String claimsHeading() {
        return ProofDoubts.of(proofReport).stream().anyMatch(ProofDoubts::voidsProof)
                ? "Claims of a proof that is in doubt"
                : "Proved claims";
    }

    private ContractsSection contracts() {
        return new ContractsSection(proofReport.findings().contracts(), sources);
    }

    /// Adds only the main claims and their assumptions.
    public void addBriefly(List<String> foundLemmas, DocumentBuilder out) {
        addTheorem(out);
        var theorem = Values.map(proofReport.findings().theorem(), ClaimType::name);
        var liveness =
                Values.map(proofReport.findings().livenessProofs(), LivenessResult.Proved::claim);
        var others =
                Values.filter(
                        proofReport.findings().requestedClaims(),
                        it ->
                                !theorem.contains(it)
                                        && !liveness.contains(it)
                                        && !foundLemmas.contains(it));
        if (!others.isEmpty()) {
            out.addHeading(claimsHeading());
            out.addItems(
                    "",
                    Values.map(
                            others,
                            it ->
                                    it
                                            + ContractsSection.qualifier(
                                                    proofReport.testedContractsOf(it).size())));
        }
        new LivenessSection(proofReport.findings()).addOutline(proofReport, sources, out);
        contracts().addTo(out, true);
        out.addHeading("Assumptions");
        if (proofReport.parameters().size() > MAX_LISTED_ITEMS) {
            var restrictions =
                    Values.filter(
                            proofReport.parameters(), it -> !UNRESTRICTED.matcher(it).matches());
            out.addItems(
                    "Bounds",
                    Values.append(restrictions, "otherwise any values from their minimums"));
        }
        for (var assumption : proofReport.assumptions()) {
            out.addText(LONG_LIST.matcher(assumption).replaceAll("$1 and others."));
        }
    }

    void addTo(DocumentBuilder out) {
        addTheorem(out);
        addClaims(claimsHeading(), out);
        contracts().addTo(out, false);
        new LivenessSection(proofReport.findings()).addArguments(proofReport, out);
        addGeneratedInvariants(out);
        if (!proofReport.omittedClaims().isEmpty()) {
            out.addHeading("Not covered by this proof");
            addOmittedClaims(out);
        }
        addBasis(out);
    }

    /// Adds only the parts that concern no single claim or contract.
    void addWithoutClaims(DocumentBuilder out) {
        if (!proofReport.findings().contracts().stream().allMatch(ContractUse::isProved)) {
            out.addText(Severity.CAUTION, 1, ContractsSection.RISK);
        }
        addBasis(out);
        addGeneratedInvariants(out);
    }

    private void addGeneratedInvariants(DocumentBuilder out) {
        if (!proofReport.generatedInvariants().isEmpty()) {
            out.addHeading("Generated invariants, also proved");
            out.addItems("", proofReport.generatedInvariants());
        }
    }

    private void addBasis(DocumentBuilder out) {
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
                "The proof relies on " + TextFormat.joinWithAnd(proofReport.trustedParts()) + ".");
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
        addClaims("Safety claims that were proved", out);
        out.addItems("Bounds", proofReport.parameters());
        contracts().addTo(out, false);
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
