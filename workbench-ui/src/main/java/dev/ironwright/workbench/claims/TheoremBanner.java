package dev.ironwright.workbench.claims;

import dev.ironwright.protocols.Values;
import dev.ironwright.reports.Severity;
import dev.ironwright.reports.TextFormat;
import dev.ironwright.workbench.run.Banner;

import java.util.ArrayList;
import java.util.List;

/// The banner of a successful proof, which names its theorems and what they assume.
record TheoremBanner(ProofResult result, ClaimTree tree, List<ClaimRow> rows) {

    private static final int MAX_NAMES = 3;

    /// @param severity the severity of all of the model's claims
    /// @param otherResults the results of the claims that the proof does not cover, or empty
    Banner create(Severity severity, String otherResults) {
        var success = result.success().orElseThrow();
        var theorems = tree.theorems();
        boolean hasCaveats =
                success.hasCaveats()
                        || !theorems.stream().allMatch(it -> it.status().verdict().isProved());
        var headline = (hasCaveats ? success.cautionWords() : "Proved: ") + namesOf(theorems);
        var sentences = new ArrayList<>(List.of(success.scope()));
        var conditional = conditionalAmong(theorems);
        if (conditional.equals(theorems)) {
            headline += ", assuming " + premisesOf(theorems);
        } else if (!conditional.isEmpty()) {
            headline += " (%s under assumptions)".formatted(conditional.size());
            sentences.add(sentenceOn(conditional));
        } else {
            var lemmas =
                    conditionalAmong(
                            Values.filter(rows, it -> success.provedNames().contains(it.name())));
            sentences.add(lemmas.isEmpty() ? "" : sentenceOn(lemmas));
        }
        sentences.add(hasCaveats ? "" : success.remarks());
        sentences.add(otherResults);
        return new Banner(
                hasCaveats || severity != Severity.GOOD
                        ? Severity.CAUTION
                        : result.verdict().severity(),
                headline,
                String.join(" ", Values.filter(sentences, it -> !it.isEmpty())),
                "",
                hasCaveats ? result.verdict().toString() : "");
    }

    private List<ClaimRow> conditionalAmong(List<ClaimRow> claims) {
        return Values.filter(claims, it -> !premisesOf(List.of(it)).isEmpty());
    }

    private String sentenceOn(List<ClaimRow> claims) {
        return "Assumed for %s: %s.".formatted(namesOf(claims), premisesOf(claims));
    }

    /// Returns the premises that are not proved, or an empty string.
    private String premisesOf(List<ClaimRow> claims) {
        var parts = new ArrayList<>(premiseNames(claims, Premise.Kind.ASSUMPTION));
        var contracts = premiseNames(claims, Premise.Kind.TESTED_CONTRACT);
        if (contracts.size() > MAX_NAMES) {
            parts.add(contracts.size() + " tested contracts");
        } else if (!contracts.isEmpty()) {
            parts.add(
                    (contracts.size() == 1 ? "the tested contract " : "the tested contracts ")
                            + TextFormat.joinWithAnd(contracts));
        }
        return parts.isEmpty() ? "" : TextFormat.joinWithAnd(parts);
    }

    private List<String> premiseNames(List<ClaimRow> claims, Premise.Kind kind) {
        return claims.stream()
                .flatMap(it -> tree.premisesOf(it).stream())
                .filter(it -> it.kind() == kind)
                .map(Premise::name)
                .distinct()
                .toList();
    }

    private static String namesOf(List<ClaimRow> claims) {
        var names = Values.map(claims, ClaimRow::name);
        return TextFormat.joinWithAnd(
                names.size() <= MAX_NAMES
                        ? names
                        : Values.append(
                                names.subList(0, MAX_NAMES), (names.size() - MAX_NAMES) + " more"));
    }
}
