package dev.ironwright.workbench.explore;

import dev.ironwright.invariants.scenario.QuizQuestion;
import dev.ironwright.invariants.scenario.ScenarioLine;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.explore.scenario.AnswerInput;
import dev.ironwright.workbench.explore.scenario.ScenarioQuiz;
import dev.ironwright.workbench.explore.tree.ExplorationNode;

import javafx.application.Platform;
import javafx.beans.value.ObservableValue;
import javafx.css.PseudoClass;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

/// Shows the question of the current slide, or else its answers and its caption. The caption is the
/// state's notes, or a sentence about the step that led to it.
final class CaptionPane extends VBox {
    private static final PseudoClass COMPACT = PseudoClass.getPseudoClass("compact");

    private static final PseudoClass DETOUR = PseudoClass.getPseudoClass("detour");

    private static final PseudoClass SMALL = PseudoClass.getPseudoClass("small");

    /// A longer note would take more than two lines in the large font of a presentation.
    private static final int MAX_LARGE_LENGTH = 150;

    /// The width that the status must leave to a caption on the same line.
    private static final double MIN_CAPTION_WIDTH = 440;

    /// Below this width, the status has a line of its own.
    private static final double MIN_SHARED_LINE_WIDTH = 1100;

    private final ExploreViewModel explore;
    private final PresentationViewModel presentation;
    private final ScenarioQuiz quiz;
    private final Label noteLabel = createLabel("", "slide-note");
    private final DetourBar detourBar;
    private final HBox noteRow = new HBox(10);
    private final Region status;
    private final VBox answersBox = new VBox(2);
    private final VBox questionBox;
    private final Label nextStepLabel = createLabel("", "slide-next-step");
    private final Label promptLabel = createLabel("", "slide-prompt");
    private final AnswerInput answerInput;

    /// @param status the page's status, which shares the caption's line except in a scenario
    CaptionPane(ExploreViewModel explore, Region status) {
        this.explore = explore;
        this.status = status;
        quiz = explore.scenario().questions();
        presentation = explore.presentation();
        setMinHeight(USE_PREF_SIZE);
        getStyleClass().add("caption-pane");
        detourBar = new DetourBar(explore);

        noteLabel.setMaxSize(Double.MAX_VALUE, Double.MAX_VALUE);
        HBox.setHgrow(noteLabel, Priority.ALWAYS);
        noteRow.getChildren().setAll(noteLabel, detourBar);
        noteRow.setMinSize(0, USE_PREF_SIZE);
        noteRow.getStyleClass().add("standing-note");
        var revealButton = new Button("Reveal");
        revealButton.setId("reveal-answer");
        revealButton.setMinWidth(USE_PREF_SIZE);
        revealButton.setOnAction(_ -> presentation.turnPage());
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
                        presentation.stepCaptionProperty(),
                        presentation.whatIf().statusProperty(),
                        presentation.whatIf().alternativesProperty(),
                        explore.positionChangeCountProperty(),
                        explore.annotationChangeCountProperty(),
                        explore.scenario().titleProperty(),
                        explore.scenario().descriptionProperty(),
                        quiz.openedScenarioProperty())
                .forEach(it -> it.subscribe(_ -> showCaption()));
        Buttons.showHelpOnHover(noteLabel);
        explore.traceViewModel().stepRowsProperty().subscribe(this::updateHelp);
        explore.traceViewModel().selectedStateIndexProperty().subscribe(this::updateHelp);
        // The width changes during a layout pass, which must not move nodes.
        widthProperty()
                .map(_ -> isWide())
                .subscribe((_, _) -> Platform.runLater(this::showCaption));
    }

    private void showCaption() {
        var text = presentation.whatIf().statusProperty().get();
        if (text.isEmpty()) {
            text = explore.explorationTree().map(tree -> notesOn(tree.currentNode())).orElse("");
        }
        boolean isPresenting = explore.presentationModeProperty().get();
        boolean isCompact = !isPresenting && !presentation.hasSlides() && text.isEmpty();
        noteLabel.setText(text.isEmpty() ? presentation.stepCaptionProperty().get() : text);
        noteLabel.setWrapText(!isCompact);
        // On one line, the caption takes only the width that the status leaves.
        noteLabel.setPrefWidth(isCompact ? 0 : USE_COMPUTED_SIZE);
        noteLabel.pseudoClassStateChanged(
                SMALL, text.isEmpty() || text.length() > MAX_LARGE_LENGTH);
        updateHelp();
        noteRow.pseudoClassStateChanged(COMPACT, isCompact);
        noteRow.pseudoClassStateChanged(DETOUR, presentation.isOnDetour());
        boolean sharesLine = isCompact && isWide();
        noteLabel.setMinWidth(sharesLine ? MIN_CAPTION_WIDTH : 0);
        placeStatus(sharesLine ? noteRow : this, sharesLine ? 1 : isPresenting ? 0 : 3);
        detourBar.update();
        boolean isAsking = presentation.slideProperty().get().askedQuestion().isPresent();
        Panes.setShown(noteRow, !isAsking && explore.explorationTree().isPresent() || isCompact);
    }

    /// Adds the step's action and complete messages, which a caption abbreviates.
    private void updateHelp() {
        var trace = explore.traceViewModel();
        var rows = trace.stepRowsProperty().get();
        int index = trace.selectedStateIndexProperty().get();
        var help = new StringJoiner("\n").add(noteLabel.getText());
        if (index > 0 && index < rows.size()) {
            help.add("").add(rows.get(index).title()).add(rows.get(index).messageDetail());
        }
        noteLabel.setAccessibleHelp(help.toString().strip());
    }

    private boolean isWide() {
        // The width is zero before the first layout.
        return getWidth() == 0 || getWidth() >= MIN_SHARED_LINE_WIDTH;
    }

    private void placeStatus(Pane parent, int index) {
        if (parent.getChildren().indexOf(status) != index) {
            getChildren().remove(status);
            noteRow.getChildren().remove(status);
            parent.getChildren().add(index, status);
        }
    }

    /// Opens the menu of variants, also while a question hides its button.
    void showVariants() {
        detourBar.showVariants(this);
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
