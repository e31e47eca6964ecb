package dev.ironwright.operations.simulate;

import static dev.ironwright.reports.TextFormat.formatCount;

import dev.ironwright.explorer.Edge;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.WalkReport;
import dev.ironwright.explorer.search.SuccessorGenerator;
import dev.ironwright.invariants.StateClaims;
import dev.ironwright.invariants.Undecided;
import dev.ironwright.invariants.liveness.StallReport;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.Sources;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.CheckWarnings;
import dev.ironwright.reports.ModelDescriptions;
import dev.ironwright.reports.SearchBounds;
import dev.ironwright.reports.Sentence;
import dev.ironwright.reports.TextFormat;
import dev.ironwright.reports.VerdictSentence;
import dev.ironwright.reports.document.CounterexampleWriter;
import dev.ironwright.reports.document.DocumentBuilder;
import dev.ironwright.reports.document.ReportDocument;
import dev.ironwright.reports.document.StallWriter;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/// Builds the report of a random simulation: the counterexample, if any, and the coverage.
public record SimulationDocument(Instance instance, Sources sources, SimulationResult result) {
    private static final int MAX_EXAMINED_STATES = 100;

    /// Creates the report of a simulation that did not look for stalls.
    public SimulationDocument(Instance instance, Sources sources, WalkReport walks) {
        this(instance, sources, new SimulationResult(walks, StallReport.NONE));
    }

    public WalkReport walkReport() {
        return result.walks();
    }

    public ReportDocument fullReport() {
        var out = new DocumentBuilder();
        var verdict = walkReport().verdict();
        var counterexamples = new CounterexampleWriter(instance, sources, out);
        result.stalls()
                .confirmed()
                .ifPresentOrElse(
                        counterexamples::addStall,
                        () ->
                                counterexamples.addCounterexample(
                                        verdict, "Counterexample", walkReport().shrunkFrom()));
        var stalls = new StallWriter(instance, out);
        stalls.addSuspectedTraces(result.stalls(), verdict);
        addStatistics(out);
        addWarnings(out);
        if (verdict instanceof Verdict.HoldsWithin) {
            stalls.addCoverage(result.stalls(), undecidedClaimNames());
        }
        stalls.addSuspicions(result.stalls());
        return out.build(List.of(verdictSentence()));
    }

    /// Returns the liveness claims without a counterexample, and the goals that were not reached.
    public List<String> undecidedClaimNames() {
        var decided = new ArrayList<>(walkReport().reach().goals());
        result.stalls().confirmed().ifPresent(it -> decided.add(it.claimName()));
        return Undecided.of(instance.model(), decided);
    }

    /// Returns the safety claims, and the liveness claims that a fair run tested.
    public List<String> checkedClaimNames() {
        return Values.concat(
                ModelDescriptions.safetyNames(instance.model()), result.stalls().searchedClaims());
    }

    private void addStatistics(DocumentBuilder out) {
        var walkLengths = walkReport().lengths();
        var coverage = walkReport().reach();

        int actionCount = coverage.actions().size();
        out.addItems(
                "",
                List.of(
                        formatCount(walkLengths.walks(), "walk"),
                        formatCount(walkLengths.steps(), "step"),
                        coverage.situations() > 0
                                ? "depth " + formatCount(walkLengths.longest())
                                : describeWalkLengths(walkLengths),
                        "seed " + walkReport().plan().seed(),
                        TextFormat.formatDuration(walkReport().elapsed())));
        var covered = describeCoverage(coverage);
        covered.add(
                coverage.actions().values().stream().filter(it -> it > 0).count()
                        + " of "
                        + formatCount(actionCount, "action"));
        out.addItems("Covered", covered);
    }

    public List<CheckWarnings.Warning> warnings() {
        return CheckWarnings.of(instance, walkReport(), result.modelUse());
    }

    private void addWarnings(DocumentBuilder out) {
        var missedActions = new ArrayList<String>();
        var unreachedGoals = new ArrayList<String>();
        for (var warning : warnings()) {
            switch (warning.kind()) {
                case NEVER_TAKEN -> missedActions.add(warning.subjectName());
                case NOT_REACHED -> unreachedGoals.add(warning.subjectName());
                default -> out.addWarning(warning.text());
            }
        }
        if (!missedActions.isEmpty()) {
            out.addWarning(
                    "these actions were never taken: " + TextFormat.joinWithAnd(missedActions));
        }
        if (!unreachedGoals.isEmpty()) {
            out.addWarning(
                    "these goals were never reached: " + TextFormat.joinWithAnd(unreachedGoals));
        }
        var undecidedClaims =
                Values.filter(
                        undecidedClaimNames(),
                        ModelDescriptions.livenessNames(instance.model())::contains);
        if (!undecidedClaims.isEmpty()) {
            out.addWarning(
                    "the simulation did not decide " + TextFormat.joinWithAnd(undecidedClaims));
        }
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
                        "%s to %s states, %.1f on average",
                        walkLengths.shortest(),
                        walkLengths.longest(),
                        walkLengths.mean());
    }

    public Sentence verdictSentence() {
        var walkNumber = formatCount(walkReport().lengths().walks());
        return switch (walkReport().verdict()) {
            case Verdict.Holds _,
                    Verdict.HoldsWithin _,
                    Verdict.Unreached _,
                    Verdict.BrokenLink _ ->
                    noViolationSentence();
            case Verdict.NotLive it -> VerdictSentence.describeLasso(instance, it);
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
                walkReport().reach().situations() > 0
                        ? "in %s with %s.".formatted(walks, formatCount(lengths.steps(), "step"))
                        : "in %s of up to %s."
                                .formatted(walks, formatCount(lengths.longest(), "state"));
        return walkReport().verdict() instanceof Verdict.HoldsWithin stop
                ? work + describeLimit(stop.limit())
                : work;
    }

    private String describeLimit(Verdict.Limit limit) {
        boolean isTruncated =
                walkReport().reach().situations() > 0
                        && walkReport().lengths().longest() == walkReport().plan().maxDepth();
        return switch (limit) {
            case MEMORY ->
                    " The last walk ran out of memory: raise --memory, or lower --max-depth.";
            case CANCELLED -> " The simulation was interrupted.";
            default -> isTruncated ? " Some reached the depth limit; --max-depth raises it." : "";
        };
    }

    private String livenessNote() {
        if (!result.stalls().suspected().isEmpty()) {
            return " A stall is suspected, but liveness is not decided.";
        }
        return result.stalls().searchedClaims().isEmpty()
                ? ""
                : " No stall was found, but liveness is not decided.";
    }

    private Sentence noViolationSentence() {

        var walkLengths = walkReport().lengths();
        var pruning = walkLengths.steps() == 0 ? constraintsOnFirstSteps() : Set.<String>of();
        if (!pruning.isEmpty()) {
            return Sentence.caution(
                    "No step was taken: ",
                    "every first step is pruned by the constraint %s, so nothing beyond it was tested. Raise the bound that the constraint reads with --set, or relax the constraint."
                            .formatted(String.join(" or ", pruning)));
        }
        return Sentence.caution(
                checkedClaimNames().isEmpty() ? "No claim was checked " : "No violation ",
                describeWork(walkLengths)
                        + livenessNote()
                        + " This is not a proof: run a check to explore every state."
                        + new SearchBounds(instance).describeAllBounds());
    }

    /// Returns the constraints that prune some initial states or their successors.
    private Set<String> constraintsOnFirstSteps() {
        var claims = new StateClaims(instance);
        var steps = new SuccessorGenerator(instance);
        var names = new TreeSet<String>();
        for (var state : steps.initialCandidates(_ -> true).limit(MAX_EXAMINED_STATES).toList()) {
            names.addAll(claims.leavingOut(state));
            if (claims.admits(state)) {
                steps.successors(state).forEach(it -> names.addAll(claims.leavingOut(it.after())));
            }
        }
        return names;
    }
}
