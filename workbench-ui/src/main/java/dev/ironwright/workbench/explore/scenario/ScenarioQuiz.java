package dev.ironwright.workbench.explore.scenario;

import dev.ironwright.invariants.scenario.AnswerKey;
import dev.ironwright.invariants.scenario.QuizQuestion;
import dev.ironwright.invariants.scenario.QuizReplay;
import dev.ironwright.invariants.scenario.ScenarioLine;
import dev.ironwright.workbench.explore.tree.ExplorationTree;

import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// Checks answers to a scenario's quiz questions. Later states stay hidden until the current
/// question is answered correctly.
public final class ScenarioQuiz {

    public static final String CORRECT_FEEDBACK = "Correct.";

    private static final String MISMATCH_FEEDBACK = "The question does not match the model.";

    private final Consumer<OpenedScenario> onStatesUnlocked;
    private final Map<ExplorationTree, OpenedScenario> scenariosByTree = new HashMap<>();
    private final ReadOnlyObjectWrapper<Optional<OpenedScenario>> openedScenario =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyStringWrapper answerFeedback = new ReadOnlyStringWrapper("");

    /// @param onStatesUnlocked adds the states that have become visible to the exploration
    public ScenarioQuiz(Consumer<OpenedScenario> onStatesUnlocked) {
        this.onStatesUnlocked = onStatesUnlocked;
    }

    public ReadOnlyObjectProperty<Optional<OpenedScenario>> openedScenarioProperty() {
        return openedScenario.getReadOnlyProperty();
    }

    /// The feedback on the last answer, or an empty string.
    public ReadOnlyStringProperty feedbackProperty() {
        return answerFeedback.getReadOnlyProperty();
    }

    /// Returns the open question, if any.
    public Optional<QuizQuestion> currentQuestion() {
        return quizReplay().flatMap(QuizReplay::firstUnsolvedQuestion);
    }

    /// Returns true if a question is open, and a lab grades its answer.
    public boolean hasGradedQuestion() {
        return currentQuestion().isPresent() && openedScenario.get().orElseThrow().isGraded();
    }

    /// Returns the replay of the current exploration's scenario, if it has one.
    public Optional<QuizReplay> quizReplay() {
        return openedScenario.get().map(OpenedScenario::quizReplay);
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
        clearFeedback();
        openedScenario.set(Optional.ofNullable(scenariosByTree.get(tree)));
    }

    public void leaveQuiz() {
        clearFeedback();
        openedScenario.set(Optional.empty());
    }

    public void requestAnswer() {
        answerFeedback.set("Answer the question to continue.");
    }

    public void clearFeedback() {
        answerFeedback.set("");
    }

    /// Returns the lines of an exploration's scenario that open questions still hide.
    public List<ScenarioLine> hiddenLines(ExplorationTree tree) {
        return Optional.ofNullable(scenariosByTree.get(tree))
                .map(OpenedScenario::hiddenLines)
                .orElse(List.of());
    }

    /// Answers the open question or an earlier one, and returns true if the answer is correct.
    public boolean submitAnswer(QuizQuestion question, String answerText) {
        if (answerText.isBlank()) {
            return false;
        }
        if (question.answerKey().isEmpty()) {
            answerFeedback.set(MISMATCH_FEEDBACK);
            return false;
        }
        var answerKey = question.answerKey().get();
        var verdict = answerKey.judge(answerText);
        if (verdict == AnswerKey.Verdict.CORRECT) {
            revealAnswer(question);
        }
        answerFeedback.set(
                switch (verdict) {
                    case CORRECT -> CORRECT_FEEDBACK;
                    case INCORRECT -> answerText.strip() + " is incorrect.";
                    case NOT_UNDERSTOOD ->
                            "“%s” is not in the form of an answer. %s"
                                    .formatted(answerText.strip(), answerKey.formHint());
                });
        return verdict == AnswerKey.Verdict.CORRECT;
    }

    /// Fills in the correct answer. Returns false if the question has none.
    public boolean revealAnswer(QuizQuestion question) {
        if (question.answerKey().isEmpty()) {
            answerFeedback.set(MISMATCH_FEEDBACK);
            return false;
        }
        if (currentQuestion().filter(question::equals).isPresent()) {
            var scenario = openedScenario.get().orElseThrow();
            var replay = scenario.quizReplay().withCorrectAnswer(question);
            // The steps that lead to a state stay visible between two questions about it.
            boolean asksAgain =
                    replay.firstUnsolvedQuestion()
                            .filter(it -> it.stepCount() == question.stepCount())
                            .isPresent();
            onStatesUnlocked.accept(
                    scenario.withReplay(asksAgain ? replay.withLeadingSteps() : replay));
        }
        return true;
    }

    /// Uncovers the states before the one that the open question asks about.
    public void unlockLeadingSteps() {
        openedScenario
                .get()
                .ifPresent(scenario -> {
                    var unlockedScenario =
                            scenario.withReplay(scenario.quizReplay().withLeadingSteps());
                    if (unlockedScenario.visibleStepCount() > scenario.visibleStepCount()) {
                        onStatesUnlocked.accept(unlockedScenario);
                    }
                });
    }
}
