package dev.ironwright.launcher.json;

import com.google.gson.JsonObject;
import com.google.gson.annotations.SerializedName;

import dev.ironwright.explorer.Doubt;
import dev.ironwright.explorer.Report;
import dev.ironwright.invariants.liveness.LivenessReport;
import dev.ironwright.protocols.loader.Sources;
import dev.ironwright.reports.mutation.MutantOutcome;
import dev.ironwright.reports.mutation.MutantTrial;
import dev.ironwright.reports.mutation.MutationReport;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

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
        @Nullable SavedMutantsJson saved,
        List<DoubtJson> doubts) {

    /// The mutants written by `--save`, and the mutant assigned to each student.
    public record SavedMutantsJson(
            String folder, List<Integer> mutants, Map<String, Integer> students) {
        public static SavedMutantsJson of(
                Path folder, List<MutantTrial> mutants, Map<String, MutantTrial> mutantByStudent) {
            return new SavedMutantsJson(
                    folder.toString(),
                    Json.mapToList(mutants, trial -> trial.mutant().id()),
                    Json.mapValues(mutantByStudent, trial -> trial.mutant().id()));
        }
    }

    /// The output if the unmodified model fails its check, so that no mutant is tested.
    public record OriginalModelFailure(SearchJson search, Optional<ErrorJson> error) {
        public static OriginalModelFailure of(
                String modelName, Report report, Optional<JsonObject> trace, Sources sources) {
            return new OriginalModelFailure(
                    SearchJson.of(
                            modelName,
                            new LivenessReport(report, List.of(), List.of()),
                            trace,
                            List.of(),
                            /* doubts= */ List.of()),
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

    public static MutationJson of(
            String modelName,
            MutationReport report,
            Optional<SavedMutantsJson> savedMutants,
            Set<Doubt.Kind> accepted) {
        var originalReport = report.originalReport();
        return new MutationJson(
                modelName,
                ModelJsonEncoder.encodeBounds(originalReport.instance()),
                VerdictJson.of(
                        originalReport.verdict(),
                        originalReport.instance(),
                        originalReport.exploredAll()),
                originalReport.census().distinct(),
                report.mutationScore(),
                report.killedTrials().size(),
                report.survivingTrials().size(),
                report.trialsStoppedAtLimit().size(),
                report.equivalentTrials().size(),
                report.uncompilableTrials().size(),
                report.mutantCount() - report.trials().size(),
                Json.mapValues(
                        report.mutantsByKiller(),
                        killedMutants -> Json.mapToList(killedMutants, it -> it.id())),
                Json.mapToList(report.trials(), MutationJson::mutantResult),
                savedMutants.orElse(null),
                DoubtJson.of(report.doubts(), accepted));
    }

    private static MutantResult mutantResult(MutantTrial trial) {
        var mutant = trial.mutant();
        return new MutantResult(
                mutant.id(),
                mutant.kind().label(),
                mutant.where(),
                mutant.what(),
                mutant.place().file(),
                mutant.place().line(),
                mutant.diff(),
                trial.outcome().label(),
                trial.outcome().killerNames(),
                counterexampleSteps(trial.outcome()),
                errorMessage(trial.outcome()));
    }

    private static @Nullable Integer counterexampleSteps(MutantOutcome outcome) {
        return switch (outcome) {
            case MutantOutcome.KilledByClaim(var _, int stepCount) -> stepCount;
            case MutantOutcome.KilledByDeadlock(int stepCount) -> stepCount;
            case MutantOutcome.KilledByGoal _, MutantOutcome.KilledByError _ -> null;
            case MutantOutcome.Survived _,
                    MutantOutcome.Equivalent _,
                    MutantOutcome.StoppedAtLimit _,
                    MutantOutcome.Uncompilable _ ->
                    null;
        };
    }

    private static @Nullable String errorMessage(MutantOutcome outcome) {
        return switch (outcome) {
            case MutantOutcome.KilledByError(var modelError) -> modelError.what();
            case MutantOutcome.Uncompilable(var compileError) -> compileError;
            case MutantOutcome.KilledByClaim _,
                    MutantOutcome.KilledByDeadlock _,
                    MutantOutcome.KilledByGoal _ ->
                    null;
            case MutantOutcome.Survived _,
                    MutantOutcome.Equivalent _,
                    MutantOutcome.StoppedAtLimit _ ->
                    null;
        };
    }
}
