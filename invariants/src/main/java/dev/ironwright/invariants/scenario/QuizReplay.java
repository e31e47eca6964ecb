package dev.ironwright.invariants.scenario;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Trace;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/// An immutable replay that uncovers its states as its questions are answered, without
/// executing the model again.
public final class QuizReplay {
    private final ReplayResult completeReplay;
    private final List<QuizQuestion> questions;
    private final ReplayResult visibleReplay;

    private QuizReplay(
            ReplayResult completeReplay, List<QuizQuestion> questions, boolean showsLeadingSteps) {
        this.completeReplay = completeReplay;
        this.questions = List.copyOf(questions);
        visibleReplay =
                showsLeadingSteps
                        ? AnswerSpoilerFilter.withoutAskedState(completeReplay)
                        : AnswerSpoilerFilter.withoutRevealingStates(completeReplay);
    }

    /// Prepares the questions of a replay. Runs the model's methods that their paths name.
    ///
    /// @param completeReplay the result of [ScenarioReplayer#replayRevealingAnswers]
    /// @param cardLabels the texts of the model's pictures, which answers may quote
    public static QuizReplay of(ReplayResult completeReplay, Collection<String> cardLabels) {
        var states = completeReplay.trace().map(Trace::states).orElse(List.<GlobalState>of());
        var questions = new ArrayList<QuizQuestion>();
        var notes = new ArrayList<String>();
        boolean followsQuestion = false;
        var lastStep = Optional.<StepPattern>empty();
        for (var line : completeReplay.scenario().lines()) {
            if (line instanceof ScenarioLine.NoteLine note) {
                // Between two questions, all notes but the last give the reason for the first
                // answer.
                if (followsQuestion) {
                    notes.clear();
                }
                notes.add(note.text().replace('\n', ' '));
            } else if (line instanceof ScenarioLine.StepLine step) {
                followsQuestion = false;
                lastStep = Optional.of(step.stepPattern());
                notes.clear();
            } else if (line instanceof ScenarioLine.QuestionLine question) {
                followsQuestion = true;
                int stepCount = completeReplay.questions().get(questions.size()).stepCount();
                questions.add(
                        new QuizQuestion(
                                questions.size(),
                                stepCount,
                                question.valuePath(),
                                String.join(" ", notes),
                                lastStep,
                                stepCount < states.size()
                                        ? new StatePathResolver(states.get(stepCount))
                                                .answerKeyAt(question.valuePath(), cardLabels)
                                        : Optional.empty()));
                notes.clear();
            }
        }
        return new QuizReplay(completeReplay, questions, false);
    }

    /// Returns the replay without the states that are still hidden.
    public ReplayResult visibleReplay() {
        return visibleReplay;
    }

    /// Returns the whole execution, including the hidden states.
    public Optional<Trace> completeTrace() {
        return completeReplay.trace();
    }

    public List<QuizQuestion> questions() {
        return questions;
    }

    /// Returns the first question without a correct answer.
    public Optional<QuizQuestion> firstUnsolvedQuestion() {
        return questions.stream()
                .filter(it ->
                        completeReplay.questions().get(it.index()).grade() != AnswerGrade.RIGHT)
                .findFirst();
    }

    /// Returns the number of states, including the hidden ones.
    public int stateCount() {
        return completeReplay.trace().map(Trace::length).orElse(0);
    }

    /// Uncovers all states before the one that the first unsolved question asks about.
    public QuizReplay withLeadingSteps() {
        return new QuizReplay(completeReplay, questions, true);
    }

    /// Writes the correct answer on a question's line, in the syntax of scenario files.
    ///
    /// @throws java.util.NoSuchElementException if the question has no answer key
    public QuizReplay withCorrectAnswer(QuizQuestion question) {
        var gradedQuestions = new ArrayList<>(completeReplay.questions());
        var questionLine = gradedQuestions.get(question.index()).line();
        var answeredLine =
                questionLine.withAnswer(
                        Optional.of(question.answerKey().orElseThrow().correctPattern()));
        gradedQuestions.set(
                question.index(),
                new ReplayResult.GradedQuestion(
                        question.stepCount(), answeredLine, AnswerGrade.RIGHT));
        var scenario = completeReplay.scenario();
        var lines = new ArrayList<>(scenario.lines());
        lines.set(lines.indexOf(questionLine), answeredLine);
        // Unlike withLines, this keeps the line numbers to which the results refer.
        var answeredScenario =
                new Scenario(
                        scenario.fileName(),
                        scenario.title(),
                        scenario.description(),
                        scenario.modelName(),
                        scenario.boundSettings(),
                        scenario.network(),
                        lines);
        return new QuizReplay(
                new ReplayResult(
                        answeredScenario,
                        completeReplay.trace(),
                        completeReplay.notes(),
                        completeReplay.checkResults(),
                        gradedQuestions,
                        completeReplay.unexpectedViolations(),
                        completeReplay.earlyStop()),
                questions,
                false);
    }
}
