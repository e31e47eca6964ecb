package dev.ironwright.workbench.source;

import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;

import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;

import org.fxmisc.richtext.CodeArea;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.feather.Feather;

/// Prompts for a new name for the symbol at the caret. Escape closes it.
final class RenameBar extends HBox {

    private final SourceViewModel viewModel;
    private final TextField newNameField = new TextField();
    private final Label errorLabel = new Label();
    private @Nullable CodeArea codeArea;
    private @Nullable OpenFile file;
    private int caretOffset;

    RenameBar(SourceViewModel viewModel) {
        this.viewModel = viewModel;
        getStyleClass().add("find-bar");
        setAlignment(Pos.CENTER_LEFT);
        Panes.setShown(this, false);
        newNameField.setId("new-name");
        newNameField.setOnAction(_ -> renameSymbol());
        HBox.setHgrow(newNameField, Priority.ALWAYS);
        errorLabel.getStyleClass().add("form-problem");
        errorLabel.setId("rename-problem");
        setOnKeyPressed(event -> {
            if (event.getCode() == KeyCode.ESCAPE) {
                close();
                event.consume();
            }
        });
        var promptLabel = Panes.headingLabel("Rename to");
        promptLabel.setLabelFor(newNameField);
        getChildren()
                .addAll(
                        promptLabel,
                        newNameField,
                        errorLabel,
                        Buttons.iconButton(
                                Feather.CHECK, "Rename in all files (Enter)", this::renameSymbol),
                        Buttons.iconButton(Feather.X, "Close (Esc)", this::close));
    }

    void open(CodeArea editor, OpenFile targetFile) {
        codeArea = editor;
        file = targetFile;
        caretOffset = editor.getCaretPosition();
        newNameField.setText(wordAt(editor.getText(), caretOffset));
        errorLabel.setText("");
        Panes.setShown(this, true);
        newNameField.requestFocus();
        newNameField.selectAll();
    }

    private static String wordAt(String text, int caretOffset) {
        int wordStart = caretOffset;
        int wordEnd = caretOffset;
        while (wordStart > 0 && Character.isJavaIdentifierPart(text.charAt(wordStart - 1))) {
            wordStart--;
        }
        while (wordEnd < text.length() && Character.isJavaIdentifierPart(text.charAt(wordEnd))) {
            wordEnd++;
        }
        return text.substring(wordStart, wordEnd);
    }

    private void renameSymbol() {
        var targetFile = file;
        if (targetFile != null) {
            errorLabel.setText("…");
            viewModel
                    .codeAssistance()
                    .renameSymbol(
                            targetFile,
                            caretOffset,
                            newNameField.getText().strip(),
                            this::close,
                            errorLabel::setText);
        }
    }

    private void close() {
        Panes.setShown(this, false);
        if (codeArea != null) {
            codeArea.requestFocus();
        }
    }
}
