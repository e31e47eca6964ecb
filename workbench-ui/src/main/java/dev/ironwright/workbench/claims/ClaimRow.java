package dev.ironwright.workbench.claims;

import dev.ironwright.operations.status.ClaimStatus;
import dev.ironwright.reports.ClaimKind;
import dev.ironwright.reports.TextFormat;

import java.util.List;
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
        Optional<ClaimStatus> outdatedStatus,
        List<Premise> assumptions) {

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
        return kind == ClaimKind.TEMPORAL ? "liveness" : kind.displayName();
    }

    String verdictText() {
        return outdatedStatus
                .map(it -> shortLabelOf(it) + " (outdated)")
                .orElse(shortLabelOf(status));
    }

    private String shortLabelOf(ClaimStatus shown) {
        if (!shown.verdict().isSuccess() || assumptions.isEmpty()) {
            return shown.label();
        }
        var count = TextFormat.formatCount(assumptions.size(), "assumption");
        return shown.contractCount() == 0
                ? shown.label() + " under " + count
                : "proved under "
                        + count
                        + ", "
                        + TextFormat.formatCount(shown.contractCount(), "contract");
    }
}
