package dev.ironwright.invariants.scenario;

import dev.ironwright.explorer.Trace;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The result of replaying a scenario. A position is the number of steps taken, so 0 is the
/// initial state.
///
/// While an `ask:` question is unsolved, the states after the previous question (or after the
/// start) are omitted from the trace and from failure messages.
///
/// @param trace the visible part of the execution; empty if there is no visible initial state
/// @param notes the notes, in order
/// @param checks the assertions that were reached, in order
/// @param questions all questions, in order
/// @param broken the first violation of each claim that the scenario does not expect to fail
/// @param stop the reason why the replay ended early, if it did
public record ReplayResult(
        Scenario scenario,
        Optional<Trace> trace,
        List<Note> notes,
        List<CheckResult> checks,
        List<Question> questions,
        List<Broken> broken,
        Optional<Stop> stop) {

    /// A scenario's note and the number of steps after which it is shown.
    public record Note(int position, Line.Note line) {}

    /// A scenario's assertion and its result.
    ///
    /// @param found the failure message; empty if the assertion holds
    public record CheckResult(int position, Line.Check line, Optional<String> found) {

        public boolean passed() {
            return found.isEmpty();
        }
    }

    /// A scenario's `ask:` question and the result of grading its answer.
    public record Question(int position, Line.Ask line, AnswerGrade answer) {}

    /// A claim violation that the scenario does not declare with `check: violates`.
    ///
    /// @param tuple the claim's record with the violating values, as text
    /// @param line the line number of the step that caused it
    public record Broken(int position, int line, String claim, String tuple) {}

    /// A scenario line that could not be executed.
    ///
    /// @param why the reason, without a trailing period
    /// @param instead suggested replacements, in scenario syntax
    public record Stop(int position, Line line, String why, List<String> instead) {}

    public ReplayResult {
        notes = List.copyOf(notes);
        checks = List.copyOf(checks);
        questions = List.copyOf(questions);
        broken = List.copyOf(broken);
    }

    /// Returns whether the replay reached the end and all assertions hold. Questions may be
    /// unanswered.
    public boolean passed() {
        return problems().isEmpty();
    }

    /// Returns the first question without a correct answer. The states that lead to it are
    /// hidden.
    public Optional<Question> next() {
        return questions.stream().filter(each -> each.answer() != AnswerGrade.RIGHT).findFirst();
    }

    /// Returns the first question with the given grade.
    public Optional<Question> first(AnswerGrade answer) {
        return questions.stream().filter(each -> each.answer() == answer).findFirst();
    }

    /// Returns the number of questions with the given grade.
    public int count(AnswerGrade answer) {
        return (int) questions.stream().filter(each -> each.answer() == answer).count();
    }

    /// Describes each failure, with its file and line.
    public List<String> problems() {
        var problems = new ArrayList<String>();
        for (var check : checks) {
            check.found()
                    .ifPresent(found ->
                            problems.add(
                                    location(check.line().number())
                                            + check.line()
                                            + " failed: "
                                            + found));
        }
        for (var each : questions) {
            switch (each.answer()) {
                case WRONG ->
                        problems.add(location(each.line().number()) + each.line() + " is wrong");
                case NO_SUCH_PLACE ->
                        problems.add(
                                location(each.line().number())
                                        + each.line()
                                        + " cannot be answered: the path does not exist"
                                        + " in the state");
                case RIGHT, OPEN -> {}
            }
        }
        for (var each : broken) {
            problems.add(
                    location(each.line())
                            + ("claim %s is violated by %s; if this is expected, add"
                                            + " `check: violates %s`")
                                    .formatted(each.claim(), each.tuple(), each.claim()));
        }
        stop.ifPresent(it -> problems.add(location(it.line().number()) + describe(it)));
        return problems;
    }

    private static String describe(Stop stop) {
        var message = "%s is not possible: %s".formatted(stop.line(), stop.why());
        return stop.instead().isEmpty()
                ? message
                : message + "; try one of:\n    " + String.join("\n    ", stop.instead());
    }

    private String location(int line) {
        return scenario.name() + ":" + line + ": ";
    }
}
