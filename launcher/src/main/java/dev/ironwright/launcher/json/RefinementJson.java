package dev.ironwright.launcher.json;

import com.google.gson.JsonElement;

import dev.ironwright.explorer.AbstractRun;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.protocols.Action;
import dev.ironwright.reports.ValueText;
import dev.ironwright.reports.ValueTrees;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// The `refinement` entry: a counterexample mapped to the states and steps of the abstract
/// specification.
record RefinementJson(
        List<JsonElement> states, List<List<String>> steps, List<AbstractStepAttempt> nearest) {

    record AbstractStepAttempt(
            List<String> actions, JsonElement after, List<FieldDifference> differences) {}

    record FieldDifference(String field, String allowed, String found) {}

    /// Returns null unless a refinement is violated.
    static @Nullable RefinementJson of(Verdict verdict) {
        return verdict instanceof Verdict.Violated violation
                ? violation.beside().map(RefinementJson::of).orElse(null)
                : null;
    }

    private static RefinementJson of(AbstractRun abstractRun) {
        return new RefinementJson(
                Json.mapToList(abstractRun.states(), ModelJsonEncoder::encodeValue),
                Json.mapToList(
                        abstractRun.steps(),
                        step -> Json.mapToList(step, RefinementJson::formatAction)),
                Json.mapToList(abstractRun.nearest(), RefinementJson::attemptJson));
    }

    private static AbstractStepAttempt attemptJson(AbstractRun.Attempt attempt) {
        return new AbstractStepAttempt(
                Json.mapToList(attempt.actions(), RefinementJson::formatAction),
                ModelJsonEncoder.encodeValue(attempt.after()),
                Json.mapToList(
                        attempt.differences(),
                        it -> new FieldDifference(it.field(), it.allowed(), it.found())));
    }

    private static String formatAction(Action<?> action) {
        return ValueText.formatAsCall(
                action.getClass().getSimpleName(), ValueTrees.fieldsOf((Record) action).fields());
    }
}
