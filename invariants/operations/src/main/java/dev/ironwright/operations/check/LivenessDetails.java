package dev.ironwright.operations.check;

import static dev.ironwright.reports.TextFormat.formatCount;

import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.liveness.HelpfulStepStatus;
import dev.ironwright.invariants.liveness.LivenessClaimResult;
import dev.ironwright.invariants.liveness.LivenessVerdict;
import dev.ironwright.invariants.liveness.ProofChainProgress;
import dev.ironwright.invariants.liveness.ProofLinkReport;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.AssumptionText;
import dev.ironwright.reports.ModelDescriptions;
import dev.ironwright.reports.Severity;
import dev.ironwright.reports.TextFormat;
import dev.ironwright.reports.VerdictSentence;
import dev.ironwright.reports.document.DocumentBlock;
import dev.ironwright.reports.document.DocumentBuilder;
import dev.ironwright.reports.document.TitledTrace;

/// Reports the result of one liveness claim, with the links of its proof chain if it has one.
public record LivenessDetails(
        Instance instance, LivenessClaimResult claimResult, DocumentBuilder out) {

    /// Returns the result as a sentence without its full stop.
    public static String describeOutcome(Instance instance, LivenessClaimResult claimResult) {
        var restriction =
                instance.model()
                        .claim(claimResult.claimName())
                        .filter(it -> !it.assumptions().isEmpty())
                        .map(it -> " that satisfies " + AssumptionText.namesOf(it))
                        .orElse("");
        var outcomeText =
                switch (claimResult.verdict()) {
                    case LivenessVerdict.Holds() ->
                            "holds in every fair behaviour"
                                    + restriction
                                    + ", for "
                                    + formatCount(claimResult.bindingCount(), "tuple");
                    case LivenessVerdict.Violated _ -> "does not hold";
                    case LivenessVerdict.BrokenProofChain(var _, var proofLink) ->
                            "%s, but its proof chain fails at link “%s”"
                                    .formatted(
                                            claimResult.truncatingBounds().isEmpty()
                                                    ? "holds"
                                                    : "has no counterexample within the bounds",
                                            proofLink.name());
                    case LivenessVerdict.Undecided(var limit) ->
                            limit == Verdict.Limit.CONSTRAINT
                                    ? "is inconclusive: no counterexample,"
                                            + " but behaviours are truncated by "
                                            + TextFormat.joinWithAnd(claimResult.truncatingBounds())
                                    : "is undecided: " + VerdictSentence.describeLimitCause(limit);
                };
        return claimResult.claimName() + " " + outcomeText;
    }

    /// Describes the step that a link waits for, its fairness, and why it is disabled.
    public static String describeAwaitedStep(HelpfulStepStatus stepStatus) {
        var fairnessNote =
                stepStatus
                        .coveringFairness()
                        .map(it -> ", by " + it)
                        .orElse(", which has no fairness condition");
        return stepStatus.stepDescription()
                + fairnessNote
                + (stepStatus.isEnabled()
                        ? ""
                        : "; cannot be taken: " + String.join("; ", stepStatus.disabledReasons()));
    }

    void addProofChains() {
        int vacuousChainCount = 0;
        for (var proofChain : claimResult.chainReports()) {
            var reachableLinks =
                    proofChain.linkReports().stream()
                            .filter(proofLink -> proofLink.stateCount() > 0)
                            .toList();
            if (reachableLinks.isEmpty()) {
                vacuousChainCount++;
                continue;
            }
            out.addDetail(
                    ModelDescriptions.formatClaimInstance(proofChain.chainInstance(), instance));
            reachableLinks.forEach(this::addLinkResult);
            int unreachableLinkCount = proofChain.linkReports().size() - reachableLinks.size();
            if (unreachableLinkCount > 0) {
                out.addText(
                        Severity.NEUTRAL,
                        3,
                        "and "
                                + formatCount(unreachableLinkCount, "link")
                                + " with no reachable state");
            }
        }
        if (vacuousChainCount > 0) {
            out.addDetail(
                    "The chain is never entered for "
                            + formatCount(vacuousChainCount, "tuple")
                            + ".");
        }
        if (!claimResult.fairnessUsedByProof().isEmpty()) {
            out.addDetail(
                    "The links establish the claim by %s, and the search for fair cycles agrees."
                            .formatted(TextFormat.joinWithAnd(claimResult.fairnessUsedByProof())));
        }
        var unneeded = claimResult.unneededFairness();
        if (unneeded.size() == 1) {
            out.addDetail("The claim does not need " + unneeded.getFirst() + ".");
        } else if (!unneeded.isEmpty()) {
            out.addDetail(
                    "The claim still holds if any one of these is removed: "
                            + String.join(", ", unneeded)
                            + ".");
        }
    }

    private void addLinkResult(ProofLinkReport proofLink) {
        var fairnessNote = proofLink.coveringFairness().map(it -> ", by " + it).orElse("");
        var timingNote = proofLink.timeDependence().map(it -> "; needs timing: " + it).orElse("");
        out.addText(
                proofLink.isValid() ? Severity.GOOD : Severity.BAD,
                3,
                "%s: %s%s%s (%s)"
                        .formatted(
                                proofLink.name(),
                                proofLink.helpfulStep(),
                                fairnessNote,
                                timingNote,
                                formatCount(proofLink.stateCount(), "state")));
        for (var flaw : proofLink.flaws()) {
            var title = "breaks the link “" + proofLink.name() + "”";
            var trace =
                    flaw.lasso()
                            .map(it -> TitledTrace.of(claimResult.claimName(), it))
                            .orElseGet(() ->
                                    new TitledTrace(
                                            flaw.trace(), "violated", title, flaw.description()));
            out.add(
                    new DocumentBlock.TraceLink(
                            4,
                            flaw.description()
                                    + ", after "
                                    + TextFormat.formatStepCount(flaw.trace()),
                            trace));
            addChainPosition(flaw.trace());
        }
    }

    /// Adds the links that contain the last state of a trace, and the steps they wait for.
    void addChainPosition(Trace trace) {
        new ProofChainProgress(instance)
                .currentLinksIn(trace.last()).stream()
                        .filter(it ->
                                it.chainInstance()
                                        .getClass()
                                        .getSimpleName()
                                        .equals(claimResult.claimName()))
                        .map(it ->
                                "The last state is in link %s, “%s”, and waits for %s."
                                        .formatted(
                                                it.linkPosition().linkIndex() + 1,
                                                it.linkPosition().linkName(),
                                                describeAwaitedStep(
                                                        it.linkPosition().helpfulStepStatus())))
                        .distinct()
                        .forEach(text -> out.addText(Severity.NEUTRAL, 4, text));
    }
}
