package dev.ironwright.workbench.explore.scenario;

import dev.ironwright.invariants.scenario.Answer;
import dev.ironwright.invariants.scenario.Line;
import dev.ironwright.invariants.scenario.Replay;
import dev.ironwright.invariants.scenario.ReplayResult;
import dev.ironwright.invariants.scenario.Scenario;
import dev.ironwright.invariants.scenario.ScenarioException;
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
    private final Consumer<OpenedScenario> reveal;
    private final Map<ExplorationTree, OpenedScenario> all = new HashMap<>();
    private final ReadOnlyObjectWrapper<Optional<OpenedScenario>> opened =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyStringWrapper judged = new ReadOnlyStringWrapper("");

    /// @param reveal shows what a right answer opens
    public ScenarioQuestions(Threads threads, Consumer<OpenedScenario> reveal) {
        this.threads = threads;
        this.reveal = reveal;
    }

    public ReadOnlyObjectProperty<Optional<OpenedScenario>> openedProperty() {
        return opened.getReadOnlyProperty();
    }

    /// What came of the last answer; empty before there is one.
    public ReadOnlyStringProperty judgedProperty() {
        return judged.getReadOnlyProperty();
    }

    /// The question that is to be answered; empty when there is none.
    public Optional<ReplayResult.Question> question() {
        return opened.get().flatMap(it -> it.replayed().next());
    }

    /// Asks the questions of a scenario.
    ///
    /// @param tree where its states are visited; empty while not even the start is shown
    public void ask(OpenedScenario scenario, Optional<ExplorationTree> tree) {
        tree.ifPresent(it -> all.put(it, scenario));
        opened.set(Optional.of(scenario));
    }

    /// Goes on with the questions of what was explored before.
    public void enter(ExplorationTree tree) {
        judged.set("");
        opened.set(Optional.ofNullable(all.get(tree)));
    }

    public void leave() {
        judged.set("");
        opened.set(Optional.empty());
    }

    /// The scenario of an exploration as far as it is not shown yet.
    public List<Line> ahead(ExplorationTree tree) {
        return Optional.ofNullable(all.get(tree)).map(OpenedScenario::ahead).orElse(List.of());
    }

    /// Answers the question.
    ///
    /// @param value as a scenario writes it
    public void answer(String value) {
        var before = opened.get();
        var question = question();
        if (question.isEmpty() || value.isBlank()) {
            return;
        }
        try {
            var changed = answered(before.orElseThrow().scenario(), question.get().line(), value);
            threads.ask(
                    () -> before.get().with(changed),
                    after -> {
                        if (opened.get().equals(before)) {
                            judge(after, value);
                        }
                    },
                    thrown -> judged.set(String.valueOf(thrown.getMessage())));
        } catch (ScenarioException e) {
            judged.set(e.rule());
        }
    }

    /// Fills in the correct answer, for a presenter.
    public void solve() {
        var before = opened.get();
        question()
                .ifPresent(question ->
                        threads.ask(
                                () ->
                                        new Replay(before.orElseThrow().subject().instance())
                                                .solution(before.get().scenario(), question),
                                solution -> {
                                    if (opened.get().equals(before)) {
                                        solution.ifPresentOrElse(
                                                this::answer,
                                                () ->
                                                        judged.set(
                                                                "The question does not match the"
                                                                        + " model."));
                                    }
                                }));
    }

    /// Returns the last question that was answered, with its answer.
    public Optional<ReplayResult.Question> lastAnswered() {
        return opened.get().stream()
                .flatMap(it ->
                        it.replayed().questions().stream()
                                .takeWhile(each -> each.answer() == Answer.RIGHT))
                .reduce((_, later) -> later);
    }

    private static Scenario answered(Scenario scenario, Line.Ask question, String value) {
        var answer = Line.parse(question.answered(Optional.empty()) + " == " + value);
        return scenario.withLines(
                scenario.lines().stream()
                        .map(line -> line.equals(question) ? answer : line)
                        .toList());
    }

    private void judge(OpenedScenario after, String value) {
        var next = after.replayed().next();
        if (next.filter(it -> it.answer() == Answer.WRONG).isPresent()) {
            judged.set(value.strip() + " is incorrect.");
            return;
        }
        reveal.accept(after);
        judged.set(CORRECT);
    }
}
