package dev.ironwright.invariants.internal.simulate;

import static dev.ironwright.invariants.report.TextFormat.formatCount;

import dev.ironwright.explorer.Edge;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.WalkReport;
import dev.ironwright.invariants.StateClaims;
import dev.ironwright.invariants.Undecided;
import dev.ironwright.invariants.report.ModelDescriptions;
import dev.ironwright.invariants.report.SearchBounds;
import dev.ironwright.invariants.report.Sentence;
import dev.ironwright.invariants.report.TextFormat;
import dev.ironwright.invariants.report.VerdictSentence;
import dev.ironwright.invariants.report.document.CounterexampleWriter;
import dev.ironwright.invariants.report.document.DocumentBuilder;
import dev.ironwright.invariants.report.document.ReportDocument;
import dev.ironwright.protocols.loader.Sources;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Builds the report of a random simulation: the counterexample, if any, and the coverage.
public record SimulationDocument(Instance instance, Sources sources, WalkReport walkReport) {

    public ReportDocument fullReport() {
        var out = new DocumentBuilder();
        new CounterexampleWriter(instance, sources, out)
                .addCounterexample(walkReport.verdict(), "Counterexample", walkReport.shrunkFrom());
        var walkLengths = walkReport.lengths();
        var coverage = walkReport.reach();
        var neverTakenActions =
                coverage.actions().entrySet().stream()
                        .filter(it -> it.getValue() == 0)
                        .map(Map.Entry::getKey)
                        .toList();
        int actionCount = coverage.actions().size();
        out.addItems(
                "",
                List.of(
                        formatCount(walkLengths.walks(), "walk"),
                        formatCount(walkLengths.steps(), "step"),
                        coverage.situations() > 0
                                ? "depth " + formatCount(walkLengths.longest())
                                : describeWalkLengths(walkLengths),
                        "seed " + walkReport.plan().seed(),
                        TextFormat.formatDuration(walkReport.elapsed())));
        var covered = describeCoverage(coverage);
        covered.add(
                (actionCount - neverTakenActions.size())
                        + " of "
                        + formatCount(actionCount, "action"));
        out.addItems("Covered", covered);
        var missedActions = new ArrayList<>(neverTakenActions);
        missedActions.removeAll(instance.model().falseActionConditions(instance.bounds()).keySet());
        if (!missedActions.isEmpty()) {
            out.addWarning(
                    "these actions were never taken: " + TextFormat.joinWithAnd(missedActions));
        }
        var undecidedClaims = new ArrayList<>(Undecided.of(instance.model(), coverage.goals()));
        var unreachedGoals = new ArrayList<>(undecidedClaims);
        unreachedGoals.removeAll(ModelDescriptions.livenessNames(instance.model()));
        undecidedClaims.removeAll(unreachedGoals);
        if (!unreachedGoals.isEmpty() && walkReport.verdict() instanceof Verdict.HoldsWithin) {
            out.addWarning(
                    "these goals were never reached: " + TextFormat.joinWithAnd(unreachedGoals));
        }
        if (!undecidedClaims.isEmpty()) {
            out.addWarning(
                    "the simulation did not decide " + TextFormat.joinWithAnd(undecidedClaims));
        }
        return out.build(List.of(verdictSentence()));
    }

    private static List<String> describeCoverage(WalkReport.Reach coverage) {
        var items = new ArrayList<String>();
        if (coverage.hostStates() > 0) {
            items.add(formatCount(coverage.hostStates(), "host state"));
        }
        if (coverage.situations() > 0) {
            items.add(formatCount(coverage.situations(), "situation"));
        } else if (coverage.hostStates() > 0) {
            items.add(formatCount(coverage.localSteps(), "host step"));
        }
        return items;
    }

    private static String describeWalkLengths(WalkReport.Lengths walkLengths) {
        return walkLengths.shortest() == walkLengths.longest()
                ? formatCount(walkLengths.longest(), "state")
                        + (walkLengths.walks() > 1 ? " each" : "")
                : String.format(
                        Locale.ROOT,
                        "%d to %d states, %.1f on average",
                        walkLengths.shortest(),
                        walkLengths.longest(),
                        walkLengths.mean());
    }

    private Sentence verdictSentence() {
        var walkNumber = formatCount(walkReport.lengths().walks());
        return switch (walkReport.verdict()) {
            case Verdict.Holds _,
                    Verdict.HoldsWithin _,
                    Verdict.Unreached _,
                    Verdict.NotLive _,
                    Verdict.BrokenLink _ ->
                    noViolationSentence();
            case Verdict.Violated(var _, var claimInstance, var trace, var _) ->
                    Sentence.bad(
                            "Violated: ",
                            "%s is false at the end of walk %s, after %s%s."
                                            .formatted(
                                                    ModelDescriptions.formatClaimInstance(
                                                            claimInstance, instance),
                                                    walkNumber,
                                                    TextFormat.formatStepCount(trace),
                                                    Edge.beyond(
                                                            new StateClaims(instance)
                                                                    .leavingOut(trace.last())))
                                    + " This trace may not be the shortest.");
            case Verdict.Deadlock(var trace) ->
                    Sentence.bad(
                            "Deadlock: ",
                            "walk %s is stuck after %s, and the state is not declared Final."
                                            .formatted(
                                                    walkNumber, TextFormat.formatStepCount(trace))
                                    + new SearchBounds(instance).describeWithoutConstraints()
                                    + VerdictSentence.MAY_STOP_ADVICE);
            case Verdict.Failed(var error, var _) -> Sentence.bad("Error: ", error.what() + ".");
        };
    }

    private String describeWork(WalkReport.Lengths lengths) {
        var walks = formatCount(lengths.walks(), "random walk");
        var work =
                walkReport.reach().situations() > 0
                        ? "in %s with %s.".formatted(walks, formatCount(lengths.steps(), "step"))
                        : "in %s of up to %s."
                                .formatted(walks, formatCount(lengths.longest(), "state"));
        return walkReport.verdict() instanceof Verdict.HoldsWithin stop
                ? work + describeLimit(stop.limit())
                : work;
    }

    private String describeLimit(Verdict.Limit limit) {
        boolean isTruncated =
                walkReport.reach().situations() > 0
                        && walkReport.lengths().longest() == walkReport.plan().maxDepth();
        return switch (limit) {
            case MEMORY ->
                    " The last walk ran out of memory: raise --memory, or lower --max-depth.";
            case CANCELLED -> " The simulation was interrupted.";
            default -> isTruncated ? " Some reached the depth limit; --max-depth raises it." : "";
        };
    }

    private Sentence noViolationSentence() {
        var model = instance.model();
        var walkLengths = walkReport.lengths();
        boolean hasNoSafetyClaims =
                ModelDescriptions.livenessNames(model)
                        .containsAll(ModelDescriptions.safetyAndLivenessNames(model));
        return Sentence.caution(
                hasNoSafetyClaims ? "No claim was checked " : "No violation ",
                describeWork(walkLengths)
                        + " This is not a proof: run a check to explore every state."
                        + new SearchBounds(instance).describeAllBounds());
    }
}
