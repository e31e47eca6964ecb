package dev.ironwright.launcher.json;

import com.google.gson.JsonObject;
import com.google.gson.annotations.SerializedName;

import dev.ironwright.invariants.scenario.AnswerGrade;
import dev.ironwright.invariants.scenario.ReplayResult;
import dev.ironwright.invariants.scenario.ScenarioLine;
import dev.ironwright.operations.explore.Answer;
import dev.ironwright.protocols.model.Instance;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Optional;

/// The output of `scenario SCENARIO --format json`.
///
/// @param title This is the title of the scenario.
/// @param story This is the description of the scenario.
/// @param model This is the name of the scenario's model.
/// @param bounds The keys are the model's bounds, and each has its typed value.
/// @param passed This is true if the replay succeeded and no question is open. It does not
///     depend on any follow-up search.
/// @param steps These are the scenario's steps, in the syntax of a scenario file.
/// @param notes These are the scenario's notes.
/// @param checks These are the results of the scenario's checks.
/// @param problems These are the errors, each with its file and line.
/// @param continuation If a follow-up search was requested, this is its result.
/// @param trace This trace has all steps, in the Informal Trace Format.
/// @param questions These are the results of the scenario's questions.
public record ScenarioJson(
        String title,
        String story,
        String model,
        JsonObject bounds,
        boolean passed,
        List<String> steps,
        List<NoteJson> notes,
        List<AssertionResultJson> checks,
        List<String> problems,
        @SerializedName("way") @Nullable ContinuationJson continuation,
        @Nullable JsonObject trace,
        List<QuestionJson> questions) {

    /// A note in a scenario.
    ///
    /// @param after This number of steps precede the note.
    /// @param text This is the text of the note.
    record NoteJson(int after, String text) {}

    /// The result of a check in a scenario.
    ///
    /// @param after This number of steps precede the check.
    /// @param assertion This is the text of the check.
    /// @param passed This is true if the check passed.
    /// @param found If the check failed, this text states what was found.
    record AssertionResultJson(
            int after, String assertion, boolean passed, @Nullable String found) {}

    /// The result of a question in a scenario.
    ///
    /// @param after This number of steps precede the question.
    /// @param path The question asks for the value at this path.
    /// @param answer This is the answer in the file, or null if it has none.
    /// @param result The result is `right`, `wrong`, `open` or `no-such-place`.
    record QuestionJson(
            int after,
            @SerializedName("place") String path,
            @Nullable String answer,
            String result) {}

    /// The result of a search that continues a scenario.
    ///
    /// @param found This is true if the search found a continuation.
    /// @param complete This is true if the search explored all states without finding one.
    /// @param steps These are the steps of the continuation, in the syntax of a scenario file.
    /// @param withoutFaults If a complete search under injected faults found nothing, this is the
    ///     result of a second search without them.
    record ContinuationJson(
            boolean found,
            boolean complete,
            List<String> steps,
            @Nullable SecondSearchJson withoutFaults) {

        static ContinuationJson of(Answer answer, List<String> steps) {
            return new ContinuationJson(
                    answer instanceof Answer.Yes,
                    answer instanceof Answer.No,
                    answer instanceof Answer.Yes ? steps : List.of(),
                    answer.secondAnswer()
                            .map(it ->
                                    new SecondSearchJson(
                                            it instanceof Answer.Yes,
                                            it instanceof Answer.No,
                                            steps))
                            .orElse(null));
        }
    }

    /// The result of a search that ends the scenario's faults first.
    ///
    /// @param found This is true if the search found a continuation.
    /// @param complete This is true if the search explored all states without finding one.
    /// @param steps These are the steps of the continuation, in the syntax of a scenario file.
    record SecondSearchJson(boolean found, boolean complete, List<String> steps) {}

    /// Converts the result of a replay.
    ///
    /// @param answer the answer to the question about the last state, if one was asked
    /// @param continuation the lines of that answer, or of its search without faults
    /// @param trace all steps, in the Informal Trace Format
    public static ScenarioJson of(
            ReplayResult replayResult,
            Optional<Answer> answer,
            List<ScenarioLine> continuation,
            Instance instance,
            Optional<JsonObject> trace) {
        var scenario = replayResult.scenario();
        return new ScenarioJson(
                scenario.title(),
                scenario.description(),
                scenario.modelName(),
                ModelJsonEncoder.encodeBounds(instance),
                replayResult.passed()
                        && replayResult.countQuestionsWithGrade(AnswerGrade.OPEN) == 0,
                stepLines(scenario.lines()),
                Json.mapToList(
                        replayResult.notes(), it -> new NoteJson(it.stepCount(), it.line().text())),
                Json.mapToList(replayResult.checkResults(), ScenarioJson::assertionResultJson),
                List.copyOf(replayResult.failureMessages()),
                answer.map(it -> ContinuationJson.of(it, stepLines(continuation))).orElse(null),
                trace.orElse(null),
                Json.mapToList(replayResult.questions(), ScenarioJson::questionJson));
    }

    private static AssertionResultJson assertionResultJson(ReplayResult.CheckResult checkResult) {
        return new AssertionResultJson(
                checkResult.stepCount(),
                checkResult.line().assertion().toString(),
                checkResult.passed(),
                checkResult.failureMessage().orElse(null));
    }

    private static QuestionJson questionJson(ReplayResult.GradedQuestion question) {
        return new QuestionJson(
                question.stepCount(),
                question.line().valuePath(),
                question.line().answer().map(Object::toString).orElse(null),
                Json.kebabCaseName(question.grade()));
    }

    private static List<String> stepLines(List<ScenarioLine> lines) {
        return lines.stream()
                .filter(ScenarioLine.StepLine.class::isInstance)
                .map(ScenarioLine::toString)
                .toList();
    }
}
