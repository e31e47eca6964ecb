package dev.ironwright.workbench.explore.scenario;

import dev.ironwright.invariants.scenario.AnswerGrade;
import dev.ironwright.invariants.scenario.ReplayResult;
import dev.ironwright.invariants.scenario.Scenario;
import dev.ironwright.invariants.scenario.ScenarioLine;
import dev.ironwright.invariants.scenario.ScenarioReplayer;
import dev.ironwright.invariants.scenario.ScenarioSyntaxException;
import dev.ironwright.workbench.explore.tree.ExplorationTree;
import dev.ironwright.workbench.services.Threads;

import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// Checks answers to a scenario's quiz questions. Later states stay hidden, and stepping is
/// disabled, until the current question is answered correctly.
public final class ScenarioQuiz {

    static final String CORRECT_FEEDBACK = "Correct.";

    private final Threads threads;
    private final Consumer<OpenedScenario> onCorrectAnswer;
    private final Map<ExplorationTree, OpenedScenario> scenariosByTree = new HashMap<>();
    private final ReadOnlyObjectWrapper<Optional<OpenedScenario>> openedScenario =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyStringWrapper answerFeedback = new ReadOnlyStringWrapper("");

    /// @param onCorrectAnswer shows the states that a correct answer unlocks
    public ScenarioQuiz(Threads threads, Consumer<OpenedScenario> onCorrectAnswer) {
        this.threads = threads;
        this.onCorrectAnswer = onCorrectAnswer;
    }

    public ReadOnlyObjectProperty<Optional<OpenedScenario>> openedScenarioProperty() {
        return openedScenario.getReadOnlyProperty();
    }

    /// The feedback on the last answer, or an empty string.
    public ReadOnlyStringProperty feedbackProperty() {
        return answerFeedback.getReadOnlyProperty();
    }

    /// Returns the open question, if any.
    public Optional<ReplayResult.GradedQuestion> currentQuestion() {
        return openedScenario.get().flatMap(it -> it.replayResult().firstUnsolvedQuestion());
    }

    /// Starts asking the questions of a scenario.
    ///
    /// @param tree the scenario's tree, or empty while its initial state is hidden
    public void startQuiz(OpenedScenario scenario, Optional<ExplorationTree> tree) {
        tree.ifPresent(it -> scenariosByTree.put(it, scenario));
        openedScenario.set(Optional.of(scenario));
    }

    /// Resumes the questions of an exploration that the user returns to.
    public void resumeQuiz(ExplorationTree tree) {
        answerFeedback.set("");
        openedScenario.set(Optional.ofNullable(scenariosByTree.get(tree)));
    }

    public void leaveQuiz() {
        answerFeedback.set("");
        openedScenario.set(Optional.empty());
    }

    /// Returns the lines of an exploration's scenario that open questions still hide.
    public List<ScenarioLine> hiddenLines(ExplorationTree tree) {
        return Optional.ofNullable(scenariosByTree.get(tree))
                .map(OpenedScenario::hiddenLines)
                .orElse(List.of());
    }

    /// Answers the open question.
    ///
    /// @param answerText the answer, in scenario syntax
    public void submitAnswer(String answerText) {
        var currentScenario = openedScenario.get();
        var question = currentQuestion();
        if (question.isEmpty() || answerText.isBlank()) {
            return;
        }
        try {
            var answeredScenario =
                    withAnswer(
                            currentScenario.orElseThrow().scenario(),
                            question.get().line(),
                            answerText);
            threads.submit(
                    () -> currentScenario.get().withScenario(answeredScenario),
                    replayedScenario -> {
                        if (openedScenario.get().equals(currentScenario)) {
                            gradeAnswer(replayedScenario, answerText);
                        }
                    },
                    failure -> answerFeedback.set(String.valueOf(failure.getMessage())));
        } catch (ScenarioSyntaxException e) {
            answerFeedback.set(e.problem());
        }
    }

    /// Fills in the correct answer, for a presenter.
    public void revealAnswer() {
        var currentScenario = openedScenario.get();
        currentQuestion()
                .ifPresent(question ->
                        threads.submit(
                                () ->
                                        new ScenarioReplayer(
                                                        currentScenario
                                                                .orElseThrow()
                                                                .configuredModel()
                                                                .instance())
                                                .correctAnswer(
                                                        currentScenario.get().scenario(), question),
                                solution -> {
                                    if (openedScenario.get().equals(currentScenario)) {
                                        solution.ifPresentOrElse(
                                                this::submitAnswer,
                                                () ->
                                                        answerFeedback.set(
                                                                "The question does not match the"
                                                                        + " model."));
                                    }
                                }));
    }

    /// Returns the last question that was answered, with its answer.
    public Optional<ReplayResult.GradedQuestion> lastAnsweredQuestion() {
        return openedScenario.get().stream()
                .flatMap(it ->
                        it.replayResult().questions().stream()
                                .takeWhile(gradedQuestion ->
                                        gradedQuestion.grade() == AnswerGrade.RIGHT))
                .reduce((_, laterQuestion) -> laterQuestion);
    }

    private static Scenario withAnswer(
            Scenario scenario, ScenarioLine.QuestionLine question, String answerText) {
        var answerLine =
                ScenarioLine.parse(question.withAnswer(Optional.empty()) + " == " + answerText);
        return scenario.withLines(
                scenario.lines().stream()
                        .map(line -> line.equals(question) ? answerLine : line)
                        .toList());
    }

    private void gradeAnswer(OpenedScenario replayedScenario, String answerText) {
        var nextQuestion = replayedScenario.replayResult().firstUnsolvedQuestion();
        if (nextQuestion.filter(it -> it.grade() == AnswerGrade.WRONG).isPresent()) {
            answerFeedback.set(answerText.strip() + " is incorrect.");
            return;
        }
        onCorrectAnswer.accept(replayedScenario);
        answerFeedback.set(CORRECT_FEEDBACK);
    }
}
