package dev.ironwright.workbench.claims;

import dev.ironwright.invariants.internal.status.ClaimStatus;
import dev.ironwright.invariants.report.ClaimKind;
import dev.ironwright.invariants.report.TextFormat;

/// A row of the claims table: a claim and its latest result.
///
/// @param docComment the claim's doc comment, or empty
/// @param status the result of all searches and proofs of the current source
/// @param isBeingChecked whether the claim is being checked
public record ClaimRow(
        String name,
        ClaimKind kind,
        String docComment,
        ClaimFinding finding,
        ClaimStatus status,
        boolean isBeingChecked) {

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

    ClaimRow withFinding(ClaimFinding newFinding) {
        return new ClaimRow(name, kind, docComment, newFinding, status, false);
    }

    ClaimRow withBeingChecked(boolean checkInProgress) {
        return new ClaimRow(name, kind, docComment, finding, status, checkInProgress);
    }

    ClaimRow withStatus(ClaimStatus newStatus) {
        return new ClaimRow(name, kind, docComment, finding, newStatus, isBeingChecked);
    }
}
