package dev.ironwright.launcher.grading;

import dev.ironwright.invariants.scenario.AnswerGrade;
import dev.ironwright.invariants.scenario.Assertion;
import dev.ironwright.invariants.scenario.Line;
import dev.ironwright.invariants.scenario.ReplayResult;
import dev.ironwright.invariants.scenario.Scenario;
import dev.ironwright.invariants.scenario.ScenarioException;
import dev.ironwright.invariants.scenario.ScenarioReplayer;
import dev.ironwright.protocols.loader.LoadException;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.ModelPlace;
import dev.ironwright.protocols.loader.Variant;
import dev.ironwright.protocols.loader.internal.source.InputFile;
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
record ScenarioCheck(Lab lab, Submission submission) {

    /// Grades the answers to the questions in the lab's scenario.
    Outcome questions(Level level, String file) {
        return parseAndGrade(
                file,
                submittedScenario -> {
                    var path = lab.folder().resolve("handout").resolve(file);
                    var labScenario = readLabScenario(path);
                    var settings = new LinkedHashMap<>(labScenario.settings());
                    settings.putAll(level.bounds());
                    var withAnswers =
                            new Scenario(
                                    file,
                                    labScenario.title(),
                                    labScenario.story(),
                                    labScenario.model(),
                                    settings,
                                    labScenario.network(),
                                    insertAnswers(labScenario, submittedScenario));
                    var replayResult = replay(path.resolveSibling(""), withAnswers);
                    if (replayResult.problems().size() > replayResult.count(AnswerGrade.WRONG)) {
                        throw new LabException(
                                "the questions cannot be replayed: "
                                        + String.join("\n", replayResult.problems()));
                    }
                    return gradeAnswers(level, replayResult);
                });
    }

    /// Returns the lines of the lab's scenario with the student's answers filled in. If the
    /// same question occurs several times, the answers are assigned in order.
    private static List<Line> insertAnswers(Scenario labScenario, Scenario submittedScenario) {
        var answers =
                new ArrayList<>(
                        submittedScenario.lines().stream()
                                .filter(Line.Ask.class::isInstance)
                                .map(Line.Ask.class::cast)
                                .toList());
        var lines = new ArrayList<Line>();
        for (var line : labScenario.lines()) {
            if (line instanceof Line.Ask question) {
                var answer =
                        answers.stream()
                                .filter(each -> each.place().equals(question.place()))
                                .findFirst();
                answer.ifPresent(answers::remove);
                lines.add(question.answered(answer.flatMap(Line.Ask::answer)));
            } else {
                lines.add(line);
            }
        }
        return lines;
    }

    private static Outcome gradeAnswers(Level level, ReplayResult replayResult) {
        var detail = new ArrayList<String>();
        var missedQuestions = new ArrayList<String>();
        for (var question : replayResult.questions()) {
            var result = question.answer().name().toLowerCase(Locale.ROOT);
            detail.add("  %-5s  %s".formatted(result, question.line().toString().substring(5)));
            if (question.answer() != AnswerGrade.RIGHT) {
                missedQuestions.add(question.line().place());
                missedQuestions.add(result);
            }
        }
        int correctCount = replayResult.count(AnswerGrade.RIGHT);
        int questionCount = replayResult.questions().size();
        if (questionCount == 0) {
            throw new LabException(
                    "the scenario has no questions; add `ask:` lines for the level "
                            + level.name());
        }
        return Outcome.of(
                correctCount,
                questionCount,
                "%d of %d answers are correct.".formatted(correctCount, questionCount),
                level.hint(missedQuestions),
                level.hidden() || correctCount == questionCount ? List.of() : detail);
    }

    /// Checks whether the submitted execution violates a claim.
    Outcome execution(Level level, Task.Execution task) {
        return parseAndGrade(
                task.file(),
                submittedScenario -> {
                    var model = task.model().replace("*", submission.student());
                    if (ModelPlace.in(lab.folder(), model).isEmpty()) {
                        return Outcome.refused(
                                "The lab has no model for this submission.",
                                List.of(
                                        "the lab has no %s for %s"
                                                .formatted(model, submission.name())));
                    }
                    var execution =
                            new Scenario(
                                    task.file(),
                                    submittedScenario.title(),
                                    submittedScenario.story(),
                                    model,
                                    level.bounds(),
                                    Optional.empty(),
                                    submittedScenario.lines());
                    var replayResult = replay(lab.folder(), execution);
                    return gradeExecution(level, task.claim(), replayResult);
                });
    }

    private static Outcome gradeExecution(
            Level level, Optional<String> claim, ReplayResult replayResult) {
        var violated =
                Stream.concat(
                                replayResult.broken().stream().map(ReplayResult.Broken::claim),
                                replayResult.checks().stream()
                                        .filter(ReplayResult.CheckResult::passed)
                                        .flatMap(each -> violatedClaim(each.line().assertion())))
                        .toList();
        var matchingViolation =
                violated.stream()
                        .filter(each -> claim.isEmpty() || claim.get().equals(each))
                        .findFirst();
        if (matchingViolation.isPresent()) {
            return Outcome.of(
                    1,
                    1,
                    "The scenario violates %s, as required.".formatted(matchingViolation.get()),
                    "",
                    List.of());
        }
        var detail = replayResult.problems();
        return Outcome.of(
                0,
                1,
                replayResult.stop().isPresent()
                        ? "The model does not allow this execution."
                        : "The scenario must violate %s, but does not."
                                .formatted(claim.orElse("a claim")),
                level.hint(List.of(Outcome.FAILED)),
                level.hidden() ? List.of() : detail);
    }

    private static Stream<String> violatedClaim(Assertion assertion) {
        return assertion instanceof Assertion.Violates(var claim)
                ? Stream.of(claim)
                : Stream.empty();
    }

    /// Computes the outcome for a submitted scenario.
    private interface Grading {
        Outcome of(Scenario submittedScenario);
    }

    private Outcome parseAndGrade(String file, Grading grading) {
        var text = submission.files().get(file);
        if (text == null) {
            return Outcome.incomplete(
                    List.of(submission.problems().getOrDefault(file, file + " is missing")));
        }
        try {
            var submittedScenario = Scenario.parse(file, text);
            return submittedScenario.stepsWithinBounds().isPresent()
                    ? Outcome.refused(
                            "The scenario leaves the bounds of the model.",
                            List.of("Remove its `lift bounds` line and the steps after it."))
                    : grading.of(submittedScenario);
        } catch (ScenarioException e) {
            return Outcome.refused(
                    "The scenario cannot be parsed.", List.of(String.valueOf(e.getMessage())));
        }
    }

    private static Scenario readLabScenario(Path path) {
        try {
            return Scenario.parse(path.toString(), InputFile.SCENARIO.read(path));
        } catch (IOException | ScenarioException e) {
            throw new LabException("the questions cannot be read: " + e.getMessage());
        }
    }

    /// Replays a scenario. A relative path to the scenario's model is resolved against
    /// `folder`.
    private static ReplayResult replay(Path folder, Scenario scenario) {
        try {
            var loaded = loadModel(folder, scenario.model());
            var bounds = loaded.variant().map(Variant::settings).orElse(Map.<String, String>of());
            return new ScenarioReplayer(scenario.instance(loaded.model(), bounds))
                    .followOpenly(scenario);
        } catch (IllegalArgumentException | MistakeException e) {
            throw new LabException(
                    "%s cannot be replayed: %s".formatted(scenario.model(), e.getMessage()));
        }
    }

    private static Loaded loadModel(Path folder, String model) {
        try {
            return Loader.load(ModelPlace.in(folder, model).orElse(model));
        } catch (LoadException | MistakeException e) {
            throw new LabException("the model of a level cannot be loaded: " + e.getMessage());
        }
    }
}
