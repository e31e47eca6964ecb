package dev.ironwright.invariants.report.text;

import static dev.ironwright.invariants.report.Words.count;
import static dev.ironwright.invariants.report.Words.list;
import static dev.ironwright.invariants.report.text.LineWrapper.fold;
import static dev.ironwright.invariants.report.text.LineWrapper.padded;

import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.mutation.MutantOutcome;
import dev.ironwright.invariants.mutation.MutationReport;
import dev.ironwright.invariants.mutation.Trial;
import dev.ironwright.invariants.report.ModelWords;
import dev.ironwright.invariants.report.Words;
import dev.ironwright.protocols.mutator.Mutant;

import java.util.ArrayList;
import java.util.List;

/// What became of a model's mutants, for a person: the survivors last, with what was changed.
public final class MutationText {

    private final MutationReport report;
    private final AnsiStyle style;

    public MutationText(MutationReport report, AnsiStyle style) {
        this.report = report;
        this.style = style;
    }

    /// A mutant in a line, as it is tried.
    public static List<String> line(Trial trial, AnsiStyle style) {
        var mutant = trial.mutant();
        var head = "  %s %s ".formatted(padded("#" + mutant.id(), 4), padded(place(mutant), 24));
        var parts = List.of(mutant.where() + " " + mutant.what() + ":", fate(trial.fate(), style));
        return fold(head, " ", parts);
    }

    /// How far the trials are.
    public static String progress(int tried, int mutants, Mutant next) {
        return "%s of %s tried · now #%d %s"
                .formatted(count(tried), count(mutants, "mutant"), next.id(), next.where());
    }

    private static String fate(MutantOutcome outcome, AnsiStyle style) {
        return switch (outcome) {
            case MutantOutcome.ByClaim(var claim, int steps) ->
                    "killed by " + style.good(claim) + " after " + count(steps, "step");
            case MutantOutcome.ByGoal(var goals) ->
                    "killed by " + style.good(list(goals)) + ", not reached";
            case MutantOutcome.ByDeadlock(int steps) ->
                    "killed by a "
                            + style.good(MutantOutcome.DEADLOCK)
                            + " after "
                            + count(steps, "step");
            case MutantOutcome.ByMistake(var mistake) ->
                    "killed by an " + style.good(MutantOutcome.MISTAKE) + ", " + mistake.what();
            case MutantOutcome.Survived(long distinct) ->
                    style.bad("survived") + " in " + count(distinct, "state");
            case MutantOutcome.Same _ -> style.faint("same behaviour");
            case MutantOutcome.Stopped(var _, long distinct) ->
                    style.careful("stopped") + " after " + count(distinct, "state");
            case MutantOutcome.Uncompilable _ -> style.faint("does not compile");
        };
    }

    /// The file without its folder.
    private static String place(Mutant mutant) {
        var place = mutant.place().toString();
        return place.substring(place.lastIndexOf('/') + 1);
    }

    /// Everything but the score.
    public List<String> lines() {
        var lines = new ArrayList<String>();
        lines.addAll(partly());
        lines.addAll(listed("Not killed, since a limit came first:", report.stopped()));
        lines.addAll(listed("Survived:", report.survived()));
        lines.addAll(kills());
        return lines;
    }

    private List<String> partly() {
        return report.original().verdict() instanceof Verdict.Holds
                ? List.of()
                : fold(
                        "The model itself was not explored to its end, so that a mutant that does"
                                + " the same may stand among the survivors.",
                        "  ");
    }

    private List<String> listed(String title, List<Trial> trials) {
        var lines = new ArrayList<String>();
        if (!trials.isEmpty()) {
            lines.add(title);
            trials.forEach(trial -> lines.addAll(changed(trial)));
            lines.add("");
        }
        return lines;
    }

    /// A mutant with the lines that it changes.
    private List<String> changed(Trial trial) {
        var mutant = trial.mutant();
        var lines = new ArrayList<String>();
        var head = "  #%d %s ".formatted(mutant.id(), style.strong(mutant.place().toString()));
        lines.add(head + mutant.where() + " " + mutant.what() + note(trial.fate()));
        mutant.diff().forEach(line -> lines.add("      " + coloured(line)));
        return lines;
    }

    /// A survivor with the same states differs in steps that change nothing, or lead elsewhere.
    private String note(MutantOutcome outcome) {
        long states = report.original().census().distinct();
        return switch (outcome) {
            case MutantOutcome.Survived(long distinct) when distinct == states ->
                    ", with as many states";
            case MutantOutcome.Survived(long distinct) when distinct < states ->
                    ", with %s fewer".formatted(count(states - distinct, "state"));
            case MutantOutcome.Survived(long distinct) ->
                    ", with %s more".formatted(count(distinct - states, "state"));
            case MutantOutcome.Stopped(var _, long distinct) ->
                    ", after %s".formatted(count(distinct, "state"));
            case MutantOutcome.ByClaim _,
                    MutantOutcome.ByGoal _,
                    MutantOutcome.ByDeadlock _,
                    MutantOutcome.ByMistake _ ->
                    "";
            case MutantOutcome.Same _, MutantOutcome.Uncompilable _ -> "";
        };
    }

    private String coloured(String line) {
        return line.startsWith("-") ? style.gone(line) : style.fresh(line);
    }

    private List<String> kills() {
        var lines = new ArrayList<String>();
        lines.add("Killed by:");
        report.kills()
                .forEach((killer, mutants) -> {
                    var ids = mutants.stream().map(mutant -> "#" + mutant.id()).toList();
                    var head = "  %s %3d  ".formatted(padded(killer, 28), mutants.size());
                    lines.addAll(fold(head, ", ", ids));
                });
        var idle =
                ModelWords.properties(report.original().instance().model()).stream()
                        .filter(claim -> !report.kills().containsKey(claim))
                        .toList();
        if (!idle.isEmpty()) {
            lines.addAll(fold("  " + style.faint("first in none: "), ", ", idle));
        }
        lines.add("");
        return lines;
    }

    /// How much of what could be noticed was noticed.
    public String score() {
        var score = new StringBuilder(style.strong("Score: "));
        score.append(
                        "%d of %s"
                                .formatted(
                                        report.killed().size(), count(report.counted(), "mutant")))
                .append(report.counted() == 1 ? " was killed" : " were killed")
                .append(", %d %%".formatted(Math.round(Math.floor(100 * report.score()))))
                .append("; %d survived".formatted(report.survived().size()));
        if (!report.stopped().isEmpty()) {
            score.append(", %d met a limit (%s)".formatted(report.stopped().size(), limits()));
        }
        score.append(". Not counted: %d with the same behaviour".formatted(report.same().size()));
        score.append(", %d that do not compile".formatted(report.uncompilable().size()));
        if (report.interrupted()) {
            int untried = report.mutants() - report.trials().size();
            score.append(", %d not tried since it was interrupted".formatted(untried));
        }
        return score.append('.').toString();
    }

    private String limits() {
        return list(
                report.stopped().stream()
                        .map(trial -> limit(((MutantOutcome.Stopped) trial.fate()).limit()))
                        .distinct()
                        .toList());
    }

    private String limit(Verdict.Limit limit) {
        return switch (limit) {
            case TIME -> "--budget " + Words.duration(report.plan().maxTime());
            case STATES -> "--max-states " + count(report.plan().maxStates());
            case DEPTH -> "--max-depth " + count(report.plan().maxDepth());
            case MEMORY -> "the memory was full";
            case DISK -> "the disk was full";
            case CANCELLED -> "stopped on request";
            case CONSTRAINT -> "a bound truncates some behaviours";
        };
    }
}
