package dev.ironwright.launcher.cli.server;

import dev.ironwright.explorer.Control;
import dev.ironwright.invariants.internal.check.ModelCheck;
import dev.ironwright.invariants.internal.generate.CodeGeneration;
import dev.ironwright.invariants.options.CommandLineBuilder;
import dev.ironwright.invariants.options.OptionException;
import dev.ironwright.launcher.cli.common.Command;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.ModelChoice;
import dev.ironwright.launcher.cli.common.OptionSpecs;
import dev.ironwright.launcher.cli.common.OutputFile;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.cli.common.TerminalRunner;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.text.HeaderText;
import dev.ironwright.launcher.text.ProgressText;

import picocli.CommandLine.Model.CommandSpec;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// The `generate` command, which generates an implementation and tests it against the model.
public final class GenerateCommand implements Command {

    @Override
    public CommandSpec commandSpec() {
        return OptionSpecs.commandSpec(
                        "Generates an implementation and tests it against every"
                                + " explored transition.",
                        OptionSpecs.listOf(
                                OptionSpecs.valueOption("--out", "DIR", "the output folder"),
                                OptionSpecs.flagOption(
                                        "--keep",
                                        "keeps manual edits in DIR if they still agree"
                                                + " with the model"),
                                OutputFile.forceOption(),
                                OptionSpecs.setBoundOption(),
                                OptionSpecs.networkOption(),
                                OptionSpecs.choiceOption(
                                        "--search",
                                        List.of("breadth-first", "symbolic"),
                                        "the search that finds the transitions to test"),
                                OptionSpecs.workersOption(),
                                OptionSpecs.valueOption(
                                        "--max-depth", "N", "limits the search depth to N"),
                                OptionSpecs.valueOption(
                                        "--max-states", "N", "explores N states at most"),
                                OptionSpecs.valueOption(
                                        "--max-time",
                                        "TIME",
                                        "limits the search time, such as 60s or 5m"),
                                OptionSpecs.valueOption(
                                        "--walks",
                                        "N",
                                        "also tests N random walks with production parameters")),
                        List.of(
                                "generate lock --out lock-service",
                                "generate MyProtocol.java --out build/mine --max-states 100000",
                                "generate iron-rsl --out rsl --keep --walks 100"))
                .addPositional(OptionSpecs.modelParameter());
    }

    @Override
    public ExitCode run(ParsedOptions options, Console console) {
        var outputFolder =
                options.stringValue("--out")
                        .map(Path::of)
                        .orElseThrow(GenerateCommand::missingOutputDirectory);
        var modelChoice = ModelChoice.of(options);
        var searchPlan = options.searchOptions().toPlan();
        var rerunCommand = rerunCommand(modelChoice, options);
        var loadedModel = modelChoice.load();
        loadedModel.warnOfAmbiguities(console);
        var headerText = new HeaderText(console.outStyle());
        console.print(
                headerText.headerLines(
                        loadedModel.modelName(), loadedModel.instance(), rerunCommand));
        console.print("");
        var outputOptions =
                new CodeGeneration.OutputOptions(
                        outputFolder,
                        options.hasOption("--keep"),
                        OutputFile.isForced(options),
                        rerunCommand);
        var generation =
                new CodeGeneration(
                        loadedModel.modelName(),
                        loadedModel.compiledModel(),
                        new ModelCheck(
                                loadedModel.instance(),
                                options.searchOptions()
                                        .applyVariantSearch(
                                                searchPlan, loadedModel.compiledModel().variant())),
                        modelChoice.boundSettings().keySet(),
                        options.positiveInt("--walks"),
                        outputOptions);
        var searchControl = new Control();
        var generationResult =
                TerminalRunner.run(
                        console,
                        searchControl,
                        progressLine ->
                                generation.run(searchControl, new ProgressText(progressLine)));
        console.print(generationResult.document());
        return switch (generationResult.status()) {
            case WRITTEN -> ExitCode.OK;
            case DIFFERENT -> ExitCode.DIFFERS;
            case CANCELLED -> ExitCode.INTERRUPTED;
            case MODEL_FAILED -> ExitCode.STEP_FAILED;
        };
    }

    private static OptionException missingOutputDirectory() {
        return OptionException.invalidValue("--out", "", "a folder, such as --out lock");
    }

    private static String rerunCommand(ModelChoice modelChoice, ParsedOptions options) {
        return new CommandLineBuilder("generate")
                .addArgument(modelChoice.modelName())
                .addClassPath(modelChoice.classPath())
                .addOption("--out", options.stringValue("--out"))
                .addBoundSettings(modelChoice.boundSettings())
                .addOption("--network", options.stringValue("--network"))
                .addOptions(options.hasOption("--keep") ? Map.of("--keep", "") : Map.of())
                .addOption("--search", options.stringValue("--search"))
                .addOption("--max-depth", options.stringValue("--max-depth"))
                .addOption("--max-states", options.stringValue("--max-states"))
                .addOption("--max-time", options.stringValue("--max-time"))
                .addOption("--walks", options.stringValue("--walks"))
                .toString();
    }
}
