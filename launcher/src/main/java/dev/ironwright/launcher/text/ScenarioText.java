package dev.ironwright.launcher.text;

import static dev.ironwright.invariants.report.text.LineWrapper.fold;

import static java.util.stream.Collectors.joining;

import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.report.TraceTree;
import dev.ironwright.invariants.report.Words;
import dev.ironwright.invariants.report.text.AnsiStyle;
import dev.ironwright.invariants.report.text.TraceText;
import dev.ironwright.invariants.scenario.AnswerGrade;
import dev.ironwright.invariants.scenario.Line;
import dev.ironwright.invariants.scenario.PathFinder.Way;
import dev.ironwright.invariants.scenario.ReplayResult;
import dev.ironwright.invariants.scenario.Scenario;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;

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
    /// @param model the model as named on the command line
    public List<String> lines(ReplayResult replayResult, String model) {
        var lines = new ArrayList<String>();
        lines.add(style.strong(replayResult.scenario().title()));
        replayResult.scenario().story().lines().forEach(lines::add);
        lines.add("");
        lines.addAll(fold("", "  ", List.of(model, bounds(replayResult.scenario()))));
        lines.add("");
        replayResult
                .trace()
                .ifPresent(trace ->
                        lines.addAll(
                                new TraceText(style)
                                        .lines(
                                                TraceTree.of(trace, instance),
                                                position ->
                                                        annotationsAt(replayResult, position))));
        lines.addAll(hiddenSteps(replayResult));
        lines.add("");
        lines.addAll(verdict(replayResult));
        return lines;
    }

    /// Lists the steps that follow an unanswered question. The resulting states are omitted,
    /// because they would reveal the answer.
    private List<String> hiddenSteps(ReplayResult replayResult) {
        var lines = new ArrayList<String>();
        int visibleSteps = replayResult.trace().map(trace -> trace.transitions().size()).orElse(-1);
        if (replayResult.next().isEmpty() || visibleSteps < 0 && replayResult.stop().isPresent()) {
            return lines;
        }
        lines.add(
                INDENT
                        + style.faint(
                                "The remaining states are hidden until the question"
                                        + " is answered."));
        int position = 0;
        for (var line : replayResult.scenario().lines()) {
            position += line instanceof Line.Play ? 1 : 0;
            if (position > visibleSteps) {
                lines.addAll(hiddenSteps(replayResult, line, position));
            }
        }
        return lines;
    }

    private List<String> hiddenSteps(ReplayResult replayResult, Line line, int position) {
        return switch (line) {
            case Line.Play play ->
                    fold(
                            style.faint("%4d".formatted(position + 1)) + "  ",
                            "  ",
                            List.of(play.toString()));
            case Line.Note note -> note(note);
            case Line.Ask ask ->
                    replayResult.questions().stream()
                            .filter(each -> each.line().equals(ask))
                            .flatMap(each -> question(each).stream())
                            .toList();
            case Line.Check _, Line.Start _, Line.Lift _, Line.Blank _ -> List.of();
        };
    }

    /// Formats the bounds that differ from the model's defaults.
    private String bounds(Scenario scenario) {
        return scenario.within(instance).settings().entrySet().stream()
                .map(bound -> bound.getKey() + "=" + bound.getValue())
                .collect(joining(" "));
    }

    /// Formats the notes, assertions and questions that follow the given number of steps, in
    /// file order.
    private List<String> annotationsAt(ReplayResult replayResult, int position) {
        var lines = new TreeMap<Integer, List<String>>();
        for (var note : replayResult.notes()) {
            if (note.position() == position) {
                lines.put(note.line().number(), note(note.line()));
            }
        }
        if (replayResult.scenario().stepsWithinBounds().orElse(-1) == position) {
            lines.put(
                    Integer.MAX_VALUE,
                    List.of(
                            INDENT
                                    + style.careful(
                                            "The following steps leave the checked bounds.")));
        }
        for (var check : replayResult.checks()) {
            if (check.position() == position) {
                lines.put(check.line().number(), check(check));
            }
        }
        for (var question : replayResult.questions()) {
            if (question.position() == position) {
                lines.put(question.line().number(), question(question));
            }
        }
        return lines.values().stream().flatMap(List::stream).toList();
    }

    private List<String> note(Line.Note note) {
        var text = note.text().replace('\n', ' ');
        return fold(INDENT + style.careful("* "), "", List.of(text));
    }

    private List<String> question(ReplayResult.Question question) {
        var mark =
                switch (question.answer()) {
                    case RIGHT -> style.good("✓ ");
                    case WRONG, NO_SUCH_PLACE -> style.bad("✗ ");
                    case OPEN -> style.careful("? ");
                };
        return fold(
                INDENT + mark, "", List.of(question.line().toString().replaceFirst("ask: ", "")));
    }

    private List<String> check(ReplayResult.CheckResult check) {
        var text = check.line().assertion().toString();
        var mark = check.passed() ? style.good("✓ ") : style.bad("✗ ");
        return fold(
                INDENT + mark,
                "",
                List.of(text + check.found().map(found -> ": " + found).orElse("")));
    }

    private List<String> verdict(ReplayResult replayResult) {
        var lines = new ArrayList<String>();
        if (!replayResult.passed()) {
            var answers = replayResult.problems().size() == replayResult.count(AnswerGrade.WRONG);
            lines.add(
                    style.bad(
                            answers
                                    ? "Some answers are incorrect:"
                                    : "The scenario does not match the model:"));
            replayResult.problems().forEach(each -> each.lines().forEach(l -> lines.add("  " + l)));
        }
        int open = replayResult.count(AnswerGrade.OPEN);
        if (open > 0) {
            var path = replayResult.first(AnswerGrade.OPEN).orElseThrow().line().place();
            lines.addAll(
                    fold(
                            style.careful(Words.count(open, "open question") + ".")
                                    + " Write each answer after its question, such as `ask: "
                                    + path
                                    + " == VALUE`, and replay the scenario.",
                            "  "));
        }
        if (!lines.isEmpty()) {
            return lines;
        }
        int steps = replayResult.trace().map(trace -> trace.transitions().size()).orElse(0);
        return fold(
                style.good("Replayed: ")
                        + Words.count(steps, "step")
                        + ", "
                        + Words.count(replayResult.checks().size(), "assertion")
                        + answers(replayResult)
                        + "; no unexpected violation.",
                "  ");
    }

    private static String answers(ReplayResult replayResult) {
        int answers = replayResult.questions().size();
        return answers == 0 ? "" : ", " + Words.count(answers, "right answer");
    }

    /// Reports the result of searching for a continuation of the scenario.
    ///
    /// @param target a description of the target state
    public String search(Way result, String target) {
        return switch (result) {
            case Way.Found(var trace, var _) when trace.transitions().isEmpty() ->
                    style.good("Already reached: ") + target + ".";
            case Way.Found(var trace, var _) ->
                    style.good("Shortest continuation to ")
                            + target
                            + ", "
                            + Words.count(trace.transitions().size(), "step")
                            + ":";
            case Way.None(var census) ->
                    style.bad("No continuation leads to ")
                            + target
                            + ": all "
                            + Words.count(census.distinct(), "state")
                            + " reachable from here were explored.";
            case Way.Unknown(var limit, var census) ->
                    style.careful("Not found: ")
                            + target
                            + ". The search reached its limit on "
                            + limit.name().toLowerCase(Locale.ROOT)
                            + " after "
                            + Words.count(census.distinct(), "state")
                            + ".";
            case Way.Failed(var error, var _) ->
                    style.bad("The model failed during the search: ") + error.what();
        };
    }

    /// Returns the steps of a continuation in scenario syntax.
    public List<String> steps(Way result) {
        return result instanceof Way.Found(var trace, var _) ? steps(trace) : List.of();
    }

    private List<String> steps(Trace trace) {
        return Scenario.steps(instance, trace).stream().map(line -> "  " + line).toList();
    }
}
