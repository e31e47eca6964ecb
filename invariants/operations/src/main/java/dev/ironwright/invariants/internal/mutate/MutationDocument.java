package dev.ironwright.invariants.internal.mutate;

import static dev.ironwright.invariants.report.Words.count;

import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.mutation.MutantOutcome;
import dev.ironwright.invariants.mutation.MutationReport;
import dev.ironwright.invariants.mutation.Trial;
import dev.ironwright.invariants.report.ModelWords;
import dev.ironwright.invariants.report.Sentence;
import dev.ironwright.invariants.report.Severity;
import dev.ironwright.invariants.report.VerdictSentence;
import dev.ironwright.invariants.report.Words;
import dev.ironwright.invariants.report.document.Document;
import dev.ironwright.invariants.report.document.DocumentBlock;
import dev.ironwright.invariants.report.document.DocumentBuilder;
import dev.ironwright.protocols.loader.Sources;

import java.util.List;

/// Builds the report of mutation testing: the surviving mutants, the kills per claim and
/// the score.
public record MutationDocument(MutationReport result, Sources sources) {

    public Document full() {
        return document(true);
    }

    /// Returns the report without the survivors' diffs, for a front end that lists all mutants.
    public Document summary() {
        return document(false);
    }

    private Document document(boolean withDiffs) {
        var out = new DocumentBuilder();
        var original = result.original();
        if (!result.originalPasses()) {
            if (original.verdict() instanceof Verdict.Failed(var error, var _)) {
                out.add(new DocumentBlock.ModelError(error, sources));
            }
            var remedy = "Mutation testing requires a passing model. Run a check for details.";
            return out.build(
                    List.of(
                            new VerdictSentence(original).all(),
                            new Sentence(Severity.NEUTRAL, "", remedy)));
        }
        if (!(original.verdict() instanceof Verdict.Holds)) {
            out.warn(
                    "the original model was not fully explored,"
                            + " so some survivors may be equivalent to it");
        }
        if (withDiffs) {
            addDiffs("Undecided, because the check reached a limit", result.stopped(), out);
            addDiffs("Survived", result.survived(), out);
        }
        out.heading("Killed by");
        var mutantsByKiller = result.kills();
        mutantsByKiller.forEach((killer, mutants) ->
                out.items(
                        "%s (%d)".formatted(killer, mutants.size()),
                        mutants.stream().map(it -> "#" + it.id()).toList()));
        out.items(
                "Never the first to kill a mutant",
                ModelWords.properties(original.instance().model()).stream()
                        .filter(claim -> !mutantsByKiller.containsKey(claim))
                        .toList());
        out.gap();
        return out.build(List.of(score()));
    }

    /// Describes one mutant and its result.
    public static DocumentBlock trial(Trial trial) {
        var mutant = trial.mutant();
        var location = mutant.place().toString();
        var severity =
                switch (trial.fate()) {
                    case MutantOutcome.Survived _ -> Severity.BAD;
                    case MutantOutcome.Stopped _ -> Severity.CAUTION;
                    default -> trial.fate().killers().isEmpty() ? Severity.NEUTRAL : Severity.GOOD;
                };
        return new DocumentBlock.Text(
                severity,
                severity == Severity.NEUTRAL ? 2 : 1,
                "#%d  %s  %s %s: %s"
                        .formatted(
                                mutant.id(),
                                location.substring(location.lastIndexOf('/') + 1),
                                mutant.where(),
                                mutant.what(),
                                outcome(trial.fate())));
    }

    /// Describes a result, such as `killed by Agreement after 5 steps`.
    public static String outcome(MutantOutcome outcome) {
        return switch (outcome) {
            case MutantOutcome.ByClaim(var claim, int steps) ->
                    "killed by " + claim + " after " + count(steps, "step");
            case MutantOutcome.ByGoal(var goals) ->
                    "killed by " + Words.list(goals) + ", not reached";
            case MutantOutcome.ByDeadlock(int steps) ->
                    "killed by a deadlock after " + count(steps, "step");
            case MutantOutcome.ByMistake(var error) -> "killed by an error, " + error.what();
            case MutantOutcome.Survived(long states) -> "survived in " + count(states, "state");
            case MutantOutcome.Same _ -> "same behaviour";
            case MutantOutcome.Stopped(var _, long states) ->
                    "stopped after " + count(states, "state");
            case MutantOutcome.Uncompilable _ -> "does not compile";
        };
    }

    private void addDiffs(String title, List<Trial> trials, DocumentBuilder out) {
        if (!trials.isEmpty()) {
            out.heading(title);
        }
        for (var trial : trials) {
            var mutant = trial.mutant();
            out.text(
                    "#%d  %s  %s %s: %s (original: %s)"
                            .formatted(
                                    mutant.id(),
                                    mutant.place(),
                                    mutant.where(),
                                    mutant.what(),
                                    outcome(trial.fate()),
                                    count(result.original().census().distinct())));
            mutant.diff()
                    .forEach(line ->
                            out.add(
                                    new DocumentBlock.Code(
                                            line.startsWith("-") ? Severity.BAD : Severity.GOOD,
                                            3,
                                            line)));
        }
    }

    private Sentence score() {
        var text =
                "%d of %s killed (%d%%); %d survived"
                        .formatted(
                                result.killed().size(),
                                count(result.counted(), "mutant"),
                                (int) (100 * result.score()),
                                result.survived().size());
        if (!result.stopped().isEmpty()) {
            var limits =
                    result.stopped().stream()
                            .map(it -> describeLimit(((MutantOutcome.Stopped) it.fate()).limit()))
                            .distinct()
                            .toList();
            text +=
                    ", %d reached a limit (%s)"
                            .formatted(result.stopped().size(), Words.list(limits));
        }
        text +=
                ". Not counted: %d with the same behaviour, %d that do not compile"
                        .formatted(result.same().size(), result.uncompilable().size());
        if (result.interrupted()) {
            text +=
                    ", %d untested because the run was interrupted"
                            .formatted(result.mutants() - result.trials().size());
        }
        boolean allKilled = result.killed().size() == result.counted() && !result.interrupted();
        return new Sentence(allKilled ? Severity.GOOD : Severity.CAUTION, "Score: ", text + ".");
    }

    private String describeLimit(Verdict.Limit limit) {
        return switch (limit) {
            case TIME -> "--budget " + Words.duration(result.plan().maxTime());
            case STATES -> "--max-states " + count(result.plan().maxStates());
            case DEPTH -> "--max-depth " + count(result.plan().maxDepth());
            case MEMORY, DISK, CANCELLED, CONSTRAINT, UNSUPPORTED -> VerdictSentence.cause(limit);
        };
    }
}
