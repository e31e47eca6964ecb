package dev.ironwright.workbench.source;

import dev.ironwright.workbench.code.CodeBox;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;

import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;

import org.kordamp.ikonli.feather.Feather;

import java.util.Locale;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The editor's case-insensitive find and replace bar. Escape closes it.
final class FindBar extends HBox {

    private final Supplier<CodeBox> editor;
    private final TextField replacement = new TextField();
    private final HBox replaceControls;
    private final TextField field = new TextField();
    private final Label result = new Label();

    FindBar(Supplier<CodeBox> editor) {
        this.editor = editor;
        getStyleClass().add("find-bar");
        setAlignment(Pos.CENTER_LEFT);
        Panes.show(this, false);
        field.setPromptText("Find in this file");
        field.setId("find-text");
        replacement.setPromptText("Replace with");
        replacement.setId("replace-by");
        replacement.setOnAction(_ -> replace());
        HBox.setHgrow(replacement, Priority.ALWAYS);
        var replaceLink = Buttons.link("Replace", this::replace);
        var replaceAllLink = Buttons.link("Replace all", this::replaceAll);
        replaceAllLink.setId("replace-all");
        replaceControls = new HBox(4, replacement, replaceLink, replaceAllLink);
        replaceControls.setAlignment(Pos.CENTER_LEFT);
        HBox.setHgrow(replaceControls, Priority.ALWAYS);
        HBox.setHgrow(field, Priority.ALWAYS);
        field.setOnAction(_ -> findNext());
        // Use a listener, since subscribing would create the slow editor at startup.
        field.textProperty()
                .addListener(_ -> findFrom(editor.get().area().getSelection().getStart()));
        setOnKeyPressed(event -> {
            if (event.getCode() == KeyCode.ESCAPE) {
                close();
                event.consume();
            }
        });
        result.setMinWidth(USE_PREF_SIZE);
        result.getStyleClass().add("badge-quiet");
        getChildren()
                .addAll(
                        field,
                        result,
                        Buttons.icon(Feather.ARROW_UP, "Previous", this::findPrevious),
                        Buttons.icon(Feather.ARROW_DOWN, "Next (Enter)", this::findNext),
                        replaceControls,
                        Buttons.icon(Feather.X, "Close (Esc)", this::close));
    }

    /// @param replace whether to show the replacement field too
    void open(boolean replace) {
        Panes.show(this, true);
        Panes.show(replaceControls, replace);
        var selected = editor.get().area().getSelectedText();
        if (!selected.isEmpty() && !selected.contains("\n")) {
            field.setText(selected);
        }
        field.requestFocus();
        field.selectAll();
    }

    private void close() {
        Panes.show(this, false);
        editor.get().area().requestFocus();
    }

    private void findNext() {
        findFrom(editor.get().area().getSelection().getEnd());
    }

    /// Replaces the selection if it matches the search text, and selects the next match.
    private void replace() {
        var area = editor.get().area();
        if (!field.getText().isEmpty()
                && area.getSelectedText().equalsIgnoreCase(field.getText())) {
            area.replaceSelection(replacement.getText());
        }
        findNext();
    }

    private void replaceAll() {
        var area = editor.get().area();
        var query = field.getText();
        if (!query.isEmpty()) {
            var matcher =
                    Pattern.compile(
                                    Pattern.quote(query),
                                    Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE)
                            .matcher(area.getText());
            long count = matcher.results().count();
            editor.get()
                    .replaceText(
                            matcher.replaceAll(Matcher.quoteReplacement(replacement.getText())));
            result.setText(count == 1 ? "1 replaced" : count + " replaced");
        }
    }

    private void findFrom(int start) {
        var text = editor.get().area().getText().toLowerCase(Locale.ROOT);
        var query = field.getText().toLowerCase(Locale.ROOT);
        int matchIndex = query.isEmpty() ? -1 : text.indexOf(query, start);
        select(
                matchIndex < 0 && !query.isEmpty() ? text.indexOf(query) : matchIndex,
                query.length());
    }

    private void findPrevious() {
        var text = editor.get().area().getText().toLowerCase(Locale.ROOT);
        var query = field.getText().toLowerCase(Locale.ROOT);
        int searchFrom = editor.get().area().getSelection().getStart() - 1;
        int matchIndex =
                query.isEmpty() || searchFrom < 0 ? -1 : text.lastIndexOf(query, searchFrom);
        select(
                matchIndex < 0 && !query.isEmpty() ? text.lastIndexOf(query) : matchIndex,
                query.length());
    }

    private void select(int matchIndex, int length) {
        result.setText(length > 0 && matchIndex < 0 ? "not found" : "");
        if (matchIndex >= 0) {
            editor.get().area().selectRange(matchIndex, matchIndex + length);
            editor.get().area().requestFollowCaret();
        }
    }
}
