package dev.ironwright.workbench.claims;

import dev.ironwright.invariants.report.ClaimKind;
import dev.ironwright.invariants.report.Words;

/// A row of the claims table: a claim and its latest result.
///
/// @param doc the claim's doc comment, or empty
/// @param beingChecked whether the claim is being checked
public record ClaimRow(
        String name, ClaimKind kind, String doc, ClaimFinding finding, boolean beingChecked) {

    String evaluationCountText() {
        return finding.evidence().isEmpty() ? "" : Words.count(finding.evaluationCount());
    }

    String time() {
        return finding.evidence().map(it -> Words.duration(it.time())).orElse("");
    }

    ClaimRow withFinding(ClaimFinding newFinding) {
        return new ClaimRow(name, kind, doc, newFinding, false);
    }

    ClaimRow withWorking(boolean isWorking) {
        return new ClaimRow(name, kind, doc, finding, isWorking);
    }
}
