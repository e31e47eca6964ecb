package dev.ironwright.workbench.source;

import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;

import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;

import org.kordamp.ikonli.feather.Feather;

import java.util.function.Consumer;

/// Prompts for a name or a number above the editor. Escape closes it.
final class PromptBar extends HBox {

    private final Label promptLabel = Panes.headingLabel("");
    private final TextField inputField = new TextField();
    private final Label errorLabel = new Label();
    private final Runnable focusEditor;
    private Consumer<String> onInput = _ -> {};

    PromptBar(Runnable focusEditor) {
        this.focusEditor = focusEditor;
        getStyleClass().add("find-bar");
        setAlignment(Pos.CENTER_LEFT);
        Panes.setShown(this, false);
        inputField.setId("prompt-input");
        inputField.setOnAction(_ -> submit());
        HBox.setHgrow(inputField, Priority.ALWAYS);
        errorLabel.getStyleClass().add("form-problem");
        errorLabel.setId("prompt-problem");
        setOnKeyPressed(event -> {
            if (event.getCode() == KeyCode.ESCAPE) {
                close();
                event.consume();
            }
        });
        promptLabel.setLabelFor(inputField);
        getChildren()
                .addAll(
                        promptLabel,
                        inputField,
                        errorLabel,
                        Buttons.iconButton(Feather.CHECK, "Confirm (Enter)", this::submit),
                        Buttons.iconButton(Feather.X, "Close (Esc)", this::close));
    }

    /// @param inputHandler receives the input, and then closes the bar or shows an error
    void open(String prompt, String suggestion, Consumer<String> inputHandler) {
        onInput = inputHandler;
        promptLabel.setText(prompt);
        inputField.setText(suggestion);
        errorLabel.setText("");
        Panes.setShown(this, true);
        applyCss(); // A new field ignores keys until it has a skin.
        inputField.requestFocus();
        inputField.selectAll();
    }

    private void submit() {
        errorLabel.setText("…");
        onInput.accept(inputField.getText().strip());
    }

    void showError(String message) {
        errorLabel.setText(message);
    }

    void close() {
        if (isFocusWithin()) {
            focusEditor.run();
        }
        Panes.setShown(this, false);
    }
}
