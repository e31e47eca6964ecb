package dev.ironwright.workbench.claims;

import dev.ironwright.explorer.Verdict;
import dev.ironwright.operations.status.ClaimStatus;
import dev.ironwright.operations.status.ClaimVerdict;
import dev.ironwright.operations.status.SearchedClaim;
import dev.ironwright.reports.TextFormat;
import dev.ironwright.workbench.run.ConfiguredModel;
import dev.ironwright.workbench.run.ControlWording;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The result of the latest search for one claim.
///
/// @param evaluationCount the number of times that the claim was evaluated
/// @param evidence the search that produced the result, if any
public record ClaimFinding(
        ClaimStatus status, long evaluationCount, Optional<SearchEvidence> evidence) {

    /// The result for a claim that has not been checked.
    public static final ClaimFinding UNCHECKED =
            new ClaimFinding(ClaimStatus.UNCHECKED, 0, Optional.empty());

    /// Returns the result that a search establishes for one claim.
    public static ClaimFinding of(String claimName, SearchEvidence evidence) {
        var search = evidence.livenessReport();
        return evidence.includesClaim(claimName)
                ? new ClaimFinding(
                        ControlWording.during(() -> ClaimStatus.of(claimName, search)),
                        new SearchedClaim(claimName, search).evaluationCount(),
                        Optional.of(evidence))
                : new ClaimFinding(ClaimStatus.NOT_APPLICABLE, 0, Optional.empty());
    }

    public ClaimVerdict verdict() {
        return status.verdict();
    }

    /// Returns true if the claim is undecided for a reason other than a search limit, so that
    /// checking it alone may decide it.
    boolean needsSeparateSearch() {
        return verdict() == ClaimVerdict.UNKNOWN
                && evidence.filter(it -> !(it.verdict() instanceof Verdict.HoldsWithin))
                        .isPresent();
    }

    /// Returns the earlier result instead if this one is undecided and both have the same
    /// bounds.
    ///
    /// @param subject the subject of the search that produced this result
    ClaimFinding orEarlierResult(ClaimFinding earlierFinding, ConfiguredModel subject) {
        boolean isUndecided =
                verdict() == ClaimVerdict.UNKNOWN || verdict() == ClaimVerdict.NOT_CHECKED;
        return isUndecided
                        && earlierFinding
                                .evidence
                                .filter(it -> it.subject().hasSameInstance(subject))
                                .isPresent()
                ? earlierFinding
                : this;
    }

    /// Returns the status followed by its evidence. Evaluates claims, so call it in the background.
    ///
    /// @param overallStatus the claim's status, which may come from a proof or other bounds
    List<ReportLine> explanationLines(String claimName, ClaimStatus overallStatus) {
        var style =
                switch (overallStatus.verdict()) {
                    case PROVED_ASSUMING_CONTRACTS -> ReportLine.Style.CAUTION;
                    case PROVED, HOLDS, REACHED -> ReportLine.Style.GOOD;
                    case VIOLATED, BROKEN_CHAIN, NOT_REACHED -> ReportLine.Style.BAD;
                    case VACUOUS -> ReportLine.Style.CAUTION;
                    case UNKNOWN, NOT_CHECKED -> ReportLine.Style.TEXT;
                };
        var lines = new ArrayList<>(List.of(ReportLine.of(style, overallStatus.explanation())));
        if (evidence.isPresent() && !overallStatus.equals(status)) {
            lines.add(
                    ReportLine.of(
                            ReportLine.Style.QUIET, "Latest search: " + status.summary() + "."));
            return lines;
        }
        evidence.ifPresent(it -> {
            var subject = it.subject();
            lines.addAll(
                    ReportLine.of(
                            subject,
                            subject.toCheckDocument(it.livenessReport()).claimReport(claimName),
                            subject.commandLine()));
            if (it.claimCount() > 1) {
                lines.add(
                        ReportLine.of(
                                ReportLine.Style.QUIET,
                                "%s claims were checked together, in %s."
                                        .formatted(
                                                it.claimCount(),
                                                TextFormat.formatDuration(it.searchDuration()))));
            }
        });
        return lines;
    }
}
