package dev.ironwright.launcher.cli;

import dev.ironwright.explorer.CheckpointException;
import dev.ironwright.explorer.checkpoint.CheckpointFolder;
import dev.ironwright.explorer.cluster.CheckpointLocations;
import dev.ironwright.explorer.cluster.ClusterProvider;
import dev.ironwright.launcher.cli.check.CheckArguments;
import dev.ironwright.launcher.cli.check.CheckCommand;
import dev.ironwright.launcher.cli.check.CheckpointArguments;
import dev.ironwright.launcher.cli.check.ClusterProcess;
import dev.ironwright.launcher.cli.common.AcceptedDoubts;
import dev.ironwright.launcher.cli.common.Command;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.OptionSpecs;
import dev.ironwright.launcher.cli.common.OutputFile;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.cli.common.TerminalSuspects;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.protocols.loader.ModelPlace;
import dev.ironwright.reports.ExpectedVerdict;

import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

import java.nio.file.Path;
import java.util.List;

/// The `resume` command, which continues a check from its checkpoint. If the protocol has
/// changed incompatibly, a built-in one is checked from the start in a subfolder, and a user's
/// own causes an error. A search whose steps this release has changed also starts again. The
/// checkpoint is always kept.
final class ResumeCommand implements Command {

    static final String SUMMARY = "Resumes a check from its checkpoint.";

    private static final String RESTART_FOLDER_NAME = "restarted";

    @Override
    public CommandSpec commandSpec() {
        var options =
                OptionSpecs.listOf(
                        OptionSpecs.memoryOption("overrides the saved memory limit"),
                        OptionSpecs.checkpointIntervalOption(),
                        OptionSpecs.workersOption(),
                        OptionSpecs.randomSearchOption(),
                        OptionSpecs.seedOption(),
                        OptionSpecs.countOption(
                                "--max-depth",
                                Integer.MAX_VALUE,
                                "overrides the saved depth limit"),
                        OptionSpecs.countOption(
                                "--max-states", Long.MAX_VALUE, "overrides the saved state limit"),
                        OptionSpecs.timeOption(
                                "--max-time", "time limit, counted from when the search resumes"),
                        OptionSpecs.expectOption(
                                ExpectedVerdict.verdictLabels(), "overrides the saved expectation"),
                        AcceptedDoubts.option(),
                        OptionSpecs.formatOption(),
                        OptionSpecs.traceFileOption(),
                        TerminalSuspects.option(),
                        OutputFile.forceOption(),
                        OptionSpecs.flagOption(
                                "--coverage", "prints which actions and claims were exercised"));
        return OptionSpecs.commandSpec(
                SUMMARY,
                options,
                List.of(
                        "check two-phase-commit --set resourceManagers=9 --checkpoint saved",
                        "resume saved",
                        "resume saved --memory 16g --workers 8"),
                OptionSpecs.positionalParameter(
                        0, "1", "DIR", "the folder given to check --checkpoint"));
    }

    @Override
    public ExitCode run(ParsedOptions parsedOptions, Console console) {
        var checkpointLocation = parsedOptions.positionalArgument(0).orElseThrow();
        if (CheckpointLocations.isUrl(checkpointLocation)
                && ClusterProvider.findProvider().isEmpty()) {
            return new ClusterProcess(console).run("resume", parsedOptions);
        }
        var checkpointFolder = CheckpointLocations.toPath(checkpointLocation);
        var checkpoint = CheckpointFolder.readManifest(checkpointFolder);
        var modelTypeName = checkpoint.searchProperties().getOrDefault("model", "");
        var savedArguments =
                CheckpointArguments.argumentsToResume(
                        checkpoint.commandArguments(),
                        modelTypeName,
                        parsedOptions.valuesByOption());
        var checkCommandLine =
                new CommandLine(CommandDispatcher.commandSpecOf("check"))
                        .setOverwrittenOptionsAllowed(true);
        var effectiveOptions =
                new ParsedOptions(
                        checkCommandLine.parseArgs(savedArguments.toArray(String[]::new)));
        if (ClusterProcess.needsChildJvm(effectiveOptions)) {
            return new ClusterProcess(console).run("resume", parsedOptions, effectiveOptions);
        }
        return resume(checkpointFolder, savedArguments, effectiveOptions, console);
    }

    private static ExitCode resume(
            Path checkpointFolder,
            List<String> savedArguments,
            ParsedOptions effectiveOptions,
            Console console) {
        var checkRequest = CheckArguments.of(effectiveOptions);
        var resumedRequest =
                checkRequest.resumingFrom(checkpointFolder, savedArguments, effectiveOptions);
        try {
            return CheckCommand.run(resumedRequest, effectiveOptions, console);
        } catch (CheckpointException e) {
            if (e.isOfEarlierChecker()) {
                console.printErr(String.valueOf(e.getMessage()));
            } else if (e.isOfChange() && ModelPlace.isBuiltIn(savedArguments.getFirst())) {
                console.printErr(
                        "The built-in model %s has changed, so its checkpoint cannot be resumed."
                                .formatted(savedArguments.getFirst()));
            } else {
                throw e;
            }
        }
        var restartFolder = checkpointFolder.resolve(RESTART_FOLDER_NAME);
        console.printErr(
                "The checkpoint is kept in %s, for the version that wrote it."
                        .formatted(checkpointFolder));
        if (CheckpointFolder.hasCheckpoint(restartFolder)) {
            console.printErr(
                    "The search continues from the newer checkpoint in %s."
                            .formatted(restartFolder));
            return resume(restartFolder, savedArguments, effectiveOptions, console);
        }
        console.printErr("The search starts again in %s.".formatted(restartFolder));
        return CheckCommand.run(
                checkRequest.restartingIn(restartFolder, savedArguments, effectiveOptions),
                effectiveOptions,
                console);
    }
}
