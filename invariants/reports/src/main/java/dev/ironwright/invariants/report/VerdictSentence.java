package dev.ironwright.invariants.report;

import static dev.ironwright.invariants.report.Words.count;
import static dev.ironwright.invariants.report.Words.list;

import dev.ironwright.explorer.Edge;
import dev.ironwright.explorer.Lasso;
import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.options.Program;

import java.util.List;

/// A verdict as a sentence.
public record VerdictSentence(Report report) {

    /// The sentence, which says no more than was found.
    public Sentence all() {
        return switch (report.verdict()) {
            case Verdict.Holds() ->
                    Sentence.good("Holds: ", "all " + states() + " " + satisfied() + "." + edge());
            case Verdict.HoldsWithin within when within.limit() == Verdict.Limit.CONSTRAINT ->
                    Sentence.careful(
                            "No violation ",
                            "in the " + states() + "; " + stopped(within.limit()) + "." + edge());
            case Verdict.HoldsWithin(var limit, var depth, var unreached) ->
                    Sentence.careful(
                            "No violation ",
                            within(depth)
                                    + "; "
                                    + stopped(limit)
                                    + goalsSoFar(unreached)
                                    + "."
                                    + edge());
            case Verdict.Violated violated -> violated(violated);
            case Verdict.NotLive(var _, var tuple, var lasso) ->
                    Sentence.bad(
                            "Not live: ",
                            ModelWords.tuple(tuple, report.instance())
                                    + " may never come true: "
                                    + evading(lasso)
                                    + bounds().assumptions());
            case Verdict.BrokenLink(var _, var tuple, var link, var why, var _) ->
                    Sentence.bad(
                            "Broken chain: ",
                            ModelWords.tuple(tuple, report.instance())
                                    + " in its link “"
                                    + link
                                    + "”: "
                                    + why
                                    + "."
                                    + bounds().assumptions());
            case Verdict.Deadlock(var trace) ->
                    Sentence.bad(
                            "Deadlock: ",
                            where(trace.length())
                                    + " no action is enabled, and no Final says that this is an"
                                    + " end."
                                    + deadlockNotes(report));
            case Verdict.Unreached(var goals) ->
                    Sentence.bad(
                            "Not reached: ",
                            list(goals)
                                    + (goals.size() == 1 ? " is" : " are")
                                    + " true in none of the "
                                    + states()
                                    + "."
                                    + edge());
            case Verdict.Failed(var mistake, var _) ->
                    Sentence.bad("Error: ", mistake.what() + ".");
        };
    }

    private Sentence violated(Verdict.Violated verdict) {
        var steps = verdict.trace().length() - 1;
        var beyond = Edge.beyond(report.remarks().edge().beyond()) + ".";
        var says =
                verdict.beside()
                        .map(beside ->
                                verdict.property()
                                        + " is no refinement: "
                                        + (beside.beginsWrong()
                                                ? "this initial state stands for none of the"
                                                        + " specification's."
                                                : "the specification cannot do step "
                                                        + steps
                                                        + beyond))
                        .orElseGet(() ->
                                ModelWords.tuple(verdict.tuple(), report.instance())
                                        + " is false "
                                        + where(verdict.trace().length())
                                        + beyond);
        return Sentence.bad("Violated: ", says);
    }

    /// The same for what was found after the first violation.
    public Sentence further() {
        return report.verdict() instanceof Verdict.HoldsWithin(var limit, var _, var _)
                ? Sentence.careful(
                        "Not all was explored: ",
                        stopped(limit) + ", so other claims may break, too.")
                : all();
    }

    /// What there is to say of the claims that did not break, when the search kept going.
    public String rest() {
        return report.verdict().counterexample().isPresent() && report.exploredAll()
                ? "Nothing else is wrong in any of the " + states() + "." + edgeOnce()
                : "";
    }

    private String evading(Lasso lasso) {
        if (lasso.stutters()) {
            return "the behaviour may stop " + where(lasso.trace().length()) + ".";
        }
        long steps = lasso.trace().length() - 1L - lasso.loop();
        return "the behaviour may go on for ever without it, round a loop of %s."
                .formatted(count(steps, "step"));
    }

    private String states() {
        var constraints =
                report.remarks().edge().leftOut().stream().map(Edge.LeftOut::constraint).toList();
        return count(report.census().distinct(), "state")
                + " within the bounds"
                + ModelWords.constrained(constraints);
    }

    /// A goal that was not reached has told of it.
    private String edgeOnce() {
        boolean told =
                report.remarks().further().stream().anyMatch(it -> it instanceof Verdict.Unreached);
        return told ? "" : edge();
    }

    private String edge() {
        var words = report.remarks().edge().words();
        return (words.isEmpty() ? "" : " " + words) + bounds().afterSearch();
    }

    private ModelBounds bounds() {
        return new ModelBounds(report.instance());
    }

    /// Explains why possible faults do not count, and names the bounds that may disable actions.
    static String deadlockNotes(Report report) {
        var setup = report.instance().setup();
        var faults = setup.faults();
        boolean faulty =
                setup.network().loses()
                        || faults.drops() + faults.duplicates() + faults.partitions() > 0
                        || faults.crashes().stream().anyMatch(crashes -> crashes.most() > 0);
        return (faulty ? " A possible fault does not count as progress." : "")
                + new ModelBounds(report.instance()).afterSearch();
    }

    private String satisfied() {
        var model = report.instance().model();
        var invariants = ModelWords.invariants(model).size();
        var goals = ModelWords.goals(model).size();
        if (invariants + goals == 0) {
            return "were explored" + noDeadlock() + "; the model claims nothing of them";
        }
        var satisfy = invariants == 0 ? "" : "satisfy " + count(invariants, "claim");
        var meet = goals == 0 ? "" : count(goals, "goal") + (goals == 1 ? " is met" : " are met");
        return satisfy.isEmpty()
                ? "were explored, and " + meet
                : satisfy + (meet.isEmpty() ? "" : ", and " + meet);
    }

    private String noDeadlock() {
        return report.plan().deadlock() ? " without a deadlock" : "";
    }

    private String within(int depth) {
        if (depth == 0 && report.plan().order() == Order.DEPTH_FIRST) {
            return "in the states explored, which are a part of those of any length";
        }
        return depth == 0
                ? "so far, but not even the initial states were all looked at"
                : "in all behaviours of up to " + count(depth, "state");
    }

    private String stopped(Verdict.Limit limit) {
        Plan plan = report.plan();
        return switch (limit) {
            case DEPTH -> "stopped at --max-depth " + plan.maxDepth();
            case STATES -> "stopped at --max-states " + plan.maxStates();
            case TIME -> "stopped after " + Words.duration(plan.maxTime()) + ", as --max-time says";
            case MEMORY -> "stopped when the memory was full" + (memory(plan) + resumable(plan));
            case DISK -> "stopped when the disk was full: make room" + resumable(plan);
            case CANCELLED -> "stopped on request";
            case CONSTRAINT ->
                    "liveness is inconclusive, because a bound truncates some behaviours. If the"
                        + " bound is deliberate, declare it with .assume(…) or .assumeLastTick(…)";
        };
    }

    private static String memory(Plan plan) {
        return plan.storage().memory().isPresent()
                ? ", as --memory says: give more"
                : ": give more, such as --memory 8g";
    }

    private static String resumable(Plan plan) {
        return plan.storage()
                .checkpoints()
                .map(saved -> ", and go on with " + Program.COMMAND + " resume " + saved.folder())
                .orElse("; with --checkpoint DIR the search could go on");
    }

    private static String goalsSoFar(List<String> unreached) {
        return unreached.isEmpty()
                ? ""
                : "; not reached so far, which says nothing against "
                        + (unreached.size() == 1 ? "it: " : "them: ")
                        + list(unreached);
    }

    private static String where(int length) {
        return length == 1 ? "in an initial state" : "after " + count(length - 1L, "step");
    }
}
