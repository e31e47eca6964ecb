package dev.ironwright.workbench.questions;

import atlantafx.base.theme.Styles;

import dev.ironwright.workbench.questions.QuestionsViewModel.Answer;
import dev.ironwright.workbench.questions.QuestionsViewModel.Question;

import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Optional;

/// A modal confirmation dialog drawn over the window. Escape cancels it.
public final class QuestionsView extends StackPane {

    private final QuestionsViewModel model;
    private final Node blockedContent;
    private @Nullable Node previousFocus;

    /// @param blockedContent the node that is disabled while a dialog is open
    public QuestionsView(QuestionsViewModel model, Node blockedContent) {
        this.model = model;
        this.blockedContent = blockedContent;
        getStyleClass().add("question-shade");
        addEventHandler(KeyEvent.KEY_PRESSED, this::onKeyPressed);
        model.questionProperty().subscribe(this::show);
    }

    /// Cancels the dialog on Escape, and keeps the window's shortcuts from firing while it is
    /// open.
    private void onKeyPressed(KeyEvent event) {
        if (event.getCode() == KeyCode.ESCAPE) {
            model.cancel();
        }
        if (!event.getCode().isNavigationKey() && event.getCode() != KeyCode.TAB) {
            event.consume();
        }
    }

    private void show(Optional<Question> question) {
        setVisible(question.isPresent());
        getChildren().clear();
        if (question.isEmpty()) {
            blockedContent.setDisable(false);
            Optional.ofNullable(previousFocus).ifPresent(Node::requestFocus);
            previousFocus = null;
            return;
        }
        if (getScene() != null && previousFocus == null) {
            previousFocus = getScene().getFocusOwner();
        }
        blockedContent.setDisable(true);
        var card = card(question.get());
        getChildren().add(card);
        card.lookupAll(".button").stream()
                .filter(button -> !button.getStyleClass().contains(Styles.DANGER))
                .findFirst()
                .ifPresent(Node::requestFocus);
    }

    private VBox card(Question question) {
        var title = new Label(question.title());
        title.getStyleClass().add("question-title");
        title.setWrapText(true);
        var text = new Label(question.text());
        text.getStyleClass().add("question-text");
        text.setWrapText(true);
        var buttons = new ArrayList<Node>();
        for (int i = 0; i < question.answers().size(); i++) {
            buttons.add(button(question.answers().get(i), i));
        }
        var cancel = new Button("Cancel");
        cancel.setId("answer-cancel");
        cancel.setOnAction(_ -> model.cancel());
        buttons.add(cancel);
        var row = new HBox(8, buttons.toArray(Node[]::new));
        row.setAlignment(Pos.CENTER_RIGHT);
        var card = new VBox(12, title, text, row);
        card.getStyleClass().add("question");
        card.setMaxSize(560, USE_PREF_SIZE);
        return card;
    }

    private Button button(Answer answer, int index) {
        var button = new Button(answer.label());
        button.setId("answer-" + (index + 1));
        button.setMinWidth(USE_PREF_SIZE);
        if (answer.destructive()) {
            button.getStyleClass().add(Styles.DANGER);
        } else if (index == 0) {
            button.getStyleClass().add(Styles.ACCENT);
        }
        button.setOnAction(_ -> model.answer(answer));
        return button;
    }
}
