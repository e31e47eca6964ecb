package dev.ironwright.launcher.cli.trace;

import com.google.gson.JsonObject;

import dev.ironwright.invariants.scenario.ReplayResult;
import dev.ironwright.invariants.scenario.Scenario;
import dev.ironwright.invariants.scenario.ScenarioReplayer;
import dev.ironwright.launcher.cli.common.Command;
import dev.ironwright.launcher.cli.common.CommandFailure;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.ModelChoice.LoadedModel;
import dev.ironwright.launcher.cli.common.OptionSpecs;
import dev.ironwright.launcher.cli.common.OutputFile;
import dev.ironwright.launcher.cli.common.OutputFormat;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.json.Json;
import dev.ironwright.launcher.json.ScenarioJson;
import dev.ironwright.launcher.text.ScenarioText;
import dev.ironwright.protocols.internal.Shell;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.reports.intervention.ManualExecution;
import dev.ironwright.reports.itf.TraceInterventions;
import dev.ironwright.reports.itf.TraceNote;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The `scenario` command, which replays a scripted execution and can search from its last
/// state.
public final class ScenarioCommand implements Command {

    private static final List<OptionSpec> OPTIONS =
            OptionSpecs.listOf(
                    OptionSpecs.valueOption(
                            "--goal", "NAME", "continues with a shortest trace to this goal"),
                    OptionSpecs.valueOption(
                            "--violation", "NAME", "continues to a state that violates this claim"),
                    OptionSpecs.valueOption(
                            "--until",
                            "CONDITION",
                            "continues to a described goal or claim, or a condition:",
                            Shell.current()
                                    .quote("acceptor0.promised == 2 and learner0.learned != none")),
                    OptionSpecs.flagOption(
                            Continuation.IGNORE_FAULTS,
                            "ends the stops, partitions and drops before the search"),
                    OptionSpecs.setBoundOption(),
                    OptionSpecs.networkOption(),
                    OptionSpecs.workersOption(),
                    OptionSpecs.countOption(
                            "--max-depth",
                            Integer.MAX_VALUE,
                            "limits the continuation to fewer than N steps"),
                    OptionSpecs.countOption(
                            "--max-states",
                            Long.MAX_VALUE,
                            "stops after N distinct states (default: 20 million;",
                            "fewer with faults or outside the bounds)"),
                    OptionSpecs.maxTimeOption(),
                    OptionSpecs.formatOption(),
                    OptionSpecs.scenarioFileOption(
                            "writes the scenario and its continuation to a file"),
                    TraceExport.saveAsOption(),
                    TraceExport.hideOption(),
                    OutputFile.forceOption(),
                    OptionSpecs.valueOption(
                            "--trace",
                            "FILE.itf.json",
                            "writes all steps in the Informal Trace Format;",
                            "- writes them to standard output"));

    @Override
    public CommandSpec commandSpec() {
        return OptionSpecs.commandSpec(
                "Replays a scenario (a scripted execution), or lists the built-in scenarios.",
                OPTIONS,
                List.of(
                        "scenario",
                        "scenario duelling-proposers",
                        "scenario my.scenario --save-as my.svg",
                        "scenario my.scenario --goal ValueIsLearned",
                        "scenario paxos --until "
                                + Shell.current().quote("acceptor0.promised == 2")),
                OptionSpecs.positionalParameter(
                        0,
                        "0..1",
                        OptionSpecs.SCENARIO_LABEL,
                        "a built-in scenario, a .scenario file, an exported page, or a model to"
                                + " start from its initial state"),
                OptionSpecs.positionalParameter(
                        1,
                        "0..1",
                        OptionSpecs.MODEL_LABEL,
                        "the model (default: the one named in the scenario)"));
    }

    @Override
    public ExitCode run(ParsedOptions options, Console console) throws IOException {
        var traceFile = TraceDestination.of(options);
        var scenarioFile = ScenarioFile.of(options);
        var traceExport = TraceExport.of(options);
        traceFile.rejectStdoutConflict(options.outputFormat());
        if (options.positionalArgument(0).isEmpty()) {
            return listScenarios(options, console);
        }
        var named = ScenarioChoice.of(options.positionalArgument(0).get());
        var scenarioChoice = options.positionalArgument(1).map(named::withModel).orElse(named);
        requireTraceWithinBounds(scenarioChoice.scenario(), options);
        var runResult =
                replayAndContinue(
                        scenarioChoice,
                        options,
                        traceFile.isStandardOutput() ? console.redirectedToErr() : console);
        requireTraceWithinBounds(runResult.completeScenario(), options);
        var trace = runResult.toItfTrace();
        var execution = runResult.manualExecution();
        if (traceExport.isPresent() && execution.isPresent()) {
            traceExport
                    .get()
                    .write(
                            runResult.replayResult(),
                            runResult.scenarioToSave(options).orElseThrow(),
                            execution.get(),
                            runResult.loadedModel(),
                            console.redirectedToErr());
        } else if (traceExport.isPresent()) {
            console.printErr(
                    "No state is visible, so %s is unchanged."
                            .formatted(traceExport.get().file().path()));
        }
        var writtenTrace = traceFile.write(trace, console);
        var scenarioExitCode = scenarioFile.write(() -> runResult.scenarioToSave(options), console);
        if (options.outputFormat() == OutputFormat.JSON) {
            console.print(
                    Json.serialize(
                            ScenarioJson.of(
                                    runResult.replayResult(),
                                    runResult.continuation().map(Continuation::answer),
                                    runResult
                                            .continuation()
                                            .map(Continuation::shownLines)
                                            .orElse(List.of()),
                                    runResult.loadedModel().instance(),
                                    trace)));
        }
        writtenTrace.userMessage().ifPresent(console::printErr);
        return Stream.of(runResult.exitCode(), writtenTrace.exitCode(), scenarioExitCode)
                .filter(exitCode -> exitCode != ExitCode.OK)
                .findFirst()
                .orElse(ExitCode.OK);
    }

    private static void requireTraceWithinBounds(Scenario scenario, ParsedOptions options) {
        if (scenario.stepCountWithinBounds().isPresent() && options.hasOption("--trace")) {
            throw CommandFailure.usageError(
                    "a scenario that lifts the bounds cannot be stored as a trace",
                    "Replace its `lift bounds` line with `set:` lines that raise the bounds.");
        }
    }

    private static ExitCode listScenarios(ParsedOptions options, Console console) {
        var scenarioList = new ScenarioList(ScenarioChoice.builtInScenarios());
        switch (options.outputFormat()) {
            case TEXT -> console.print(scenarioList.lines(console.outStyle()));
            default -> console.print(scenarioList.toJson());
        }
        return ExitCode.OK;
    }

    /// The result of replaying a scenario and of the optional search for a continuation.
    private record ScenarioRunResult(
            LoadedModel loadedModel,
            ReplayResult replayResult,
            Optional<Continuation> continuation) {

        ExitCode exitCode() {
            if (!replayResult.passed()) {
                return ExitCode.DIFFERS;
            }
            return replayResult.firstUnsolvedQuestion().isPresent()
                    ? ExitCode.LIMIT
                    : continuation.map(Continuation::exitCode).orElse(ExitCode.OK);
        }

        Optional<ManualExecution> manualExecution() {
            return replayResult
                    .trace()
                    .map(trace -> continuation.map(it -> it.extend(trace)).orElse(trace))
                    .map(trace ->
                            ManualExecution.of(loadedModel.instance(), trace, completeScenario()));
        }

        /// Returns the complete trace with its notes and faults, in the Informal Trace Format.
        Optional<JsonObject> toItfTrace() {
            return manualExecution()
                    .map(execution -> {
                        var json =
                                loadedModel.toItfTrace(
                                        execution.trace(), "replayed", Optional.empty());
                        return TraceInterventions.addToTrace(
                                TraceNote.addToTrace(json, TraceNote.notesOf(replayResult)),
                                execution);
                    });
        }

        Scenario completeScenario() {
            return continuation
                    .map(it -> it.extend(replayResult.scenario()))
                    .orElse(replayResult.scenario());
        }

        /// Returns the complete scenario with the bounds that were actually used.
        Optional<Scenario> scenarioToSave(ParsedOptions options) {
            boolean keepsBounds =
                    options.allValues("--set").isEmpty() && !options.hasOption("--network");
            return Optional.of(completeScenario())
                    .map(it -> keepsBounds ? it : it.withBoundsOf(loadedModel.instance()))
                    .map(it -> it.withModelName(loadedModel.modelName()));
        }
    }

    private static ScenarioRunResult replayAndContinue(
            ScenarioChoice scenarioChoice, ParsedOptions options, Console console) {
        boolean asksQuestion = Continuation.isRequested(options);
        var loadedModel = scenarioChoice.loadModel(options);
        loadedModel.warnOfAmbiguities(console);
        var scenarioText = new ScenarioText(loadedModel.instance(), console.outStyle());
        boolean printsText = options.outputFormat() == OutputFormat.TEXT;
        try {
            var replayResult =
                    new ScenarioReplayer(loadedModel.instance()).replay(scenarioChoice.scenario());
            if (printsText) {
                console.print(scenarioText.lines(replayResult, scenarioChoice.modelName()));
                console.out().flush();
            }
            if (!asksQuestion || replayResult.earlyStop().isPresent()) {
                return new ScenarioRunResult(loadedModel, replayResult, Optional.empty());
            }
            if (replayResult.firstUnsolvedQuestion().isPresent()) {
                throw CommandFailure.usageError(
                        "the scenario has open questions; answer them before"
                                + " searching for a continuation");
            }
            var continuation = Continuation.search(replayResult, loadedModel, options, console);
            if (printsText) {
                console.print("");
                console.print(
                        scenarioText.answerLines(
                                continuation.question(),
                                continuation.answer(),
                                continuation.shownLines()));
            }
            return new ScenarioRunResult(loadedModel, replayResult, Optional.of(continuation));
        } catch (MistakeException e) {
            throw CommandFailure.invalidModel(e, loadedModel.compiledModel().sources());
        }
    }
}
