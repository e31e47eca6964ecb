package dev.ironwright.grader;

import dev.ironwright.invariants.scenario.AnswerGrade;
import dev.ironwright.invariants.scenario.Assertion;
import dev.ironwright.invariants.scenario.ReplayResult;
import dev.ironwright.invariants.scenario.Scenario;
import dev.ironwright.invariants.scenario.ScenarioLine;
import dev.ironwright.invariants.scenario.ScenarioReplayer;
import dev.ironwright.invariants.scenario.ScenarioSyntaxException;
import dev.ironwright.protocols.loader.LoadException;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.ModelPlace;
import dev.ironwright.protocols.loader.Variant;
import dev.ironwright.protocols.loader.internal.source.InputFileKind;
import dev.ironwright.protocols.model.MistakeException;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Grades a submitted scenario by replaying it. The model, bounds and questions come from the
/// lab, so students cannot change them.
record ScenarioGrader(CourseLab lab, Submission submission) {

    /// Grades the answers to the questions in the lab's scenario.
    LevelOutcome gradeQuestionsTask(LabLevel level, String scenarioFileName) {
        return parseAndGrade(
                scenarioFileName,
                submittedScenario -> {
                    var path = lab.folder().resolve("handout").resolve(scenarioFileName);
                    var labScenario = readLabScenario(path);
                    var settings = new LinkedHashMap<>(labScenario.boundSettings());
                    settings.putAll(level.firstBounds());
                    var answeredScenario =
                            new Scenario(
                                    scenarioFileName,
                                    labScenario.title(),
                                    labScenario.description(),
                                    labScenario.modelName(),
                                    settings,
                                    labScenario.network(),
                                    insertAnswers(labScenario, submittedScenario));
                    var replayResult = replay(path.resolveSibling(""), answeredScenario);
                    if (replayResult.failureMessages().size()
                            > replayResult.countQuestionsWithGrade(AnswerGrade.WRONG)) {
                        throw new LabException(
                                "the questions cannot be replayed: "
                                        + String.join("\n", replayResult.failureMessages()));
                    }
                    return gradeAnswers(level, replayResult);
                });
    }

    /// Returns the lines of the lab's scenario with the student's answers filled in. If the
    /// same question occurs several times, the answers are assigned in order.
    private static List<ScenarioLine> insertAnswers(
            Scenario labScenario, Scenario submittedScenario) {
        var submittedAnswers =
                new ArrayList<>(
                        submittedScenario.lines().stream()
                                .filter(ScenarioLine.QuestionLine.class::isInstance)
                                .map(ScenarioLine.QuestionLine.class::cast)
                                .toList());
        var lines = new ArrayList<ScenarioLine>();
        for (var line : labScenario.lines()) {
            if (line instanceof ScenarioLine.QuestionLine question) {
                var matchingAnswer =
                        submittedAnswers.stream()
                                .filter(submittedAnswer ->
                                        submittedAnswer.valuePath().equals(question.valuePath()))
                                .findFirst();
                matchingAnswer.ifPresent(submittedAnswers::remove);
                lines.add(
                        question.withAnswer(
                                matchingAnswer.flatMap(ScenarioLine.QuestionLine::answer)));
            } else {
                lines.add(line);
            }
        }
        return lines;
    }

    private static LevelOutcome gradeAnswers(LabLevel level, ReplayResult replayResult) {
        var detailLines = new ArrayList<String>();
        var hintKeys = new ArrayList<String>();
        for (var question : replayResult.questions()) {
            var gradeLabel = question.grade().name().toLowerCase(Locale.ROOT);
            detailLines.add(
                    "  %-5s  %s".formatted(gradeLabel, question.line().toString().substring(5)));
            if (question.grade() != AnswerGrade.RIGHT) {
                hintKeys.add(question.line().valuePath());
                hintKeys.add(gradeLabel);
            }
        }
        int correctCount = replayResult.countQuestionsWithGrade(AnswerGrade.RIGHT);
        int questionCount = replayResult.questions().size();
        if (questionCount == 0) {
            throw new LabException(
                    "the scenario has no questions; add `ask:` lines for the level "
                            + level.name());
        }
        return LevelOutcome.withPartialCredit(
                correctCount,
                questionCount,
                "%s of %s answers are correct.".formatted(correctCount, questionCount),
                level.firstHintFor(hintKeys),
                level.usesHiddenClaims() || correctCount == questionCount
                        ? List.of()
                        : detailLines);
    }

    /// Checks whether the submitted execution violates a claim.
    LevelOutcome gradeExecutionTask(LabLevel level, StudentTask.ExecutionTask task) {
        return parseAndGrade(
                task.scenarioFileName(),
                submittedScenario -> {
                    var modelName = task.modelPath().replace("*", submission.studentKey());
                    if (ModelPlace.in(lab.folder(), modelName).isEmpty()) {
                        return LevelOutcome.rejected(
                                "The lab has no model for this submission.",
                                List.of(
                                        "the lab has no %s for %s"
                                                .formatted(modelName, submission.name())));
                    }
                    var executionScenario =
                            new Scenario(
                                    task.scenarioFileName(),
                                    submittedScenario.title(),
                                    submittedScenario.description(),
                                    modelName,
                                    level.firstBounds(),
                                    Optional.empty(),
                                    submittedScenario.lines());
                    var replayResult = replay(lab.folder(), executionScenario);
                    return gradeExecution(level, task.claimToViolate(), replayResult);
                });
    }

    private static LevelOutcome gradeExecution(
            LabLevel level, Optional<String> requiredClaim, ReplayResult replayResult) {
        var violatedClaims =
                Stream.concat(
                                replayResult.unexpectedViolations().stream()
                                        .map(ReplayResult.UnexpectedViolation::claimName),
                                replayResult.checkResults().stream()
                                        .filter(ReplayResult.CheckResult::passed)
                                        .flatMap(each -> violatedClaim(each.line().assertion())))
                        .toList();
        var matchingViolation =
                violatedClaims.stream()
                        .filter(each -> requiredClaim.isEmpty() || requiredClaim.get().equals(each))
                        .findFirst();
        if (matchingViolation.isPresent()) {
            return LevelOutcome.withPartialCredit(
                    1,
                    1,
                    "The scenario violates %s, as required.".formatted(matchingViolation.get()),
                    "",
                    List.of());
        }
        var detailLines = replayResult.failureMessages();
        return LevelOutcome.withPartialCredit(
                0,
                1,
                replayResult.earlyStop().isPresent()
                        ? "The model does not allow this execution."
                        : "The scenario must violate %s, but does not."
                                .formatted(requiredClaim.orElse("a claim")),
                level.firstHintFor(List.of(LevelOutcome.VERDICT_FAILED)),
                level.usesHiddenClaims() ? List.of() : detailLines);
    }

    private static Stream<String> violatedClaim(Assertion assertion) {
        return assertion instanceof Assertion.ViolatesClaim(var claimName)
                ? Stream.of(claimName)
                : Stream.empty();
    }

    /// Computes the outcome for a submitted scenario.
    private interface GradingFunction {
        LevelOutcome grade(Scenario submittedScenario);
    }

    private LevelOutcome parseAndGrade(String scenarioFileName, GradingFunction gradingFunction) {
        var text = submission.textsByFileName().get(scenarioFileName);
        if (text == null) {
            return LevelOutcome.incompleteSubmission(
                    List.of(
                            submission
                                    .problemsByFileName()
                                    .getOrDefault(
                                            scenarioFileName, scenarioFileName + " is missing")));
        }
        try {
            var submittedScenario = Scenario.parse(scenarioFileName, text);
            return submittedScenario.stepCountWithinBounds().isPresent()
                    ? LevelOutcome.rejected(
                            "The scenario leaves the bounds of the model.",
                            List.of("Remove its `lift bounds` line and the steps after it."))
                    : gradingFunction.grade(submittedScenario);
        } catch (ScenarioSyntaxException e) {
            return LevelOutcome.rejected(
                    "The scenario cannot be parsed.", List.of(String.valueOf(e.getMessage())));
        }
    }

    private static Scenario readLabScenario(Path path) {
        try {
            return Scenario.parse(path.toString(), InputFileKind.SCENARIO.read(path));
        } catch (IOException | ScenarioSyntaxException e) {
            throw new LabException("the questions cannot be read: " + e.getMessage());
        }
    }

    /// Replays a scenario. A relative path to the scenario's model is resolved against
    /// `baseFolder`.
    private static ReplayResult replay(Path baseFolder, Scenario scenario) {
        try {
            var compiledModel = loadModel(baseFolder, scenario.modelName());
            var bounds =
                    compiledModel.variant().map(Variant::settings).orElse(Map.<String, String>of());
            return new ScenarioReplayer(scenario.instantiate(compiledModel.model(), bounds))
                    .replayRevealingAnswers(scenario);
        } catch (IllegalArgumentException | MistakeException e) {
            throw new LabException(
                    "%s cannot be replayed: %s".formatted(scenario.modelName(), e.getMessage()));
        }
    }

    private static Loaded loadModel(Path baseFolder, String modelName) {
        try {
            return Loader.load(ModelPlace.in(baseFolder, modelName).orElse(modelName));
        } catch (LoadException | MistakeException e) {
            throw new LabException("the model of a level cannot be loaded: " + e.getMessage());
        }
    }
}
