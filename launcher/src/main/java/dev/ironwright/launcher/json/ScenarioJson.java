package dev.ironwright.launcher.json;

import com.google.gson.JsonObject;
import com.google.gson.annotations.SerializedName;

import dev.ironwright.invariants.scenario.AnswerGrade;
import dev.ironwright.invariants.scenario.ReplayResult;
import dev.ironwright.invariants.scenario.Scenario;
import dev.ironwright.invariants.scenario.ScenarioLine;
import dev.ironwright.invariants.scenario.ShortestPathFinder.PathResult;
import dev.ironwright.protocols.model.Instance;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Optional;

/// The output of `scenario --format json`.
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

    record NoteJson(int after, String text) {}

    record AssertionResultJson(
            int after, String assertion, boolean passed, @Nullable String found) {}

    record QuestionJson(
            int after,
            @SerializedName("place") String path,
            @Nullable String answer,
            String result) {}

    record ContinuationJson(boolean found, boolean complete, List<String> steps) {}

    /// Converts the result of a replay.
    ///
    /// @param searchResult the result of the search for a continuation, if one was requested
    /// @param trace all steps, in the Informal Trace Format
    public static ScenarioJson of(
            ReplayResult replayResult,
            Optional<PathResult> searchResult,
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
                searchResult.map(it -> continuationOf(it, instance)).orElse(null),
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

    private static ContinuationJson continuationOf(PathResult searchResult, Instance instance) {
        return searchResult instanceof PathResult.PathFound(var trace, var _)
                ? new ContinuationJson(
                        true, false, stepLines(Scenario.stepLinesOf(instance, trace)))
                : new ContinuationJson(
                        false, searchResult instanceof PathResult.Unreachable, List.of());
    }

    private static List<String> stepLines(List<ScenarioLine> lines) {
        return lines.stream()
                .filter(ScenarioLine.StepLine.class::isInstance)
                .map(ScenarioLine::toString)
                .toList();
    }
}
