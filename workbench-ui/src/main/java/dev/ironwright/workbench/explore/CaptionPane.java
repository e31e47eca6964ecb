package dev.ironwright.workbench.explore;

import atlantafx.base.theme.Styles;

import dev.ironwright.invariants.scenario.QuizQuestion;
import dev.ironwright.invariants.scenario.ScenarioLine;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.explore.scenario.AnswerInput;
import dev.ironwright.workbench.explore.scenario.ScenarioQuiz;
import dev.ironwright.workbench.explore.tree.ExplorationNode;

import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

/// Shows the question of the current slide, or else its answers and notes.
final class CaptionPane extends VBox {
    private final ExploreViewModel explore;
    private final ScenarioQuiz quiz;
    private final Label noteLabel = createLabel("", "slide-note");
    private final Button nextButton = new Button("Next");
    private final HBox noteRow = new HBox(10, noteLabel, Panes.spacer(), nextButton);
    private final VBox answersBox = new VBox(2);
    private final VBox questionBox;
    private final Label nextStepLabel = createLabel("", "slide-next-step");
    private final Label promptLabel = createLabel("", "slide-prompt");
    private final AnswerInput answerInput;
    private double minCaptionHeight;

    CaptionPane(ExploreViewModel explore) {
        this.explore = explore;
        quiz = explore.scenario().questions();
        var presentation = explore.presentation();
        setMinHeight(USE_PREF_SIZE);
        getStyleClass().add("caption-pane");
        nextButton.setId("next-slide");
        nextButton.getStyleClass().addAll(Styles.ACCENT, Styles.SMALL);
        nextButton.setMinWidth(USE_PREF_SIZE);
        nextButton.setOnAction(_ -> presentation.goForward());
        Buttons.setHelpText(nextButton, "Show the next step or question (Page Down)");
        noteRow.setAlignment(Pos.BOTTOM_LEFT);
        setVgrow(noteRow, Priority.ALWAYS);
        noteRow.setMinHeight(USE_PREF_SIZE);
        noteRow.getStyleClass().addAll("standing-line", "standing-note");
        var revealButton = new Button("Reveal");
        revealButton.setId("reveal-answer");
        revealButton.setMinWidth(USE_PREF_SIZE);
        revealButton.setOnAction(_ -> presentation.goForward());
        answerInput =
                new AnswerInput(quiz.feedbackProperty(), presentation::submitAnswer, revealButton);
        questionBox = new VBox(2, nextStepLabel, promptLabel, answerInput);
        questionBox.getStyleClass().add("slide-question");
        answersBox.getStyleClass().add("slide-answers");
        getChildren().setAll(answersBox, noteRow, questionBox);
        presentation.slideProperty().subscribe(this::showSlide);
        explore.presentationModeProperty().subscribe(on -> Panes.setShown(revealButton, on));
        List.<ObservableValue<?>>of(
                        presentation.slideProperty(),
                        explore.positionChangeCountProperty(),
                        explore.annotationChangeCountProperty(),
                        explore.scenario().titleProperty(),
                        explore.scenario().descriptionProperty(),
                        quiz.openedScenarioProperty())
                .forEach(it -> it.subscribe(_ -> showNotes()));
    }

    @Override
    protected double computePrefHeight(double width) {
        return Math.max(minCaptionHeight, super.computePrefHeight(width));
    }

    private void showNotes() {
        var presentation = explore.presentation();
        noteLabel.setText(
                explore.explorationTree().map(tree -> notesOn(tree.currentNode())).orElse(""));
        boolean isGuided =
                quiz.quizReplay()
                        .filter(it ->
                                it.stateCount() > 1
                                        && (!it.questions().isEmpty()
                                                || !it.visibleReplay().notes().isEmpty()))
                        .isPresent();
        Panes.setShown(
                nextButton,
                isGuided
                        && presentation.canGoForward()
                        && !explore.presentationModeProperty().get());
        boolean isAsking = presentation.slideProperty().get().askedQuestion().isPresent();
        // A slide without a note keeps the caption's height, so that the diagram does not move.
        boolean isBlank = !isAsking && noteLabel.getText().isEmpty();
        minCaptionHeight = isGuided && isBlank ? getHeight() : 0;
        requestLayout();
        Panes.setShown(noteRow, !isAsking && (isGuided || !isBlank));
    }

    /// Returns the notes of a state that are not prompts. The first state also has the introduction.
    private String notesOn(ExplorationNode node) {
        var text = new StringJoiner("\n");
        if (node.parent().isEmpty()) {
            text.add(introduction());
        }
        var lines = node.annotations();
        for (int i = 0; i < lines.size(); i++) {
            boolean isPrompt =
                    i + 1 < lines.size() && lines.get(i + 1) instanceof ScenarioLine.QuestionLine;
            if (lines.get(i) instanceof ScenarioLine.NoteLine note && !isPrompt) {
                text.add(note.text().replaceAll("(?<!\n)\n(?!\n)", " "));
            }
        }
        return text.toString().strip();
    }

    private String introduction() {
        var title = explore.scenario().titleProperty().get();
        var description = explore.scenario().descriptionProperty().get().replaceAll("\\s+", " ");
        var separator = title.matches(".*\\p{Punct}") ? " " : ". ";
        return description.isBlank() || title.isBlank() ? title : title + separator + description;
    }

    boolean isFieldFocused() {
        return answerInput.isFocusWithin();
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
