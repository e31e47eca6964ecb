package dev.ironwright.workbench.explore;

import dev.ironwright.invariants.scenario.QuizQuestion;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.explore.scenario.AnswerInput;
import dev.ironwright.workbench.explore.scenario.ScenarioQuiz;

import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

import java.util.ArrayList;
import java.util.List;

/// Shows the question or the answers of the current slide to an audience.
final class PresentedQuestionPane extends VBox {
    private final ScenarioQuiz quiz;
    private final VBox answersBox = new VBox(2);
    private final VBox questionBox;
    private final Label nextStepLabel = createLabel("", "slide-next-step");
    private final Label promptLabel = createLabel("", "slide-prompt");
    private final AnswerInput answerInput;

    PresentedQuestionPane(PresentationViewModel presentation, ScenarioQuiz quiz) {
        this.quiz = quiz;
        var revealButton = new Button("Reveal");
        revealButton.setId("reveal-answer");
        revealButton.setMinWidth(USE_PREF_SIZE);
        revealButton.setOnAction(_ -> presentation.goForward());
        answerInput =
                new AnswerInput(quiz.feedbackProperty(), presentation::submitAnswer, revealButton);
        questionBox = new VBox(2, nextStepLabel, promptLabel, answerInput);
        questionBox.getStyleClass().add("slide-question");
        answersBox.getStyleClass().add("slide-answers");
        getChildren().setAll(answersBox, questionBox);
        presentation.slideProperty().subscribe(this::showSlide);
    }

    void focusField() {
        answerInput.focusField();
    }

    private void showSlide(PresentationViewModel.Slide slide) {
        var answerLabels = new ArrayList<Label>();
        for (var question : slide.answeredQuestions()) {
            if (!question.noteText().isEmpty()) {
                answerLabels.add(createLabel(question.noteText(), "slide-answered-prompt"));
            }
            question.answerKey()
                    .ifPresent(answerKey ->
                            answerLabels.add(
                                    createLabel(
                                            "Answer%s: %s"
                                                    .formatted(
                                                            subjectSuffix(question),
                                                            answerKey.correctAnswerText()),
                                            "slide-answer")));
        }
        if (!answerLabels.isEmpty()
                && quiz.feedbackProperty().get().equals(ScenarioQuiz.CORRECT_FEEDBACK)) {
            answerLabels
                    .getLast()
                    .setText(
                            ScenarioQuiz.CORRECT_FEEDBACK + " " + answerLabels.getLast().getText());
        }
        answersBox.getChildren().setAll(answerLabels);
        Panes.setShown(answersBox, !answerLabels.isEmpty());
        Panes.setShown(questionBox, slide.askedQuestion().isPresent());
        slide.askedQuestion()
                .ifPresent(question -> {
                    nextStepLabel.setText("Next step: " + question.lastStepText());
                    Panes.setShown(nextStepLabel, question.lastStep().isPresent());
                    promptLabel.setText(
                            question.promptText()
                                    + (question.noteText().isEmpty()
                                            ? ""
                                            : subjectSuffix(question)));
                    answerInput.showQuestion(question);
                });
    }

    /// Returns a suffix for a quiz question's text that names, in parentheses, the value being
    /// asked for. Returns an empty string if the question has an explanatory note that applies
    /// to it alone.
    private String subjectSuffix(QuizQuestion question) {
        var questions = quiz.quizReplay().map(it -> it.questions()).orElse(List.of());
        boolean sharesNoteWithNext =
                questions.stream()
                        .anyMatch(it ->
                                it.index() == question.index() + 1
                                        && it.stepCount() == question.stepCount()
                                        && it.noteText().isEmpty());
        return sharesNoteWithNext || question.noteText().isEmpty()
                ? " (%s)".formatted(question.subjectText())
                : "";
    }

    private static Label createLabel(String text, String styleClass) {
        var label = new Label(text);
        label.setWrapText(true);
        label.setMinHeight(USE_PREF_SIZE);
        label.getStyleClass().add(styleClass);
        return label;
    }
}
