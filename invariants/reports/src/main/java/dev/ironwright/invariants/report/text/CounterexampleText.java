package dev.ironwright.invariants.report.text;

import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.search.Stepper;
import dev.ironwright.invariants.StateClaims;
import dev.ironwright.invariants.report.TraceTree;
import dev.ironwright.invariants.report.Words;
import dev.ironwright.protocols.loader.Sources;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The counterexample of a verdict: the trace, then why the claim is false where it ends. A blank line
/// follows each part.
///
/// @param sources the text of the model, which tells where a mistake is
public record CounterexampleText(Instance instance, Sources sources, AnsiStyle style) {

    /// The lines of a counterexample; none when the verdict has none.
    public List<String> lines(Report report) {
        return lines(report, false);
    }

    /// The lines of a counterexample; none when the verdict has none.
    ///
    /// @param continued whether the search went on from an execution that it was given
    public List<String> lines(Report report, boolean continued) {
        var lines = new ArrayList<String>();
        var verdict = report.verdict();
        verdict.counterexample()
                .map(trace -> TraceTree.of(trace, instance))
                .ifPresent(story -> add(trace(report, story, continued), lines));
        switch (verdict) {
            case Verdict.Deadlock(var trace) -> {
                lines.add("There, nothing is enabled:");
                var disabled = new Stepper(instance).disabled(trace.last());
                add(new DisabledText(instance, style).lines(disabled), lines);
            }
            case Verdict.Failed(var mistake, var _) ->
                    add(new MistakeText(Optional.of(sources), style).lines(mistake), lines);
            case Verdict.Violated violated -> explain(violated, lines);
            case Verdict.Holds _,
                    Verdict.HoldsWithin _,
                    Verdict.NotLive _,
                    Verdict.BrokenLink _,
                    Verdict.Unreached _ -> {}
        }
        return lines;
    }

    private static void add(List<String> part, List<String> lines) {
        if (!part.isEmpty()) {
            lines.addAll(part);
            lines.add("");
        }
    }

    private List<String> trace(Report report, TraceTree story, boolean continued) {
        if (report.verdict() instanceof Verdict.NotLive(var _, var _, var lasso)) {
            return new LivenessText(instance, style).lasso(lasso, story);
        }
        var lines = new ArrayList<String>();
        lines.add(
                story.length() == 1
                        ? "It is an initial state:"
                        : "%s, %s:"
                                .formatted(
                                        way(report, continued),
                                        Words.count(story.length(), "state")));
        lines.addAll(new TraceText(style).lines(story));
        return lines;
    }

    private static String way(Report report, boolean continued) {
        int steps = report.verdict().counterexample().map(it -> it.length() - 1).orElse(0);
        var shrunk = report.remarks().shrunkFrom();
        if (report.plan().order().shortest()) {
            return continued ? "The trace, and a shortest way on" : "A shortest way there";
        }
        return shrunk.isPresent()
                ? "A way there, " + shrunk(shrunk.getAsInt(), steps)
                : "A way there, perhaps not a shortest one";
    }

    /// What was made of an execution by leaving out steps.
    public static String shrunk(int from, int to) {
        return "shrunk from %s to %s".formatted(Words.count(from, "step"), Words.count(to, "step"));
    }

    private void explain(Verdict.Violated violated, List<String> lines) {
        violated.beside()
                .ifPresent(run -> {
                    var story = TraceTree.of(violated.trace(), instance);
                    add(new RefinementText(style).lines(run, story), lines);
                });
        var broken = new StateClaims(instance).broken(violated.trace());
        add(new WhyText(instance, style).lines(broken), lines);
    }
}
