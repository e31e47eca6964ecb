package dev.ironwright.invariants.report;

import dev.ironwright.explorer.Census;
import dev.ironwright.explorer.Forecast;
import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.liveness.LivenessReport;
import dev.ironwright.protocols.Claim;
import dev.ironwright.protocols.model.Mistake;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/// The result of a run as the window shows it: a headline with details.
///
/// @param mood how it is to be taken
/// @param headline one sentence
/// @param detail what follows from it, and what to beware of; may be empty
/// @param evidence the claim with the tuple that broke it, where a mistake is, or what does not happen
///     on the way to a goal; may be empty
public record RunSummary(Mood mood, String headline, String detail, String evidence) {

    private static final int LONG = 110;

    /// How many reasons are named why a goal is not reached.
    private static final int NAMED = 3;

    /// The verdict of a run in words.
    ///
    /// @param name what the model is called
    /// @param after the execution from which the run went on; empty from the initial states
    public static RunSummary of(String name, Optional<Trace> after, Report report) {
        var summary =
                after.map(execution -> onward(name, execution, report))
                        .orElseGet(() -> of(name, report));
        var detail = new StringBuilder(summary.detail);
        Warnings.pitfalls(report).forEach(it -> detail.append(" Warning: " + it.text() + "."));
        return new RunSummary(
                summary.mood, summary.headline, detail.toString().strip(), summary.evidence);
    }

    /// The same, with why a goal is not reached, and which claims were not come to.
    public RunSummary with(LivenessReport found) {
        var model = found.report().instance().model();
        var open =
                found.undecided().stream()
                        .filter(claim -> ClaimKind.of(model, claim).ofBehaviours())
                        .toList();
        var obstacles =
                found.obstacles().stream()
                        .flatMap(it -> WhyNot.lines(it.disabled()).stream())
                        .distinct()
                        .limit(NAMED)
                        .map(RunSummary::cut)
                        .toList();
        return new RunSummary(
                mood,
                headline,
                (detail
                                + sentence(" Not decided: %s.", open)
                                + (obstacles.isEmpty()
                                        ? ""
                                        : " Where it comes farthest, this does not happen:"))
                        .strip(),
                obstacles.isEmpty() ? evidence : String.join("\n", obstacles));
    }

    /// A search that began later says nothing of what else there is.
    private static RunSummary onward(String name, Trace execution, Report report) {
        var place = place(execution);
        return switch (report.verdict()) {
            case Verdict.Holds _ ->
                    new RunSummary(
                            Mood.GOOD,
                            "Nothing that follows %s breaks a claim of %s".formatted(place, name),
                            "Every state that can follow was explored: %s. Other beginnings were not, nor what must happen.%s%s"
                                    .formatted(census(report.census()), met(report), edge(report)),
                            "");
            case Verdict.Unreached(var goals) ->
                    new RunSummary(
                            Mood.CAUTION,
                            "Nothing that follows %s reaches %s"
                                    .formatted(place, String.join(", ", goals)),
                            "Every state that can follow was explored, and no claim is broken: %s.%s%s"
                                    .formatted(census(report.census()), met(report), edge(report)),
                            "");
            case Verdict.HoldsWithin _,
                    Verdict.Violated _,
                    Verdict.NotLive _,
                    Verdict.BrokenLink _,
                    Verdict.Deadlock _,
                    Verdict.Failed _ ->
                    of(name, report);
        };
    }

    private static String place(Trace execution) {
        return switch (execution.transitions().size()) {
            case 0 -> "this initial state";
            case 1 -> "this step";
            default -> "these " + steps(execution);
        };
    }

    private static RunSummary of(String name, Report report) {
        return switch (report.verdict()) {
            case Verdict.Holds _ ->
                    new RunSummary(
                            Mood.GOOD, name + " holds", holds(report) + warnings(report), "");
            case Verdict.HoldsWithin within -> within(name, report, within);
            case Verdict.Violated(var property, var tuple, var trace, var _) ->
                    new RunSummary(
                            Mood.BAD,
                            "%s violates %s after %s".formatted(name, property, steps(trace)),
                            beyond(report),
                            tuple(report, tuple));
            case Verdict.NotLive(var property, var tuple, var lasso) ->
                    new RunSummary(
                            Mood.BAD,
                            name + " may never do what " + property + " says",
                            (lasso.stutters()
                                            ? "It may stop after " + steps(lasso.trace()) + "."
                                            : "It may go round in a loop for ever.")
                                    + new ModelBounds(report.instance()).assumptions(),
                            tuple(report, tuple));
            case Verdict.BrokenLink(var property, var tuple, var link, var why, var _) ->
                    new RunSummary(
                            Mood.BAD,
                            "%s: the chain %s is broken".formatted(name, property),
                            "Link “" + link + "”: " + why + ".",
                            tuple(report, tuple));
            case Verdict.Deadlock(var trace) ->
                    new RunSummary(
                            Mood.BAD,
                            name + " deadlocks after " + steps(trace),
                            "No action is enabled there, and the protocol does not call it final."
                                    + " “Why not?” gives each action's reason."
                                    + VerdictSentence.deadlockNotes(report),
                            "");
            case Verdict.Unreached(var goals) ->
                    new RunSummary(
                            Mood.BAD,
                            "%s never reaches %s".formatted(name, String.join(", ", goals)),
                            "Every state within these bounds was explored"
                                    + " and the goal is met in none: "
                                    + census(report.census())
                                    + "."
                                    + edge(report)
                                    + warnings(report),
                            "");
            case Verdict.Failed(var mistake, _) -> mistake(name, mistake);
        };
    }

    private static String holds(Report report) {
        return "Every reachable state within these bounds was explored and no claim is broken: %s. Chance that a state was missed: %s.%s%s"
                .formatted(
                        census(report.census()),
                        chance(report.census()),
                        met(report),
                        edge(report));
    }

    /// Within what a verdict is true, where the model's own constraints and clocks ended the search.
    private static String edge(Report report) {
        var words = report.remarks().edge().words();
        return (words.isEmpty() ? "" : " " + words)
                + new ModelBounds(report.instance()).afterSearch();
    }

    private static String beyond(Report report) {
        var constraints = report.remarks().edge().beyond();
        return constraints.isEmpty()
                ? ""
                : "That is beyond the constraint %s: the search asks claims there, and goes no further."
                        .formatted(String.join(", ", constraints));
    }

    private static String met(Report report) {
        return sentence(" Goals reached: %s.", report.goals().keySet().stream().sorted().toList());
    }

    /// The tuple that broke the claim; one line for each part when that is easier to read.
    private static String tuple(Report report, Claim tuple) {
        var arguments = Calls.of(report.instance()).arguments(tuple);
        var line = String.join("   ", arguments);
        return line.length() <= LONG
                ? line
                : arguments.stream().map(RunSummary::cut).collect(Collectors.joining("\n"));
    }

    private static String cut(String text) {
        return text.length() <= 2 * LONG ? text : text.substring(0, 2 * LONG) + "…";
    }

    private static RunSummary within(String name, Report report, Verdict.HoldsWithin verdict) {
        var headline =
                verdict.depth() == 0
                        ? report.plan().order() == Order.DEPTH_FIRST
                                ? name + ": no violation in the states explored"
                                : name + " was stopped before the first level was explored"
                        : "%s: no violation in all behaviours of up to %,d states"
                                .formatted(name, verdict.depth());
        var unreached =
                verdict.unreached().isEmpty()
                        ? ""
                        : " Not reached so far: " + String.join(", ", verdict.unreached()) + ".";
        var cut =
                switch (verdict.limit()) {
                    case DEPTH -> "The limit on depth cut the search";
                    case STATES -> "The limit on states cut the search";
                    case TIME -> "The limit on time cut the search";
                    case MEMORY -> "The memory ran out";
                    case DISK -> "The disk is full";
                    case CANCELLED -> "You stopped the search";
                    case CONSTRAINT -> "A bound truncates some behaviours";
                };
        var endless =
                report.remarks()
                        .forecast()
                        .flatMap(Forecast::whyEndless)
                        .map(why -> " A larger limit does not help: " + why + ".")
                        .orElse("");
        return new RunSummary(
                Mood.CAUTION,
                verdict.limit() == Verdict.Limit.CONSTRAINT
                        ? name + ": no violation found, but liveness is inconclusive"
                        : headline,
                "%s (%s), so this is not a proof.%s%s%s"
                        .formatted(
                                cut,
                                census(report.census()),
                                endless,
                                unreached,
                                edge(report) + warnings(report)),
                "");
    }

    private static RunSummary mistake(String name, Mistake mistake) {
        var site = mistake.site();
        var where = new ArrayList<String>();
        site.action().ifPresent(action -> where.add("in " + action));
        site.state().ifPresent(where::add);
        if (where.isEmpty()) {
            where.add(site.type() + (site.member().isEmpty() ? "" : "." + site.member()));
        }
        return new RunSummary(
                Mood.BAD,
                name + " has a mistake: " + mistake.what(),
                mistake.usualCause(),
                String.join(", ", where));
    }

    /// What the coverage says against taking the verdict at face value; empty when nothing.
    private static String warnings(Report report) {
        return sentence(" Never enabled: %s.", warned(report, Warnings.Kind.NEVER_ENABLED))
                + sentence(
                        " Never asked, so it says nothing: %s.",
                        warned(report, Warnings.Kind.NEVER_ASKED))
                + sentence(
                        " A premise of it was never true: %s.",
                        warned(report, Warnings.Kind.PREMISE_NEVER_TRUE));
    }

    private static List<String> warned(Report report, Warnings.Kind kind) {
        return Warnings.of(report).stream()
                .filter(warning -> warning.kind() == kind)
                .map(Warnings.Warning::of)
                .distinct()
                .toList();
    }

    private static String sentence(String pattern, List<String> names) {
        return names.isEmpty() ? "" : pattern.formatted(String.join(", ", names));
    }

    /// The figures of a search in one line.
    public static String census(Census census) {
        return "%s distinct states, %s generated, depth %s, %s"
                .formatted(
                        Words.count(census.distinct()),
                        Words.count(census.generated()),
                        Words.count(census.depth()),
                        Words.duration(census.elapsed()));
    }

    private static String chance(Census census) {
        var chance = census.collisionProbability();
        return chance == 0 ? "none" : String.format(Locale.ROOT, "%.0e", chance);
    }

    /// How many steps a trace has, such as `3 steps`.
    public static String steps(Trace trace) {
        int steps = trace.transitions().size();
        return switch (steps) {
            case 0 -> "no step";
            case 1 -> "1 step";
            default -> steps + " steps";
        };
    }
}
