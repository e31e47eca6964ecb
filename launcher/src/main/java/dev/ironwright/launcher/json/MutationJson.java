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

/// The output of `mutate --format json`. The verdict is that of the original model.
///
/// @param model This is the name of the model, as it was given on the command line.
/// @param bounds The keys are the model's bounds, and each has its typed value.
/// @param distinctStates The original model has this number of distinct states.
/// @param score This fraction of the counted mutants were killed. It is 1 if none is counted.
/// @param killed The checks detected this number of mutants.
/// @param survived This number of mutants behave differently, but passed the check.
/// @param stopped The checks of this number of mutants reached a limit.
/// @param sameBehaviour This number of mutants behave like the original model.
/// @param uncompilable This number of mutants do not compile.
/// @param untried This number of mutants were selected, but their checks did not finish.
/// @param kills The keys are claims, goals, `deadlock` and `error`, and each value lists the
///     ids of the mutants that it killed.
/// @param mutants Each element gives the result of one mutant.
/// @param saved With `--save`, this describes the saved mutants.
/// @param doubts These are the reasons why the score may be too high.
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
    ///
    /// @param folder The mutants were saved in this folder.
    /// @param mutants These are the ids of the saved mutants.
    /// @param students The keys are the students, and each value is the id of that student's
    ///     mutant.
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
    ///
    /// @param error This describes the error. The key is present only if the verdict is
    ///     `error`.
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

    /// The result of one mutant.
    ///
    /// @param id Mutants are numbered from 1, in source order.
    /// @param kind This is the kind of the change, as `--kind` names it.
    /// @param declaration The change is in this method, such as `Accept.step`.
    /// @param description This text describes the change.
    /// @param file The change is in this file.
    /// @param line The change is at this line.
    /// @param diff These are the old lines, which start with `- `, and the new ones, which
    ///     start with `+ `.
    /// @param outcome The result is `killed`, `survived`, `same-behaviour`, `stopped` or
    ///     `does-not-compile`.
    /// @param killedBy These claims or goals killed the mutant, or else a `deadlock` or an
    ///     `error` did.
    /// @param steps If a claim or a deadlock killed the mutant, its counterexample has this
    ///     number of steps.
    /// @param message If the mutant fails or does not compile, this is the error's message.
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
