package dev.ironwright.launcher.grading;

import dev.ironwright.explorer.Plan;
import dev.ironwright.invariants.report.text.AnsiStyle;
import dev.ironwright.invariants.report.text.MistakeText;
import dev.ironwright.protocols.loader.Diagnostic;
import dev.ironwright.protocols.loader.LoadException;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/// Grades a student's submission against each level of a lab, in the current process.
final class SubmissionCheck {

    private final Lab lab;
    private final Submission submission;
    private final Plan plan;
    private Optional<GradedModel> loaded = Optional.empty();
    private Optional<Outcome> sharedOutcome = Optional.empty();

    SubmissionCheck(Lab lab, Submission submission, Plan plan) {
        this.lab = lab;
        this.submission = submission;
        this.plan = plan;
    }

    /// Reports each level's outcome in order. Only the first failure includes a hint.
    void run(Consumer<Outcome> listener) {
        var failed = false;
        for (var level : lab.levels()) {
            var outcome = outcome(level);
            listener.accept(failed ? outcome.withoutHint() : outcome);
            failed |= !outcome.passed();
        }
    }

    private Outcome outcome(Level level) {
        try {
            var scenarios = new ScenarioCheck(lab, submission);
            return switch (level.task()) {
                case Task.Model _ ->
                        sharedOutcome.orElseGet(
                                () -> compileAndGrade(level, model -> check(level, model)));
                case Task.Claims claims ->
                        sharedOutcome.orElseGet(() ->
                                compileAndGrade(level, model -> gradeClaims(level, claims, model)));
                case Task.Questions(var file) -> scenarios.questions(level, file);
                case Task.Execution task -> scenarios.execution(level, task);
            };
        } catch (LabException e) {
            return applyToRemainingLevels(Outcome.of(Outcome.LAB, String.valueOf(e.getMessage())));
        }
    }

    private Outcome gradeClaims(Level level, Task.Claims claims, GradedModel model) {
        return new ClaimsCheck(lab, submission, plan).outcome(level, claims, model.submitted());
    }

    private Outcome compileAndGrade(Level level, Function<GradedModel, Outcome> grading) {
        var fileProblems =
                submission.problems().entrySet().stream()
                        .filter(each -> each.getKey().endsWith(".java"))
                        .map(Map.Entry::getValue)
                        .toList();
        if (!fileProblems.isEmpty()) {
            return applyToRemainingLevels(Outcome.incomplete(fileProblems));
        }
        try {
            var model = loaded.orElseGet(() -> GradedModel.of(lab, submission.files()));
            loaded = Optional.of(model);
            return model.broken().isEmpty()
                    ? grading.apply(model)
                    : applyToRemainingLevels(
                            Outcome.refused(
                                    "The submission breaks the lab's rules.", model.broken()));
        } catch (LoadException e) {
            return applyToRemainingLevels(
                    Outcome.refused(
                            "The submission does not compile.",
                            formatCompilerErrors(e.diagnostics())));
        } catch (MistakeException e) {
            var detail = level.hidden() ? List.<String>of() : lines(Loader.mistakes(e));
            return applyToRemainingLevels(
                    Outcome.refused("The submission is not a valid model.", detail));
        }
    }

    private Outcome check(Level level, GradedModel model) {
        var checkResult = model.check(level, plan);
        return checkResult.hangs()
                ? applyToRemainingLevels(checkResult.outcome())
                : checkResult.outcome();
    }

    /// Returns the given outcome, and saves it as the outcome of all later levels that need
    /// the compiled model.
    private Outcome applyToRemainingLevels(Outcome outcome) {
        sharedOutcome = Optional.of(Outcome.of(outcome.verdict(), outcome.message()));
        return outcome;
    }

    /// Formats the compiler errors in the student's files. If there are none, formats the
    /// errors in the course files that students may see.
    private List<String> formatCompilerErrors(List<Diagnostic> diagnostics) {
        var visible = diagnostics.stream().filter(each -> !lab.isHidden(each.file())).toList();
        var inSubmittedFiles =
                visible.stream().filter(each -> lab.files().contains(each.file())).toList();
        return (inSubmittedFiles.isEmpty() ? visible : inSubmittedFiles)
                .stream().flatMap(each -> each.render().lines()).toList();
    }

    private static List<String> lines(List<Mistake> errors) {
        var text = new MistakeText(Optional.empty(), AnsiStyle.NONE);
        return errors.stream().flatMap(each -> text.lines(each).stream()).toList();
    }
}
