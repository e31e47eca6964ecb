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

    private final SourceViewModel model;
    private final TextField field = new TextField();
    private final Label problem = new Label();
    private @Nullable CodeArea area;
    private @Nullable OpenFile file;
    private int caret;

    RenameBar(SourceViewModel model) {
        this.model = model;
        getStyleClass().add("find-bar");
        setAlignment(Pos.CENTER_LEFT);
        Panes.show(this, false);
        field.setId("new-name");
        field.setOnAction(_ -> rename());
        HBox.setHgrow(field, Priority.ALWAYS);
        problem.getStyleClass().add("form-problem");
        problem.setId("rename-problem");
        setOnKeyPressed(event -> {
            if (event.getCode() == KeyCode.ESCAPE) {
                close();
                event.consume();
            }
        });
        var name = Panes.heading("Rename to");
        name.setLabelFor(field);
        getChildren()
                .addAll(
                        name,
                        field,
                        problem,
                        Buttons.icon(Feather.CHECK, "Rename in all files (Enter)", this::rename),
                        Buttons.icon(Feather.X, "Close (Esc)", this::close));
    }

    void open(CodeArea editor, OpenFile target) {
        area = editor;
        file = target;
        caret = editor.getCaretPosition();
        field.setText(wordAt(editor.getText(), caret));
        problem.setText("");
        Panes.show(this, true);
        field.requestFocus();
        field.selectAll();
    }

    private static String wordAt(String text, int caret) {
        int start = caret;
        int end = caret;
        while (start > 0 && Character.isJavaIdentifierPart(text.charAt(start - 1))) {
            start--;
        }
        while (end < text.length() && Character.isJavaIdentifierPart(text.charAt(end))) {
            end++;
        }
        return text.substring(start, end);
    }

    private void rename() {
        var target = file;
        if (target != null) {
            problem.setText("…");
            model.assistance()
                    .rename(target, caret, field.getText().strip(), this::close, problem::setText);
        }
    }

    private void close() {
        Panes.show(this, false);
        if (area != null) {
            area.requestFocus();
        }
    }
}
