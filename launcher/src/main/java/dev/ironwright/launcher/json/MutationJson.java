package dev.ironwright.launcher.json;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;

import dev.ironwright.invariants.itf.ItfTrace;
import dev.ironwright.invariants.mutation.MutantOutcome;
import dev.ironwright.invariants.mutation.MutationReport;
import dev.ironwright.invariants.mutation.Trial;
import dev.ironwright.invariants.report.ModelWords;

import java.util.List;
import java.util.Optional;

/// Builds the output of `mutate --format json`.
public final class MutationJson {

    private MutationJson() {}

    /// What became of a model's mutants.
    ///
    /// @param model as named on the command line
    /// @param saved what was kept, if anything was to be
    public static JsonObject of(String model, MutationReport report, Optional<JsonObject> saved) {
        var json = new JsonObject();
        json.addProperty("model", model);
        json.add("bounds", ItfTrace.bounds(ModelWords.bounds(report.original().instance())));
        VerdictJson.addTo(json, report.original().verdict(), report.original().instance());
        json.addProperty("distinctStates", report.original().census().distinct());
        json.addProperty("score", report.score());
        json.addProperty("killed", report.killed().size());
        json.addProperty("survived", report.survived().size());
        json.addProperty("stopped", report.stopped().size());
        json.addProperty("sameBehaviour", report.same().size());
        json.addProperty("uncompilable", report.uncompilable().size());
        json.addProperty("untried", report.mutants() - report.trials().size());
        json.add("kills", kills(report));
        var mutants = new JsonArray();
        report.trials().forEach(trial -> mutants.add(trial(trial)));
        json.add("mutants", mutants);
        json.add("saved", CheckJson.orNull(saved));
        return json;
    }

    private static JsonObject kills(MutationReport report) {
        var kills = new JsonObject();
        report.kills()
                .forEach((killer, mutants) -> {
                    var ids = new JsonArray();
                    mutants.forEach(mutant -> ids.add(mutant.id()));
                    kills.add(killer, ids);
                });
        return kills;
    }

    private static JsonObject trial(Trial trial) {
        var mutant = trial.mutant();
        var json = new JsonObject();
        json.addProperty("id", mutant.id());
        json.addProperty("kind", mutant.kind().label());
        json.addProperty("where", mutant.where());
        json.addProperty("what", mutant.what());
        json.addProperty("file", mutant.place().file());
        json.addProperty("line", mutant.place().line());
        json.add("diff", texts(mutant.diff()));
        json.addProperty("fate", trial.fate().label());
        json.add("killedBy", texts(trial.fate().killers()));
        json.add("steps", steps(trial.fate()));
        json.add("message", VerdictJson.orNull(message(trial.fate())));
        return json;
    }

    private static JsonElement steps(MutantOutcome outcome) {
        return switch (outcome) {
            case MutantOutcome.ByClaim(var _, int steps) -> new JsonPrimitive(steps);
            case MutantOutcome.ByDeadlock(int steps) -> new JsonPrimitive(steps);
            case MutantOutcome.ByGoal _, MutantOutcome.ByMistake _ -> JsonNull.INSTANCE;
            case MutantOutcome.Survived _,
                    MutantOutcome.Same _,
                    MutantOutcome.Stopped _,
                    MutantOutcome.Uncompilable _ ->
                    JsonNull.INSTANCE;
        };
    }

    private static Optional<String> message(MutantOutcome outcome) {
        return switch (outcome) {
            case MutantOutcome.ByMistake(var mistake) -> Optional.of(mistake.what());
            case MutantOutcome.Uncompilable(var error) -> Optional.of(error);
            case MutantOutcome.ByClaim _, MutantOutcome.ByDeadlock _, MutantOutcome.ByGoal _ ->
                    Optional.empty();
            case MutantOutcome.Survived _, MutantOutcome.Same _, MutantOutcome.Stopped _ ->
                    Optional.empty();
        };
    }

    private static JsonArray texts(List<String> texts) {
        var json = new JsonArray();
        texts.forEach(json::add);
        return json;
    }
}
