package dev.ironwright.workbench.explore.scenario;

import dev.ironwright.invariants.report.TraceTree;
import dev.ironwright.invariants.scenario.ScenarioLine;
import dev.ironwright.workbench.controls.Panes;

import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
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
    private final AnswerInput answerInput;

    public QuizQuestionPane(ScenarioQuiz quiz) {
        this.quiz = quiz;
        getStyleClass().add("question-pane");
        var header = new HBox(questionNumberLabel);
        header.setAlignment(Pos.CENTER_LEFT);
        header.getStyleClass().add("pane-head");
        var scrollPane = new ScrollPane(stepsBox);
        scrollPane.setFitToWidth(true);
        VBox.setVgrow(scrollPane, Priority.ALWAYS);
        questionLabel.setId("question");
        questionLabel.setWrapText(true);
        questionLabel.setMinHeight(USE_PREF_SIZE);
        answerInput = new AnswerInput(quiz.feedbackProperty(), quiz::submitAnswer);
        var answerForm = new VBox(6, promptLabel, questionLabel, answerInput);
        answerForm.getStyleClass().add("question-form");
        getChildren().setAll(header, scrollPane, answerForm);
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
                "Question %d of %d".formatted(question.get().index() + 1, questions.size()));
        questionLabel.setText(
                "After these steps, what is %s?".formatted(question.get().valuePath()));
        var stepLabels = new ArrayList<Node>();
        int stepNumber = TraceTree.displayNumber(Math.max(openedScenario.visibleStepCount(), 0));
        for (var line : openedScenario.hiddenLines()) {
            if (line.equals(questions.get(question.get().index()).line())) {
                break;
            }
            if (line instanceof ScenarioLine.StepLine) {
                stepLabels.add(wrappingLabel(++stepNumber + "   " + line, "question-step"));
            }
        }
        promptLabel.setText(question.get().noteText());
        Panes.setShown(promptLabel, !question.get().noteText().isEmpty());
        stepsBox.getChildren().setAll(stepLabels);
        answerInput.showQuestion(question.get());
    }

    private static Label wrappingLabel(String labelText, String styleClass) {
        var label = new Label(labelText);
        label.setWrapText(true);
        label.setMinHeight(USE_PREF_SIZE);
        label.getStyleClass().add(styleClass);
        return label;
    }
}
