package dev.ironwright.launcher.cli.check;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.liveness.GoalObstacle;
import dev.ironwright.invariants.liveness.UnreachedGoalExplainer;
import dev.ironwright.invariants.scenario.ShortestPathFinder;
import dev.ironwright.launcher.cli.common.CommandFailure;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.ExplainedReport;
import dev.ironwright.launcher.cli.common.ModelChoice.LoadedModel;
import dev.ironwright.launcher.cli.common.OutputFormat;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.cli.trace.StartState;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.console.InterruptHandler;
import dev.ironwright.launcher.console.ProgressLine;
import dev.ironwright.launcher.json.GoalJson;
import dev.ironwright.launcher.json.Json;
import dev.ironwright.launcher.json.ObstacleJson;
import dev.ironwright.launcher.text.HeaderText;
import dev.ironwright.launcher.text.ProgressText;
import dev.ironwright.reports.ModelDescriptions;
import dev.ironwright.reports.TextFormat;
import dev.ironwright.reports.TraceTree;
import dev.ironwright.reports.document.CounterexampleWriter;
import dev.ironwright.reports.document.DocumentBuilder;
import dev.ironwright.reports.text.LineWrapper;
import dev.ironwright.reports.text.TraceText;

import java.util.List;
import java.util.Optional;

/// Implements `check --goal`, which finds a shortest trace to a goal and checks no other claim.
record GoalSearch(
        CheckArguments checkArguments, LoadedModel loadedModel, ParsedOptions parsedOptions) {

    ExitCode run(Console console) {
        rejectExpectOption();
        if (parsedOptions.outputFormat().isCiReport()) {
            throw CommandFailure.usageError(
                    "--goal does not support CI reports; use --format text or json");
        }
        var goalName = parsedOptions.stringValue("--goal").orElseThrow();
        var textConsole =
                checkArguments.traceFile().isStandardOutput() ? console.redirectedToErr() : console;
        boolean isTextFormat = parsedOptions.outputFormat() == OutputFormat.TEXT;
        if (isTextFormat) {
            textConsole.print(
                    new HeaderText(textConsole.outStyle())
                            .headerLines(
                                    loadedModel.modelName(),
                                    loadedModel.instance(),
                                    checkArguments.rerunCommand()));
            textConsole.print("");
        }
        loadedModel.warnOfAmbiguities(console);
        var searchResult = search(goalName, console);
        var trace = foundTrace(searchResult).map(it -> loadedModel.goalTraceItf(it, goalName));
        var obstacles = findObstacles(goalName, searchResult);
        var closestGoalTrace = obstacles.stream().findFirst().map(loadedModel::goalTraceItf);
        var writtenTrace =
                checkArguments.traceFile().write(trace.or(() -> closestGoalTrace), console);
        if (isTextFormat) {
            var documentBuilder = new DocumentBuilder();
            obstacles.forEach(
                    new CounterexampleWriter(
                                    loadedModel.instance(),
                                    loadedModel.compiledModel().sources(),
                                    documentBuilder)
                            ::addGoalObstacle);
            new ExplainedReport(textConsole, loadedModel.compiledModel())
                    .print(documentBuilder.build());
            printResult(goalName, searchResult, textConsole);
            writtenTrace.userMessage().ifPresent(textConsole::print);
        } else {
            var obstaclesJson =
                    ObstacleJson.of(obstacles, loadedModel.instance(), loadedModel::goalTraceItf);
            var json =
                    GoalJson.of(
                            loadedModel.modelName(),
                            loadedModel.instance(),
                            goalName,
                            searchResult,
                            trace,
                            obstaclesJson);
            console.print(Json.serialize(json));
        }
        return writtenTrace.exitCode() == ExitCode.OK
                ? exitCode(searchResult)
                : writtenTrace.exitCode();
    }

    private static ExitCode exitCode(ShortestPathFinder.PathResult searchResult) {
        return switch (searchResult) {
            case ShortestPathFinder.PathResult.PathFound _ -> ExitCode.OK;
            case ShortestPathFinder.PathResult.Unreachable _ -> ExitCode.UNREACHED;
            case ShortestPathFinder.PathResult.Inconclusive(var reachedLimit, var _) ->
                    reachedLimit == Verdict.Limit.CANCELLED ? ExitCode.INTERRUPTED : ExitCode.LIMIT;
            case ShortestPathFinder.PathResult.ModelFailed(var error, var _) ->
                    ExitCode.ofSearchError(error.kind());
        };
    }

    private List<GoalObstacle> findObstacles(
            String goalName, ShortestPathFinder.PathResult searchResult) {
        if (!(searchResult instanceof ShortestPathFinder.PathResult.Unreachable)) {
            return List.of();
        }
        var searchControl = new Control();
        InterruptHandler.onFirstInterrupt(searchControl::stop);
        var startTrace =
                StartState.of(parsedOptions).map(it -> it.replayPrefix(loadedModel.instance()));
        return UnreachedGoalExplainer.of(
                loadedModel.instance(),
                List.of(goalName),
                startTrace,
                checkArguments.searchPlan().maxTime(),
                searchControl);
    }

    private void rejectExpectOption() {
        if (parsedOptions.hasOption("--expect")) {
            throw CommandFailure.usageError(
                    "--goal cannot be combined with --expect",
                    "Use the exit code instead: 0 if reached, 18 if"
                            + " unreachable, 78 if stopped at a limit.");
        }
    }

    private ShortestPathFinder.PathResult search(String goalName, Console console) {
        var searchControl = new Control();
        var progressLine = new ProgressLine(console, System::nanoTime);
        var startTrace =
                StartState.of(parsedOptions).map(it -> it.replayPrefix(loadedModel.instance()));
        InterruptHandler.onFirstInterrupt(searchControl::stop);
        try {
            return new ShortestPathFinder(loadedModel.instance(), checkArguments.searchPlan())
                    .findPathToGoal(
                            startTrace, goalName, searchControl, new ProgressText(progressLine));
        } catch (IllegalArgumentException e) {
            throw CommandFailure.usageError(String.valueOf(e.getMessage()));
        } finally {
            progressLine.erase();
        }
    }

    private static Optional<Trace> foundTrace(ShortestPathFinder.PathResult searchResult) {
        return searchResult instanceof ShortestPathFinder.PathResult.PathFound(var trace, var _)
                ? Optional.of(trace)
                : Optional.empty();
    }

    private void printResult(
            String goalName, ShortestPathFinder.PathResult searchResult, Console console) {
        foundTrace(searchResult)
                .ifPresent(trace -> {
                    console.print(
                            new TraceText(console.outStyle())
                                    .formatLines(
                                            TraceTree.withPacketsRead(
                                                    trace, loadedModel.instance())));
                    console.print("");
                });
        console.print(LineWrapper.wrap(resultSentence(goalName, searchResult, console), "  "));
    }

    private String resultSentence(
            String goalName, ShortestPathFinder.PathResult searchResult, Console console) {
        var style = console.outStyle();
        return switch (searchResult) {
            case ShortestPathFinder.PathResult.PathFound(var trace, var _) ->
                    style.styleSuccess("Reached: ")
                            + goalName
                            + " is met after "
                            + TextFormat.formatCount(trace.length() - 1L, "step")
                            + (checkArguments.searchPlan().order().shortest()
                                    ? "; no shorter trace exists."
                                    : "; a shorter trace may exist.");
            case ShortestPathFinder.PathResult.Unreachable(var searchStatistics)
                    when searchStatistics.distinct() == 1 ->
                    style.styleError("Not reached: ")
                            + goalName
                            + " is false in the "
                            + (parsedOptions.hasOption("--from") ? "start" : "initial")
                            + " state, and no step within the bounds leads to another state.";
            case ShortestPathFinder.PathResult.Unreachable(var searchStatistics) ->
                    style.styleError("Not reached: ")
                            + goalName
                            + " is true in none of the "
                            + TextFormat.formatCount(searchStatistics.distinct(), "state")
                            + (parsedOptions.hasOption("--from")
                                    ? " reachable from the start state"
                                    : " within the bounds")
                            + ModelDescriptions.constraintsPhrase(
                                    ModelDescriptions.constraintNames(
                                            loadedModel.instance().model()))
                            + ".";
            case ShortestPathFinder.PathResult.Inconclusive(var _, var searchStatistics) ->
                    style.styleWarning("Unknown: ")
                            + "the search reached a limit before "
                            + goalName
                            + " was met in any of "
                            + TextFormat.formatCount(searchStatistics.distinct(), "state")
                            + ".";
            case ShortestPathFinder.PathResult.ModelFailed(var error, var _) ->
                    style.styleError("Error: ") + error.what() + ".";
        };
    }
}
