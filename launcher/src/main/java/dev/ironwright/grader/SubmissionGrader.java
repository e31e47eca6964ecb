package dev.ironwright.grader;

import dev.ironwright.explorer.Plan;
import dev.ironwright.protocols.internal.FileNames;
import dev.ironwright.protocols.loader.Diagnostic;
import dev.ironwright.protocols.loader.LoadException;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.reports.text.AnsiStyle;
import dev.ironwright.reports.text.ModelErrorText;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/// Grades a student's submission against each level of a lab, in the current process.
final class SubmissionGrader {

    private final CourseLab lab;
    private final Submission submission;
    private final Plan searchPlan;
    private Optional<GradedModel> compiledModel = Optional.empty();
    private Optional<LevelOutcome> outcomeForRemainingLevels = Optional.empty();

    SubmissionGrader(CourseLab lab, Submission submission, Plan searchPlan) {
        this.lab = lab;
        this.submission = submission;
        this.searchPlan = searchPlan;
    }

    /// Reports each level's outcome in order. Only the first failure includes a hint.
    void gradeAllLevels(Consumer<LevelOutcome> outcomeListener) {
        var hasEarlierFailure = false;
        for (var level : lab.levels()) {
            var outcome = gradeLevel(level);
            outcomeListener.accept(hasEarlierFailure ? outcome.withoutHint() : outcome);
            hasEarlierFailure |= !outcome.hasPassed();
        }
    }

    private LevelOutcome gradeLevel(LabLevel level) {
        try {
            var scenarioGrader = new ScenarioGrader(lab, submission);
            return switch (level.task()) {
                case StudentTask.ModelTask _ ->
                        outcomeForRemainingLevels.orElseGet(
                                () -> compileAndGrade(level, model -> checkLevel(level, model)));
                case StudentTask.ClaimsTask claimsTask ->
                        outcomeForRemainingLevels.orElseGet(() ->
                                compileAndGrade(
                                        level, model -> gradeClaims(level, claimsTask, model)));
                case StudentTask.QuestionsTask(var file) ->
                        scenarioGrader.gradeQuestionsTask(level, file);
                case StudentTask.ExecutionTask task ->
                        scenarioGrader.gradeExecutionTask(level, task);
            };
        } catch (LabException e) {
            return applyToRemainingLevels(
                    LevelOutcome.of(
                            LevelOutcome.VERDICT_INVALID_LAB, String.valueOf(e.getMessage())));
        }
    }

    private LevelOutcome gradeClaims(
            LabLevel level, StudentTask.ClaimsTask claimsTask, GradedModel model) {
        return new ClaimsGrader(lab, submission, searchPlan)
                .gradeLevel(level, claimsTask, model.submittedModel());
    }

    private LevelOutcome compileAndGrade(
            LabLevel level, Function<GradedModel, LevelOutcome> gradingFunction) {
        var fileProblems =
                submission.problemsByFileName().entrySet().stream()
                        .filter(problemEntry ->
                                FileNames.hasExtension(problemEntry.getKey(), ".java"))
                        .map(Map.Entry::getValue)
                        .toList();
        if (!fileProblems.isEmpty()) {
            return applyToRemainingLevels(LevelOutcome.incompleteSubmission(fileProblems));
        }
        try {
            var model =
                    compiledModel.orElseGet(
                            () -> GradedModel.compile(lab, submission.textsByFileName()));
            compiledModel = Optional.of(model);
            return model.ruleViolations().isEmpty()
                    ? gradingFunction.apply(model)
                    : applyToRemainingLevels(
                            LevelOutcome.rejected(
                                    "The submission breaks the lab's rules.",
                                    model.ruleViolations()));
        } catch (LoadException e) {
            return applyToRemainingLevels(
                    LevelOutcome.rejected(
                            "The submission does not compile.",
                            formatCompilerErrors(e.diagnostics())));
        } catch (MistakeException e) {
            var errorLines =
                    level.usesHiddenClaims()
                            ? List.<String>of()
                            : formatModelErrors(Loader.mistakes(e));
            return applyToRemainingLevels(
                    LevelOutcome.rejected("The submission is not a valid model.", errorLines));
        }
    }

    private LevelOutcome checkLevel(LabLevel level, GradedModel model) {
        var checkResult = model.checkLevel(level, searchPlan);
        return checkResult.hasHangingStep()
                ? applyToRemainingLevels(checkResult.outcome())
                : checkResult.outcome();
    }

    /// Returns `outcome`, and also saves it as the result of every later level of the lab that
    /// needs the student's compiled model.
    private LevelOutcome applyToRemainingLevels(LevelOutcome outcome) {
        outcomeForRemainingLevels =
                Optional.of(LevelOutcome.of(outcome.verdict(), outcome.message()));
        return outcome;
    }

    /// Formats the compiler errors in the student's files. If there are none, formats the
    /// errors in the course files that students may see.
    private List<String> formatCompilerErrors(List<Diagnostic> diagnostics) {
        var visibleDiagnostics =
                diagnostics.stream()
                        .filter(diagnostic -> !lab.isHiddenFile(diagnostic.file()))
                        .toList();
        var submissionDiagnostics =
                visibleDiagnostics.stream()
                        .filter(diagnostic -> lab.requiredFileNames().contains(diagnostic.file()))
                        .toList();
        return (submissionDiagnostics.isEmpty() ? visibleDiagnostics : submissionDiagnostics)
                .stream().flatMap(diagnostic -> diagnostic.render().lines()).toList();
    }

    private static List<String> formatModelErrors(List<Mistake> errors) {
        var errorText = new ModelErrorText(Optional.empty(), AnsiStyle.NONE);
        return errors.stream().flatMap(error -> errorText.formatLines(error).stream()).toList();
    }
}
