package dev.ironwright.invariants.internal.check;

import static dev.ironwright.invariants.report.Words.count;

import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.liveness.ChainProgress;
import dev.ironwright.invariants.liveness.ClaimResult;
import dev.ironwright.invariants.liveness.HelpfulStepStatus;
import dev.ironwright.invariants.liveness.LinkReport;
import dev.ironwright.invariants.liveness.LivenessVerdict;
import dev.ironwright.invariants.report.ModelWords;
import dev.ironwright.invariants.report.Severity;
import dev.ironwright.invariants.report.VerdictSentence;
import dev.ironwright.invariants.report.Words;
import dev.ironwright.invariants.report.document.DocumentBlock;
import dev.ironwright.invariants.report.document.DocumentBuilder;
import dev.ironwright.invariants.report.document.TitledTrace;
import dev.ironwright.protocols.model.Instance;

/// Reports the result of one liveness claim, with the links of its proof chain if it has one.
public record LivenessDetails(Instance instance, ClaimResult claim, DocumentBuilder out) {

    /// Returns the result as a sentence without its full stop.
    public static String outcome(ClaimResult claim) {
        var outcome =
                switch (claim.answer()) {
                    case LivenessVerdict.Holds() ->
                            "holds in every fair behaviour, for " + count(claim.tuples(), "tuple");
                    case LivenessVerdict.Violated _ -> "does not hold";
                    case LivenessVerdict.Broken(var _, var link) ->
                            "%s, but its proof chain fails at link “%s”"
                                    .formatted(
                                            claim.truncations().isEmpty()
                                                    ? "holds"
                                                    : "has no counterexample within the bounds",
                                            link.name());
                    case LivenessVerdict.Undecided(var limit) ->
                            limit == Verdict.Limit.CONSTRAINT
                                    ? "is inconclusive: no counterexample,"
                                            + " but behaviours are truncated by "
                                            + Words.list(claim.truncations())
                                    : "is undecided: " + VerdictSentence.cause(limit);
                };
        return claim.claim() + " " + outcome;
    }

    /// Describes the step that a link waits for, its fairness, and why it is disabled.
    public static String awaited(HelpfulStepStatus stepStatus) {
        var fairnessNote =
                stepStatus
                        .fairness()
                        .map(it -> ", by " + it)
                        .orElse(", which has no fairness condition");
        return stepStatus.step()
                + fairnessNote
                + (stepStatus.enabled()
                        ? ""
                        : "; cannot be taken: " + String.join("; ", stepStatus.reasons()));
    }

    void proof() {
        int vacuousChainCount = 0;
        for (var chain : claim.chains()) {
            var links = chain.links().stream().filter(link -> link.states() > 0).toList();
            if (links.isEmpty()) {
                vacuousChainCount++;
                continue;
            }
            out.detail(ModelWords.tuple(chain.tuple(), instance));
            links.forEach(this::addLinkResult);
            int unreachableLinkCount = chain.links().size() - links.size();
            if (unreachableLinkCount > 0) {
                out.text(
                        Severity.NEUTRAL,
                        3,
                        "and " + count(unreachableLinkCount, "link") + " with no reachable state");
            }
        }
        if (vacuousChainCount > 0) {
            out.detail("The chain is never entered for " + count(vacuousChainCount, "tuple") + ".");
        }
        if (!claim.provedBy().isEmpty()) {
            out.detail(
                    "The links establish the claim by %s, and the search for fair cycles agrees."
                            .formatted(Words.list(claim.provedBy())));
        }
        if (!claim.unneeded().isEmpty()) {
            out.detail(
                    "The claim also holds without any one of: "
                            + String.join(", ", claim.unneeded()));
        }
    }

    private void addLinkResult(LinkReport link) {
        var fairnessNote = link.fairness().map(it -> ", by " + it).orElse("");
        var timing = link.timing().map(it -> "; needs timing: " + it).orElse("");
        out.text(
                link.sound() ? Severity.GOOD : Severity.BAD,
                3,
                "%s: %s%s%s (%s)"
                        .formatted(
                                link.name(),
                                link.helper(),
                                fairnessNote,
                                timing,
                                count(link.states(), "state")));
        for (var flaw : link.flaws()) {
            var title = "breaks the link “" + link.name() + "”";
            var trace =
                    flaw.lasso()
                            .map(it -> TitledTrace.of(claim.claim(), it))
                            .orElseGet(() ->
                                    new TitledTrace(flaw.trace(), "violated", title, flaw.what()));
            out.add(
                    new DocumentBlock.TraceLink(
                            4, flaw.what() + ", after " + Words.steps(flaw.trace()), trace));
            position(flaw.trace());
        }
    }

    /// Adds the links that contain the last state of a trace, and the steps they wait for.
    void position(Trace trace) {
        new ChainProgress(instance)
                .of(trace.last()).stream()
                        .filter(it -> it.tuple().getClass().getSimpleName().equals(claim.claim()))
                        .map(it ->
                                "The last state is in link %d, “%s”, and waits for %s."
                                        .formatted(
                                                it.at().link() + 1,
                                                it.at().name(),
                                                awaited(it.at().waiting())))
                        .distinct()
                        .forEach(text -> out.text(Severity.NEUTRAL, 4, text));
    }
}
