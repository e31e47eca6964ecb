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

/// What a check is asked to do.
///
/// @param again a command line that checks the same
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

    /// What `liveness` is asked to do: a standstill is a behaviour, too.
    static CheckRequest ofLiveness(ParsedOptions options) {
        var choice = ModelChoice.of(options);
        return new CheckRequest(
                choice,
                options.search().plan().withDeadlock(false).withSymmetry(Plan.Symmetry.OFF),
                options.text("--expect").map(Expectation::of),
                TraceFile.of(options),
                again("liveness", choice, options));
    }

    /// As it goes on from the checkpoint in a folder.
    CheckRequest resuming(Path folder, List<String> words, ParsedOptions options) {
        var saved = new Checkpoints(folder, every(options), Checkpoints.Origin.SAVED, words);
        return keeping(saved);
    }

    /// As it begins again in the folder of a checkpoint that is of no use any more.
    CheckRequest beginningAnew(Path folder, List<String> words, ParsedOptions options) {
        CheckpointFolder.discard(folder);
        return keeping(new Checkpoints(folder, every(options), Checkpoints.Origin.ANEW, words));
    }

    /// The same with as much time as is left.
    CheckRequest within(Duration left) {
        return new CheckRequest(choice, plan.withMaxTime(left), expectation, trace, again);
    }

    private CheckRequest keeping(Checkpoints checkpoints) {
        var saved = SearchOptions.saved(plan, checkpoints);
        return new CheckRequest(choice, saved, expectation, trace, again);
    }

    /// As it is saved in a folder, when one was given.
    CheckRequest saving(ParsedOptions options) {
        if (options.has("--every") && !options.has("--checkpoint")) {
            throw Failure.refused("--every needs --checkpoint DIR").asException();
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

    /// Makes room for a search that begins, where `--force` says so.
    void discardForced(ParsedOptions options) {
        plan.storage()
                .checkpoints()
                .filter(saved -> saved.origin() == Checkpoints.Origin.ANEW)
                .filter(_ -> OutputFile.isForced(options))
                .ifPresent(saved -> CheckpointFolder.discard(saved.folder()));
    }

    /// Says that there is nothing to resume, where somebody removed it while the search ran.
    void noteLostCheckpoint(Console console) {
        plan.storage()
                .checkpoints()
                .map(Checkpoints::folder)
                .filter(folder -> !Files.exists(folder.resolve("manifest")))
                .ifPresent(folder ->
                        console.note(
                                "The checkpoint is gone: its folder was removed while the search"
                                        + " ran: folder="
                                        + folder));
    }

    private static Duration every(ParsedOptions options) {
        return options.time("--every").orElse(Duration.ofMinutes(5));
    }

    /// Refuses to reduce where the model does not say what is interchangeable.
    void refuseUndeclaredSymmetry(Instance instance) {
        if (plan.symmetry() == Plan.Symmetry.ON && instance.setup().symmetries().isEmpty()) {
            throw Failure.refused(
                            "the model declares nothing interchangeable: model=%s --symmetry=on"
                                    .formatted(choice.spec()),
                            "Leave it out, or add .symmetric(…) to its setup where it is true.")
                    .asException();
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
