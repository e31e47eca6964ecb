package dev.ironwright.launcher.cli.trace;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.options.OptionException;
import dev.ironwright.invariants.scenario.Assertion;
import dev.ironwright.invariants.scenario.Line;
import dev.ironwright.invariants.scenario.PathFinder;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.Failure;
import dev.ironwright.launcher.cli.common.ModelChoice.LoadedModel;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.console.Interruption;
import dev.ironwright.launcher.console.ProgressLine;
import dev.ironwright.launcher.text.ProgressText;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The target of a search from the end of a scenario: a goal, a violation or a condition.
public sealed interface ContinuationTarget {

    record ToGoal(String goal) implements ContinuationTarget {}

    record ToViolation(String claim) implements ContinuationTarget {}

    record Until(Assertion.OfState assertion) implements ContinuationTarget {}

    /// Reads `--goal`, `--violation` and `--until`, of which one may be given.
    static Optional<ContinuationTarget> of(ParsedOptions options) {
        var targets =
                Stream.of(
                                options.text("--goal").<ContinuationTarget>map(ToGoal::new),
                                options.text("--violation")
                                        .<ContinuationTarget>map(ToViolation::new),
                                options.text("--until")
                                        .<ContinuationTarget>map(ContinuationTarget::parseUntil))
                        .flatMap(Optional::stream)
                        .toList();
        if (targets.size() > 1) {
            throw Failure.refused(
                    "--goal, --violation and --until cannot be combined; specify only one");
        }
        return targets.stream().findFirst();
    }

    private static Until parseUntil(String text) {
        if (Line.parse("check: " + text)
                instanceof Line.Check(var _, Assertion.OfState assertion)) {
            return new Until(assertion);
        }
        throw OptionException.noSuchValue(
                "--until", text, "a condition such as 'acceptor0.promised == 2'");
    }

    default String words() {
        return switch (this) {
            case ToGoal(var goal) -> "the goal " + goal;
            case ToViolation(var claim) -> "a state where " + claim + " is false";
            case Until(var assertion) -> "a state where " + assertion;
        };
    }

    /// Searches for a shortest path to the target. Ctrl-C cancels the search.
    default PathFinder.Way from(
            GlobalState state, LoadedModel loadedModel, Plan plan, Console console) {
        var control = new Control();
        var line = new ProgressLine(console, System::nanoTime);
        var progress = new ProgressText(line);
        var finder = new PathFinder(loadedModel.instance(), plan);
        Interruption.onFirst(control::stop);
        try {
            return switch (this) {
                case ToGoal(var goal) -> finder.toGoal(state, goal, control, progress);
                case ToViolation(var claim) ->
                        finder.toViolation(state, List.of(claim), control, progress);
                case Until(var assertion) -> finder.to(state, assertion, control, progress);
            };
        } catch (IllegalArgumentException e) {
            throw Failure.refused(String.valueOf(e.getMessage()));
        } finally {
            line.done();
        }
    }

    static ExitCode exitCode(PathFinder.Way result) {
        return switch (result) {
            case PathFinder.Way.Found _ -> ExitCode.OK;
            case PathFinder.Way.None _ -> ExitCode.UNREACHED;
            case PathFinder.Way.Unknown(var limit, var _) ->
                    limit == Verdict.Limit.CANCELLED ? ExitCode.INTERRUPTED : ExitCode.LIMIT;
            case PathFinder.Way.Failed(var error, var _) -> ExitCode.ofSearchError(error.kind());
        };
    }
}
