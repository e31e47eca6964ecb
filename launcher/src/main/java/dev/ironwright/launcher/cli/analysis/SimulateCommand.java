package dev.ironwright.launcher.cli.analysis;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.WalkPlan;
import dev.ironwright.invariants.internal.simulate.SimulationDocument;
import dev.ironwright.invariants.internal.simulate.SimulationRequest;
import dev.ironwright.invariants.options.CommandLineBuilder;
import dev.ironwright.launcher.cli.common.Command;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.ExplainedReport;
import dev.ironwright.launcher.cli.common.ModelChoice;
import dev.ironwright.launcher.cli.common.OptionSpecs;
import dev.ironwright.launcher.cli.common.OutputFile;
import dev.ironwright.launcher.cli.common.OutputFormat;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.cli.common.TerminalRunner;
import dev.ironwright.launcher.cli.common.TimeLimit;
import dev.ironwright.launcher.cli.trace.ScenarioFile;
import dev.ironwright.launcher.cli.trace.StartState;
import dev.ironwright.launcher.cli.trace.TraceDestination;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.json.Json;
import dev.ironwright.launcher.json.SimulationJson;
import dev.ironwright.launcher.text.HeaderText;

import picocli.CommandLine.Model.CommandSpec;

import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/// The `simulate` command, which checks claims along seeded, reproducible random walks.
public final class SimulateCommand implements Command {

    private static final int DEFAULT_WALK_COUNT = 100;
    private static final int DEFAULT_MAX_DEPTH = 100;

    @Override
    public CommandSpec commandSpec() {
        return OptionSpecs.commandSpec(
                        "Checks claims along random walks. Random simulation can miss"
                                + " rare bugs.",
                        OptionSpecs.listOf(
                                OptionSpecs.valueOption(
                                        "--seed", "N", "random seed, to reproduce an earlier run"),
                                OptionSpecs.valueOption(
                                        "--walks", "N", "number of random walks (default: 100)"),
                                OptionSpecs.valueOption(
                                        "--max-depth",
                                        "N",
                                        "maximum number of states per walk (default: 100)"),
                                OptionSpecs.valueOption(
                                        "--max-time",
                                        "TIME",
                                        "time limit, such as 500ms, 60s, 5m or 1h"),
                                OptionSpecs.choiceOption(
                                        "--guided",
                                        List.of("on", "off"),
                                        "on: prefers the steps taken least often so far;",
                                        "off: chooses steps uniformly at random"),
                                OptionSpecs.startStateOption(),
                                OptionSpecs.setBoundOption(),
                                OptionSpecs.propertyOption(),
                                OptionSpecs.lemmasOption(),
                                OptionSpecs.networkOption(),
                                OptionSpecs.deadlockOption(),
                                OptionSpecs.formatOption(),
                                OptionSpecs.traceFileOption(),
                                OptionSpecs.scenarioFileOption(
                                        "writes the walk as a scenario to edit"),
                                OutputFile.forceOption()),
                        List.of(
                                "simulate two-phase-commit --set resourceManagers=20",
                                "simulate paxos:forgets-vote --seed 7 --walks 10000"))
                .addPositional(OptionSpecs.modelParameter());
    }

    @Override
    public ExitCode run(ParsedOptions options, Console console) {
        var modelChoice = ModelChoice.of(options);
        var walkPlan = parseWalkPlan(options);
        var traceFile = TraceDestination.of(options);
        var scenarioFile = ScenarioFile.of(options);
        traceFile.rejectStdoutConflict(options.outputFormat());
        var timeLimit =
                new TimeLimit(options.durationValue("--max-time").orElse(Plan.DEFAULT.maxTime()));
        var loadedModel = timeLimit.loadWithinLimit(() -> modelChoice.loadWithLemmas(options));
        loadedModel.warnOfAmbiguities(console);
        var sources = loadedModel.compiledModel().sources();
        var commandLine = rerunCommand(modelChoice, walkPlan, options);
        var textConsole = traceFile.isStandardOutput() ? console.redirectedToErr() : console;
        if (options.outputFormat() == OutputFormat.TEXT) {
            textConsole.print(
                    new HeaderText(textConsole.outStyle())
                            .headerLines(
                                    loadedModel.modelName(), loadedModel.instance(), commandLine));
            textConsole.print("");
        }
        var startTrace = StartState.of(options).map(it -> it.replayPrefix(loadedModel.instance()));
        var request =
                new SimulationRequest(
                        loadedModel.instance(), walkPlan, timeLimit.timeLeft(), startTrace);
        var searchControl = new Control();
        var report =
                TerminalRunner.run(
                        console,
                        searchControl,
                        progressLine -> request.run(searchControl, progressLine::print));
        var trace = loadedModel.counterexampleItf(report.verdict());
        var writtenTrace = traceFile.write(trace, console);
        switch (options.outputFormat()) {
            case TEXT -> {
                var document = new SimulationDocument(loadedModel.instance(), sources, report);
                new ExplainedReport(textConsole, loadedModel.compiledModel())
                        .print(document.fullReport().withNote(writtenTrace.userMessage()));
            }
            default -> {
                var json =
                        SimulationJson.of(
                                loadedModel.modelName(),
                                loadedModel.instance(),
                                sources,
                                report,
                                trace);
                console.print(Json.serialize(json));
                writtenTrace.userMessage().ifPresent(console::printErr);
            }
        }

        var scenarioExitCode =
                scenarioFile.write(
                        () ->
                                ScenarioFile.counterexampleScenario(
                                        loadedModel, report.verdict(), commandLine),
                        console);
        return firstFailure(
                writtenTrace.exitCode(), scenarioExitCode, ExitCode.of(report.verdict()));
    }

    private static ExitCode firstFailure(ExitCode... exitCodes) {
        return Stream.of(exitCodes).filter(it -> it != ExitCode.OK).findFirst().orElse(ExitCode.OK);
    }

    private static WalkPlan parseWalkPlan(ParsedOptions options) {
        return new WalkPlan(
                options.longValue("--seed")
                        .orElseGet(() -> new SplittableRandom().nextLong(1L << 32)),
                options.positiveInt("--walks").orElse(DEFAULT_WALK_COUNT),
                options.positiveInt("--max-depth").orElse(DEFAULT_MAX_DEPTH),
                options.searchOptions().checksDeadlock(),
                options.choiceValue("--guided", List.of("on", "off")).equals("on")
                        ? WalkPlan.Choice.GUIDED
                        : WalkPlan.Choice.UNIFORM);
    }

    private static String rerunCommand(
            ModelChoice modelChoice, WalkPlan walkPlan, ParsedOptions options) {
        return new CommandLineBuilder("simulate")
                .addArgument(modelChoice.modelName())
                .addClassPath(modelChoice.classPath())
                .addBoundSettings(modelChoice.boundSettings())
                .addRepeatedOption("--property", modelChoice.selectedClaims())
                .addFlag("--lemmas", options.hasOption("--lemmas"))
                .addOption("--network", options.stringValue("--network"))
                .addOption("--deadlock", options.stringValue("--deadlock").filter("off"::equals))
                .addOption("--seed", Optional.of(walkPlan.seed()))
                .addOption("--walks", options.stringValue("--walks"))
                .addOption("--max-depth", options.stringValue("--max-depth"))
                .addOption("--max-time", options.stringValue("--max-time"))
                .addOption("--guided", options.stringValue("--guided").filter("off"::equals))
                .addOption("--from", options.stringValue("--from"))
                .toString();
    }
}
