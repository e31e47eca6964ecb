package dev.ironwright.launcher.cli.check;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.liveness.GoalObstacle;
import dev.ironwright.invariants.liveness.GoalObstacles;
import dev.ironwright.invariants.report.ModelWords;
import dev.ironwright.invariants.report.TraceTree;
import dev.ironwright.invariants.report.Words;
import dev.ironwright.invariants.report.document.Counterexamples;
import dev.ironwright.invariants.report.document.DocumentBuilder;
import dev.ironwright.invariants.report.text.LineWrapper;
import dev.ironwright.invariants.report.text.TraceText;
import dev.ironwright.invariants.scenario.PathFinder;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.Failure;
import dev.ironwright.launcher.cli.common.Format;
import dev.ironwright.launcher.cli.common.ModelChoice.LoadedModel;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.cli.trace.ContinuationTarget;
import dev.ironwright.launcher.cli.trace.StartState;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.console.Interruption;
import dev.ironwright.launcher.console.ProgressLine;
import dev.ironwright.launcher.json.GoalJson;
import dev.ironwright.launcher.json.Json;
import dev.ironwright.launcher.json.ObstacleJson;
import dev.ironwright.launcher.text.HeaderText;
import dev.ironwright.launcher.text.ProgressText;

import java.util.List;
import java.util.Optional;

/// Implements `check --goal`, which finds a shortest trace to a goal and checks no other claim.
record GoalSearch(CheckArguments request, LoadedModel loadedModel, ParsedOptions parsed) {

    ExitCode run(Console console) {
        rejectExpectOption();
        if (parsed.format().isReport()) {
            throw Failure.refused("--goal does not support CI reports; use --format text or json");
        }
        var goal = parsed.text("--goal").orElseThrow();
        var textConsole = request.trace().isStandardOutput() ? console.redirectedToErr() : console;
        boolean text = parsed.format() == Format.TEXT;
        if (text) {
            textConsole.print(
                    new HeaderText(textConsole.style())
                            .header(
                                    loadedModel.spec(),
                                    loadedModel.instance(),
                                    request.rerunCommand()));
            textConsole.print("");
        }
        var result = search(goal, console);
        var trace = trace(result).map(it -> loadedModel.goalTrace(it, goal));
        var obstacles = obstacles(goal, result);
        var closestTrace = obstacles.stream().findFirst().map(loadedModel::goalTrace);
        var writtenTrace = request.trace().write(trace.or(() -> closestTrace), console);
        if (text) {
            var out = new DocumentBuilder();
            obstacles.forEach(
                    new Counterexamples(loadedModel.instance(), loadedModel.loaded().sources(), out)
                            ::obstacle);
            textConsole.print(out.build());
            printResult(goal, result, textConsole);
            writtenTrace.note().ifPresent(textConsole::print);
        } else {
            var explanations =
                    ObstacleJson.of(obstacles, loadedModel.instance(), loadedModel::goalTrace);
            var json =
                    GoalJson.of(
                            loadedModel.spec(),
                            loadedModel.instance(),
                            goal,
                            result,
                            trace,
                            explanations);
            console.print(Json.write(json));
        }
        return writtenTrace.exit() == ExitCode.OK
                ? ContinuationTarget.exitCode(result)
                : writtenTrace.exit();
    }

    private List<GoalObstacle> obstacles(String goal, PathFinder.Way result) {
        if (!(result instanceof PathFinder.Way.None)) {
            return List.of();
        }
        var control = new Control();
        Interruption.onFirst(control::stop);
        var startTrace = StartState.of(parsed).map(it -> it.execution(loadedModel.instance()));
        return GoalObstacles.of(
                loadedModel.instance(),
                List.of(goal),
                startTrace,
                request.plan().maxTime(),
                control);
    }

    private void rejectExpectOption() {
        if (parsed.has("--expect")) {
            throw Failure.refused(
                    "--goal cannot be combined with --expect",
                    "Use the exit code instead: 0 if reached, 18 if"
                            + " unreachable, 78 if stopped at a limit.");
        }
    }

    private PathFinder.Way search(String goal, Console console) {
        var control = new Control();
        var line = new ProgressLine(console, System::nanoTime);
        var startTrace = StartState.of(parsed).map(it -> it.execution(loadedModel.instance()));
        Interruption.onFirst(control::stop);
        try {
            return new PathFinder(loadedModel.instance(), request.plan())
                    .toGoal(startTrace, goal, control, new ProgressText(line));
        } catch (IllegalArgumentException e) {
            throw Failure.refused(String.valueOf(e.getMessage()));
        } finally {
            line.done();
        }
    }

    private static Optional<Trace> trace(PathFinder.Way result) {
        return result instanceof PathFinder.Way.Found(var trace, var _)
                ? Optional.of(trace)
                : Optional.empty();
    }

    private void printResult(String goal, PathFinder.Way result, Console console) {
        trace(result)
                .ifPresent(trace -> {
                    console.print(
                            new TraceText(console.style())
                                    .lines(TraceTree.of(trace, loadedModel.instance())));
                    console.print("");
                });
        console.print(LineWrapper.fold(resultSentence(goal, result, console), "  "));
    }

    private String resultSentence(String goal, PathFinder.Way result, Console console) {
        var style = console.style();
        return switch (result) {
            case PathFinder.Way.Found(var trace, var _) ->
                    style.good("Reached: ")
                            + goal
                            + " is met after "
                            + Words.count(trace.length() - 1L, "step")
                            + (request.plan().order().shortest()
                                    ? "; no shorter trace exists."
                                    : "; a shorter trace may exist.");
            case PathFinder.Way.None(var census) ->
                    style.bad("Not reached: ")
                            + goal
                            + " is true in none of the "
                            + Words.count(census.distinct(), "state")
                            + (parsed.has("--from")
                                    ? " reachable from the start state"
                                    : " within the bounds")
                            + ModelWords.constrained(
                                    ModelWords.constraints(loadedModel.instance().model()))
                            + ".";
            case PathFinder.Way.Unknown(var _, var census) ->
                    style.careful("Unknown: ")
                            + "the search reached a limit before "
                            + goal
                            + " was met in any of "
                            + Words.count(census.distinct(), "state")
                            + ".";
            case PathFinder.Way.Failed(var error, var _) ->
                    style.bad("Error: ") + error.what() + ".";
        };
    }
}
