package dev.ironwright.operations.status;

import dev.ironwright.explorer.Coverage.ClaimCoverage;
import dev.ironwright.explorer.Edge;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.liveness.LivenessClaimResult;
import dev.ironwright.invariants.liveness.LivenessReport;
import dev.ironwright.invariants.liveness.LivenessVerdict;
import dev.ironwright.operations.check.LivenessDetails;
import dev.ironwright.protocols.Values;
import dev.ironwright.reports.ClaimKind;
import dev.ironwright.reports.Prohibitions;
import dev.ironwright.reports.SearchBounds;
import dev.ironwright.reports.StatelessClaims;
import dev.ironwright.reports.VerdictSentence;
import dev.ironwright.reports.document.CheckDoubts;
import dev.ironwright.reports.document.StallWriter;

import java.util.Optional;

/// Derives the status of one claim from a search that included it.
public record SearchedClaim(String name, LivenessReport search) {

    ClaimStatus status() {
        var status = livenessResult().map(this::livenessStatus).orElseGet(this::safetyStatus);
        if (status.verdict().isSuccess()
                && StatelessClaims.includes(search.report().instance().model(), name)) {
            return statusOf(ClaimVerdict.VACUOUS, "The claim reads no state.");
        }
        return search.stalls().suspected().stream()
                .filter(it ->
                        it.claimName().equals(name) && status.verdict() == ClaimVerdict.UNKNOWN)
                .findFirst()
                .map(it ->
                        statusOf(
                                ClaimVerdict.UNKNOWN,
                                status.explanation()
                                        + " "
                                        + StallWriter.observation(search.report().instance(), it)))
                .orElse(status);
    }

    /// Returns the number of argument tuples for which the claim was evaluated.
    public long evaluationCount() {
        return livenessResult()
                .map(it -> (long) it.bindingCount())
                .orElseGet(() -> coverage().tuples());
    }

    private Optional<LivenessClaimResult> livenessResult() {
        return search.claimResults().stream().filter(it -> it.claimName().equals(name)).findFirst();
    }

    private ClaimCoverage coverage() {
        return search.report().coverage().claims().stream()
                .filter(it -> it.claim().equals(name))
                .findFirst()
                .orElse(new ClaimCoverage(name, 0));
    }

    private ClaimStatus statusOf(ClaimVerdict verdict, String explanation) {
        var scope = ClaimStatus.scopeOf(search.report().instance());
        boolean needsAllStates =
                verdict == ClaimVerdict.HOLDS
                        || verdict == ClaimVerdict.VACUOUS
                        || verdict == ClaimVerdict.NOT_REACHED;
        return needsAllStates && search.report().symmetry().sampled()
                ? new ClaimStatus(ClaimVerdict.UNKNOWN, scope, CheckDoubts.sampledSymmetry().text())
                : new ClaimStatus(verdict, scope, explanation);
    }

    private ClaimStatus livenessStatus(LivenessClaimResult result) {
        var verdict =
                switch (result.verdict()) {
                    case LivenessVerdict.Holds _ ->
                            result.warnings().isEmpty() ? ClaimVerdict.HOLDS : ClaimVerdict.VACUOUS;
                    case LivenessVerdict.Violated _ -> ClaimVerdict.VIOLATED;
                    case LivenessVerdict.BrokenProofChain _ -> ClaimVerdict.BROKEN_CHAIN;
                    case LivenessVerdict.Undecided _ -> ClaimVerdict.UNKNOWN;
                };
        var text =
                verdict == ClaimVerdict.VACUOUS
                        ? name + " " + String.join("; ", result.warnings())
                        : LivenessDetails.describeOutcome(search.report().instance(), result);
        return statusOf(
                verdict,
                text + "." + new SearchBounds(search.report().instance()).describeAssumptions());
    }

    private ClaimStatus safetyStatus() {
        var report = search.report();
        if (report.goals().containsKey(name)) {
            return statusOf(ClaimVerdict.REACHED, "This goal is reachable.");
        }
        boolean isViolated =
                Values.prepend(report.verdict(), report.remarks().further()).stream()
                        .anyMatch(it ->
                                it instanceof Verdict.Violated violated
                                        && violated.property().equals(name));
        if (isViolated || search.violatedClaimNames().contains(name)) {
            return statusOf(ClaimVerdict.VIOLATED, "The search found a counterexample.");
        }
        var kind = ClaimKind.of(report.instance().model(), name);
        // A stopped search has liveness results only if its safety search was complete.
        boolean isComplete = report.exploredAll() || !search.claimResults().isEmpty();
        boolean isDecidable = kind.isVacuousIfUnevaluated() && kind != ClaimKind.GOAL;
        return switch (report.verdict()) {
            case Verdict.Unreached(var goals) when goals.contains(name) ->
                    statusOf(ClaimVerdict.NOT_REACHED, "No reachable state satisfies this goal.");
            case Verdict.HoldsWithin it ->
                    isComplete && isDecidable
                            ? completeSearchStatus()
                            : statusOf(
                                    ClaimVerdict.UNKNOWN,
                                    "Undecided: "
                                            + VerdictSentence.describeLimitCause(it.limit())
                                            + ".");
            case Verdict.Failed(var error, var _) ->
                    statusOf(ClaimVerdict.UNKNOWN, error.what() + ".");
            case Verdict.Violated _, Verdict.Deadlock _ ->
                    statusOf(
                            ClaimVerdict.UNKNOWN,
                            "Undecided: another violation or a deadlock ended the search.");
            case Verdict.Holds _, Verdict.Unreached _, Verdict.NotLive _, Verdict.BrokenLink _ ->
                    isDecidable && report.exploredAll()
                            ? completeSearchStatus()
                            : statusOf(
                                    ClaimVerdict.UNKNOWN, "The search did not decide this claim.");
        };
    }

    /// Returns the status of a claim that an exhaustive search did not violate.
    private ClaimStatus completeSearchStatus() {
        var coverage = coverage();
        if (coverage.tuples() == 0
                && !Prohibitions.isProhibition(search.report().instance().model(), name)) {
            return statusOf(
                    ClaimVerdict.VACUOUS,
                    "The claim was never evaluated: no explored state has values for its"
                            + " parameters.");
        }
        var premiseCounts = coverage.premises().values();
        if (premiseCounts.contains(0L)) {
            return statusOf(
                    ClaimVerdict.VACUOUS,
                    premiseCounts.stream().allMatch(count -> count == 0)
                            ? "None of the claim's premises is ever true."
                            : "The premise of one of the claim's parts is never true.");
        }
        var constraints =
                Values.map(search.report().remarks().edge().leftOut(), Edge.LeftOut::constraint);
        var constraintText =
                constraints.isEmpty()
                        ? ""
                        : " and constraints (" + String.join(", ", constraints) + ")";
        return statusOf(
                ClaimVerdict.HOLDS,
                "No state within the bounds" + constraintText + " violates this claim.");
    }
}
