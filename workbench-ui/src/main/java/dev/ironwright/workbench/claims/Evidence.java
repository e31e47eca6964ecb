package dev.ironwright.workbench.claims;

import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.liveness.ClaimResult;
import dev.ironwright.invariants.liveness.LivenessReport;
import dev.ironwright.invariants.report.ClaimKind;
import dev.ironwright.workbench.run.Subject;

import java.time.Duration;
import java.util.Optional;

/// The search result on which a claim's verdict is based.
///
/// @param time the duration of the search, including liveness checking
public record Evidence(Subject subject, LivenessReport result, Duration time) {

    Verdict verdict() {
        return result.report().verdict();
    }

    /// Returns whether the safety search completed, which liveness checking requires.
    boolean exploredAll() {
        return result.report().exploredAll() || !result.claims().isEmpty();
    }

    /// Returns the number of claims checked in this search.
    long claimCount() {
        var model = subject.instance().model();
        return model.claims().stream()
                .filter(claim -> ClaimKind.of(model, claim.name()).mayBeLeftOut())
                .count();
    }

    /// Returns the result of a liveness claim, if it was checked.
    public Optional<ClaimResult> livenessResult(String claim) {
        return result.claims().stream().filter(it -> it.claim().equals(claim)).findFirst();
    }

    /// Returns whether the claim applies within the bounds.
    public boolean includesClaim(String claim) {
        return subject.instance().model().claim(claim).isPresent();
    }
}
