package dev.ironwright.workbench.claims;

import dev.ironwright.invariants.internal.status.ClaimStatus;
import dev.ironwright.invariants.report.ClaimKind;
import dev.ironwright.invariants.report.TextFormat;

import java.util.Optional;

/// A row of the claims table: a claim and its latest result.
///
/// @param docComment the claim's doc comment, or empty
/// @param status the result of all searches and proofs of the current source
/// @param isBeingChecked whether the claim is being checked
/// @param isLemma whether the claim is `@ProofOnly`
/// @param outdatedStatus the status before the source or settings changed, if there is no newer one
public record ClaimRow(
        String name,
        ClaimKind kind,
        String docComment,
        ClaimFinding finding,
        ClaimStatus status,
        boolean isBeingChecked,
        boolean isLemma,
        Optional<ClaimStatus> outdatedStatus) {

    String evaluationCountText() {
        return finding.evidence().isEmpty()
                ? ""
                : TextFormat.formatCount(finding.evaluationCount());
    }

    String searchTimeText() {
        return finding.evidence()
                .map(it -> TextFormat.formatDuration(it.searchDuration()))
                .orElse("");
    }

    String kindText() {
        var kindName = kind == ClaimKind.TEMPORAL ? "liveness" : kind.displayName();
        return isLemma ? "lemma" : kindName;
    }

    String verdictText() {
        return outdatedStatus
                .map(it -> shortLabelOf(it) + " (outdated)")
                .orElse(shortLabelOf(status));
    }

    private static String shortLabelOf(ClaimStatus status) {
        if (status.contractCount() > 0) {
            return "assumes contracts";
        }
        boolean isConditional = status.verdict().isSuccess() && status.hasAssumptions();
        return status.verdict().label() + (isConditional ? ", assuming…" : "");
    }
}
