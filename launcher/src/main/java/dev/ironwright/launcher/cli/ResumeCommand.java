package dev.ironwright.launcher.cli;

import dev.ironwright.explorer.CheckpointException;
import dev.ironwright.explorer.checkpoint.CheckpointFolder;
import dev.ironwright.explorer.cluster.ClusterProvider;
import dev.ironwright.explorer.cluster.Locations;
import dev.ironwright.launcher.cli.check.CheckArguments;
import dev.ironwright.launcher.cli.check.CheckCommand;
import dev.ironwright.launcher.cli.check.CheckpointArguments;
import dev.ironwright.launcher.cli.check.ClusterProcess;
import dev.ironwright.launcher.cli.common.Command;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.Options;
import dev.ironwright.launcher.cli.common.OutputFile;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.protocols.loader.Library;

import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

import java.util.List;

/// The `resume` command, which continues a check from its checkpoint. If the protocol has
/// changed incompatibly, a built-in one is checked from the start, and a user's own causes an
/// error.
final class ResumeCommand implements Command {

    static final String SUMMARY = "Resumes a check from its checkpoint.";

    @Override
    public CommandSpec spec() {
        var options =
                Options.list(
                        Options.value("--memory", "SIZE", "overrides the saved memory limit"),
                        Options.every(),
                        Options.workers(),
                        Options.value("--max-depth", "N", "overrides the saved depth limit"),
                        Options.value("--max-states", "N", "overrides the saved state limit"),
                        Options.value(
                                "--max-time",
                                "TIME",
                                "time limit, counted from when the search resumes"),
                        Options.format(),
                        Options.trace(),
                        OutputFile.forceOption(),
                        Options.flag(
                                "--coverage", "prints which actions and claims were exercised"));
        return Options.spec(
                        SUMMARY,
                        options,
                        List.of(
                                "check two-phase-commit --set resourceManagers=9 --checkpoint"
                                        + " saved",
                                "resume saved",
                                "resume saved --memory 16g --workers 8"))
                .addPositional(
                        Options.parameter(0, "1", "DIR", "the folder given to check --checkpoint"));
    }

    @Override
    public ExitCode run(ParsedOptions parsedOptions, Console console) {
        var location = parsedOptions.parameter(0).orElseThrow();
        if (Locations.isUrl(location) && ClusterProvider.find().isEmpty()) {
            return new ClusterProcess(console).run("resume", parsedOptions);
        }
        var folder = Locations.path(location);
        var checkpoint = CheckpointFolder.read(folder);
        var type = checkpoint.subject().getOrDefault("model", "");
        var savedArguments =
                CheckpointArguments.savedArguments(
                        checkpoint.request(), type, parsedOptions.options());
        var line = new CommandLine(Commands.specOf("check")).setOverwrittenOptionsAllowed(true);
        var effectiveOptions =
                new ParsedOptions(line.parseArgs(savedArguments.toArray(String[]::new)));
        if (ClusterProcess.isNeeded(effectiveOptions)) {
            return new ClusterProcess(console).run("resume", parsedOptions, effectiveOptions);
        }
        var request = CheckArguments.of(effectiveOptions);
        var resumedRequest = request.resuming(folder, savedArguments, effectiveOptions);
        try {
            return CheckCommand.run(resumedRequest, effectiveOptions, console);
        } catch (CheckpointException e) {
            if (!e.isOfChange()
                    || Library.builtIn()
                            .entry(withoutVariant(savedArguments.getFirst()))
                            .isEmpty()) {
                throw e;
            }
            console.printErr(
                    ("The built-in model %s has changed since the checkpoint, so the"
                                    + " search starts again.")
                            .formatted(savedArguments.getFirst()));
            return CheckCommand.run(
                    request.restarting(folder, savedArguments, effectiveOptions),
                    effectiveOptions,
                    console);
        }
    }

    /// Returns a model argument without its `:variant` suffix.
    private static String withoutVariant(String modelName) {
        return modelName.split(":", 2)[0];
    }
}
