package dev.ironwright.launcher.cli.analysis;

import dev.ironwright.explorer.Control;
import dev.ironwright.invariants.advice.Advice;
import dev.ironwright.invariants.internal.estimate.EstimateDocument;
import dev.ironwright.invariants.internal.estimate.Estimation;
import dev.ironwright.invariants.options.CommandLineBuilder;
import dev.ironwright.launcher.cli.common.Command;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.Failure;
import dev.ironwright.launcher.cli.common.Format;
import dev.ironwright.launcher.cli.common.ModelChoice;
import dev.ironwright.launcher.cli.common.Options;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.cli.common.TerminalRunner;
import dev.ironwright.launcher.cli.common.TimeLimit;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.json.EstimateJson;
import dev.ironwright.launcher.json.Json;
import dev.ironwright.launcher.text.HeaderText;
import dev.ironwright.launcher.text.ProgressText;
import dev.ironwright.protocols.model.MistakeException;

import picocli.CommandLine.Model.CommandSpec;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/// The `estimate` command, which predicts the size of a state space and suggests reductions.
public final class EstimateCommand implements Command {

    @Override
    public CommandSpec spec() {
        return Options.spec(
                        "Estimates the size of the state space, and suggests how to"
                                + " reduce it.",
                        Options.list(
                                Options.set(),
                                Options.network(),
                                Options.workers(),
                                Options.value(
                                        "--max-time",
                                        "TIME",
                                        "time limit of the main search (default: 10s); with the",
                                        "additional searches, the command takes up to 5 times as"
                                                + " long"),
                                Options.flag(
                                        "--apply",
                                        "repeats the search with the best suggestion"
                                                + " that can be",
                                        "applied automatically, and shows how to make"
                                                + " it permanent"),
                                Options.format()),
                        List.of(
                                "estimate two-phase-commit --set resourceManagers=12",
                                "estimate two-phase-commit --set resourceManagers=9 --apply",
                                "estimate MyProtocol.java --max-time 60s --format json"))
                .addPositional(Options.model());
    }

    @Override
    public ExitCode run(ParsedOptions options, Console console) {
        var choice = ModelChoice.of(options);
        var requestedPlan = options.search().plan();
        var limit = new TimeLimit(requestedPlan.maxTime());
        var loadedModel = choice.load();
        var plan =
                requestedPlan.withMaxTime(
                        options.has("--max-time")
                                ? remainingSearchTime(requestedPlan.maxTime(), limit.elapsed())
                                : requestedPlan.maxTime());
        if (options.format() == Format.TEXT) {
            var rerunCommand =
                    new CommandLineBuilder("estimate")
                            .parameter(choice.spec())
                            .classPath(choice.classPath())
                            .settings(choice.settings())
                            .option("--network", options.text("--network"))
                            .option("--max-time", options.text("--max-time"))
                            .toString();
            console.print(
                    new HeaderText(console.style())
                            .header(loadedModel.spec(), loadedModel.instance(), rerunCommand));
            console.print("");
        }
        var control = new Control();
        var request = new Estimation(loadedModel.instance(), plan, options.has("--apply"));
        Estimation.Result result;
        try {
            result =
                    TerminalRunner.run(
                            console, control, line -> request.run(control, new ProgressText(line)));
        } catch (MistakeException e) {
            throw Failure.mistaken(e, loadedModel.loaded().sources());
        }
        var appliedAdvice = result.applied();
        var checkCommand =
                appliedAdvice.map(
                        it -> equivalentCommand(it.advice(), choice, options.text("--network")));
        switch (options.format()) {
            case TEXT -> {
                var text = new EstimateDocument(result);
                console.print(text.full());
                if (options.has("--apply")) {
                    console.print("");
                    console.print(text.applied(checkCommand.orElse("")));
                }
            }
            default -> {
                var json =
                        EstimateJson.of(
                                loadedModel.spec(), loadedModel.instance(), result, checkCommand);
                console.print(Json.write(json));
            }
        }
        return control.stopped() ? ExitCode.INTERRUPTED : ExitCode.OK;
    }

    /// Returns a `check` command line with the bounds and options that the advice recommends.
    private static String equivalentCommand(
            Advice advice, ModelChoice choice, Optional<String> network) {
        var change = advice.change().orElseThrow();
        var settings = new LinkedHashMap<>(choice.settings());
        settings.putAll(change.settings());
        return new CommandLineBuilder("check")
                .parameter(choice.spec())
                .classPath(choice.classPath())
                .settings(settings)
                .option("--network", network)
                .options(change.options())
                .toString();
    }

    /// Returns the search time that remains after loading the model, but at least a fifth of
    /// the limit.
    private static Duration remainingSearchTime(Duration limit, Duration loadingTime) {
        var timeLeft = limit.minus(loadingTime);
        var minimum = limit.dividedBy(5).plusMillis(1);
        return timeLeft.compareTo(minimum) < 0 ? minimum : timeLeft;
    }
}
