package dev.ironwright.launcher.cli.trace;

import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.itf.TraceNote;
import dev.ironwright.invariants.report.text.LineWrapper;
import dev.ironwright.invariants.scenario.PathFinder;
import dev.ironwright.invariants.scenario.ReplayResult;
import dev.ironwright.invariants.scenario.Scenario;
import dev.ironwright.invariants.scenario.ScenarioReplayer;
import dev.ironwright.launcher.cli.common.Command;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.Failure;
import dev.ironwright.launcher.cli.common.Format;
import dev.ironwright.launcher.cli.common.ModelChoice.LoadedModel;
import dev.ironwright.launcher.cli.common.Options;
import dev.ironwright.launcher.cli.common.OutputFile;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.json.Json;
import dev.ironwright.launcher.json.ScenarioJson;
import dev.ironwright.launcher.text.ScenarioText;
import dev.ironwright.protocols.model.MistakeException;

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
            Options.list(
                    Options.value("--goal", "NAME", "continues with a shortest trace to this goal"),
                    Options.value(
                            "--violation", "NAME", "continues to a state that violates this claim"),
                    Options.value(
                            "--until",
                            "CONDITION",
                            "continues until this condition holds, such as",
                            "'acceptor0.promised == 2 and learner0.learned != none'"),
                    Options.set(),
                    Options.network(),
                    Options.workers(),
                    Options.value(
                            "--max-depth", "N", "limits the continuation to fewer than N steps"),
                    Options.value("--max-states", "N", "stops after N distinct states"),
                    Options.value("--max-time", "TIME", "time limit, such as 500ms, 60s, 5m or 1h"),
                    Options.format(),
                    Options.scenario("writes the scenario and its continuation to a file"),
                    OutputFile.forceOption(),
                    Options.value(
                            "--trace",
                            "FILE.itf.json",
                            "writes all steps in the Informal Trace Format;",
                            "- writes them to standard output"));

    @Override
    public CommandSpec spec() {
        return Options.spec(
                        "Replays a scenario (a scripted execution), or lists the"
                                + " built-in scenarios.",
                        OPTIONS,
                        List.of(
                                "scenario",
                                "scenario duelling-proposers",
                                "scenario my.scenario --goal ValueIsLearned",
                                "scenario paxos --until 'acceptor0.promised == 2'"))
                .addPositional(
                        Options.parameter(
                                0,
                                "0..1",
                                Options.SCENARIO,
                                "a built-in scenario, a .scenario file, or a model to"
                                        + " start from its initial state"));
    }

    @Override
    public ExitCode run(ParsedOptions options, Console console) throws IOException {
        var file = TraceFile.of(options);
        var scenarioFile = ScenarioFile.of(options);
        file.rejectStdoutConflict(options.format());
        if (options.parameter(0).isEmpty()) {
            return list(options, console);
        }
        var choice = ScenarioChoice.of(options.parameter(0).get());
        if (choice.scenario().stepsWithinBounds().isPresent()
                && (options.has("--trace") || ContinuationTarget.of(options).isPresent())) {
            throw Failure.refused(
                    "a scenario that lifts the bounds cannot be continued by a search or stored as"
                            + " a trace",
                    "Replace its `lift bounds` line with `set:` lines that raise the bounds.");
        }
        var result =
                replayAndContinue(
                        choice,
                        options,
                        file.isStandardOutput() ? console.redirectedToErr() : console);
        var trace =
                result.trace()
                        .map(scenarioList ->
                                result.loadedModel()
                                        .trace(scenarioList, "replayed", Optional.empty()))
                        .map(json -> TraceNote.addTo(json, TraceNote.of(result.replayed())));
        var writtenTrace = file.write(trace, console);
        boolean boundsUnchanged = options.all("--set").isEmpty() && !options.has("--network");
        var savedScenario =
                scenarioFile.write(
                        () ->
                                boundsUnchanged
                                        ? result.completeScenario()
                                        : result.withCurrentBounds(),
                        console);
        if (options.format() == Format.JSON) {
            console.print(
                    Json.write(
                            ScenarioJson.of(
                                    result.replayed(),
                                    result.search(),
                                    result.loadedModel().instance(),
                                    trace)));
        }
        writtenTrace.note().ifPresent(console::printErr);
        return Stream.of(result.exit(), writtenTrace.exit(), savedScenario)
                .filter(code -> code != ExitCode.OK)
                .findFirst()
                .orElse(ExitCode.OK);
    }

    private static ExitCode list(ParsedOptions options, Console console) {
        var scenarioList = new ScenarioList(ScenarioChoice.builtIn());
        switch (options.format()) {
            case TEXT -> console.print(scenarioList.lines(console.style()));
            default -> console.print(scenarioList.json());
        }
        return ExitCode.OK;
    }

    /// The result of replaying a scenario and of the optional search for a continuation.
    private record Result(
            LoadedModel loadedModel, ReplayResult replayed, Optional<PathFinder.Way> search) {

        ExitCode exit() {
            if (!replayed.passed()) {
                return ExitCode.DIFFERS;
            }
            return replayed.next().isPresent()
                    ? ExitCode.LIMIT
                    : search.map(ContinuationTarget::exitCode).orElse(ExitCode.OK);
        }

        private Optional<Trace> continuation() {
            return search.flatMap(it ->
                    it instanceof PathFinder.Way.Found(var trace, var _)
                            ? Optional.of(trace)
                            : Optional.empty());
        }

        /// Returns the replayed trace followed by its continuation, if any.
        Optional<Trace> trace() {
            return replayed.trace()
                    .map(first ->
                            continuation().stream()
                                    .flatMap(continuation -> continuation.transitions().stream())
                                    .reduce(first, Trace::then, (one, _) -> one));
        }

        Optional<Scenario> completeScenario() {
            return Optional.of(
                    continuation()
                            .map(continuation ->
                                    replayed.scenario().then(loadedModel.instance(), continuation))
                            .orElse(replayed.scenario()));
        }

        /// Returns the complete scenario with the bounds that were actually used.
        Optional<Scenario> withCurrentBounds() {
            return completeScenario()
                    .map(scenarioList -> scenarioList.within(loadedModel.instance()));
        }
    }

    private static Result replayAndContinue(
            ScenarioChoice choice, ParsedOptions options, Console console) {
        var target = ContinuationTarget.of(options);
        var loadedModel = choice.load(options);
        var text = new ScenarioText(loadedModel.instance(), console.style());
        boolean printsText = options.format() == Format.TEXT;
        try {
            var replayResult =
                    new ScenarioReplayer(loadedModel.instance()).follow(choice.scenario());
            if (printsText) {
                console.print(text.lines(replayResult, choice.model()));
                console.out().flush();
            }
            if (target.isEmpty() || replayResult.stop().isPresent()) {
                return new Result(loadedModel, replayResult, Optional.empty());
            }
            if (replayResult.next().isPresent()) {
                throw Failure.refused(
                        "the scenario has open questions; answer them before"
                                + " searching for a continuation");
            }
            var lastState = replayResult.trace().orElseThrow().last();
            var plan = options.search().plan();
            var search = target.get().from(lastState, loadedModel, plan, console);
            if (printsText) {
                console.print("");
                console.print(LineWrapper.fold(text.search(search, target.get().words()), "  "));
                console.print(text.steps(search));
            }
            return new Result(loadedModel, replayResult, Optional.of(search));
        } catch (MistakeException e) {
            throw Failure.mistaken(e, loadedModel.loaded().sources());
        }
    }
}
