package dev.ironwright.launcher.cli.analysis;

import com.google.common.collect.Comparators;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.launcher.cli.check.FailureReport;
import dev.ironwright.launcher.cli.check.SimulationCiReport;
import dev.ironwright.launcher.cli.common.Command;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.ExplainedReport;
import dev.ironwright.launcher.cli.common.ModelChoice;
import dev.ironwright.launcher.cli.common.ModelChoice.LoadedModel;
import dev.ironwright.launcher.cli.common.OptionSpecs;
import dev.ironwright.launcher.cli.common.OutputFile;
import dev.ironwright.launcher.cli.common.OutputFormat;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.cli.common.TerminalRunner;
import dev.ironwright.launcher.cli.common.TerminalSuspects;
import dev.ironwright.launcher.cli.common.TimeLimit;
import dev.ironwright.launcher.cli.trace.ScenarioFile;
import dev.ironwright.launcher.cli.trace.SearchTraces;
import dev.ironwright.launcher.cli.trace.StartState;
import dev.ironwright.launcher.cli.trace.TraceDestination;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.json.Json;
import dev.ironwright.launcher.json.SimulationJson;
import dev.ironwright.launcher.text.HeaderText;
import dev.ironwright.operations.simulate.SimulationDocument;
import dev.ironwright.operations.simulate.SimulationOptions;
import dev.ironwright.operations.simulate.SimulationRequest;
import dev.ironwright.operations.simulate.SimulationResult;
import dev.ironwright.reports.ExpectedVerdict;
import dev.ironwright.reports.document.SourceWarnings;
import dev.ironwright.reports.options.OptionException;
import dev.ironwright.reports.text.DocumentTextRenderer;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The `simulate` command, which checks claims along seeded, reproducible random walks.
public final class SimulateCommand implements Command {

    /// Without a limit, the garbage of a long run would fill a quarter of the machine's memory.
    private static final long DEFAULT_BYTES_PER_WORKER = 1L << 30;

    private static final List<String> VERDICTS =
            List.of("holds-within", "violated", "liveness", "deadlock", "error");

    @Override
    public CommandSpec commandSpec() {
        return OptionSpecs.commandSpec(
                "Searches for deep bugs and stalls with random walks, which restart from"
                        + " rare situations. It can miss bugs.",
                OptionSpecs.listOf(
                        OptionSpecs.valueOption(
                                "--seed",
                                "N",
                                "random seed, to reproduce an earlier run (default: a new one)"),
                        OptionSpecs.timeOption(
                                "--max-time", "time limit, such as 500ms, 60s, 5m or 1h"),
                        OptionSpecs.countOption(
                                "--max-steps",
                                Long.MAX_VALUE,
                                "work limit; with --seed, it reproduces a run",
                                "(without any limit: a million steps, within 30s)"),
                        OptionSpecs.countOption(
                                "--walks",
                                Integer.MAX_VALUE,
                                "instead of --max-steps: N walks from the initial states,",
                                "on one thread, without restarts and without looking for stalls;",
                                "add --guided off for uniform walks"),
                        OptionSpecs.countOption(
                                "--max-depth",
                                Integer.MAX_VALUE,
                                "maximum number of states per execution",
                                "(default: 100, and 400 with restarts)"),
                        OptionSpecs.choiceOption(
                                "--guided",
                                List.of("on", "off"),
                                "on: prefers rare situations and steps;",
                                "off: chooses steps uniformly, without restarts"),
                        OptionSpecs.workersOption(),
                        OptionSpecs.memoryOption(
                                "memory limit for the process (default, without --walks: 1g per"
                                        + " worker)"),
                        OptionSpecs.startStateOption(),
                        OptionSpecs.setBoundOption(),
                        OptionSpecs.propertyOption(),
                        OptionSpecs.lemmasOption(),
                        OptionSpecs.networkOption(),
                        OptionSpecs.deadlockOption(),
                        expectOption(),
                        OptionSpecs.reportFormatOption(),
                        OptionSpecs.traceFileOption(),
                        OptionSpecs.scenarioFileOption("writes the walk as a scenario to edit"),
                        TerminalSuspects.option(),
                        OutputFile.forceOption()),
                List.of(
                        "simulate two-phase-commit --set resourceManagers=20",
                        "simulate vr-state-transfer:truncates-early --max-time 2m",
                        "simulate paxos --seed 7 --max-steps 100000"),
                OptionSpecs.modelParameter());
    }

    private static OptionSpec expectOption() {
        return OptionSpecs.expectOption(VERDICTS, "holds-within: no violation was found");
    }

    private static ExpectedVerdict parseExpectation(String text) {
        if (!VERDICTS.contains(text.split(":", 2)[0])) {
            throw OptionException.invalidValue(
                    "--expect",
                    text,
                    "a verdict that a simulation can have: " + String.join(", ", VERDICTS));
        }
        return ExpectedVerdict.of(text);
    }

    @Override
    public ExitCode run(ParsedOptions options, Console console) {
        var modelChoice = StartState.modelChoice(options);
        var simulation = parseSimulation(options);
        var traceFile = TraceDestination.of(options);
        var scenarioFile = ScenarioFile.of(options);
        traceFile.rejectStdoutConflict(options.outputFormat());
        var timeLimit =
                new TimeLimit(options.durationValue("--max-time").orElse(Plan.DEFAULT.maxTime()));
        var expected = options.stringValue("--expect").map(SimulateCommand::parseExpectation);
        LoadedModel loadedModel;
        try {
            loadedModel = timeLimit.loadWithinLimit(() -> modelChoice.loadWithLemmas(options));
        } catch (RuntimeException e) {
            if (FailureReport.printIfExpected(e, expected, options, console)) {
                return ExitCode.OK;
            }
            throw e;
        }
        expected.ifPresent(it -> it.requireDeclaredProperty(loadedModel.compiledModel().model()));
        loadedModel.compiledModel().warnings().forEach(it -> console.printErr(it.render()));
        var instance = loadedModel.instance();
        var commandLine = rerunCommand(modelChoice, simulation.seed(), options);
        var textConsole = traceFile.isStandardOutput() ? console.redirectedToErr() : console;
        var suspects = TerminalSuspects.of(options, loadedModel, timeLimit, textConsole);
        if (options.outputFormat() == OutputFormat.TEXT) {
            textConsole.print(
                    new HeaderText(textConsole.outStyle())
                            .headerLines(loadedModel.modelName(), instance, commandLine));
            textConsole.print("");
        }
        var startTrace = StartState.of(options).map(it -> it.replayPrefix(instance));

        var request =
                new SimulationRequest(instance, withLimits(simulation, timeLimit), startTrace);
        var result = search(request, console);
        var verdict = result.walks().verdict();
        var traces = new SearchTraces(loadedModel, verdict, result.stalls());
        var writtenTrace =
                traceFile.write(traces.counterexampleItf().or(traces::suspicionItf), console);
        print(
                new SimulationDocument(instance, loadedModel.compiledModel().sources(), result),
                traces,
                writtenTrace.userMessage(),
                suspects,
                options,
                textConsole);
        var scenarioExitCode = scenarioFile.write(() -> traces.scenario(commandLine), console);
        var exitCode = ExitCode.of(verdict, expected, console);
        if (options.outputFormat() == OutputFormat.TEXT) {
            suspects.print(verdict);
        }
        return firstFailure(writtenTrace.exitCode(), scenarioExitCode, exitCode);
    }

    private static SimulationResult search(SimulationRequest request, Console console) {
        var control = new Control();
        return TerminalRunner.run(
                console,
                control,
                line ->
                        request.search(
                                control,
                                line::print,
                                TerminalRunner.suspicionPrinter(request.instance(), line)));
    }

    private static void print(
            SimulationDocument document,
            SearchTraces traces,
            Optional<String> traceNote,
            TerminalSuspects suspects,
            ParsedOptions options,
            Console console) {
        var loadedModel = traces.loadedModel();
        var model = loadedModel.compiledModel();
        var report = document.fullReport().withDoubts(SourceWarnings.of(model).doubts());
        if (options.outputFormat() == OutputFormat.TEXT) {
            new ExplainedReport(console, model)
                    .print(report.withNote(traceNote.or(traces::suspicionHint)));
            return;
        }
        console.printErr(
                new DocumentTextRenderer(console.errStyle()).renderSentences(report.warnings()));
        traceNote.ifPresent(console::printErr);
        if (options.outputFormat().isCiReport()) {
            new SimulationCiReport(loadedModel, document).print(options, console);
            return;
        }
        console.print(
                Json.serialize(
                        SimulationJson.of(
                                loadedModel.modelName(),
                                model,
                                document,
                                traces.counterexampleItf(),
                                suspects.toJson(traces.verdict()))));
    }

    private static ExitCode firstFailure(ExitCode... exitCodes) {
        return Stream.of(exitCodes).filter(it -> it != ExitCode.OK).findFirst().orElse(ExitCode.OK);
    }

    private static SimulationOptions parseSimulation(ParsedOptions options) {
        long seed = options.seedOrRandom();
        var values = simulationValues(options);
        options.stringValue("--workers").ifPresent(it -> values.put("--workers", it));
        return SimulationOptions.parse(seed, values);
    }

    private static Map<String, String> simulationValues(ParsedOptions options) {
        var values = new LinkedHashMap<String, String>();
        for (var name : SimulationOptions.NAMES) {
            options.stringValue(name).ifPresent(it -> values.put(name, it));
        }
        return values;
    }

    private static SimulationOptions withLimits(SimulationOptions simulation, TimeLimit timeLimit) {
        var plan = simulation.plan();
        if (simulation.walks().isEmpty() && plan.storage().memory().isEmpty()) {
            plan =
                    plan.withStorage(
                            plan.storage().withMemory(DEFAULT_BYTES_PER_WORKER * plan.workers()));
        }
        return simulation.withPlan(
                plan.withMaxTime(Comparators.min(plan.maxTime(), timeLimit.timeLeft())));
    }

    private static String rerunCommand(ModelChoice modelChoice, long seed, ParsedOptions options) {
        return modelChoice
                .commandLine("simulate")
                .addRepeatedOption("--property", modelChoice.selectedClaims())
                .addArguments(options.argumentsOf("--lemmas", "--network"))
                .addOption("--seed", Optional.of(seed))
                .addOptions(simulationValues(options))
                .addOption("--from", options.stringValue("--from"))
                .toString();
    }
}
