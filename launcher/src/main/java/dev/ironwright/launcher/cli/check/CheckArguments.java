package dev.ironwright.launcher.cli.check;

import dev.ironwright.explorer.Checkpoints;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.checkpoint.CheckpointFolder;
import dev.ironwright.explorer.cluster.Locations;
import dev.ironwright.invariants.options.CommandLineBuilder;
import dev.ironwright.invariants.options.SearchOptions;
import dev.ironwright.invariants.report.Expectation;
import dev.ironwright.launcher.cli.common.Failure;
import dev.ironwright.launcher.cli.common.ModelChoice;
import dev.ironwright.launcher.cli.common.OutputFile;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.cli.trace.TraceFile;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.protocols.model.Instance;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The parsed arguments of the `check` and `liveness` commands.
///
/// @param rerunCommand a command line that repeats the check
public record CheckArguments(
        ModelChoice choice,
        Plan plan,
        Optional<Expectation> expectation,
        TraceFile trace,
        String rerunCommand) {

    public static CheckArguments of(ParsedOptions options) {
        var choice = ModelChoice.of(options);
        return new CheckArguments(
                choice,
                options.search().plan(),
                options.text("--expect").map(Expectation::of),
                TraceFile.of(options),
                rerunCommand("check", choice, options));
    }

    /// Parses the arguments of `liveness`, which treats a deadlock as infinite stuttering.
    static CheckArguments ofLiveness(ParsedOptions options) {
        var choice = ModelChoice.of(options);
        return new CheckArguments(
                choice,
                options.search().plan().withDeadlock(false).withSymmetry(Plan.Symmetry.OFF),
                options.text("--expect").map(Expectation::of),
                TraceFile.of(options),
                rerunCommand("liveness", choice, options));
    }

    public CheckArguments resuming(
            Path folder, List<String> savedArguments, ParsedOptions options) {
        var savedCheckpoints =
                new Checkpoints(
                        folder,
                        checkpointInterval(options),
                        Checkpoints.Origin.SAVED,
                        savedArguments);
        return withCheckpoints(savedCheckpoints);
    }

    /// Discards an incompatible checkpoint, and restarts in its folder.
    public CheckArguments restarting(
            Path folder, List<String> savedArguments, ParsedOptions options) {
        CheckpointFolder.discard(folder);
        return withCheckpoints(
                new Checkpoints(
                        folder,
                        checkpointInterval(options),
                        Checkpoints.Origin.ANEW,
                        savedArguments));
    }

    /// Applies the search that the model's variant selects.
    CheckArguments forVariant(ModelChoice.LoadedModel loadedModel, ParsedOptions options) {
        var variantPlan = options.search().forVariant(plan, loadedModel.loaded().variant());
        return new CheckArguments(choice, variantPlan, expectation, trace, rerunCommand);
    }

    CheckArguments withMaxTime(Duration timeLeft) {
        return new CheckArguments(
                choice, plan.withMaxTime(timeLeft), expectation, trace, rerunCommand);
    }

    private CheckArguments withCheckpoints(Checkpoints checkpoints) {
        var checkpointedPlan = SearchOptions.saved(plan, checkpoints);
        return new CheckArguments(choice, checkpointedPlan, expectation, trace, rerunCommand);
    }

    /// Applies `--checkpoint`, if given.
    CheckArguments withCheckpointOption(ParsedOptions options) {
        if (options.has("--every") && !options.has("--checkpoint")) {
            throw Failure.refused("--every needs --checkpoint DIR");
        }
        ClusterProcess.validateCheckpointOptions(options);
        return options.text("--checkpoint")
                .map(folder ->
                        withCheckpoints(
                                new Checkpoints(
                                        Locations.path(folder),
                                        checkpointInterval(options),
                                        Checkpoints.Origin.ANEW,
                                        CheckpointArguments.savedArguments(options))))
                .orElse(this);
    }

    /// Deletes an existing checkpoint before a new search if `--force` was given.
    void discardForced(ParsedOptions options) {
        plan.storage()
                .checkpoints()
                .filter(saved -> saved.origin() == Checkpoints.Origin.ANEW)
                .filter(_ -> OutputFile.isForced(options))
                .ifPresent(saved -> CheckpointFolder.discard(saved.folder()));
    }

    void warnIfCheckpointLost(Console console) {
        plan.storage()
                .checkpoints()
                .map(Checkpoints::folder)
                .filter(folder -> !Files.exists(folder.resolve("manifest")))
                .ifPresent(folder ->
                        console.printErr(
                                Files.exists(folder.resolve("lock"))
                                        ? "The search cannot be resumed, because it stopped before"
                                                + " its first checkpoint."
                                        : "The search cannot be resumed, because its checkpoint"
                                                + " folder was deleted: "
                                                + folder));
    }

    private static Duration checkpointInterval(ParsedOptions options) {
        return options.time("--every").orElse(Duration.ofMinutes(5));
    }

    void rejectUndeclaredSymmetry(Instance instance) {
        if (plan.symmetry() == Plan.Symmetry.ON && instance.setup().symmetries().isEmpty()) {
            throw Failure.refused(
                    "--symmetry on cannot be used, because %s declares no symmetry"
                            .formatted(choice.spec()),
                    "Omit the option, or declare interchangeable hosts or"
                            + " values with .symmetric(…).");
        }
    }

    private static String rerunCommand(String command, ModelChoice choice, ParsedOptions options) {
        return new CommandLineBuilder(command)
                .parameter(choice.spec())
                .classPath(choice.classPath())
                .settings(choice.settings())
                .all("--property", choice.properties())
                .options(options.search().withoutCheckpoint().flags())
                .toString();
    }
}
