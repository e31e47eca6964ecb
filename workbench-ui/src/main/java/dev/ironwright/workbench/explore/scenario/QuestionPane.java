package dev.ironwright.workbench.explore.scenario;

import atlantafx.base.theme.Styles;

import dev.ironwright.invariants.report.TraceTree;
import dev.ironwright.invariants.scenario.Line;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;

import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

import java.util.ArrayList;

/// Shows a scenario's current quiz question and the steps before it, in place of the action
/// list.
public final class QuestionPane extends VBox {

    private final ScenarioQuestions model;
    private final Label number = Panes.heading("");
    private final VBox steps = new VBox(3);
    private final Label prompt = line("", "question-note");
    private final Label questionLabel = new Label();
    private final TextField answer = new TextField();

    /// @param presenting whether to offer a button that reveals the answer
    public QuestionPane(ScenarioQuestions model, ObservableValue<Boolean> presenting) {
        this.model = model;
        getStyleClass().add("question-pane");
        var header = new HBox(number);
        header.setAlignment(Pos.CENTER_LEFT);
        header.getStyleClass().add("pane-head");
        presenting.subscribe(isPresenting -> Panes.show(header, !isPresenting));
        var scroll = new ScrollPane(steps);
        scroll.setFitToWidth(true);
        VBox.setVgrow(scroll, Priority.ALWAYS);
        questionLabel.setId("question");
        questionLabel.setWrapText(true);
        questionLabel.setMinHeight(USE_PREF_SIZE);
        answer.setId("answer");
        answer.setPromptText("Your answer");
        answer.setOnAction(_ -> model.answer(answer.getText()));
        HBox.setHgrow(answer, Priority.ALWAYS);
        var answerButton = new Button("Answer");
        answerButton.setId("give-answer");
        answerButton.getStyleClass().add(Styles.ACCENT);
        answerButton.setMinWidth(USE_PREF_SIZE);
        answerButton.setOnAction(_ -> model.answer(answer.getText()));
        var feedback = new Label();
        feedback.setId("judged");
        feedback.setWrapText(true);
        feedback.setMinHeight(USE_PREF_SIZE);
        feedback.textProperty().bind(model.feedbackProperty());
        var revealButton = new Button("Reveal");
        revealButton.setId("reveal-answer");
        revealButton.setMinWidth(USE_PREF_SIZE);
        revealButton.setOnAction(_ -> model.revealAnswer());
        presenting.subscribe(isPresenting -> Panes.show(revealButton, isPresenting));
        // A presentation shows the last answer below the hosts.
        feedback.textProperty()
                .subscribe(text ->
                        Panes.show(
                                feedback,
                                !text.isEmpty()
                                        && !(presenting.getValue()
                                                && text.equals(ScenarioQuestions.CORRECT))));
        Buttons.setHelp(answer, "Write lists as […], sets as {…} and records as (field=…).");
        var form =
                new VBox(
                        6,
                        prompt,
                        questionLabel,
                        new HBox(8, answer, answerButton, revealButton),
                        feedback);
        form.getStyleClass().add("question-form");
        getChildren().setAll(header, scroll, form);
        // Select a wrong answer, so that typing replaces it.
        model.feedbackProperty().subscribe(_ -> answer.selectAll());
        model.openedProperty().subscribe(_ -> show());
    }

    private void show() {
        var question = model.question();
        if (question.isEmpty()) {
            return;
        }
        var openedScenario = model.openedProperty().get().orElseThrow();
        var questions = openedScenario.replayed().questions();
        number.setText(
                "Question %d of %d"
                        .formatted(questions.indexOf(question.get()) + 1, questions.size()));
        questionLabel.setText(
                "After these steps, what is %s?".formatted(question.get().line().place()));
        var lines = new ArrayList<Node>();
        var notes = new ArrayList<String>();
        int step = TraceTree.number(Math.max(openedScenario.visibleSteps(), 0));
        for (var line : openedScenario.hiddenLines()) {
            if (line.equals(question.get().line())) {
                break;
            }
            switch (line) {
                case Line.Play play -> {
                    lines.add(line(++step + "   " + play, "question-step"));
                    // A note on an earlier step is shown after that step.
                    notes.clear();
                }
                case Line.Note note -> notes.add(note.text().replace('\n', ' '));
                case Line.Ask _ -> notes.clear();
                case Line.Check _, Line.Start _, Line.Lift _, Line.Blank _ -> {}
            }
        }
        prompt.setText(String.join(" ", notes));
        Panes.show(prompt, !notes.isEmpty());
        steps.getChildren().setAll(lines);
        answer.clear();
    }

    private static Label line(String text, String styleClass) {
        var label = new Label(text);
        label.setWrapText(true);
        label.setMinHeight(USE_PREF_SIZE);
        label.getStyleClass().add(styleClass);
        return label;
    }
}
