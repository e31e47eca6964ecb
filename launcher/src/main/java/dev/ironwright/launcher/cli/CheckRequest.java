package dev.ironwright.launcher.cli;

import dev.ironwright.explorer.Checkpoints;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.checkpoint.CheckpointFolder;
import dev.ironwright.invariants.options.CommandLineBuilder;
import dev.ironwright.invariants.options.SearchOptions;
import dev.ironwright.invariants.report.Expectation;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.protocols.model.Instance;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The parsed arguments of the `check` and `liveness` commands.
///
/// @param again a command line that repeats the check
record CheckRequest(
        ModelChoice choice,
        Plan plan,
        Optional<Expectation> expectation,
        TraceFile trace,
        String again) {

    static CheckRequest of(ParsedOptions options) {
        var choice = ModelChoice.of(options);
        return new CheckRequest(
                choice,
                options.search().plan(),
                options.text("--expect").map(Expectation::of),
                TraceFile.of(options),
                again("check", choice, options));
    }

    /// Parses the arguments of `liveness`, which treats a deadlock as infinite stuttering.
    static CheckRequest ofLiveness(ParsedOptions options) {
        var choice = ModelChoice.of(options);
        return new CheckRequest(
                choice,
                options.search().plan().withDeadlock(false).withSymmetry(Plan.Symmetry.OFF),
                options.text("--expect").map(Expectation::of),
                TraceFile.of(options),
                again("liveness", choice, options));
    }

    CheckRequest resuming(Path folder, List<String> words, ParsedOptions options) {
        var saved = new Checkpoints(folder, every(options), Checkpoints.Origin.SAVED, words);
        return keeping(saved);
    }

    /// Discards an incompatible checkpoint, and restarts in its folder.
    CheckRequest beginningAnew(Path folder, List<String> words, ParsedOptions options) {
        CheckpointFolder.discard(folder);
        return keeping(new Checkpoints(folder, every(options), Checkpoints.Origin.ANEW, words));
    }

    CheckRequest within(Duration left) {
        return new CheckRequest(choice, plan.withMaxTime(left), expectation, trace, again);
    }

    private CheckRequest keeping(Checkpoints checkpoints) {
        var saved = SearchOptions.saved(plan, checkpoints);
        return new CheckRequest(choice, saved, expectation, trace, again);
    }

    /// Applies `--checkpoint`, if given.
    CheckRequest saving(ParsedOptions options) {
        if (options.has("--every") && !options.has("--checkpoint")) {
            throw Failure.refused("--every needs --checkpoint DIR");
        }
        ClusterProcess.refuseWithoutFolder(options);
        return options.text("--checkpoint")
                .map(folder ->
                        keeping(
                                new Checkpoints(
                                        Path.of(folder),
                                        every(options),
                                        Checkpoints.Origin.ANEW,
                                        Resumption.words(options))))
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

    void noteLostCheckpoint(Console console) {
        plan.storage()
                .checkpoints()
                .map(Checkpoints::folder)
                .filter(folder -> !Files.exists(folder.resolve("manifest")))
                .ifPresent(folder ->
                        console.note(
                                "The search cannot be resumed, because its checkpoint"
                                        + " folder was deleted: "
                                        + folder));
    }

    private static Duration every(ParsedOptions options) {
        return options.time("--every").orElse(Duration.ofMinutes(5));
    }

    void refuseUndeclaredSymmetry(Instance instance) {
        if (plan.symmetry() == Plan.Symmetry.ON && instance.setup().symmetries().isEmpty()) {
            throw Failure.refused(
                    "--symmetry on cannot be used, because %s declares no symmetry"
                            .formatted(choice.spec()),
                    "Omit the option, or declare interchangeable hosts or"
                            + " values with .symmetric(…).");
        }
    }

    private static String again(String command, ModelChoice choice, ParsedOptions options) {
        return new CommandLineBuilder(command)
                .parameter(choice.spec())
                .classPath(choice.classPath())
                .settings(choice.settings())
                .all("--property", choice.properties())
                .options(options.search().withoutCheckpoint().flags())
                .toString();
    }
}
