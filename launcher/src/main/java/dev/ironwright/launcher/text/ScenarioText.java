package dev.ironwright.launcher.text;

import static dev.ironwright.reports.text.LineWrapper.wrap;

import static java.util.stream.Collectors.joining;

import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.scenario.AnswerGrade;
import dev.ironwright.invariants.scenario.ReplayResult;
import dev.ironwright.invariants.scenario.Scenario;
import dev.ironwright.invariants.scenario.ScenarioLine;
import dev.ironwright.operations.explore.Answer;
import dev.ironwright.operations.explore.Question;
import dev.ironwright.operations.explore.SearchScope;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.TextFormat;
import dev.ironwright.reports.intervention.ManualExecution;
import dev.ironwright.reports.text.AnsiStyle;
import dev.ironwright.reports.text.TraceText;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Formats a replayed scenario: its steps, interleaved with its notes, assertions and
/// questions.
public final class ScenarioText {

    private static final String INDENT = "      ";

    private final Instance instance;
    private final AnsiStyle style;

    public ScenarioText(Instance instance, AnsiStyle style) {
        this.instance = instance;
        this.style = style;
    }

    /// Formats a replayed scenario.
    ///
    /// @param modelName the model as named on the command line
    public List<String> lines(ReplayResult replayResult, String modelName) {
        var lines = new ArrayList<String>();
        lines.add(style.bold(replayResult.scenario().title()));
        replayResult.scenario().description().lines().forEach(lines::add);
        lines.add("");
        lines.addAll(
                wrap("", "  ", List.of(modelName, nonDefaultBoundsText(replayResult.scenario()))));
        lines.add("");
        replayResult.trace().ifPresent(trace -> lines.addAll(traceLines(replayResult, trace)));
        lines.addAll(hiddenStepLines(replayResult));
        lines.add("");
        lines.addAll(verdictLines(replayResult));
        return lines;
    }

    /// Formats the states of the trace. Each is followed by the scenario's notes, assertions
    /// and questions about it, and by the faults injected there.
    private List<String> traceLines(ReplayResult replayResult, Trace trace) {
        var execution = ManualExecution.of(instance, trace, replayResult.scenario());
        return new TraceText(style)
                .formatLines(
                        execution.toTraceTree(),
                        stepsTaken ->
                                Stream.concat(
                                                annotationsAt(replayResult, stepsTaken).stream(),
                                                execution.faultEventsAt(stepsTaken).stream()
                                                        .flatMap(event ->
                                                                wrap(
                                                                        INDENT
                                                                                + style
                                                                                        .styleWarning(
                                                                                                "! "),
                                                                        "",
                                                                        List.of(
                                                                                event
                                                                                        .description()))
                                                                        .stream()))
                                        .toList());
    }

    /// Formats the scenario's steps after the first quiz question that is still unanswered.
    /// The resulting states are omitted, because they would reveal the answer.
    private List<String> hiddenStepLines(ReplayResult replayResult) {
        var lines = new ArrayList<String>();
        int visibleStepCount =
                replayResult.trace().map(trace -> trace.transitions().size()).orElse(-1);
        if (replayResult.firstUnsolvedQuestion().isEmpty()
                || visibleStepCount < 0 && replayResult.earlyStop().isPresent()) {
            return lines;
        }
        lines.add(
                INDENT
                        + style.dim(
                                "The remaining states are hidden until the question"
                                        + " is answered."));
        int stepsTaken = 0;
        for (var line : replayResult.scenario().lines()) {
            stepsTaken += line instanceof ScenarioLine.StepLine ? 1 : 0;
            if (stepsTaken > visibleStepCount) {
                lines.addAll(hiddenStepLines(replayResult, line, stepsTaken));
            }
        }
        return lines;
    }

    private List<String> hiddenStepLines(
            ReplayResult replayResult, ScenarioLine line, int stepsTaken) {
        return switch (line) {
            case ScenarioLine.StepLine stepLine ->
                    wrap(
                            style.dim("%4s".formatted(stepsTaken + 1)) + "  ",
                            "  ",
                            List.of(stepLine.toString()));
            case ScenarioLine.NoteLine note ->
                    replayResult.explainsUnsolvedQuestion(note) ? List.of() : noteLines(note);
            case ScenarioLine.QuestionLine questionLine ->
                    replayResult.questions().stream()
                            .filter(question -> question.line().equals(questionLine))
                            .flatMap(question -> questionLines(question).stream())
                            .toList();
            case ScenarioLine.CheckLine _,
                    ScenarioLine.StartLine _,
                    ScenarioLine.LiftBoundsLine _,
                    ScenarioLine.BlankOrComment _ ->
                    List.of();
        };
    }

    /// Formats the bounds that differ from the model's defaults.
    private String nonDefaultBoundsText(Scenario scenario) {
        return scenario.withBoundsOf(instance).boundSettings().entrySet().stream()
                .map(bound -> bound.getKey() + "=" + bound.getValue())
                .collect(joining(" "));
    }

    /// Formats the notes, assertions and questions that follow the given number of steps, in
    /// file order.
    private List<String> annotationsAt(ReplayResult replayResult, int stepsTaken) {
        var textByLineNumber = new TreeMap<Integer, List<String>>();
        for (var note : replayResult.notes()) {
            if (note.stepCount() == stepsTaken) {
                textByLineNumber.put(note.line().lineNumber(), noteLines(note.line()));
            }
        }
        if (replayResult.scenario().stepCountWithinBounds().orElse(-1) == stepsTaken) {
            textByLineNumber.put(
                    Integer.MAX_VALUE,
                    List.of(
                            INDENT
                                    + style.styleWarning(
                                            "The following steps leave the checked bounds.")));
        }
        for (var checkResult : replayResult.checkResults()) {
            if (checkResult.stepCount() == stepsTaken) {
                textByLineNumber.put(checkResult.line().lineNumber(), assertionLines(checkResult));
            }
        }
        for (var question : replayResult.questions()) {
            if (question.stepCount() == stepsTaken) {
                textByLineNumber.put(question.line().lineNumber(), questionLines(question));
            }
        }
        return textByLineNumber.values().stream().flatMap(List::stream).toList();
    }

    private List<String> noteLines(ScenarioLine.NoteLine note) {
        var text = note.text().replace('\n', ' ');
        return wrap(INDENT + style.styleWarning("* "), "", List.of(text));
    }

    private List<String> questionLines(ReplayResult.GradedQuestion question) {
        var statusMark =
                switch (question.grade()) {
                    case RIGHT -> style.styleSuccess("✓ ");
                    case WRONG, NO_SUCH_PLACE -> style.styleError("✗ ");
                    case OPEN -> style.styleWarning("? ");
                };
        return wrap(
                INDENT + statusMark,
                "",
                List.of(question.line().toString().replaceFirst("ask: ", "")));
    }

    private List<String> assertionLines(ReplayResult.CheckResult checkResult) {
        var text = checkResult.line().assertion().toString();
        var statusMark = checkResult.passed() ? style.styleSuccess("✓ ") : style.styleError("✗ ");
        return wrap(
                INDENT + statusMark,
                "",
                List.of(
                        text
                                + checkResult
                                        .failureMessage()
                                        .map(actualValue -> ": " + actualValue)
                                        .orElse("")));
    }

    private List<String> verdictLines(ReplayResult replayResult) {
        var lines = new ArrayList<String>();
        if (!replayResult.passed()) {
            var hasOnlyWrongAnswers =
                    replayResult.failureMessages().size()
                            == replayResult.countQuestionsWithGrade(AnswerGrade.WRONG);
            lines.add(
                    style.styleError(
                            hasOnlyWrongAnswers
                                    ? "Some answers are incorrect:"
                                    : "The scenario does not match the model:"));
            replayResult
                    .failureMessages()
                    .forEach(problem ->
                            problem.lines().forEach(problemLine -> lines.add("  " + problemLine)));
        }
        int openQuestionCount = replayResult.countQuestionsWithGrade(AnswerGrade.OPEN);
        if (openQuestionCount > 0) {
            var questionPath =
                    replayResult
                            .firstQuestionWithGrade(AnswerGrade.OPEN)
                            .orElseThrow()
                            .line()
                            .valuePath();
            lines.addAll(
                    wrap(
                            style.styleWarning(
                                            TextFormat.formatCount(
                                                            openQuestionCount, "open question")
                                                    + ".")
                                    + " Write each answer after its question, such as `ask: "
                                    + questionPath
                                    + " == VALUE`, and replay the scenario.",
                            "  "));
        }
        if (!lines.isEmpty()) {
            return lines;
        }
        int stepCount = replayResult.trace().map(trace -> trace.transitions().size()).orElse(0);
        return wrap(
                style.styleSuccess("Replayed: ")
                        + TextFormat.formatCount(stepCount, "step")
                        + ", "
                        + TextFormat.formatCount(replayResult.checkResults().size(), "assertion")
                        + rightAnswersSuffix(replayResult)
                        + "; no unexpected violation.",
                "  ");
    }

    private static String rightAnswersSuffix(ReplayResult replayResult) {
        int answerCount = replayResult.questions().size();
        return answerCount == 0 ? "" : ", " + TextFormat.formatCount(answerCount, "right answer");
    }

    /// Formats a question about the scenario's last state, and its answer.
    ///
    /// @param continuation the lines that lead to the target
    public List<String> answerLines(
            Question question, Answer answer, List<ScenarioLine> continuation) {
        var text = answer.text() + (continuation.isEmpty() ? "." : ":");
        var styledText =
                switch (answer) {
                    case Answer.Yes _ -> style.styleSuccess(text);
                    case Answer.NotFound _ -> style.styleWarning(text);
                    case Answer.No _, Answer.Failed _ -> style.styleError(text);
                };
        var lines = new ArrayList<>(wrap("Can it happen that " + question.text() + "?", "  "));
        lines.addAll(wrap(styledText, "  "));
        continuation.forEach(line -> lines.add("  " + line));
        if (answer instanceof Answer.No no) {
            if (no.secondAnswer().filter(it -> !(it instanceof Answer.No)).isPresent()) {
                lines.addAll(
                        wrap(
                                "The search under the faults was complete"
                                        + no.extent()
                                        + ". To search only without them, add --ignore-faults.",
                                "  "));
            }
            no.widerScope().ifPresent(scope -> lines.addAll(wrap(adviceFor(scope), "  ")));
        }
        return lines;
    }

    private static String adviceFor(SearchScope scope) {
        return switch (scope) {
            case SearchScope.Within(var raised) ->
                    "To search further, add --set %s=%s."
                            .formatted(raised.getLast().name(), raised.getLast().value());
            case SearchScope.BeyondBounds _ ->
                    "To search beyond these bounds, end a scenario with the line `lift bounds`.";
        };
    }
}
