package dev.ironwright.workbench.claims;

import dev.ironwright.explorer.Coverage.ClaimCoverage;
import dev.ironwright.explorer.Edge;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.internal.check.LivenessDetails;
import dev.ironwright.invariants.liveness.ClaimResult;
import dev.ironwright.invariants.liveness.LivenessVerdict;
import dev.ironwright.invariants.report.ClaimKind;
import dev.ironwright.invariants.report.ModelBounds;
import dev.ironwright.invariants.report.VerdictSentence;
import dev.ironwright.invariants.report.Words;
import dev.ironwright.workbench.run.Subject;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The result of checking one claim.
///
/// @param detail a sentence that explains the outcome, or empty
/// @param evaluationCount the number of times that the claim was evaluated
/// @param evidence the search that produced the result, if any
public record ClaimFinding(
        ClaimVerdict outcome, String detail, long evaluationCount, Optional<Evidence> evidence) {

    /// The result for a claim that has not been checked.
    public static final ClaimFinding NONE =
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
    public static ClaimFinding of(String claim, Evidence evidence) {
        if (!evidence.includesClaim(claim)) {
            return NOT_APPLICABLE;
        }
        return evidence.livenessResult(claim)
                .map(result -> ofLivenessClaim(result, evidence))
                .orElseGet(() -> ofSafetyClaim(claim, evidence));
    }

    /// Returns true if the claim is undecided for a reason other than a search limit, so that
    /// checking it alone may decide it.
    boolean needsOwnSearch() {
        return outcome == ClaimVerdict.UNKNOWN
                && evidence.filter(it -> !(it.verdict() instanceof Verdict.HoldsWithin))
                        .isPresent();
    }

    /// Returns the earlier result instead if this one is undecided and both have the same
    /// bounds.
    ///
    /// @param subject the subject of the search that produced this result
    ClaimFinding orEarlierResult(ClaimFinding earlierFinding, Subject subject) {
        boolean isUndecided =
                outcome == ClaimVerdict.UNKNOWN || outcome == ClaimVerdict.NOT_CHECKED;
        return isUndecided
                        && earlierFinding
                                .evidence
                                .filter(it -> it.subject().hasSameInstance(subject))
                                .isPresent()
                ? earlierFinding
                : this;
    }

    private static ClaimFinding ofLivenessClaim(ClaimResult result, Evidence evidence) {
        var outcome =
                switch (result.answer()) {
                    case LivenessVerdict.Holds _ ->
                            result.notes().isEmpty() ? ClaimVerdict.HOLDS : ClaimVerdict.VACUOUS;
                    case LivenessVerdict.Violated _ -> ClaimVerdict.VIOLATED;
                    case LivenessVerdict.Broken _ -> ClaimVerdict.BROKEN_CHAIN;
                    case LivenessVerdict.Undecided _ -> ClaimVerdict.UNKNOWN;
                };
        var text =
                outcome == ClaimVerdict.VACUOUS
                        ? result.claim() + " " + String.join("; ", result.notes())
                        : LivenessDetails.outcome(result);
        var assumptions = new ModelBounds(evidence.subject().instance()).assumptions();
        return of(outcome, text + "." + assumptions, result, evidence);
    }

    /// Returns the status followed by its evidence. Evaluates claims, so call it in the background.
    List<ReportLine> explain(String claim) {
        var style =
                switch (outcome) {
                    case HOLDS, REACHED -> ReportLine.Style.GOOD;
                    case VIOLATED, BROKEN_CHAIN, NOT_REACHED -> ReportLine.Style.BAD;
                    case VACUOUS -> ReportLine.Style.CAUTION;
                    case UNKNOWN, NOT_CHECKED -> ReportLine.Style.TEXT;
                };
        var lines = new ArrayList<>(List.of(ReportLine.of(style, detail)));
        evidence.ifPresent(it -> {
            var subject = it.subject();
            lines.addAll(
                    ReportLine.of(
                            subject,
                            subject.document(it.result()).claim(claim),
                            subject.command()));
            if (it.claimCount() > 1) {
                lines.add(
                        ReportLine.of(
                                ReportLine.Style.QUIET,
                                "%d claims were checked together, in %s."
                                        .formatted(it.claimCount(), Words.duration(it.time()))));
            }
        });
        return lines;
    }

    private static ClaimFinding of(
            ClaimVerdict outcome, String detail, ClaimResult result, Evidence evidence) {
        return new ClaimFinding(outcome, detail, result.tuples(), Optional.of(evidence));
    }

    private static ClaimFinding ofSafetyClaim(String claim, Evidence evidence) {
        var report = evidence.result().report();
        var kind = ClaimKind.of(evidence.subject().instance().model(), claim);
        var coverage =
                report.coverage().claims().stream()
                        .filter(it -> it.claim().equals(claim))
                        .findFirst()
                        .orElse(new ClaimCoverage(claim, 0));
        if (report.goals().containsKey(claim)) {
            return of(ClaimVerdict.REACHED, "This goal is reachable.", coverage, evidence);
        }
        return switch (report.verdict()) {
            case Verdict.Violated(var name, var _, var _, var _)
                    when name.equals(claim) || evidence.result().broken().contains(claim) ->
                    of(
                            ClaimVerdict.VIOLATED,
                            "The search found a counterexample.",
                            coverage,
                            evidence);
            case Verdict.Unreached(var goals) when goals.contains(claim) ->
                    of(
                            ClaimVerdict.NOT_REACHED,
                            "No reachable state satisfies this goal.",
                            coverage,
                            evidence);
            case Verdict.HoldsWithin(var limit, var _, var _) ->
                    evidence.exploredAll() && kind.mustBeAsked()
                            ? ofCompleteSearch(coverage, evidence)
                            : of(
                                    ClaimVerdict.UNKNOWN,
                                    "Undecided: " + VerdictSentence.cause(limit) + ".",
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
                    kind.mustBeAsked()
                            ? ofCompleteSearch(coverage, evidence)
                            : of(
                                    ClaimVerdict.UNKNOWN,
                                    "The search did not decide this claim.",
                                    coverage,
                                    evidence);
        };
    }

    /// Returns the result for a claim after a complete search found no violation. The result
    /// is "vacuous" if the claim was never evaluated, or has premises that were all always
    /// false. Otherwise it is "holds".
    private static ClaimFinding ofCompleteSearch(ClaimCoverage coverage, Evidence evidence) {
        var vacuousPremises = vacuousPremises(coverage);
        if (coverage.tuples() == 0) {
            var detail =
                    "The claim was never evaluated: no explored state has values for its"
                            + " parameters.";
            return of(ClaimVerdict.VACUOUS, detail, coverage, evidence);
        }
        if (!vacuousPremises.isEmpty() && vacuousPremises.size() == coverage.premises().size()) {
            return of(
                    ClaimVerdict.VACUOUS,
                    "None of the claim's premises is ever true.",
                    coverage,
                    evidence);
        }
        var constraints =
                evidence.result().report().remarks().edge().leftOut().stream()
                        .map(Edge.LeftOut::constraint)
                        .toList();
        var constraintText =
                constraints.isEmpty()
                        ? ""
                        : " and constraints (" + String.join(", ", constraints) + ")";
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
            ClaimVerdict outcome, String detail, ClaimCoverage coverage, Evidence evidence) {
        return new ClaimFinding(outcome, detail, coverage.tuples(), Optional.of(evidence));
    }
}
