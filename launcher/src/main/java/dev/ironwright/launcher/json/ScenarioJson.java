package dev.ironwright.launcher.json;

import com.google.gson.JsonObject;
import com.google.gson.annotations.SerializedName;

import dev.ironwright.invariants.scenario.AnswerGrade;
import dev.ironwright.invariants.scenario.Line;
import dev.ironwright.invariants.scenario.PathFinder.Way;
import dev.ironwright.invariants.scenario.ReplayResult;
import dev.ironwright.invariants.scenario.Scenario;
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
        List<Note> notes,
        List<Check> checks,
        List<String> problems,
        @SerializedName("way") @Nullable Continuation continuation,
        @Nullable JsonObject trace,
        List<Question> questions) {

    record Note(int after, String text) {}

    record Check(int after, String assertion, boolean passed, @Nullable String found) {}

    record Question(
            int after,
            @SerializedName("place") String path,
            @Nullable String answer,
            String result) {}

    record Continuation(boolean found, boolean complete, List<String> steps) {}

    /// Converts the result of a replay.
    ///
    /// @param search the result of the search for a continuation, if one was requested
    /// @param trace all steps, in the Informal Trace Format
    public static ScenarioJson of(
            ReplayResult replay,
            Optional<Way> search,
            Instance instance,
            Optional<JsonObject> trace) {
        var scenario = replay.scenario();
        return new ScenarioJson(
                scenario.title(),
                scenario.story(),
                scenario.model(),
                ModelValues.bounds(instance),
                replay.passed() && replay.count(AnswerGrade.OPEN) == 0,
                stepLines(scenario.lines()),
                Json.list(replay.notes(), it -> new Note(it.position(), it.line().text())),
                Json.list(replay.checks(), ScenarioJson::check),
                List.copyOf(replay.problems()),
                search.map(it -> continuationOf(it, instance)).orElse(null),
                trace.orElse(null),
                Json.list(replay.questions(), ScenarioJson::question));
    }

    private static Check check(ReplayResult.CheckResult check) {
        return new Check(
                check.position(),
                check.line().assertion().toString(),
                check.passed(),
                check.found().orElse(null));
    }

    private static Question question(ReplayResult.Question question) {
        return new Question(
                question.position(),
                question.line().place(),
                question.line().answer().map(Object::toString).orElse(null),
                Json.label(question.answer()));
    }

    private static Continuation continuationOf(Way search, Instance instance) {
        return search instanceof Way.Found(var trace, var _)
                ? new Continuation(true, false, stepLines(Scenario.steps(instance, trace)))
                : new Continuation(false, search instanceof Way.None, List.of());
    }

    private static List<String> stepLines(List<Line> lines) {
        return lines.stream().filter(Line.Play.class::isInstance).map(Line::toString).toList();
    }
}
