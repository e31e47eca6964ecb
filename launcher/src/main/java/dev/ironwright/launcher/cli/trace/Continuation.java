package dev.ironwright.launcher.cli.trace;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.scenario.ReplayResult;
import dev.ironwright.invariants.scenario.Scenario;
import dev.ironwright.invariants.scenario.ScenarioLine;
import dev.ironwright.launcher.cli.common.CommandFailure;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.ModelChoice.LoadedModel;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.console.InterruptHandler;
import dev.ironwright.launcher.console.ProgressLine;
import dev.ironwright.launcher.text.ProgressText;
import dev.ironwright.operations.explore.Answer;
import dev.ironwright.operations.explore.PossibleSteps;
import dev.ironwright.operations.explore.PossibleSteps.Position;
import dev.ironwright.operations.explore.Question;
import dev.ironwright.operations.explore.QuestionSearch;
import dev.ironwright.operations.explore.Questions;
import dev.ironwright.operations.explore.SearchScope;
import dev.ironwright.reports.intervention.InterventionDirectives;
import dev.ironwright.reports.intervention.ManualExecution;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The answer to a question about the last state of a scenario.
///
/// @param lines the lines that continue the scenario, if the answer is yes
/// @param linesWithoutFaults the lines that would continue it, if only the faults prevent a yes
/// @param endsFaults whether the search ignored the faults that are in effect in that state
record Continuation(
        Question question,
        Answer answer,
        List<ScenarioLine> lines,
        List<ScenarioLine> linesWithoutFaults,
        boolean endsFaults) {
    static final String IGNORE_FAULTS = "--ignore-faults";

    /// Returns true if the options ask a question.
    static boolean isRequested(ParsedOptions options) {
        long count =
                Stream.of("--goal", "--violation", "--until").filter(options::hasOption).count();
        if (count > 1) {
            throw CommandFailure.usageError(
                    "--goal, --violation and --until cannot be combined; specify only one");
        }
        if (count == 0 && options.hasOption(IGNORE_FAULTS)) {
            throw CommandFailure.usageError(
                    IGNORE_FAULTS
                            + " applies only to a search; add --goal, --violation or --until");
        }
        return count == 1;
    }

    /// Searches from the end of a complete replay. Ctrl-C cancels the search.
    static Continuation search(
            ReplayResult replay, LoadedModel model, ParsedOptions options, Console console) {
        var trace = replay.trace().orElseThrow();
        var end =
                new Position(
                        trace.last(),
                        replay.scenario().stepCountWithinBounds().isPresent(),
                        ManualExecution.of(model.instance(), trace, replay.scenario())
                                .interventionsByState()
                                .getLast());
        boolean endsFaults = end.hasFaults() && options.hasOption(IGNORE_FAULTS);
        var start = endsFaults ? end.withoutFaults() : end;
        var plan = options.searchOptions().toPlan();
        var control = new Control();
        var progressLine = new ProgressLine(console, System::nanoTime);
        InterruptHandler.onFirstInterrupt(control::stop);
        try {
            var question =
                    questionOf(
                            options,
                            new Questions(model.compiledModel(), model.instance()),
                            start.state());
            var possibleSteps = PossibleSteps.of(model.instance());
            var answer =
                    new QuestionSearch(possibleSteps, start, question, plan, control)
                            .answer(SearchScope.CHECKED_BOUNDS, new ProgressText(progressLine));
            var linesWithoutFaults =
                    answer.secondAnswer()
                            .map(it -> linesOf(it, start, possibleSteps))
                            .orElse(List.of());
            return new Continuation(
                    question,
                    answer,
                    linesOf(answer, start, possibleSteps),
                    linesWithoutFaults,
                    endsFaults);
        } catch (IllegalArgumentException e) {
            throw CommandFailure.usageError(String.valueOf(e.getMessage()));
        } finally {
            progressLine.erase();
        }
    }

    private static Question questionOf(
            ParsedOptions options, Questions questions, GlobalState state) {
        return options.stringValue("--goal")
                .map(questions::goal)
                .or(() -> options.stringValue("--violation").map(questions::violation))
                .orElseGet(
                        () -> questions.parse(options.stringValue("--until").orElseThrow(), state));
    }

    private static List<ScenarioLine> linesOf(
            Answer answer, Position start, PossibleSteps possibleSteps) {
        var lines = new ArrayList<ScenarioLine>();
        var state = start.state();
        for (boolean outOfBounds : List.of(false, true)) {
            var trace =
                    new Trace(
                            state,
                            answer.steps().stream()
                                    .filter(it ->
                                            answer instanceof Answer.Yes
                                                    && it.outOfBounds() == outOfBounds)
                                    .map(PossibleSteps.Offer::transition)
                                    .toList());
            if (!trace.transitions().isEmpty()) {
                if (outOfBounds && !start.outOfBounds()) {
                    lines.add(new ScenarioLine.LiftBoundsLine(0));
                }
                lines.addAll(Scenario.stepLinesOf(possibleSteps.instance(outOfBounds), trace));
            }
            state = trace.last();
        }
        return lines;
    }

    /// Returns the lines of the answer, or else those of the search without the faults.
    List<ScenarioLine> shownLines() {
        return lines.isEmpty() ? linesWithoutFaults : lines;
    }

    Trace extend(Trace trace) {
        var extended = trace;
        for (var step :
                answer instanceof Answer.Yes ? answer.steps() : List.<PossibleSteps.Offer>of()) {
            extended = extended.then(step.transition());
        }
        return extended;
    }

    /// Continues the scenario's own path, which precedes its saved branches.
    Scenario extend(Scenario scenario) {
        if (lines.isEmpty()) {
            return scenario;
        }
        var all = scenario.lines();
        var path =
                new ArrayList<>(
                        all.stream()
                                .takeWhile(it -> !InterventionDirectives.startsBranch(it))
                                .toList());
        var branches = all.subList(path.size(), all.size());
        if (endsFaults) {
            int count =
                    (int)
                            path.reversed().stream()
                                    .takeWhile(it -> !(it instanceof ScenarioLine.StepLine))
                                    .count();
            path.subList(path.size() - count, path.size())
                    .removeIf(InterventionDirectives::isIntervention);
            path.add(new ScenarioLine.BlankOrComment(0, InterventionDirectives.PREFIX + "none"));
        }
        return scenario.withLines(Stream.of(path, lines, branches).flatMap(List::stream).toList());
    }

    /// The status answers the question with the faults, unless the second search went wrong.
    ExitCode exitCode() {
        return answer.secondAnswer()
                .map(Continuation::exitCodeOf)
                .filter(it -> it != ExitCode.OK && it != ExitCode.LIMIT)
                .orElse(exitCodeOf(answer));
    }

    private static ExitCode exitCodeOf(Answer answer) {
        return switch (answer) {
            case Answer.Yes _ -> ExitCode.OK;
            case Answer.No _ -> ExitCode.UNREACHED;
            case Answer.NotFound it ->
                    it.limit().filter(Verdict.Limit.CANCELLED::equals).isPresent()
                            ? ExitCode.INTERRUPTED
                            : ExitCode.LIMIT;
            case Answer.Failed it -> ExitCode.ofSearchError(it.mistake().kind());
        };
    }
}
