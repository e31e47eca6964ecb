package dev.ironwright.workbench.claims;

import dev.ironwright.explorer.Coverage.ClaimCoverage;
import dev.ironwright.explorer.Edge;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.internal.check.LivenessDetails;
import dev.ironwright.invariants.liveness.LivenessClaimResult;
import dev.ironwright.invariants.liveness.LivenessVerdict;
import dev.ironwright.invariants.report.ClaimKind;
import dev.ironwright.invariants.report.SearchBounds;
import dev.ironwright.invariants.report.TextFormat;
import dev.ironwright.invariants.report.VerdictSentence;
import dev.ironwright.workbench.run.ConfiguredModel;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The result of checking one claim.
///
/// @param explanation a sentence that explains the outcome, or empty
/// @param evaluationCount the number of times that the claim was evaluated
/// @param evidence the search that produced the result, if any
public record ClaimFinding(
        ClaimVerdict verdict,
        String explanation,
        long evaluationCount,
        Optional<SearchEvidence> evidence) {

    /// The result for a claim that has not been checked.
    public static final ClaimFinding UNCHECKED =
            new ClaimFinding(
                    ClaimVerdict.NOT_CHECKED,
                    "This claim has not been checked yet.",
                    0,
                    Optional.empty());

    /// The result for a claim that does not apply within the bounds.
    static final ClaimFinding NOT_APPLICABLE =
            new ClaimFinding(
                    ClaimVerdict.NOT_CHECKED,
                    "This claim does not apply within these bounds.",
                    0,
                    Optional.empty());

    /// Returns the verdict that a search establishes for one claim.
    public static ClaimFinding of(String claimName, SearchEvidence evidence) {
        if (!evidence.includesClaim(claimName)) {
            return NOT_APPLICABLE;
        }
        var finding =
                evidence.livenessResult(claimName)
                        .map(result -> ofLivenessClaim(result, evidence))
                        .orElseGet(() -> ofSafetyClaim(claimName, evidence));
        return switch (finding.verdict) {
            case HOLDS, VACUOUS, NOT_REACHED ->
                    finding.withNote(
                            new VerdictSentence(evidence.livenessReport().report())
                                    .sampledSymmetryNote());
            case REACHED, VIOLATED, BROKEN_CHAIN, UNKNOWN, NOT_CHECKED -> finding;
        };
    }

    private ClaimFinding withNote(String note) {
        return new ClaimFinding(verdict, explanation + note, evaluationCount, evidence);
    }

    /// Returns true if the claim is undecided for a reason other than a search limit, so that
    /// checking it alone may decide it.
    boolean needsSeparateSearch() {
        return verdict == ClaimVerdict.UNKNOWN
                && evidence.filter(it -> !(it.verdict() instanceof Verdict.HoldsWithin))
                        .isPresent();
    }

    /// Returns the earlier result instead if this one is undecided and both have the same
    /// bounds.
    ///
    /// @param subject the subject of the search that produced this result
    ClaimFinding orEarlierResult(ClaimFinding earlierFinding, ConfiguredModel subject) {
        boolean isUndecided =
                verdict == ClaimVerdict.UNKNOWN || verdict == ClaimVerdict.NOT_CHECKED;
        return isUndecided
                        && earlierFinding
                                .evidence
                                .filter(it -> it.subject().hasSameInstance(subject))
                                .isPresent()
                ? earlierFinding
                : this;
    }

    private static ClaimFinding ofLivenessClaim(
            LivenessClaimResult result, SearchEvidence evidence) {
        var verdict =
                switch (result.verdict()) {
                    case LivenessVerdict.Holds _ ->
                            result.warnings().isEmpty() ? ClaimVerdict.HOLDS : ClaimVerdict.VACUOUS;
                    case LivenessVerdict.Violated _ -> ClaimVerdict.VIOLATED;
                    case LivenessVerdict.BrokenProofChain _ -> ClaimVerdict.BROKEN_CHAIN;
                    case LivenessVerdict.Undecided _ -> ClaimVerdict.UNKNOWN;
                };
        var verdictText =
                verdict == ClaimVerdict.VACUOUS
                        ? result.claimName() + " " + String.join("; ", result.warnings())
                        : LivenessDetails.describeOutcome(result);
        var assumptionsText = new SearchBounds(evidence.subject().instance()).describeAssumptions();
        return of(verdict, verdictText + "." + assumptionsText, result, evidence);
    }

    /// Returns the status followed by its evidence. Evaluates claims, so call it in the background.
    List<ReportLine> explanationLines(String claimName) {
        var style =
                switch (verdict) {
                    case HOLDS, REACHED -> ReportLine.Style.GOOD;
                    case VIOLATED, BROKEN_CHAIN, NOT_REACHED -> ReportLine.Style.BAD;
                    case VACUOUS -> ReportLine.Style.CAUTION;
                    case UNKNOWN, NOT_CHECKED -> ReportLine.Style.TEXT;
                };
        var lines = new ArrayList<>(List.of(ReportLine.of(style, explanation)));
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
                                "%d claims were checked together, in %s."
                                        .formatted(
                                                it.claimCount(),
                                                TextFormat.formatDuration(it.searchDuration()))));
            }
        });
        return lines;
    }

    private static ClaimFinding of(
            ClaimVerdict verdict,
            String explanation,
            LivenessClaimResult result,
            SearchEvidence evidence) {
        return new ClaimFinding(verdict, explanation, result.bindingCount(), Optional.of(evidence));
    }

    private static ClaimFinding ofSafetyClaim(String claimName, SearchEvidence evidence) {
        var report = evidence.livenessReport().report();
        var claimKind = ClaimKind.of(evidence.subject().instance().model(), claimName);
        var coverage =
                report.coverage().claims().stream()
                        .filter(it -> it.claim().equals(claimName))
                        .findFirst()
                        .orElse(new ClaimCoverage(claimName, 0));
        if (report.goals().containsKey(claimName)) {
            return of(ClaimVerdict.REACHED, "This goal is reachable.", coverage, evidence);
        }
        return switch (report.verdict()) {
            case Verdict.Violated(var violatedClaimName, var _, var _, var _)
                    when violatedClaimName.equals(claimName)
                            || evidence.livenessReport().violatedClaimNames().contains(claimName) ->
                    of(
                            ClaimVerdict.VIOLATED,
                            "The search found a counterexample.",
                            coverage,
                            evidence);
            case Verdict.Unreached(var unreachedGoals) when unreachedGoals.contains(claimName) ->
                    of(
                            ClaimVerdict.NOT_REACHED,
                            "No reachable state satisfies this goal.",
                            coverage,
                            evidence);
            case Verdict.HoldsWithin(var reachedLimit, var _, var _) ->
                    evidence.exploredAllStates() && claimKind.isVacuousIfUnevaluated()
                            ? ofCompleteSearch(coverage, evidence)
                            : of(
                                    ClaimVerdict.UNKNOWN,
                                    "Undecided: "
                                            + VerdictSentence.describeLimitCause(reachedLimit)
                                            + ".",
                                    coverage,
                                    evidence);
            case Verdict.Failed(var error, var _) ->
                    of(ClaimVerdict.UNKNOWN, error.what() + ".", coverage, evidence);
            case Verdict.Violated _, Verdict.Deadlock _ ->
                    of(
                            ClaimVerdict.UNKNOWN,
                            "Undecided: another violation or a deadlock ended the search.",
                            coverage,
                            evidence);
            case Verdict.Holds _, Verdict.Unreached _, Verdict.NotLive _, Verdict.BrokenLink _ ->
                    claimKind.isVacuousIfUnevaluated()
                            ? ofCompleteSearch(coverage, evidence)
                            : of(
                                    ClaimVerdict.UNKNOWN,
                                    "The search did not decide this claim.",
                                    coverage,
                                    evidence);
        };
    }

    /// Returns the result for a claim that an exhaustive search did not violate. The result is
    /// "vacuous" if the claim was never evaluated, or if it has premises and none of them was
    /// ever true. Otherwise it is "holds".
    private static ClaimFinding ofCompleteSearch(ClaimCoverage coverage, SearchEvidence evidence) {
        var vacuousPremises = vacuousPremises(coverage);
        if (coverage.tuples() == 0) {
            var explanation =
                    "The claim was never evaluated: no explored state has values for its"
                            + " parameters.";
            return of(ClaimVerdict.VACUOUS, explanation, coverage, evidence);
        }
        if (!vacuousPremises.isEmpty() && vacuousPremises.size() == coverage.premises().size()) {
            return of(
                    ClaimVerdict.VACUOUS,
                    "None of the claim's premises is ever true.",
                    coverage,
                    evidence);
        }
        var pruningConstraints =
                evidence.livenessReport().report().remarks().edge().leftOut().stream()
                        .map(Edge.LeftOut::constraint)
                        .toList();
        var constraintText =
                pruningConstraints.isEmpty()
                        ? ""
                        : " and constraints (" + String.join(", ", pruningConstraints) + ")";
        return of(
                ClaimVerdict.HOLDS,
                "No state within the bounds" + constraintText + " violates this claim.",
                coverage,
                evidence);
    }

    /// Returns the names of the claim's premises that were never true.
    static List<String> vacuousPremises(ClaimCoverage coverage) {
        return coverage.premises().entrySet().stream()
                .filter(premise -> premise.getValue() == 0)
                .map(premise -> premise.getKey())
                .toList();
    }

    private static ClaimFinding of(
            ClaimVerdict verdict,
            String explanation,
            ClaimCoverage coverage,
            SearchEvidence evidence) {
        return new ClaimFinding(verdict, explanation, coverage.tuples(), Optional.of(evidence));
    }
}
