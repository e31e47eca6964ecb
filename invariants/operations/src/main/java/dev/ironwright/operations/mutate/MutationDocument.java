package dev.ironwright.operations.mutate;

import static dev.ironwright.reports.TextFormat.formatCount;

import dev.ironwright.explorer.Verdict;
import dev.ironwright.protocols.loader.Sources;
import dev.ironwright.reports.ModelDescriptions;
import dev.ironwright.reports.Sentence;
import dev.ironwright.reports.Severity;
import dev.ironwright.reports.TextFormat;
import dev.ironwright.reports.VerdictSentence;
import dev.ironwright.reports.document.DocumentBlock;
import dev.ironwright.reports.document.DocumentBuilder;
import dev.ironwright.reports.document.ReportDocument;
import dev.ironwright.reports.mutation.MutantOutcome;
import dev.ironwright.reports.mutation.MutantTrial;
import dev.ironwright.reports.mutation.MutationReport;

import java.util.List;

/// Builds the report of mutation testing: the surviving mutants, the kills per claim and
/// the score.
public record MutationDocument(MutationReport mutationReport, Sources sources) {

    public ReportDocument fullReport() {
        return buildDocument(true).withDoubts(mutationReport.doubts());
    }

    /// Returns the report without the survivors' diffs, for a front end that lists all mutants.
    public ReportDocument summaryReport() {
        return buildDocument(false).withDoubts(mutationReport.doubts());
    }

    private ReportDocument buildDocument(boolean withDiffs) {
        var out = new DocumentBuilder();
        var originalReport = mutationReport.originalReport();
        if (!mutationReport.originalPasses()) {
            if (originalReport.verdict() instanceof Verdict.Failed(var error, var _)) {
                out.add(new DocumentBlock.ModelError(error, sources));
            }
            var remedy = "Mutation testing requires a passing model. Run a check for details.";
            return out.build(
                    List.of(
                            new VerdictSentence(originalReport).fullSentence(),
                            new Sentence(Severity.NEUTRAL, "", remedy)));
        }
        if (withDiffs) {
            addDiffs(
                    "Undecided, because the check reached a limit",
                    mutationReport.trialsStoppedAtLimit(),
                    out);
            addDiffs("Survived", mutationReport.survivingTrials(), out);
        }
        out.addHeading("Killed by");
        var mutantsByKiller = mutationReport.mutantsByKiller();
        mutantsByKiller.forEach((killingClaim, mutants) ->
                out.addItems(
                        "%s (%s)".formatted(killingClaim, mutants.size()),
                        mutants.stream().map(it -> "#" + it.id()).toList()));
        out.addItems(
                "Never the first to kill a mutant",
                ModelDescriptions.selectablePropertyNames(originalReport.instance().model())
                        .stream()
                        .filter(claimName -> !mutantsByKiller.containsKey(claimName))
                        .toList());
        out.addGap();
        return out.build(List.of(scoreSentence()));
    }

    /// Describes one mutant and its result.
    public static DocumentBlock describeTrial(MutantTrial trial) {
        var mutant = trial.mutant();
        var location = mutant.place().toString();
        var severity =
                switch (trial.outcome()) {
                    case MutantOutcome.Survived _ -> Severity.BAD;
                    case MutantOutcome.StoppedAtLimit _ -> Severity.CAUTION;
                    default ->
                            trial.outcome().killerNames().isEmpty()
                                    ? Severity.NEUTRAL
                                    : Severity.GOOD;
                };
        return new DocumentBlock.Text(
                severity,
                severity == Severity.NEUTRAL ? 2 : 1,
                "#%s  %s  %s %s: %s"
                        .formatted(
                                mutant.id(),
                                location.substring(location.lastIndexOf('/') + 1),
                                mutant.where(),
                                mutant.what(),
                                describeOutcome(trial.outcome())));
    }

    /// Describes a result, such as `killed by Agreement after 5 steps`.
    public static String describeOutcome(MutantOutcome outcome) {
        return switch (outcome) {
            case MutantOutcome.KilledByClaim(var claimName, int stepCount) ->
                    "killed by " + claimName + " after " + formatCount(stepCount, "step");
            case MutantOutcome.KilledByGoal(var unreachedGoals) ->
                    "killed by " + TextFormat.joinWithAnd(unreachedGoals) + ", not reached";
            case MutantOutcome.KilledByDeadlock(int stepCount) ->
                    "killed by a deadlock after " + formatCount(stepCount, "step");
            case MutantOutcome.KilledByError(var error) -> "killed by an error, " + error.what();
            case MutantOutcome.Survived(long stateCount) ->
                    "survived in " + formatCount(stateCount, "state");
            case MutantOutcome.Equivalent _ -> "same behaviour";
            case MutantOutcome.StoppedAtLimit(var _, long stateCount) ->
                    "stopped after " + formatCount(stateCount, "state");
            case MutantOutcome.Uncompilable _ -> "does not compile";
        };
    }

    private void addDiffs(String title, List<MutantTrial> trials, DocumentBuilder out) {
        if (!trials.isEmpty()) {
            out.addHeading(title);
        }
        for (var trial : trials) {
            var mutant = trial.mutant();
            out.addText(
                    "#%s  %s  %s %s: %s (original: %s)"
                            .formatted(
                                    mutant.id(),
                                    mutant.place(),
                                    mutant.where(),
                                    mutant.what(),
                                    describeOutcome(trial.outcome()),
                                    formatCount(
                                            mutationReport.originalReport().census().distinct())));
            mutant.diff()
                    .forEach(line ->
                            out.add(
                                    new DocumentBlock.Code(
                                            line.startsWith("-") ? Severity.BAD : Severity.GOOD,
                                            3,
                                            line)));
        }
    }

    private Sentence scoreSentence() {
        var text =
                "%s of %s killed (%s%s%%); %s survived"
                        .formatted(
                                mutationReport.killedTrials().size(),
                                formatCount(mutationReport.scoredMutantCount(), "mutant"),
                                mutationReport.trialsStoppedAtLimit().isEmpty() ? "" : "at least ",
                                (int) (100 * mutationReport.mutationScore()),
                                mutationReport.survivingTrials().size());
        if (!mutationReport.trialsStoppedAtLimit().isEmpty()) {
            var limitDescriptions =
                    mutationReport.trialsStoppedAtLimit().stream()
                            .map(it ->
                                    describeLimit(
                                            ((MutantOutcome.StoppedAtLimit) it.outcome()).limit()))
                            .distinct()
                            .toList();
            text +=
                    ", %s reached a limit (%s)"
                            .formatted(
                                    mutationReport.trialsStoppedAtLimit().size(),
                                    TextFormat.joinWithAnd(limitDescriptions));
        }
        text +=
                ". Not counted: %s with the same behaviour, %s that do not compile"
                        .formatted(
                                mutationReport.equivalentTrials().size(),
                                mutationReport.uncompilableTrials().size());
        if (mutationReport.wasInterrupted()) {
            text +=
                    ", %s untested because the run was interrupted"
                            .formatted(
                                    mutationReport.mutantCount() - mutationReport.trials().size());
        }
        boolean allKilled =
                mutationReport.killedTrials().size() == mutationReport.scoredMutantCount()
                        && !mutationReport.wasInterrupted();
        return new Sentence(allKilled ? Severity.GOOD : Severity.CAUTION, "Score: ", text + ".");
    }

    private String describeLimit(Verdict.Limit limit) {
        return switch (limit) {
            case TIME ->
                    "--budget " + TextFormat.formatDuration(mutationReport.mutantPlan().maxTime());
            case STATES -> "--max-states " + formatCount(mutationReport.mutantPlan().maxStates());
            case DEPTH -> "a depth of " + formatCount(mutationReport.mutantPlan().maxDepth());
            case MEMORY, DISK, CANCELLED, CONSTRAINT, UNSUPPORTED ->
                    VerdictSentence.describeLimitCause(limit);
        };
    }
}
