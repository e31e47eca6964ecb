package dev.ironwright.workbench.explore.scenario;

import dev.ironwright.invariants.scenario.AnswerGrade;
import dev.ironwright.invariants.scenario.Line;
import dev.ironwright.invariants.scenario.ReplayResult;
import dev.ironwright.invariants.scenario.Scenario;
import dev.ironwright.invariants.scenario.ScenarioException;
import dev.ironwright.invariants.scenario.ScenarioReplayer;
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
public final class ScenarioQuestions {

    static final String CORRECT = "Correct.";

    private final Threads threads;
    private final Consumer<OpenedScenario> onCorrectAnswer;
    private final Map<ExplorationTree, OpenedScenario> scenariosByTree = new HashMap<>();
    private final ReadOnlyObjectWrapper<Optional<OpenedScenario>> openedScenario =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyStringWrapper feedback = new ReadOnlyStringWrapper("");

    /// @param onCorrectAnswer shows the states that a correct answer unlocks
    public ScenarioQuestions(Threads threads, Consumer<OpenedScenario> onCorrectAnswer) {
        this.threads = threads;
        this.onCorrectAnswer = onCorrectAnswer;
    }

    public ReadOnlyObjectProperty<Optional<OpenedScenario>> openedProperty() {
        return openedScenario.getReadOnlyProperty();
    }

    /// The feedback on the last answer, or an empty string.
    public ReadOnlyStringProperty feedbackProperty() {
        return feedback.getReadOnlyProperty();
    }

    /// Returns the open question, if any.
    public Optional<ReplayResult.Question> question() {
        return openedScenario.get().flatMap(it -> it.replayed().next());
    }

    /// Starts asking the questions of a scenario.
    ///
    /// @param tree the scenario's tree, or empty while its initial state is hidden
    public void start(OpenedScenario scenario, Optional<ExplorationTree> tree) {
        tree.ifPresent(it -> scenariosByTree.put(it, scenario));
        openedScenario.set(Optional.of(scenario));
    }

    /// Resumes the questions of an exploration that the user returns to.
    public void enter(ExplorationTree tree) {
        feedback.set("");
        openedScenario.set(Optional.ofNullable(scenariosByTree.get(tree)));
    }

    public void leave() {
        feedback.set("");
        openedScenario.set(Optional.empty());
    }

    /// Returns the lines of an exploration's scenario that open questions still hide.
    public List<Line> hiddenLines(ExplorationTree tree) {
        return Optional.ofNullable(scenariosByTree.get(tree))
                .map(OpenedScenario::hiddenLines)
                .orElse(List.of());
    }

    /// Answers the open question.
    ///
    /// @param value the answer, in scenario syntax
    public void answer(String value) {
        var current = openedScenario.get();
        var question = question();
        if (question.isEmpty() || value.isBlank()) {
            return;
        }
        try {
            var answeredScenario =
                    withAnswer(current.orElseThrow().scenario(), question.get().line(), value);
            threads.submit(
                    () -> current.get().withScenario(answeredScenario),
                    replayedScenario -> {
                        if (openedScenario.get().equals(current)) {
                            gradeAnswer(replayedScenario, value);
                        }
                    },
                    thrown -> feedback.set(String.valueOf(thrown.getMessage())));
        } catch (ScenarioException e) {
            feedback.set(e.rule());
        }
    }

    /// Fills in the correct answer, for a presenter.
    public void revealAnswer() {
        var current = openedScenario.get();
        question()
                .ifPresent(question ->
                        threads.submit(
                                () ->
                                        new ScenarioReplayer(
                                                        current.orElseThrow().subject().instance())
                                                .solution(current.get().scenario(), question),
                                solution -> {
                                    if (openedScenario.get().equals(current)) {
                                        solution.ifPresentOrElse(
                                                this::answer,
                                                () ->
                                                        feedback.set(
                                                                "The question does not match the"
                                                                        + " model."));
                                    }
                                }));
    }

    /// Returns the last question that was answered, with its answer.
    public Optional<ReplayResult.Question> lastAnswered() {
        return openedScenario.get().stream()
                .flatMap(it ->
                        it.replayed().questions().stream()
                                .takeWhile(each -> each.answer() == AnswerGrade.RIGHT))
                .reduce((_, later) -> later);
    }

    private static Scenario withAnswer(Scenario scenario, Line.Ask question, String value) {
        var answer = Line.parse(question.answered(Optional.empty()) + " == " + value);
        return scenario.withLines(
                scenario.lines().stream()
                        .map(line -> line.equals(question) ? answer : line)
                        .toList());
    }

    private void gradeAnswer(OpenedScenario replayedScenario, String value) {
        var next = replayedScenario.replayed().next();
        if (next.filter(it -> it.answer() == AnswerGrade.WRONG).isPresent()) {
            feedback.set(value.strip() + " is incorrect.");
            return;
        }
        onCorrectAnswer.accept(replayedScenario);
        feedback.set(CORRECT);
    }
}
