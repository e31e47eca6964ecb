package dev.ironwright.invariants.internal.simulate;

import static dev.ironwright.invariants.report.Words.count;

import dev.ironwright.explorer.Edge;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.WalkReport;
import dev.ironwright.invariants.StateClaims;
import dev.ironwright.invariants.Undecided;
import dev.ironwright.invariants.report.ModelBounds;
import dev.ironwright.invariants.report.ModelWords;
import dev.ironwright.invariants.report.Sentence;
import dev.ironwright.invariants.report.Words;
import dev.ironwright.invariants.report.document.Counterexamples;
import dev.ironwright.invariants.report.document.Document;
import dev.ironwright.invariants.report.document.DocumentBuilder;
import dev.ironwright.protocols.loader.Sources;
import dev.ironwright.protocols.model.Instance;

import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Builds the report of a random simulation: the counterexample, if any, and the coverage.
public record SimulationDocument(Instance instance, Sources sources, WalkReport result) {

    public Document full() {
        var out = new DocumentBuilder();
        new Counterexamples(instance, sources, out)
                .add(result.verdict(), "Counterexample", result.shrunkFrom());
        var lengths = result.lengths();
        var reach = result.reach();
        var neverTaken =
                reach.actions().entrySet().stream()
                        .filter(it -> it.getValue() == 0)
                        .map(Map.Entry::getKey)
                        .toList();
        int actions = reach.actions().size();
        out.items(
                "",
                List.of(
                        count(lengths.walks(), "walk"),
                        count(lengths.steps(), "step"),
                        states(lengths),
                        "seed " + result.plan().seed(),
                        Words.duration(result.elapsed())));
        out.items(
                "Covered",
                List.of(
                        count(reach.hostStates(), "host state"),
                        count(reach.localSteps(), "host step"),
                        (actions - neverTaken.size()) + " of " + count(actions, "action")));
        if (!neverTaken.isEmpty()) {
            out.warn("these actions were never taken: " + Words.list(neverTaken));
        }
        var undecided = Undecided.of(instance.model(), reach.goals());
        if (!undecided.isEmpty()) {
            out.warn("the simulation did not decide " + Words.list(undecided));
        }
        return out.build(List.of(verdict()));
    }

    private static String states(WalkReport.Lengths lengths) {
        return lengths.shortest() == lengths.longest()
                ? count(lengths.longest(), "state") + (lengths.walks() > 1 ? " each" : "")
                : String.format(
                        Locale.ROOT,
                        "%d to %d states, %.1f on average",
                        lengths.shortest(),
                        lengths.longest(),
                        lengths.mean());
    }

    private Sentence verdict() {
        var walk = count(result.lengths().walks());
        return switch (result.verdict()) {
            case Verdict.Holds _,
                    Verdict.HoldsWithin _,
                    Verdict.Unreached _,
                    Verdict.NotLive _,
                    Verdict.BrokenLink _ ->
                    noViolation();
            case Verdict.Violated(var _, var tuple, var trace, var _) ->
                    Sentence.bad(
                            "Violated: ",
                            "%s is false at the end of walk %s, after %s%s."
                                            .formatted(
                                                    ModelWords.tuple(tuple, instance),
                                                    walk,
                                                    Words.steps(trace),
                                                    Edge.beyond(
                                                            new StateClaims(instance)
                                                                    .leavingOut(trace.last())))
                                    + " A check finds a shortest trace.");
            case Verdict.Deadlock(var trace) ->
                    Sentence.bad(
                            "Deadlock: ",
                            "walk %s is stuck after %s, and the state is not declared Final."
                                            .formatted(walk, Words.steps(trace))
                                    + new ModelBounds(instance).afterSearch());
            case Verdict.Failed(var mistake, var _) ->
                    Sentence.bad("Error: ", mistake.what() + ".");
        };
    }

    private Sentence noViolation() {
        var model = instance.model();
        var lengths = result.lengths();
        boolean noSafetyClaims =
                ModelWords.temporal(model).containsAll(ModelWords.invariants(model));
        return Sentence.careful(
                noSafetyClaims ? "No claim was checked " : "No violation ",
                "in %s of up to %s."
                                .formatted(
                                        count(lengths.walks(), "random walk"),
                                        count(lengths.longest(), "state"))
                        + " This is not a proof: run a check to explore every state."
                        + new ModelBounds(instance).sentences());
    }
}
