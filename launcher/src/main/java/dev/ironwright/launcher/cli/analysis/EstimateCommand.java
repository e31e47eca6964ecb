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
        var asked = options.search().plan();
        var limit = new TimeLimit(asked.maxTime());
        var ready = choice.load();
        var plan =
                asked.withMaxTime(
                        options.has("--max-time")
                                ? exploring(asked.maxTime(), limit.elapsed())
                                : asked.maxTime());
        if (options.format() == Format.TEXT) {
            var again =
                    new CommandLineBuilder("estimate")
                            .parameter(choice.spec())
                            .classPath(choice.classPath())
                            .settings(choice.settings())
                            .option("--network", options.text("--network"))
                            .option("--max-time", options.text("--max-time"))
                            .toString();
            console.say(
                    new HeaderText(console.ink()).header(ready.spec(), ready.instance(), again));
            console.say("");
        }
        var control = new Control();
        var request = new Estimation(ready.instance(), plan, options.has("--apply"));
        Estimation.Result result;
        try {
            result =
                    TerminalRunner.run(
                            console, control, line -> request.run(control, new ProgressText(line)));
        } catch (MistakeException e) {
            throw Failure.mistaken(e, ready.loaded().sources());
        }
        var applied = result.applied();
        var keep = applied.map(it -> keeping(it.advice(), choice, options.text("--network")));
        switch (options.format()) {
            case TEXT -> {
                var text = new EstimateDocument(result);
                console.say(text.full());
                if (options.has("--apply")) {
                    console.say("");
                    console.say(text.applied(keep.orElse("")));
                }
            }
            default -> {
                var json = EstimateJson.of(ready.spec(), ready.instance(), result, keep);
                console.say(Json.write(json));
            }
        }
        return control.stopped() ? ExitCode.INTERRUPTED : ExitCode.OK;
    }

    /// The check that does as advised, once the model has the line that the advice names.
    private static String keeping(Advice advice, ModelChoice choice, Optional<String> network) {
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

    /// Returns the time left after loading, but at least a fifth of the limit.
    private static Duration exploring(Duration most, Duration loading) {
        var left = most.minus(loading);
        var least = most.dividedBy(5).plusMillis(1);
        return left.compareTo(least) < 0 ? least : left;
    }
}
