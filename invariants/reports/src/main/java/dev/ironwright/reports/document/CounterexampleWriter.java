package dev.ironwright.reports.document;

import static dev.ironwright.reports.TextFormat.formatCount;

import dev.ironwright.explorer.Lasso;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.search.SuccessorGenerator;
import dev.ironwright.invariants.liveness.BoundReliance;
import dev.ironwright.invariants.liveness.ExecutionChecker;
import dev.ironwright.invariants.liveness.GoalObstacle;
import dev.ironwright.invariants.liveness.Stall;
import dev.ironwright.protocols.Fairness;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.loader.Sources;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.AssumptionText;
import dev.ironwright.reports.DisabledActionSummary;
import dev.ironwright.reports.Severity;
import dev.ironwright.reports.TextFormat;
import dev.ironwright.reports.TraceEvent;
import dev.ironwright.reports.TraceTree;
import dev.ironwright.reports.ValueText;

import java.util.List;
import java.util.OptionalInt;

/// Adds counterexamples to a report: the trace, followed by an explanation of the failure.
public record CounterexampleWriter(Instance instance, Sources sources, DocumentBuilder out) {

    /// Returns the counterexample of a check from the initial states, which may be empty.
    public static ReportDocument toDocument(Report report, Sources sources) {
        var out = new DocumentBuilder();
        new CounterexampleWriter(report.instance(), sources, out).addCounterexample(report, false);
        return out.build();
    }

    /// Adds the counterexample of a check.
    ///
    /// @param startsFromTrace whether the search started at the end of a given trace
    public void addCounterexample(Report report, boolean startsFromTrace) {
        var shortestTitle =
                startsFromTrace
                        ? "Given trace and shortest continuation"
                        : "Shortest counterexample";
        addCounterexample(
                report.verdict(),
                report.findsShortest()
                        ? shortestTitle
                        : "Counterexample, possibly not the shortest",
                report.remarks().shrunkFrom());
    }

    /// Adds the counterexample of a verdict, if it has one.
    ///
    /// @param stepsBeforeShrinking the number of steps before the trace was minimized
    public void addCounterexample(Verdict verdict, String title, OptionalInt stepsBeforeShrinking) {
        if (verdict instanceof Verdict.NotLive(var claimName, var _, var lasso)) {
            addLasso(claimName, lasso);
        } else {
            TitledTrace.of(instance, verdict)
                    .ifPresent(it ->
                            out.add(
                                    new DocumentBlock.FullTrace(
                                            traceCaption(title, it.trace(), stepsBeforeShrinking),
                                            instance,
                                            it)));
        }
        switch (verdict) {
            case Verdict.Deadlock(var trace) -> {
                out.addHeading("Why each action is disabled in the last state");
                DisabledActionSummary.describeAsLines(
                                instance,
                                new SuccessorGenerator(instance).disabledActions(trace.last()))
                        .forEach(out::addText);
            }
            case Verdict.Failed(var error, var _) ->
                    out.add(new DocumentBlock.ModelError(error, sources));
            case Verdict.Violated violation ->
                    new ViolationDetails(instance, out).addBriefDetails(violation);
            case Verdict.Holds _,
                    Verdict.HoldsWithin _,
                    Verdict.NotLive _,
                    Verdict.BrokenLink _,
                    Verdict.Unreached _ -> {}
        }
        out.addGap();
    }

    private static String traceCaption(
            String title, Trace trace, OptionalInt stepsBeforeShrinking) {
        var shrinkNote =
                stepsBeforeShrinking.isEmpty()
                        ? ""
                        : ", shrunk from %s to %s"
                                .formatted(
                                        formatCount(stepsBeforeShrinking.getAsInt(), "step"),
                                        TextFormat.formatStepCount(trace));
        return "%s (%s%s)".formatted(title, formatCount(trace.length(), "state"), shrinkNote);
    }

    /// Adds the lasso of a confirmed stall.
    public void addStall(Stall stall) {
        addLasso(stall.claimName(), stall.lasso().orElseThrow(), TitledTrace.of(stall));
        new StallHints(instance, stall, out).add();
        out.addGap();
    }

    /// Adds a liveness counterexample, and how it satisfies the assumptions and fairness.
    public void addLasso(String claimName, Lasso lasso) {
        addLasso(claimName, lasso, TitledTrace.of(claimName, lasso));
    }

    private void addLasso(String claimName, Lasso lasso, TitledTrace trace) {
        out.add(
                new DocumentBlock.FullTrace(
                        "Counterexample that " + trace.detail(), instance, trace));
        trace.stall().ifPresent(it -> new StallWriter(instance, out).addCause(lasso.trace(), it));
        instance.model().claim(claimName).ifPresent(this::addSatisfiedAssumptions);
        addFairness(lasso);
        BoundReliance.of(instance, claimName, lasso).ifPresent(this::addBoundReliance);
        instance.model().claim(claimName).ifPresent(it -> addLossHint(lasso, it));
    }

    private void addBoundReliance(BoundReliance reliance) {
        out.addHeading("It is fair only within the bounds");
        var bounds = TextFormat.joinWithAnd(reliance.bounds());
        reliance.conditions().stream()
                .limit(FoldedFairness.MAX_LISTED_CONDITIONS)
                .forEach(it -> out.addText(Severity.CAUTION, 1, it + ": disabled by " + bounds));
        out.addText(
                "A system without %s cannot repeat this loop fairly. If the real system has no such limit, relax it or stop assuming it."
                        .formatted(bounds));
    }

    /// Mentions `fairLoss` if it would exclude the lasso.
    private void addLossHint(Lasso lasso, ClaimType claim) {
        var setup = instance.setup();
        if (setup.network().loses()
                && setup.fairness().contains(new Fairness.Delivery())
                && !setup.fairness().contains(Fairness.LOSS)) {
            new ExecutionChecker(instance)
                    .unfairlyLostPacket(lasso, claim)
                    .ifPresent(it ->
                            out.addText(
                                    "The loop keeps losing %s and never receives it, which fairLoss() in the setup rules out."
                                            .formatted(ValueText.of(it))));
        }
    }

    private void addFairness(Lasso lasso) {
        if (lasso.duties().isEmpty()) {
            out.addText(
                    "This behaviour is allowed, because no fairness condition"
                            + " applies to the enabled actions.");
            return;
        }
        out.addHeading("The counterexample is fair");
        if (lasso.duties().size() > FoldedFairness.MAX_LISTED_CONDITIONS) {
            FoldedFairness.linesOf(lasso).forEach(it -> out.addText(Severity.GOOD, 1, it));
            return;
        }
        var packets =
                lasso.trace().states().stream()
                        .<Packet<?>>flatMap(state -> state.network().stream())
                        .distinct()
                        .toList();
        for (var fairnessEvidence : lasso.duties()) {
            int stateNumber = TraceTree.displayNumber(fairnessEvidence.state());
            var explanation =
                    switch (fairnessEvidence.how()) {
                        case TAKEN -> "taken to reach state " + stateNumber;
                        case DISABLED -> "not enabled in state " + stateNumber;
                        case NEVER_ENABLED -> "never enabled in the loop";
                        case CHANGES_NOTHING ->
                                "enabled in state " + stateNumber + ", but changes nothing there";
                        case EXEMPT ->
                                "enabled in state " + stateNumber + ", but exempt by assumption";
                    };
            out.addText(
                    Severity.GOOD,
                    1,
                    formatCondition(fairnessEvidence.condition(), packets) + ": " + explanation);
        }
    }

    private void addSatisfiedAssumptions(ClaimType claim) {
        if (!claim.assumptions().isEmpty()) {
            out.addHeading("The loop satisfies the assumptions");
            for (var it : claim.assumptions()) {
                out.addText(Severity.GOOD, 1, it.name() + ": " + AssumptionText.wordsOf(it));
            }
        }
    }

    /// Writes the packet that a fairness condition ends with, if any, as a trace does.
    private static String formatCondition(String condition, List<Packet<?>> packets) {
        for (var packet : packets) {
            var plainText = packet.toString();
            if (condition.endsWith(" " + plainText)) {
                return condition.substring(0, condition.length() - plainText.length())
                        + ValueText.of(packet);
            }
        }
        return condition;
    }

    /// Adds the steps that come closest to an unreachable goal, and the actions blocked there.
    public void addGoalObstacle(GoalObstacle obstacle) {
        var trace = obstacle.trace();
        var caption =
                trace.length() == 1
                        ? "No step from an initial state leads towards " + obstacle.goalName()
                        : "Closest to %s, after %s:"
                                .formatted(obstacle.goalName(), TextFormat.formatStepCount(trace));
        out.add(new DocumentBlock.TraceLink(1, caption, TitledTrace.of(instance, obstacle)));
        for (int stepIndex : obstacle.progressStepIndices()) {
            var event = TraceEvent.of(trace.transitions().get(stepIndex).step(), instance);
            out.addDetail(
                    TraceTree.displayNumber(stepIndex + 1) + "  " + event.describeWithPackets());
        }
        if (obstacle.blockedActions().isEmpty()) {
            out.addText(
                    "No action is blocked there: %s is false in every state."
                            .formatted(obstacle.goalName()));
        } else {
            out.addHeading("Actions towards the goal that are disabled there");
            DisabledActionSummary.describeAsLines(instance, obstacle.blockedActions())
                    .forEach(out::addText);
        }
        out.addGap();
    }
}
