package dev.ironwright.launcher.json;

import com.google.gson.JsonElement;

import dev.ironwright.explorer.AbstractRun;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.protocols.Action;
import dev.ironwright.reports.ValueText;
import dev.ironwright.reports.ValueTrees;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// A counterexample, mapped to the states and steps of the specification.
///
/// @param states These are the abstract states, one for each state of the trace.
/// @param steps For each step but the last, this lists the matching actions of the
///     specification. The list is empty for a stutter.
/// @param nearest These allowed steps are the closest to the last step. The best comes first.
record RefinementJson(
        List<JsonElement> states, List<List<String>> steps, List<AbstractStepAttempt> nearest) {

    /// A step that the specification allows.
    ///
    /// @param actions These are its actions. The list is empty for a stutter or an initial
    ///     state.
    /// @param after The step leads to this abstract state.
    /// @param differences That state differs from the one that was found in these fields.
    record AbstractStepAttempt(
            List<String> actions, JsonElement after, List<FieldDifference> differences) {}

    /// A difference between two abstract states.
    ///
    /// @param field This is the path of the field. It is empty if the whole state differs.
    /// @param allowed The specification allows this value.
    /// @param found The model has this value.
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
