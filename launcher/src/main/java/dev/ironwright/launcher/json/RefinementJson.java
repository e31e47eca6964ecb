package dev.ironwright.launcher.json;

import com.google.gson.JsonElement;

import dev.ironwright.explorer.AbstractRun;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.report.Trees;
import dev.ironwright.invariants.report.ValueText;
import dev.ironwright.protocols.Action;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// The `refinement` entry: a counterexample mapped to the states and steps of the abstract
/// specification.
record RefinementJson(List<JsonElement> states, List<List<String>> steps, List<Attempt> nearest) {

    record Attempt(List<String> actions, JsonElement after, List<Difference> differences) {}

    record Difference(String field, String allowed, String found) {}

    /// Returns null unless a refinement is violated.
    static @Nullable RefinementJson of(Verdict verdict) {
        return verdict instanceof Verdict.Violated violated
                ? violated.beside().map(RefinementJson::of).orElse(null)
                : null;
    }

    private static RefinementJson of(AbstractRun run) {
        return new RefinementJson(
                Json.list(run.states(), ModelValues::value),
                Json.list(run.steps(), step -> Json.list(step, RefinementJson::formatAction)),
                Json.list(run.nearest(), RefinementJson::attempt));
    }

    private static Attempt attempt(AbstractRun.Attempt attempt) {
        return new Attempt(
                Json.list(attempt.actions(), RefinementJson::formatAction),
                ModelValues.value(attempt.after()),
                Json.list(
                        attempt.differences(),
                        it -> new Difference(it.field(), it.allowed(), it.found())));
    }

    private static String formatAction(Action<?> action) {
        return ValueText.call(
                action.getClass().getSimpleName(), Trees.fields((Record) action).fields());
    }
}
