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
        return graded(
                file,
                theirs -> {
                    var path = lab.folder().resolve("handout").resolve(file);
                    var course = course(path);
                    var settings = new LinkedHashMap<>(course.settings());
                    settings.putAll(level.bounds());
                    var asked =
                            new Scenario(
                                    file,
                                    course.title(),
                                    course.story(),
                                    course.model(),
                                    settings,
                                    course.network(),
                                    answered(course, theirs));
                    var replayed = replayed(path.resolveSibling(""), asked);
                    if (replayed.problems().size() > replayed.count(AnswerGrade.WRONG)) {
                        throw new LabException(
                                "the questions cannot be replayed: "
                                        + String.join("\n", replayed.problems()));
                    }
                    return judged(level, replayed);
                });
    }

    /// Inserts the submitted answers into the lab's lines. Repeated questions about the same path
    /// are matched in order.
    private static List<Line> answered(Scenario course, Scenario theirs) {
        var answers =
                new ArrayList<>(
                        theirs.lines().stream()
                                .filter(Line.Ask.class::isInstance)
                                .map(Line.Ask.class::cast)
                                .toList());
        var lines = new ArrayList<Line>();
        for (var line : course.lines()) {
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

    private static Outcome judged(Level level, ReplayResult replayed) {
        var detail = new ArrayList<String>();
        var missed = new ArrayList<String>();
        for (var question : replayed.questions()) {
            var result = question.answer().name().toLowerCase(Locale.ROOT);
            detail.add("  %-5s  %s".formatted(result, question.line().toString().substring(5)));
            if (question.answer() != AnswerGrade.RIGHT) {
                missed.add(question.line().place());
                missed.add(result);
            }
        }
        int right = replayed.count(AnswerGrade.RIGHT);
        int all = replayed.questions().size();
        if (all == 0) {
            throw new LabException(
                    "the scenario has no questions; add `ask:` lines for the level "
                            + level.name());
        }
        return Outcome.of(
                right,
                all,
                "%d of %d answers are correct.".formatted(right, all),
                level.hint(missed),
                level.hidden() || right == all ? List.of() : detail);
    }

    /// Checks whether the submitted execution violates a claim.
    Outcome execution(Level level, Task.Execution task) {
        return graded(
                task.file(),
                theirs -> {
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
                                    theirs.title(),
                                    theirs.story(),
                                    model,
                                    level.bounds(),
                                    Optional.empty(),
                                    theirs.lines());
                    var replayed = replayed(lab.folder(), execution);
                    return shown(level, task.claim(), replayed);
                });
    }

    private static Outcome shown(Level level, Optional<String> claim, ReplayResult replayed) {
        var shown =
                Stream.concat(
                                replayed.broken().stream().map(ReplayResult.Broken::claim),
                                replayed.checks().stream()
                                        .filter(ReplayResult.CheckResult::passed)
                                        .flatMap(each -> broken(each.line().assertion())))
                        .toList();
        var found =
                shown.stream()
                        .filter(each -> claim.isEmpty() || claim.get().equals(each))
                        .findFirst();
        if (found.isPresent()) {
            return Outcome.of(
                    1,
                    1,
                    "The scenario violates %s, as required.".formatted(found.get()),
                    "",
                    List.of());
        }
        var detail = replayed.problems();
        return Outcome.of(
                0,
                1,
                replayed.stop().isPresent()
                        ? "The model does not allow this execution."
                        : "The scenario must violate %s, but does not."
                                .formatted(claim.orElse("a claim")),
                level.hint(List.of(Outcome.FAILED)),
                level.hidden() ? List.of() : detail);
    }

    private static Stream<String> broken(Assertion assertion) {
        return assertion instanceof Assertion.Violates(var claim)
                ? Stream.of(claim)
                : Stream.empty();
    }

    /// Computes the outcome for a submitted scenario.
    private interface Grading {
        Outcome of(Scenario theirs);
    }

    private Outcome graded(String file, Grading grading) {
        var text = submission.files().get(file);
        if (text == null) {
            return Outcome.incomplete(
                    List.of(submission.problems().getOrDefault(file, file + " is missing")));
        }
        try {
            var theirs = Scenario.parse(file, text);
            return theirs.stepsWithinBounds().isPresent()
                    ? Outcome.refused(
                            "The scenario leaves the bounds of the model.",
                            List.of("Remove its `lift bounds` line and the steps after it."))
                    : grading.of(theirs);
        } catch (ScenarioException e) {
            return Outcome.refused(
                    "The scenario cannot be parsed.", List.of(String.valueOf(e.getMessage())));
        }
    }

    private static Scenario course(Path path) {
        try {
            return Scenario.parse(path.toString(), InputFile.SCENARIO.read(path));
        } catch (IOException | ScenarioException e) {
            throw new LabException("the questions cannot be read: " + e.getMessage());
        }
    }

    /// Replays a scenario, resolving its model against the folder.
    private static ReplayResult replayed(Path folder, Scenario scenario) {
        try {
            var loaded = loaded(folder, scenario.model());
            var bounds = loaded.variant().map(Variant::settings).orElse(Map.<String, String>of());
            return new ScenarioReplayer(scenario.instance(loaded.model(), bounds))
                    .followOpenly(scenario);
        } catch (IllegalArgumentException | MistakeException e) {
            throw new LabException(
                    "%s cannot be replayed: %s".formatted(scenario.model(), e.getMessage()));
        }
    }

    private static Loaded loaded(Path folder, String model) {
        try {
            return Loader.load(ModelPlace.in(folder, model).orElse(model));
        } catch (LoadException | MistakeException e) {
            throw new LabException("the model of a level cannot be loaded: " + e.getMessage());
        }
    }
}
