package dev.ironwright.invariants.report.document;

import static dev.ironwright.invariants.report.Words.count;

import dev.ironwright.explorer.Lasso;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.search.Stepper;
import dev.ironwright.invariants.liveness.GoalObstacle;
import dev.ironwright.invariants.report.DisabledActions;
import dev.ironwright.invariants.report.Severity;
import dev.ironwright.invariants.report.TraceEvent;
import dev.ironwright.invariants.report.TraceTree;
import dev.ironwright.invariants.report.Words;
import dev.ironwright.protocols.loader.Sources;
import dev.ironwright.protocols.model.Instance;

import java.util.OptionalInt;

/// Adds counterexamples to a report: the trace, followed by an explanation of the failure.
public record Counterexamples(Instance instance, Sources sources, DocumentBuilder out) {

    /// Returns the counterexample of a check from the initial states, which may be empty.
    public static Document of(Report report, Sources sources) {
        var out = new DocumentBuilder();
        new Counterexamples(report.instance(), sources, out).add(report, false);
        return out.build();
    }

    /// Adds the counterexample of a check.
    ///
    /// @param continued whether the search started at the end of a given trace
    public void add(Report report, boolean continued) {
        var shortestTitle =
                continued ? "Given trace and shortest continuation" : "Shortest counterexample";
        add(
                report.verdict(),
                report.findsShortest()
                        ? shortestTitle
                        : "Counterexample, possibly not the shortest",
                report.remarks().shrunkFrom());
    }

    /// Adds the counterexample of a verdict, if it has one.
    ///
    /// @param shrunkFrom the number of steps before the trace was minimized
    public void add(Verdict verdict, String title, OptionalInt shrunkFrom) {
        if (verdict instanceof Verdict.NotLive(var claim, var _, var lasso)) {
            lasso(claim, lasso);
        } else {
            TitledTrace.of(instance, verdict)
                    .ifPresent(it ->
                            out.add(
                                    new DocumentBlock.Steps(
                                            caption(title, it.trace(), shrunkFrom), instance, it)));
        }
        switch (verdict) {
            case Verdict.Deadlock(var trace) -> {
                out.heading("Why each action is disabled in the last state");
                DisabledActions.lines(instance, new Stepper(instance).disabled(trace.last()))
                        .forEach(out::text);
            }
            case Verdict.Failed(var error, var _) ->
                    out.add(new DocumentBlock.ModelError(error, sources));
            case Verdict.Violated violated -> new ViolationDetails(instance, out).brief(violated);
            case Verdict.Holds _,
                    Verdict.HoldsWithin _,
                    Verdict.NotLive _,
                    Verdict.BrokenLink _,
                    Verdict.Unreached _ -> {}
        }
        out.gap();
    }

    private static String caption(String title, Trace trace, OptionalInt shrunkFrom) {
        var shrinkNote =
                shrunkFrom.isEmpty()
                        ? ""
                        : ", shrunk from %s to %s"
                                .formatted(
                                        count(shrunkFrom.getAsInt(), "step"), Words.steps(trace));
        return "%s (%s%s)".formatted(title, count(trace.length(), "state"), shrinkNote);
    }

    /// Adds a liveness counterexample, and how it satisfies each fairness condition.
    public void lasso(String claim, Lasso lasso) {
        var trace = TitledTrace.of(claim, lasso);
        out.add(new DocumentBlock.Steps("Counterexample that " + trace.detail(), instance, trace));
        if (lasso.duties().isEmpty()) {
            out.text(
                    "This behaviour is allowed, because no fairness condition"
                            + " applies to the enabled actions.");
            return;
        }
        out.heading("The counterexample is fair");
        for (var fairnessEvidence : lasso.duties()) {
            int state = TraceTree.number(fairnessEvidence.state());
            var explanation =
                    switch (fairnessEvidence.how()) {
                        case TAKEN -> "taken in step " + state;
                        case DISABLED -> "not enabled in state " + state;
                        case NEVER_ENABLED -> "never enabled in the loop";
                        case CHANGES_NOTHING ->
                                "enabled in state " + state + ", but changes nothing there";
                    };
            out.text(Severity.GOOD, 1, fairnessEvidence.condition() + ": " + explanation);
        }
    }

    /// Adds the steps that come closest to an unreachable goal, and the actions blocked there.
    public void obstacle(GoalObstacle obstacle) {
        var trace = obstacle.trace();
        var caption =
                trace.length() == 1
                        ? "No step from an initial state leads towards " + obstacle.goal()
                        : "Closest to %s, after %s:".formatted(obstacle.goal(), Words.steps(trace));
        out.add(new DocumentBlock.TraceLink(1, caption, TitledTrace.of(instance, obstacle)));
        for (int index : obstacle.steps()) {
            var event = TraceEvent.of(trace.transitions().get(index).step(), instance);
            out.detail(TraceTree.number(index + 1) + "  " + event.withPackets());
        }
        if (obstacle.disabled().isEmpty()) {
            out.text(
                    "No action is blocked there: %s is false in every state."
                            .formatted(obstacle.goal()));
        } else {
            out.heading("Actions towards the goal that are disabled there");
            DisabledActions.lines(instance, obstacle.disabled()).forEach(out::text);
        }
        out.gap();
    }
}
