package dev.ironwright.launcher.cli.trace;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.scenario.Assertion;
import dev.ironwright.invariants.scenario.ScenarioLine;
import dev.ironwright.invariants.scenario.ShortestPathFinder;
import dev.ironwright.launcher.cli.common.CommandFailure;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.ModelChoice.LoadedModel;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.console.InterruptHandler;
import dev.ironwright.launcher.console.ProgressLine;
import dev.ironwright.launcher.text.ProgressText;
import dev.ironwright.protocols.internal.Shell;
import dev.ironwright.reports.options.OptionException;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The target of a search from the end of a scenario: a goal, a violation or a condition.
public sealed interface ContinuationTarget {

    record ToGoal(String goalName) implements ContinuationTarget {}

    record ToViolation(String claimName) implements ContinuationTarget {}

    record UntilCondition(Assertion.StateAssertion assertion) implements ContinuationTarget {}

    /// Reads `--goal`, `--violation` and `--until`, of which one may be given.
    static Optional<ContinuationTarget> of(ParsedOptions options) {
        var targets =
                Stream.of(
                                options.stringValue("--goal").<ContinuationTarget>map(ToGoal::new),
                                options.stringValue("--violation")
                                        .<ContinuationTarget>map(ToViolation::new),
                                options.stringValue("--until")
                                        .<ContinuationTarget>map(ContinuationTarget::parseUntil))
                        .flatMap(Optional::stream)
                        .toList();
        if (targets.size() > 1) {
            throw CommandFailure.usageError(
                    "--goal, --violation and --until cannot be combined; specify only one");
        }
        return targets.stream().findFirst();
    }

    private static UntilCondition parseUntil(String conditionText) {
        if (ScenarioLine.parse("check: " + conditionText)
                instanceof ScenarioLine.CheckLine(var _, Assertion.StateAssertion assertion)) {
            return new UntilCondition(assertion);
        }
        throw OptionException.invalidValue(
                "--until",
                conditionText,
                "a condition such as " + Shell.current().quote("acceptor0.promised == 2"));
    }

    default String description() {
        return switch (this) {
            case ToGoal(var goalName) -> "the goal " + goalName;
            case ToViolation(var claimName) -> "a state where " + claimName + " is false";
            case UntilCondition(var assertion) -> "a state where " + assertion;
        };
    }

    /// Searches for a shortest path to the target. Ctrl-C cancels the search.
    default ShortestPathFinder.PathResult searchFrom(
            GlobalState startState, LoadedModel loadedModel, Plan searchPlan, Console console) {
        var searchControl = new Control();
        var progressLine = new ProgressLine(console, System::nanoTime);
        var progressText = new ProgressText(progressLine);
        var pathFinder = new ShortestPathFinder(loadedModel.instance(), searchPlan);
        InterruptHandler.onFirstInterrupt(searchControl::stop);
        try {
            return switch (this) {
                case ToGoal(var goalName) ->
                        pathFinder.findPathToGoal(
                                startState, goalName, searchControl, progressText);
                case ToViolation(var claimName) ->
                        pathFinder.findPathToViolation(
                                startState, List.of(claimName), searchControl, progressText);
                case UntilCondition(var assertion) ->
                        pathFinder.findPathToCondition(
                                startState, assertion, searchControl, progressText);
            };
        } catch (IllegalArgumentException e) {
            throw CommandFailure.usageError(String.valueOf(e.getMessage()));
        } finally {
            progressLine.erase();
        }
    }

    static ExitCode exitCode(ShortestPathFinder.PathResult searchResult) {
        return switch (searchResult) {
            case ShortestPathFinder.PathResult.PathFound _ -> ExitCode.OK;
            case ShortestPathFinder.PathResult.Unreachable _ -> ExitCode.UNREACHED;
            case ShortestPathFinder.PathResult.Inconclusive(var reachedLimit, var _) ->
                    reachedLimit == Verdict.Limit.CANCELLED ? ExitCode.INTERRUPTED : ExitCode.LIMIT;
            case ShortestPathFinder.PathResult.ModelFailed(var error, var _) ->
                    ExitCode.ofSearchError(error.kind());
        };
    }
}
