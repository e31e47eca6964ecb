package dev.ironwright.workbench.explore.scenario;

import atlantafx.base.theme.Styles;

import dev.ironwright.invariants.report.TraceTree;
import dev.ironwright.invariants.scenario.ScenarioLine;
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
public final class QuizQuestionPane extends VBox {

    private final ScenarioQuiz quiz;
    private final Label questionNumberLabel = Panes.headingLabel("");
    private final VBox stepsBox = new VBox(3);
    private final Label promptLabel = wrappingLabel("", "question-note");
    private final Label questionLabel = new Label();
    private final TextField answerField = new TextField();

    /// @param presentationMode whether to offer a button that reveals the answer
    public QuizQuestionPane(ScenarioQuiz quiz, ObservableValue<Boolean> presentationMode) {
        this.quiz = quiz;
        getStyleClass().add("question-pane");
        var header = new HBox(questionNumberLabel);
        header.setAlignment(Pos.CENTER_LEFT);
        header.getStyleClass().add("pane-head");
        presentationMode.subscribe(isPresenting -> Panes.setShown(header, !isPresenting));
        var scrollPane = new ScrollPane(stepsBox);
        scrollPane.setFitToWidth(true);
        VBox.setVgrow(scrollPane, Priority.ALWAYS);
        questionLabel.setId("question");
        questionLabel.setWrapText(true);
        questionLabel.setMinHeight(USE_PREF_SIZE);
        answerField.setId("answer");
        answerField.setPromptText("Your answer");
        answerField.setOnAction(_ -> quiz.submitAnswer(answerField.getText()));
        HBox.setHgrow(answerField, Priority.ALWAYS);
        var answerButton = new Button("Answer");
        answerButton.setId("give-answer");
        answerButton.getStyleClass().add(Styles.ACCENT);
        answerButton.setMinWidth(USE_PREF_SIZE);
        answerButton.setOnAction(_ -> quiz.submitAnswer(answerField.getText()));
        var feedbackLabel = new Label();
        feedbackLabel.setId("judged");
        feedbackLabel.setWrapText(true);
        feedbackLabel.setMinHeight(USE_PREF_SIZE);
        feedbackLabel.textProperty().bind(quiz.feedbackProperty());
        var revealButton = new Button("Reveal");
        revealButton.setId("reveal-answer");
        revealButton.setMinWidth(USE_PREF_SIZE);
        revealButton.setOnAction(_ -> quiz.revealAnswer());
        presentationMode.subscribe(isPresenting -> Panes.setShown(revealButton, isPresenting));
        // A presentation shows the last answer below the hosts.
        feedbackLabel
                .textProperty()
                .subscribe(labelText ->
                        Panes.setShown(
                                feedbackLabel,
                                !labelText.isEmpty()
                                        && !(presentationMode.getValue()
                                                && labelText.equals(
                                                        ScenarioQuiz.CORRECT_FEEDBACK))));
        Buttons.setHelpText(
                answerField, "Write lists as […], sets as {…} and records as (field=…).");
        var answerForm =
                new VBox(
                        6,
                        promptLabel,
                        questionLabel,
                        new HBox(8, answerField, answerButton, revealButton),
                        feedbackLabel);
        answerForm.getStyleClass().add("question-form");
        getChildren().setAll(header, scrollPane, answerForm);
        // Select a wrong answer, so that typing replaces it.
        quiz.feedbackProperty().subscribe(_ -> answerField.selectAll());
        quiz.openedScenarioProperty().subscribe(_ -> showQuestion());
    }

    private void showQuestion() {
        var question = quiz.currentQuestion();
        if (question.isEmpty()) {
            return;
        }
        var openedScenario = quiz.openedScenarioProperty().get().orElseThrow();
        var questions = openedScenario.replayResult().questions();
        questionNumberLabel.setText(
                "Question %d of %d"
                        .formatted(questions.indexOf(question.get()) + 1, questions.size()));
        questionLabel.setText(
                "After these steps, what is %s?".formatted(question.get().line().valuePath()));
        var stepLabels = new ArrayList<Node>();
        var promptNotes = new ArrayList<String>();
        int stepNumber = TraceTree.displayNumber(Math.max(openedScenario.visibleStepCount(), 0));
        for (var line : openedScenario.hiddenLines()) {
            if (line.equals(question.get().line())) {
                break;
            }
            switch (line) {
                case ScenarioLine.StepLine playLine -> {
                    stepLabels.add(wrappingLabel(++stepNumber + "   " + playLine, "question-step"));
                    // A note on an earlier step is shown after that step.
                    promptNotes.clear();
                }
                case ScenarioLine.NoteLine note -> promptNotes.add(note.text().replace('\n', ' '));
                case ScenarioLine.QuestionLine _ -> promptNotes.clear();
                case ScenarioLine.CheckLine _,
                        ScenarioLine.StartLine _,
                        ScenarioLine.LiftBoundsLine _,
                        ScenarioLine.BlankOrComment _ -> {}
            }
        }
        promptLabel.setText(String.join(" ", promptNotes));
        Panes.setShown(promptLabel, !promptNotes.isEmpty());
        stepsBox.getChildren().setAll(stepLabels);
        answerField.clear();
    }

    private static Label wrappingLabel(String labelText, String styleClass) {
        var label = new Label(labelText);
        label.setWrapText(true);
        label.setMinHeight(USE_PREF_SIZE);
        label.getStyleClass().add(styleClass);
        return label;
    }
}
