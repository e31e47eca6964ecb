package dev.ironwright.invariants.report;

import static dev.ironwright.invariants.report.Words.count;

import dev.ironwright.explorer.Edge;
import dev.ironwright.explorer.Lasso;
import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.options.Program;
import dev.ironwright.protocols.Claim;

import java.util.Optional;

/// Describes the verdict of a check, for the terminal, the window, JUnit and CI reports.
///
/// @param continued whether the search started at the end of a given trace
public record VerdictSentence(Report report, boolean continued) {

    public VerdictSentence(Report report) {
        this(report, false);
    }

    /// Returns the headline followed by its qualifications.
    public Sentence all() {
        var headline = headline();
        return new Sentence(headline.mood(), headline.lead(), headline.text() + qualifications());
    }

    /// Returns the verdict in one sentence.
    public Sentence headline() {
        return switch (report.verdict()) {
            case Verdict.Holds() ->
                    Sentence.good(
                            "Holds: ",
                            "all " + describeStateCount() + " " + describeSatisfied() + ".");
            case Verdict.HoldsWithin holdsWithin ->
                    Sentence.careful(
                            "No violation ",
                            describeCoverage(holdsWithin)
                                    + "; "
                                    + describeStop(holdsWithin.limit())
                                    + ".");
            case Verdict.Violated violated ->
                    Sentence.bad(
                            "Violated: ",
                            describeViolation(violated)
                                    + Edge.beyond(report.remarks().edge().beyond())
                                    + ".");
            case Verdict.NotLive(var _, var claimInstance, var lasso) ->
                    Sentence.bad(
                            "Not live: ",
                            claimText(claimInstance)
                                    + " is violated by a behaviour that "
                                    + describeCycle(lasso)
                                    + ".");
            case Verdict.BrokenLink(var _, var claimInstance, var link, var reason, var _) ->
                    Sentence.bad(
                            "Broken chain: ",
                            "%s fails at link “%s”: %s."
                                    .formatted(claimText(claimInstance), link, reason));
            case Verdict.Deadlock(var trace) ->
                    Sentence.bad(
                            "Deadlock: ",
                            describePosition(trace)
                                    + " no action is enabled, and the state is not declared"
                                    + " Final.");
            case Verdict.Unreached(var goals) ->
                    new Sentence(
                            continued ? Severity.CAUTION : Severity.BAD,
                            "Not reached: ",
                            "%s %s true in none of the %s."
                                    .formatted(
                                            Words.list(goals),
                                            goals.size() == 1 ? "is" : "are",
                                            describeStateCount()));
            case Verdict.Failed(var error, var _) -> Sentence.bad("Error: ", error.what() + ".");
        };
    }

    /// Returns the bounds, assumptions and remedies, as sentences that each follow a space.
    public String qualifications() {
        return switch (report.verdict()) {
            case Verdict.Holds _, Verdict.Unreached _ ->
                    (continued ? " Other states and liveness claims were not checked." : "")
                            + pruningNote();
            case Verdict.HoldsWithin(var limit, var _, var goals) ->
                    " This is not a proof."
                            + remedy(limit)
                            + (goals.isEmpty()
                                    ? ""
                                    : " Goals not reached so far: " + Words.list(goals) + ".")
                            + pruningNote();
            case Verdict.NotLive _, Verdict.BrokenLink _ -> bounds().assumptions();
            case Verdict.Deadlock _ -> faultNote() + bounds().afterSearch();
            case Verdict.Violated _, Verdict.Failed _ -> "";
        };
    }

    /// Describes a result that `--keep-going` found after the first violation.
    public Sentence further() {
        return report.verdict() instanceof Verdict.HoldsWithin(var limit, var _, var _)
                ? Sentence.careful(
                        "Incomplete search: ",
                        describeStop(limit)
                                + ", so other claims may also be violated."
                                + remedy(limit))
                : all();
    }

    /// Confirms that a complete `--keep-going` search found no other violation.
    public Optional<Sentence> rest() {
        if (!report.plan().keepsGoing()
                || report.verdict().counterexample().isEmpty()
                || !report.exploredAll()) {
            return Optional.empty();
        }
        boolean hasUnreachedGoals =
                report.remarks().further().stream().anyMatch(Verdict.Unreached.class::isInstance);
        return Optional.of(
                new Sentence(
                        Severity.NEUTRAL,
                        "",
                        "No other violation in the "
                                + describeStateCount()
                                + "."
                                + (hasUnreachedGoals ? "" : pruningNote())));
    }

    /// Returns a clause that explains why a limit left a claim undecided.
    public static String cause(Verdict.Limit limit) {
        return switch (limit) {
            case DEPTH -> "the search reached its depth limit";
            case STATES -> "the search reached its state limit";
            case TIME -> "the search reached its time limit";
            case MEMORY -> "the search ran out of memory";
            case DISK -> "the disk was full";
            case CANCELLED -> "the search was cancelled";
            case CONSTRAINT -> "a bound truncates some behaviours";
            case UNSUPPORTED -> "symbolic search does not support liveness claims";
        };
    }

    private String describeViolation(Verdict.Violated verdict) {
        if (verdict.beside().isEmpty()) {
            return claimText(verdict.tuple()) + " is false " + describePosition(verdict.trace());
        }
        int last = TraceTree.number(verdict.trace().length() - 1);
        return "%s is not a refinement: the specification does not allow %s"
                .formatted(
                        verdict.property(),
                        verdict.beside().get().beginsWrong()
                                ? "this initial state"
                                : "step " + last);
    }

    private String claimText(Claim claimInstance) {
        return ModelWords.tuple(claimInstance, report.instance());
    }

    private static String describeCycle(Lasso lasso) {
        long steps = lasso.trace().length() - 1L - lasso.loop();
        return lasso.stutters()
                ? "stops " + describePosition(lasso.trace())
                : "repeats a loop of %s forever".formatted(count(steps, "step"));
    }

    private String describeStateCount() {
        var constraints =
                report.remarks().edge().leftOut().stream().map(Edge.LeftOut::constraint).toList();
        return count(report.census().states(), "state")
                + (continued ? " reachable from the given trace" : "")
                + " within the bounds"
                + ModelWords.constrained(constraints);
    }

    private String pruningNote() {
        var pruningText = report.remarks().edge().words();
        return (pruningText.isEmpty() ? "" : " " + pruningText) + bounds().afterSearch();
    }

    private ModelBounds bounds() {
        return new ModelBounds(report.instance());
    }

    private String faultNote() {
        var setup = report.instance().setup();
        var faults = setup.faults();
        boolean allowsFaults =
                setup.network().loses()
                        || faults.drops() + faults.duplicates() + faults.partitions() > 0
                        || faults.crashes().stream().anyMatch(crashes -> crashes.most() > 0);
        return allowsFaults ? " A possible fault does not count as progress." : "";
    }

    private String describeSatisfied() {
        var model = report.instance().model();
        int claims = ModelWords.invariants(model).size();
        int goals = ModelWords.goals(model).size();
        if (claims + goals == 0) {
            return "were explored"
                    + (report.plan().deadlock() ? " without a deadlock" : "")
                    + "; the model has no claims to check";
        }
        return (claims == 0 ? "were explored" : "satisfy " + count(claims, "claim"))
                + (goals == 0
                        ? ""
                        : ", and " + count(goals, "goal") + (goals == 1 ? " is met" : " are met"));
    }

    private String describeCoverage(Verdict.HoldsWithin holdsWithin) {
        if (holdsWithin.limit() == Verdict.Limit.CONSTRAINT
                || holdsWithin.limit() == Verdict.Limit.UNSUPPORTED) {
            return "in the " + describeStateCount();
        }
        if (holdsWithin.depth() > 0) {
            return "in all behaviours of up to " + count(holdsWithin.depth(), "state");
        }
        return report.plan().order() == Order.DEPTH_FIRST
                ? "in the states explored, but no depth was covered completely"
                : "so far, but some initial states were not checked";
    }

    private String describeStop(Verdict.Limit limit) {
        var plan = report.plan();
        return switch (limit) {
            case DEPTH -> "stopped at --max-depth " + plan.maxDepth();
            case STATES -> "stopped at --max-states " + plan.maxStates();
            case TIME -> "stopped after " + Words.duration(plan.maxTime()) + " (--max-time)";
            case MEMORY -> "stopped when the memory was full";
            case DISK -> "stopped when the disk was full";
            case CANCELLED -> "stopped on request";
            case CONSTRAINT -> "liveness is inconclusive, because " + cause(limit);
            case UNSUPPORTED ->
                    "%s not checked, because %s".formatted(livenessSubject(), cause(limit));
        };
    }

    private String livenessSubject() {
        var names = ModelWords.temporal(report.instance().model());
        return Words.list(names) + (names.size() == 1 ? " was" : " were");
    }

    private String remedy(Verdict.Limit limit) {
        var storage = report.plan().storage();
        var resumeHint =
                storage.checkpoints()
                        .map(it ->
                                ", then continue with %s resume %s."
                                        .formatted(Program.COMMAND, it.folder()))
                        .orElse(
                                report.census().symbolic().isPresent()
                                        ? "."
                                        : ". Use --checkpoint DIR to make a search resumable.");
        return switch (limit) {
            case MEMORY ->
                    (storage.memory().isPresent()
                                    ? " Increase --memory"
                                    : " Allow more memory, such as --memory 8g")
                            + resumeHint;
            case DISK -> " Free some disk space" + resumeHint;
            case CONSTRAINT ->
                    " If the bound is deliberate, declare it with .assume(…)"
                            + " or .assumeLastTick(…).";
            case UNSUPPORTED ->
                    " Use --search breadth-first, or select other claims with --property.";
            case DEPTH, STATES, TIME, CANCELLED -> "";
        };
    }

    private static String describePosition(Trace trace) {
        return trace.length() == 1 ? "in an initial state" : "after " + Words.steps(trace);
    }
}
