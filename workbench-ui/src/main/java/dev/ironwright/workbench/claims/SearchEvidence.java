package dev.ironwright.workbench.claims;

import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.liveness.LivenessReport;
import dev.ironwright.reports.ClaimKind;
import dev.ironwright.workbench.run.ConfiguredModel;

import java.time.Duration;

/// The search result on which a claim's verdict is based.
///
/// @param searchDuration the duration of the search, including liveness checking
public record SearchEvidence(
        ConfiguredModel subject, LivenessReport livenessReport, Duration searchDuration) {

    Verdict verdict() {
        return livenessReport.report().verdict();
    }

    /// Returns the number of claims checked in this search.
    long claimCount() {
        var model = subject.instance().model();
        return model.claims().stream()
                .filter(claim -> ClaimKind.of(model, claim.name()).canBeOmitted())
                .count();
    }

    /// Returns whether the claim applies within the bounds.
    public boolean includesClaim(String claimName) {
        return subject.instance().model().claim(claimName).isPresent();
    }
}
