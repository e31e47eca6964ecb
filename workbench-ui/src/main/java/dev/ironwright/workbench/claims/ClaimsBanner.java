package dev.ironwright.workbench.claims;

import dev.ironwright.invariants.internal.prove.ProofDocument;
import dev.ironwright.invariants.internal.status.ClaimVerdict;
import dev.ironwright.invariants.report.Severity;
import dev.ironwright.workbench.claims.ProofViewModel.State;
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
    private static final int MAX_NAMED_CLAIMS = 4;

    /// Returns the banner, or empty if the model has no claims.
    public ObjectBinding<Optional<Banner>> binding() {
        return Bindings.createObjectBinding(
                () ->
                        Optional.of(claimsPage.rowsProperty().get())
                                .filter(claimRows -> !claimRows.isEmpty())
                                .map(this::claimsBanner),
                claimsPage.evidenceProperty(),
                claimsPage.rowsProperty(),
                claimsPage.statusText(),
                claimsPage.warningProperty(),
                claimsPage.inference().stateProperty(),
                claimsPage.proof().stateProperty(),
                claimsPage.proof().outdatedProperty(),
                modelName);
    }

    private Banner claimsBanner(List<ClaimRow> claimRows) {
        var statusText = claimsPage.statusText().get();
        if (!statusText.isEmpty()) {
            return new Banner(Severity.WORKING, "Checking " + modelName.getValue(), statusText, "");
        }
        if (claimsPage.proof().stateProperty().get() instanceof State.Running(var progressText)) {
            return new Banner(
                    Severity.WORKING, "Proving " + modelName.getValue(), progressText, "");
        }
        if (claimRows.stream()
                .allMatch(row -> row.status().verdict() == ClaimVerdict.NOT_CHECKED)) {
            return uncheckedClaimsBanner(claimRows.size());
        }
        var severity =
                claimsPage.warningProperty().get().isEmpty()
                        ? overallSeverity(claimRows)
                        : Severity.NEUTRAL;
        var knownViolations =
                Stream.concat(
                                claimsPage.evidenceProperty().get().failures().stream(),
                                claimsPage.inference().violationsAtOtherBounds().stream()
                                        .map(ReportLine::text))
                        .toList();
        boolean hasCaveats =
                severity != Severity.BAD
                        && knownViolations.isEmpty()
                        && doubtfulProof().filter(it -> it.proofReport().isProved()).isPresent();
        return new Banner(
                hasCaveats || (severity == Severity.GOOD && !knownViolations.isEmpty())
                        ? Severity.CAUTION
                        : severity,
                hasCaveats ? "Proved with caveats: " + modelName.getValue() : headline(claimRows),
                formatVerdictCounts(claimRows) + describeBounds(claimRows),
                "",
                severity == Severity.BAD
                        ? ""
                        : knownViolations.stream().findFirst().orElseGet(this::proofWarning));
    }

    private String proofWarning() {
        return doubtfulProof().map(it -> it.verdictSentence().toString()).orElse("");
    }

    /// Returns the current proof if it failed, or met false or vacuous claims.
    private Optional<ProofDocument> doubtfulProof() {
        var proof = claimsPage.proof();
        return proof.stateProperty().get() instanceof State.Finished(var _, var document)
                        && document.verdictSentence().severity() != Severity.GOOD
                        && !proof.outdatedProperty().get()
                ? Optional.of(document)
                : Optional.empty();
    }

    /// Shows the verdict of a current proof, or else how to check the claims.
    private Banner uncheckedClaimsBanner(int claimCount) {
        var proof = claimsPage.proof();
        if (proof.stateProperty().get() instanceof State.Finished(var _, var document)
                && !proof.outdatedProperty().get()) {
            var verdict = document.verdictSentence();
            return new Banner(
                    verdict.severity(),
                    verdict.openingWords() + modelName.getValue(),
                    verdict.text(),
                    "");
        }
        return new Banner(
                Severity.NEUTRAL,
                "%s has %s".formatted(modelName.getValue(), pluralize(claimCount, "claim")),
                "Press Shift+F7 to check all claims, or F7 to check the selected one.",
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
                                outcome.isSuccess() || outcome == ClaimVerdict.NOT_CHECKED)
                ? Severity.GOOD
                : Severity.CAUTION;
    }

    private String headline(List<ClaimRow> claimRows) {
        var failedClaims =
                claimRows.stream().filter(row -> row.status().verdict().isFailure()).toList();
        if (!failedClaims.isEmpty()) {
            var moreClaimsSuffix =
                    failedClaims.size() > MAX_NAMED_CLAIMS
                            ? " and %d more".formatted(failedClaims.size() - MAX_NAMED_CLAIMS)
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
        long provedCount =
                claimRows.stream()
                        .filter(row -> row.status().verdict() == ClaimVerdict.PROVED)
                        .count();
        if (provedCount > 0) {
            return provedCount == claimRows.size()
                    ? "Proved: every claim of " + modelName.getValue()
                    : "Proved: %d of the %d claims of %s"
                            .formatted(provedCount, claimRows.size(), modelName.getValue());
        }
        return claimRows.stream().allMatch(row -> row.status().verdict().isSuccess())
                ? modelName.getValue() + " satisfies all its claims within the bounds"
                : modelName.getValue() + ": no violation found";
    }

    /// Returns the number of claims with each verdict, such as `holds 7, violated 1`.
    private static String formatVerdictCounts(List<ClaimRow> claimRows) {
        return claimRows.stream()
                .map(row -> row.status().verdict())
                .sorted()
                .collect(
                        Collectors.groupingBy(
                                ClaimVerdict::label, LinkedHashMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .map(verdictCount -> verdictCount.getKey() + " " + verdictCount.getValue())
                .collect(Collectors.joining(", "));
    }

    private static String pluralize(int count, String noun) {
        return count == 1 ? "1 " + noun : count + " " + noun + "s";
    }
}
