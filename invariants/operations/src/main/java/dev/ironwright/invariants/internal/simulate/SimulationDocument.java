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
        var coverage = result.reach();
        var neverTakenActions =
                coverage.actions().entrySet().stream()
                        .filter(it -> it.getValue() == 0)
                        .map(Map.Entry::getKey)
                        .toList();
        int actionCount = coverage.actions().size();
        out.items(
                "",
                List.of(
                        count(lengths.walks(), "walk"),
                        count(lengths.steps(), "step"),
                        describeWalkLengths(lengths),
                        "seed " + result.plan().seed(),
                        Words.duration(result.elapsed())));
        out.items(
                "Covered",
                List.of(
                        count(coverage.hostStates(), "host state"),
                        count(coverage.localSteps(), "host step"),
                        (actionCount - neverTakenActions.size())
                                + " of "
                                + count(actionCount, "action")));
        if (!neverTakenActions.isEmpty()) {
            out.warn("these actions were never taken: " + Words.list(neverTakenActions));
        }
        var undecidedClaims = Undecided.of(instance.model(), coverage.goals());
        if (!undecidedClaims.isEmpty()) {
            out.warn("the simulation did not decide " + Words.list(undecidedClaims));
        }
        return out.build(List.of(verdict()));
    }

    private static String describeWalkLengths(WalkReport.Lengths lengths) {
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
        var walkNumber = count(result.lengths().walks());
        return switch (result.verdict()) {
            case Verdict.Holds _,
                    Verdict.HoldsWithin _,
                    Verdict.Unreached _,
                    Verdict.NotLive _,
                    Verdict.BrokenLink _ ->
                    noViolation();
            case Verdict.Violated(var _, var claimInstance, var trace, var _) ->
                    Sentence.bad(
                            "Violated: ",
                            "%s is false at the end of walk %s, after %s%s."
                                            .formatted(
                                                    ModelWords.tuple(claimInstance, instance),
                                                    walkNumber,
                                                    Words.steps(trace),
                                                    Edge.beyond(
                                                            new StateClaims(instance)
                                                                    .leavingOut(trace.last())))
                                    + " A check finds a shortest trace.");
            case Verdict.Deadlock(var trace) ->
                    Sentence.bad(
                            "Deadlock: ",
                            "walk %s is stuck after %s, and the state is not declared Final."
                                            .formatted(walkNumber, Words.steps(trace))
                                    + new ModelBounds(instance).afterSearch());
            case Verdict.Failed(var error, var _) -> Sentence.bad("Error: ", error.what() + ".");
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
