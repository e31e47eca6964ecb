package dev.ironwright.workbench.claims;

import dev.ironwright.operations.status.ClaimVerdict;
import dev.ironwright.protocols.Values;
import dev.ironwright.reports.Severity;
import dev.ironwright.workbench.run.Banner;

import javafx.beans.binding.Bindings;
import javafx.beans.binding.ObjectBinding;
import javafx.beans.value.ObservableValue;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Computes the status banner of the Claims page.
public record ClaimsBanner(ClaimsPageViewModel claimsPage, ObservableValue<String> modelName) {
    /// Explains a counterexample to induction.
    public static final String NOT_A_VIOLATION =
            "The claim may still be true: the counterexample starts in a state that may be"
                    + " unreachable.";

    private static final int MAX_NAMED_CLAIMS = 4;

    /// Returns the banner, or empty if the model has no claims.
    public ObjectBinding<Optional<Banner>> binding() {
        var proof = claimsPage.proof();
        return Bindings.createObjectBinding(
                () ->
                        Optional.of(countedRows())
                                .filter(rows -> !rows.isEmpty())
                                .map(rows -> activityBanner().orElseGet(() -> resultBanner(rows))),
                claimsPage.evidenceProperty(),
                claimsPage.allRowsProperty(),
                claimsPage.inputsProperty(),
                claimsPage.statusText(),
                proof.resultProperty(),
                proof.progressProperty(),
                proof.errorProperty(),
                proof.isBusy(),
                modelName);
    }

    /// Omits the lemmas, unless they fail or the model has no other claims.
    private List<ClaimRow> countedRows() {
        var rows = claimsPage.allRowsProperty().get();
        return rows.stream().allMatch(ClaimRow::isLemma)
                ? rows
                : Values.filter(rows, it -> !it.isLemma() || it.status().verdict().isFailure());
    }

    private Optional<Banner> activityBanner() {
        var proof = claimsPage.proof();
        var statusText = claimsPage.statusText().get();
        if (!statusText.isEmpty()) {
            return Optional.of(
                    new Banner(
                            Severity.WORKING, "Checking " + modelName.getValue(), statusText, ""));
        }
        if (proof.isBusy().get()) {
            return proof.runningTask()
                    .map(task ->
                            new Banner(
                                    Severity.WORKING,
                                    (task.method().isBounded()
                                                    ? "Checking induction for "
                                                    : "Proving ")
                                            + modelName.getValue(),
                                    proof.progressProperty().get(),
                                    "",
                                    proof.isCurrent(task.inputs())
                                            ? ""
                                            : "The model has changed. This run continues for the"
                                                  + " earlier version; click Cancel to stop it."));
        }
        return Optional.of(proof.errorProperty().get())
                .filter(it -> !it.isEmpty())
                .map(it -> new Banner(Severity.CAUTION, "The command could not run", it, ""));
    }

    private Banner resultBanner(List<ClaimRow> rows) {
        var severity = overallSeverity(rows);
        var counts = formatVerdictCounts(rows) + describeLemmas() + describeBounds(rows);
        if (severity == Severity.BAD) {
            return new Banner(severity, headline(rows), counts, "");
        }
        var knownFailure = claimsPage.evidenceProperty().get().failures().stream().findFirst();
        var result = claimsPage.proof().currentResult();
        var tree = claimsPage.tree();
        if (result.filter(ProofResult::isProved).isPresent()
                && knownFailure.isEmpty()
                && !tree.theorems().isEmpty()) {
            return new TheoremBanner(result.get(), tree, claimsPage.allRowsProperty().get())
                    .create(severity, describeUncovered(rows, result.get()));
        }
        var doubtful =
                Stream.concat(result.stream(), claimsPage.proof().currentProof().stream())
                        .filter(it -> it.verdict().severity() != Severity.GOOD)
                        .findFirst();
        if (doubtful.isPresent()) {
            return doubtfulBanner(doubtful.get(), rows, knownFailure);
        }
        if (knownFailure.isPresent()) {
            return new Banner(
                    Severity.CAUTION,
                    modelName.getValue() + " has a known failure",
                    counts,
                    "",
                    knownFailure.get());
        }
        if (rows.stream().allMatch(row -> row.status().verdict() == ClaimVerdict.NOT_CHECKED)) {
            return result.map(it ->
                            new Banner(
                                    Severity.NEUTRAL,
                                    modelName.getValue() + " · " + it.verdict(),
                                    counts,
                                    ""))
                    .orElseGet(() -> uncheckedBanner(rows));
        }
        boolean isPartlyOutdated = rows.stream().anyMatch(it -> it.outdatedStatus().isPresent());
        return new Banner(
                severity == Severity.GOOD && isPartlyOutdated ? Severity.NEUTRAL : severity,
                headline(rows),
                counts,
                "");
    }

    private Banner doubtfulBanner(
            ProofResult result, List<ClaimRow> rows, Optional<String> knownFailure) {
        var verdict = result.verdict();
        var checked = Values.filter(rows, it -> it.status().verdict() != ClaimVerdict.NOT_CHECKED);
        var counts = formatVerdictCounts(checked) + describeBounds(rows);
        // The counts of a search would seem to contradict the headline.
        var failure = result.isNotInductive() ? NOT_A_VIOLATION : verdict.toString();
        return new Banner(
                verdict.severity(),
                proofHeadline(result),
                counts,
                "",
                knownFailure.orElse(result.isProved() ? verdict.toString() : ""),
                result.isProved() ? counts : failure);
    }

    private static String describeUncovered(List<ClaimRow> rows, ProofResult proof) {
        var provedNames = proof.success().orElseThrow().provedNames();
        var others = Values.filter(rows, it -> !provedNames.contains(it.name()));
        if (others.isEmpty()) {
            return "";
        }
        var checked =
                Values.filter(others, it -> it.status().verdict() != ClaimVerdict.NOT_CHECKED);
        return "This proof does not cover "
                + pluralize(others.size(), "other claim")
                + (checked.isEmpty() ? "." : " (" + formatVerdictCounts(checked) + ").");
    }

    private String proofHeadline(ProofResult result) {
        if (result.isProved()) {
            return (result.success().orElseThrow().hasCaveats()
                            ? result.success().orElseThrow().cautionWords()
                            : result.verdict().openingWords())
                    + modelName.getValue();
        }
        var failed = result.failedClaims();
        if (failed.isEmpty()) {
            return "Not proved: " + modelName.getValue();
        }
        return "%s: %s"
                .formatted(
                        result.method().isBounded() ? "Not inductive" : "Not proved",
                        failed.size() > MAX_NAMED_CLAIMS
                                ? pluralize(failed.size(), "claim")
                                : String.join(", ", failed));
    }

    private Banner uncheckedBanner(List<ClaimRow> rows) {
        if (claimsPage.proof().resultProperty().get().isPresent()
                || rows.stream().anyMatch(it -> it.outdatedStatus().isPresent())) {
            return new Banner(
                    Severity.NEUTRAL,
                    "The results of %s are outdated".formatted(modelName.getValue()),
                    "The source or the settings have changed. Check or prove the claims again.",
                    "");
        }
        return new Banner(
                Severity.NEUTRAL,
                "%s has %s".formatted(modelName.getValue(), pluralize(rows.size(), "claim")),
                "Press F5 to check all claims, or F7 to check only the highlighted one.",
                "");
    }

    /// Names the bounds of the results, and the defaults from which they differ.
    private static String describeBounds(List<ClaimRow> claimRows) {
        return claimRows.stream()
                .map(row ->
                        row.finding()
                                .evidence()
                                .filter(_ -> row.status().equals(row.finding().status()))
                                .map(it -> it.subject().describeBounds())
                                .map(bounds -> bounds.isEmpty() ? "" : "at " + bounds)
                                .orElse(row.status().scope()))
                .filter(scope -> !scope.isEmpty())
                .distinct()
                .map(scope -> " · " + scope)
                .collect(Collectors.joining());
    }

    private static Severity overallSeverity(List<ClaimRow> claimRows) {
        if (claimRows.stream().anyMatch(row -> row.status().verdict().isFailure())) {
            return Severity.BAD;
        }
        return claimRows.stream()
                        .map(row -> row.status().verdict())
                        .allMatch(outcome ->
                                (outcome.isSuccess()
                                                && outcome
                                                        != ClaimVerdict.PROVED_ASSUMING_CONTRACTS)
                                        || outcome == ClaimVerdict.NOT_CHECKED)
                ? Severity.GOOD
                : Severity.CAUTION;
    }

    private String headline(List<ClaimRow> claimRows) {
        var failedClaims =
                claimRows.stream().filter(row -> row.status().verdict().isFailure()).toList();
        if (!failedClaims.isEmpty()) {
            var moreClaimsSuffix =
                    failedClaims.size() > MAX_NAMED_CLAIMS
                            ? " and %s more".formatted(failedClaims.size() - MAX_NAMED_CLAIMS)
                            : "";
            var failedClaimNames =
                    failedClaims.stream().limit(MAX_NAMED_CLAIMS).map(ClaimRow::name);
            return "%s: %s: %s%s"
                    .formatted(
                            modelName.getValue(),
                            failedClaims.size() == 1
                                    ? "1 claim fails"
                                    : failedClaims.size() + " claims fail",
                            failedClaimNames.collect(Collectors.joining(", ")),
                            moreClaimsSuffix);
        }
        var conditional = Values.filter(claimRows, row -> row.status().contractCount() > 0);
        if (!conditional.isEmpty()) {
            return "Proved, assuming tested contracts: %s of %s"
                    .formatted(pluralize(conditional.size(), "claim"), modelName.getValue());
        }
        long provedCount =
                claimRows.stream()
                        .filter(row -> row.status().verdict() == ClaimVerdict.PROVED)
                        .count();
        long assumingCount = claimRows.stream().filter(it -> it.status().hasAssumptions()).count();
        var qualifier =
                assumingCount == 0 ? "" : " (%s under assumptions)".formatted(assumingCount);
        if (provedCount > 0) {
            return provedCount == claimRows.size()
                    ? "Proved: every claim of " + modelName.getValue() + qualifier
                    : "Proved: %s of the %s claims of %s%s"
                            .formatted(
                                    provedCount, claimRows.size(), modelName.getValue(), qualifier);
        }
        return claimRows.stream().allMatch(row -> row.status().verdict().isSuccess())
                ? modelName.getValue() + " satisfies all its claims within the bounds" + qualifier
                : modelName.getValue() + ": no violation found";
    }

    private String describeLemmas() {
        var proved =
                Values.filter(
                        claimsPage.allRowsProperty().get(),
                        it -> it.isLemma() && it.status().verdict() == ClaimVerdict.PROVED);
        return proved.isEmpty() ? "" : " · " + pluralize(proved.size(), "lemma") + " proved";
    }

    /// Returns the number of claims with each verdict, such as `holds: 7 claims`.
    private static String formatVerdictCounts(List<ClaimRow> claimRows) {
        return claimRows.stream()
                .map(row -> row.status().verdict())
                .sorted()
                .collect(
                        Collectors.groupingBy(
                                ClaimVerdict::label, LinkedHashMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .map(verdictCount ->
                        verdictCount.getKey()
                                + ": "
                                + pluralize(verdictCount.getValue().intValue(), "claim"))
                .collect(Collectors.joining(", "));
    }

    private static String pluralize(int count, String noun) {
        return count == 1 ? "1 " + noun : count + " " + noun + "s";
    }
}
