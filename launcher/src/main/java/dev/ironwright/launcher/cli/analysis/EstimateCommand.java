package dev.ironwright.launcher.cli.analysis;

import dev.ironwright.explorer.Control;
import dev.ironwright.launcher.cli.common.Command;
import dev.ironwright.launcher.cli.common.CommandFailure;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.ModelChoice;
import dev.ironwright.launcher.cli.common.OptionSpecs;
import dev.ironwright.launcher.cli.common.OutputFormat;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.cli.common.TerminalRunner;
import dev.ironwright.launcher.cli.common.TimeLimit;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.json.EstimateJson;
import dev.ironwright.launcher.json.Json;
import dev.ironwright.launcher.text.HeaderText;
import dev.ironwright.launcher.text.ProgressText;
import dev.ironwright.operations.estimate.EstimateDocument;
import dev.ironwright.operations.estimate.StateSpaceEstimation;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.reports.advice.ReductionAdvice;
import dev.ironwright.reports.options.CommandLineBuilder;

import picocli.CommandLine.Model.CommandSpec;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/// The `estimate` command, which predicts the size of a state space and suggests reductions.
public final class EstimateCommand implements Command {

    @Override
    public CommandSpec commandSpec() {
        return OptionSpecs.commandSpec(
                "Estimates the size of the state space, and suggests how to reduce it.",
                OptionSpecs.listOf(
                        OptionSpecs.setBoundOption(),
                        OptionSpecs.networkOption(),
                        OptionSpecs.workersOption(),
                        OptionSpecs.timeOption(
                                "--max-time",
                                "time limit of the main search (default: 10s); with the",
                                "additional searches, the command takes up to 5 times as long"),
                        OptionSpecs.flagOption(
                                "--apply",
                                "repeats the search with the best suggestion that can be",
                                "applied automatically, and shows how to make it permanent"),
                        OptionSpecs.formatOption()),
                List.of(
                        "estimate two-phase-commit --set resourceManagers=12",
                        "estimate two-phase-commit --set resourceManagers=9 --apply",
                        "estimate MyProtocol.java --max-time 60s --format json"),
                OptionSpecs.modelParameter());
    }

    @Override
    public ExitCode run(ParsedOptions options, Console console) {
        var modelChoice = ModelChoice.of(options);
        var requestedPlan = options.searchOptions().toPlan();
        var timeLimit = new TimeLimit(requestedPlan.maxTime());
        var loadedModel = modelChoice.load();
        loadedModel.warnOfAmbiguities(console);
        var searchPlan =
                requestedPlan.withMaxTime(
                        options.hasOption("--max-time")
                                ? remainingSearchTime(requestedPlan.maxTime(), timeLimit.elapsed())
                                : requestedPlan.maxTime());
        if (options.outputFormat() == OutputFormat.TEXT) {
            var rerunCommand = rerunCommand(modelChoice, options);
            console.print(
                    new HeaderText(console.outStyle())
                            .headerLines(
                                    loadedModel.modelName(), loadedModel.instance(), rerunCommand));
            console.print("");
        }
        var searchControl = new Control();
        var estimation =
                new StateSpaceEstimation(
                        loadedModel.instance(), searchPlan, options.hasOption("--apply"));
        StateSpaceEstimation.EstimateResult estimationResult;
        try {
            estimationResult =
                    TerminalRunner.run(
                            console,
                            searchControl,
                            progressLine ->
                                    estimation.run(searchControl, new ProgressText(progressLine)));
        } catch (MistakeException e) {
            throw CommandFailure.invalidModel(e, loadedModel.compiledModel().sources());
        }
        var appliedAdvice = estimationResult.appliedAdvice();
        var checkCommand =
                appliedAdvice.map(it ->
                        equivalentCommand(
                                it.advice(), modelChoice, options.stringValue("--network")));
        switch (options.outputFormat()) {
            case TEXT -> {
                var estimateDocument = new EstimateDocument(estimationResult);
                console.print(estimateDocument.fullReport());
                if (options.hasOption("--apply")) {
                    console.print("");
                    console.print(estimateDocument.appliedAdviceReport(checkCommand.orElse("")));
                }
            }
            default -> {
                var estimateJson =
                        EstimateJson.of(
                                loadedModel.modelName(),
                                loadedModel.instance(),
                                estimationResult,
                                checkCommand);
                console.print(Json.serialize(estimateJson));
            }
        }
        return searchControl.stopped() ? ExitCode.INTERRUPTED : ExitCode.OK;
    }

    private static String rerunCommand(ModelChoice modelChoice, ParsedOptions options) {
        return modelChoice
                .commandLine("estimate")
                .addArguments(options.argumentsOf("--network", "--max-time"))
                .toString();
    }

    /// Returns a `check` command line with the bounds and options that the advice recommends.
    private static String equivalentCommand(
            ReductionAdvice advice, ModelChoice modelChoice, Optional<String> networkOption) {
        var suggestedChange = advice.searchOverride().orElseThrow();
        var boundSettings = new LinkedHashMap<>(modelChoice.boundSettings());
        boundSettings.putAll(suggestedChange.boundSettings());
        return new CommandLineBuilder("check")
                .addArgument(modelChoice.modelName())
                .addClassPath(modelChoice.classPath())
                .addBoundSettings(boundSettings)
                .addOption("--network", networkOption)
                .addOptions(suggestedChange.commandLineOptions())
                .toString();
    }

    /// Returns the time available for the search: `timeLimit` minus `loadingTime`, but at
    /// least a fifth of `timeLimit`.
    private static Duration remainingSearchTime(Duration timeLimit, Duration loadingTime) {
        var timeLeft = timeLimit.minus(loadingTime);
        var minimumTime = timeLimit.dividedBy(5).plusMillis(1);
        return timeLeft.compareTo(minimumTime) < 0 ? minimumTime : timeLeft;
    }
}
