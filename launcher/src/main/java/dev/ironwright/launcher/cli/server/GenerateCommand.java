package dev.ironwright.launcher.cli.server;

import dev.ironwright.explorer.Control;
import dev.ironwright.invariants.internal.check.ModelCheck;
import dev.ironwright.invariants.internal.generate.Generation;
import dev.ironwright.invariants.options.CommandLineBuilder;
import dev.ironwright.invariants.options.OptionException;
import dev.ironwright.launcher.cli.common.Command;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.ModelChoice;
import dev.ironwright.launcher.cli.common.Options;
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
    public CommandSpec spec() {
        return Options.spec(
                        "Generates an implementation and tests it against every"
                                + " explored transition.",
                        Options.list(
                                Options.value("--out", "DIR", "the output folder"),
                                Options.flag(
                                        "--keep",
                                        "keeps manual edits in DIR if they still agree"
                                                + " with the model"),
                                OutputFile.forceOption(),
                                Options.set(),
                                Options.network(),
                                Options.choice(
                                        "--search",
                                        List.of("breadth-first", "symbolic"),
                                        "the search that finds the transitions to test"),
                                Options.workers(),
                                Options.value("--max-depth", "N", "limits the search depth to N"),
                                Options.value("--max-states", "N", "explores N states at most"),
                                Options.value(
                                        "--max-time",
                                        "TIME",
                                        "limits the search time, such as 60s or 5m"),
                                Options.value(
                                        "--walks",
                                        "N",
                                        "also tests N random walks with production parameters")),
                        List.of(
                                "generate lock --out lock-service",
                                "generate MyProtocol.java --out build/mine --max-states 100000",
                                "generate iron-rsl --out rsl --keep --walks 100"))
                .addPositional(Options.model());
    }

    @Override
    public ExitCode run(ParsedOptions options, Console console) {
        var folder =
                options.text("--out")
                        .map(Path::of)
                        .orElseThrow(GenerateCommand::missingOutputDirectory);
        var choice = ModelChoice.of(options);
        var plan = options.search().plan();
        var rerunCommand = rerunCommand(choice, options);
        var loadedModel = choice.load();
        var text = new HeaderText(console.style());
        console.print(text.header(loadedModel.spec(), loadedModel.instance(), rerunCommand));
        console.print("");
        var output =
                new Generation.Output(
                        folder, options.has("--keep"), OutputFile.isForced(options), rerunCommand);
        var generation =
                new Generation(
                        loadedModel.spec(),
                        loadedModel.loaded(),
                        new ModelCheck(
                                loadedModel.instance(),
                                options.search().forVariant(plan, loadedModel.loaded().variant())),
                        choice.settings().keySet(),
                        options.number("--walks"),
                        output);
        var control = new Control();
        var result =
                TerminalRunner.run(
                        console, control, line -> generation.run(control, new ProgressText(line)));
        console.print(result.document());
        return switch (result.status()) {
            case WRITTEN -> ExitCode.OK;
            case DIFFERENT -> ExitCode.DIFFERS;
            case CANCELLED -> ExitCode.INTERRUPTED;
            case MODEL_FAILED -> ExitCode.STEP_FAILED;
        };
    }

    private static OptionException missingOutputDirectory() {
        return OptionException.noSuchValue("--out", "", "a folder, such as --out lock");
    }

    private static String rerunCommand(ModelChoice choice, ParsedOptions options) {
        return new CommandLineBuilder("generate")
                .parameter(choice.spec())
                .classPath(choice.classPath())
                .option("--out", options.text("--out"))
                .settings(choice.settings())
                .option("--network", options.text("--network"))
                .options(options.has("--keep") ? Map.of("--keep", "") : Map.of())
                .option("--search", options.text("--search"))
                .option("--max-depth", options.text("--max-depth"))
                .option("--max-states", options.text("--max-states"))
                .option("--max-time", options.text("--max-time"))
                .option("--walks", options.text("--walks"))
                .toString();
    }
}
