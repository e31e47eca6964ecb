package dev.ironwright.launcher.json;

import com.google.gson.JsonObject;
import com.google.gson.annotations.SerializedName;

import dev.ironwright.explorer.Report;
import dev.ironwright.invariants.mutation.MutantOutcome;
import dev.ironwright.invariants.mutation.MutationReport;
import dev.ironwright.invariants.mutation.Trial;
import dev.ironwright.protocols.loader.Sources;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The output of `mutate --format json`.
public record MutationJson(
        String model,
        JsonObject bounds,
        VerdictJson verdict,
        long distinctStates,
        double score,
        int killed,
        int survived,
        int stopped,
        int sameBehaviour,
        int uncompilable,
        int untried,
        Map<String, List<Integer>> kills,
        List<MutantResult> mutants,
        @Nullable Saved saved) {

    /// The mutants written by `--save`, and the mutant assigned to each student.
    public record Saved(String folder, List<Integer> mutants, Map<String, Integer> students) {
        public static Saved of(Path folder, List<Trial> mutants, Map<String, Trial> students) {
            return new Saved(
                    folder.toString(),
                    Json.list(mutants, trial -> trial.mutant().id()),
                    Json.mapValues(students, trial -> trial.mutant().id()));
        }
    }

    /// The output if the unmodified model fails its check, so that no mutant is tested.
    public record OriginalFails(SearchJson search, Optional<ErrorJson> error) {
        public static OriginalFails of(
                String model, Report report, Optional<JsonObject> trace, Sources sources) {
            return new OriginalFails(
                    SearchJson.of(model, report, trace, List.of()),
                    ErrorJson.of(report.verdict(), sources));
        }
    }

    record MutantResult(
            int id,
            String kind,
            @SerializedName("where") String declaration,
            @SerializedName("what") String description,
            String file,
            int line,
            List<String> diff,
            @SerializedName("fate") String outcome,
            List<String> killedBy,
            @Nullable Integer steps,
            @Nullable String message) {}

    public static MutationJson of(String model, MutationReport report, Optional<Saved> saved) {
        var originalReport = report.original();
        return new MutationJson(
                model,
                ModelValues.bounds(originalReport.instance()),
                VerdictJson.of(originalReport.verdict(), originalReport.instance()),
                originalReport.census().distinct(),
                report.score(),
                report.killed().size(),
                report.survived().size(),
                report.stopped().size(),
                report.same().size(),
                report.uncompilable().size(),
                report.mutants() - report.trials().size(),
                Json.mapValues(report.kills(), killed -> Json.list(killed, it -> it.id())),
                Json.list(report.trials(), MutationJson::mutantResult),
                saved.orElse(null));
    }

    private static MutantResult mutantResult(Trial trial) {
        var mutant = trial.mutant();
        return new MutantResult(
                mutant.id(),
                mutant.kind().label(),
                mutant.where(),
                mutant.what(),
                mutant.place().file(),
                mutant.place().line(),
                mutant.diff(),
                trial.fate().label(),
                trial.fate().killers(),
                counterexampleSteps(trial.fate()),
                errorMessage(trial.fate()));
    }

    private static @Nullable Integer counterexampleSteps(MutantOutcome outcome) {
        return switch (outcome) {
            case MutantOutcome.ByClaim(var _, int steps) -> steps;
            case MutantOutcome.ByDeadlock(int steps) -> steps;
            case MutantOutcome.ByGoal _, MutantOutcome.ByMistake _ -> null;
            case MutantOutcome.Survived _,
                    MutantOutcome.Same _,
                    MutantOutcome.Stopped _,
                    MutantOutcome.Uncompilable _ ->
                    null;
        };
    }

    private static @Nullable String errorMessage(MutantOutcome outcome) {
        return switch (outcome) {
            case MutantOutcome.ByMistake(var mistake) -> mistake.what();
            case MutantOutcome.Uncompilable(var error) -> error;
            case MutantOutcome.ByClaim _, MutantOutcome.ByDeadlock _, MutantOutcome.ByGoal _ ->
                    null;
            case MutantOutcome.Survived _, MutantOutcome.Same _, MutantOutcome.Stopped _ -> null;
        };
    }
}
