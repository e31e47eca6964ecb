package dev.ironwright.launcher.cli.check;

import dev.ironwright.explorer.Checkpoints;
import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.checkpoint.CheckpointFolder;
import dev.ironwright.explorer.cluster.CheckpointLocations;
import dev.ironwright.launcher.cli.common.CommandFailure;
import dev.ironwright.launcher.cli.common.ModelChoice;
import dev.ironwright.launcher.cli.common.OutputFile;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.cli.trace.StartState;
import dev.ironwright.launcher.cli.trace.TraceDestination;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.ExpectedVerdict;
import dev.ironwright.reports.options.SearchOptions;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The parsed arguments of the `check` and `liveness` commands.
///
/// @param rerunCommand a command line that repeats the check
public record CheckArguments(
        ModelChoice modelChoice,
        Plan searchPlan,
        Optional<ExpectedVerdict> expectedVerdict,
        TraceDestination traceFile,
        String rerunCommand) {

    public static CheckArguments of(ParsedOptions options) {
        var modelChoice = StartState.modelChoice(options);
        return new CheckArguments(
                modelChoice,
                options.searchOptions().toPlan(),
                options.stringValue("--expect").map(ExpectedVerdict::of),
                TraceDestination.of(options),
                rerunCommand("check", modelChoice, options));
    }

    /// Parses the arguments of `liveness`, which treats a deadlock as infinite stuttering.
    static CheckArguments ofLiveness(ParsedOptions options) {
        var modelChoice = StartState.modelChoice(options);
        return new CheckArguments(
                modelChoice,
                options.searchOptions()
                        .toPlan()
                        .withDeadlock(false)
                        .withSymmetry(Plan.Symmetry.OFF),
                options.stringValue("--expect").map(ExpectedVerdict::of),
                TraceDestination.of(options),
                rerunCommand("liveness", modelChoice, options));
    }

    public CheckArguments resumingFrom(
            Path checkpointFolder, List<String> savedArguments, ParsedOptions options) {
        var savedCheckpoints =
                new Checkpoints(
                        checkpointFolder,
                        checkpointInterval(options),
                        Checkpoints.Origin.SAVED,
                        savedArguments);
        return withCheckpoints(savedCheckpoints);
    }

    /// Starts a saved search again, in a folder that has no checkpoint.
    public CheckArguments restartingIn(
            Path checkpointFolder, List<String> savedArguments, ParsedOptions options) {
        return withCheckpoints(
                new Checkpoints(
                        checkpointFolder,
                        checkpointInterval(options),
                        Checkpoints.Origin.ANEW,
                        savedArguments));
    }

    /// Applies the search that the model's variant selects, and rejects one that it cannot use.
    CheckArguments forVariant(ModelChoice.LoadedModel loadedModel, ParsedOptions options) {
        var variantPlan =
                options.searchOptions()
                        .applyVariantSearch(searchPlan, loadedModel.compiledModel().variant());
        if (variantPlan.order() == Order.SYMBOLIC
                && loadedModel.instance().setup().breaksConnections()) {
            throw CommandFailure.usageError(
                    "symbolic search does not support crashes and resets on connections; use"
                            + " --search breadth-first");
        }
        return new CheckArguments(
                modelChoice, variantPlan, expectedVerdict, traceFile, rerunCommand);
    }

    /// Returns false if another failure is expected, which the exhaustive search may find first.
    boolean acceptsRandomFinding(Verdict verdict) {
        return expectedVerdict
                .map(it -> it.isMetBy(verdict) || !it.mayPrecede(verdict))
                .orElse(true);
    }

    CheckArguments withMaxTime(Duration timeLeft) {
        return new CheckArguments(
                modelChoice,
                searchPlan.withMaxTime(timeLeft),
                expectedVerdict,
                traceFile,
                rerunCommand);
    }

    private CheckArguments withCheckpoints(Checkpoints checkpoints) {
        var checkpointedPlan = SearchOptions.withCheckpoints(searchPlan, checkpoints);
        return new CheckArguments(
                modelChoice, checkpointedPlan, expectedVerdict, traceFile, rerunCommand);
    }

    /// Applies `--checkpoint`, if given.
    CheckArguments withCheckpointOption(ParsedOptions options) {
        if (options.hasOption("--every") && !options.hasOption("--checkpoint")) {
            throw CommandFailure.usageError("--every needs --checkpoint DIR");
        }
        ClusterProcess.validateCheckpointOptions(options);
        return options.stringValue("--checkpoint")
                .map(checkpointFolder ->
                        withCheckpoints(
                                new Checkpoints(
                                        CheckpointLocations.toPath(checkpointFolder),
                                        checkpointInterval(options),
                                        Checkpoints.Origin.ANEW,
                                        CheckpointArguments.argumentsToSave(options))))
                .orElse(this);
    }

    /// Deletes an existing checkpoint before a new search if `--force` was given.
    void discardCheckpointIfForced(ParsedOptions options) {
        searchPlan
                .storage()
                .checkpoints()
                .filter(checkpoints -> checkpoints.origin() == Checkpoints.Origin.ANEW)
                .filter(_ -> OutputFile.isForced(options))
                .ifPresent(checkpoints -> CheckpointFolder.deleteCheckpoint(checkpoints.folder()));
    }

    void warnIfCheckpointLost(Console console) {
        searchPlan
                .storage()
                .checkpoints()
                .map(Checkpoints::folder)
                .filter(checkpointFolder -> !Files.exists(checkpointFolder.resolve("manifest")))
                .ifPresent(checkpointFolder ->
                        console.printErr(
                                Files.exists(checkpointFolder.resolve("lock"))
                                        ? "The search cannot be resumed, because it stopped before"
                                                + " its first checkpoint."
                                        : "The search cannot be resumed, because its checkpoint"
                                                + " folder was deleted: "
                                                + checkpointFolder));
    }

    private static Duration checkpointInterval(ParsedOptions options) {
        return options.durationValue("--every").orElse(Duration.ofMinutes(5));
    }

    void rejectUndeclaredSymmetry(Instance instance) {
        if (searchPlan.symmetry() == Plan.Symmetry.ON && instance.setup().symmetries().isEmpty()) {
            throw CommandFailure.usageError(
                    "--symmetry on cannot be used, because %s declares no symmetry"
                            .formatted(modelChoice.modelName()),
                    "Omit the option, or declare interchangeable hosts or"
                            + " values with .symmetric(…).");
        }
    }

    private static String rerunCommand(
            String command, ModelChoice modelChoice, ParsedOptions options) {
        return modelChoice
                .commandLine(command)
                .addRepeatedOption("--property", modelChoice.selectedClaims())
                .addFlag("--lemmas", options.hasOption("--lemmas"))
                .addOptions(options.searchOptions().withoutCheckpoint().nonDefaultOptions())
                .addOption("--seed", options.longValue("--seed"))
                .toString();
    }
}
