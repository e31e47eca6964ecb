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
    private final Node behind;
    private @Nullable Node focused;

    /// @param behind what can do nothing while something is asked
    public QuestionsView(QuestionsViewModel model, Node behind) {
        this.model = model;
        this.behind = behind;
        getStyleClass().add("question-shade");
        addEventHandler(KeyEvent.KEY_PRESSED, this::press);
        model.questionProperty().subscribe(this::show);
    }

    /// No key that means something in the window does so while something is asked.
    private void press(KeyEvent event) {
        if (event.getCode() == KeyCode.ESCAPE) {
            model.cancel();
        }
        if (!event.getCode().isNavigationKey() && event.getCode() != KeyCode.TAB) {
            event.consume();
        }
    }

    private void show(Optional<Question> asked) {
        setVisible(asked.isPresent());
        getChildren().clear();
        if (asked.isEmpty()) {
            behind.setDisable(false);
            Optional.ofNullable(focused).ifPresent(Node::requestFocus);
            focused = null;
            return;
        }
        if (getScene() != null && focused == null) {
            focused = getScene().getFocusOwner();
        }
        behind.setDisable(true);
        var card = card(asked.get());
        getChildren().add(card);
        card.lookupAll(".button").stream()
                .filter(button -> !button.getStyleClass().contains(Styles.DANGER))
                .findFirst()
                .ifPresent(Node::requestFocus);
    }

    private VBox card(Question asked) {
        var title = new Label(asked.title());
        title.getStyleClass().add("question-title");
        title.setWrapText(true);
        var text = new Label(asked.text());
        text.getStyleClass().add("question-text");
        text.setWrapText(true);
        var buttons = new ArrayList<Node>();
        for (int i = 0; i < asked.answers().size(); i++) {
            buttons.add(button(asked.answers().get(i), i));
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

    private Button button(Answer answer, int place) {
        var button = new Button(answer.words());
        button.setId("answer-" + (place + 1));
        button.setMinWidth(USE_PREF_SIZE);
        if (answer.harmful()) {
            button.getStyleClass().add(Styles.DANGER);
        } else if (place == 0) {
            button.getStyleClass().add(Styles.ACCENT);
        }
        button.setOnAction(_ -> model.answer(answer));
        return button;
    }
}
