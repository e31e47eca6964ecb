package dev.ironwright.workbench.source;

import dev.ironwright.workbench.code.JavaCodeEditor;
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

    private final Supplier<JavaCodeEditor> editorSupplier;
    private final TextField replacementField = new TextField();
    private final HBox replaceControls;
    private final TextField queryField = new TextField();
    private final Label resultLabel = new Label();

    FindBar(Supplier<JavaCodeEditor> editorSupplier) {
        this.editorSupplier = editorSupplier;
        getStyleClass().add("find-bar");
        setAlignment(Pos.CENTER_LEFT);
        Panes.setShown(this, false);
        queryField.setPromptText("Find in this file");
        queryField.setId("find-text");
        replacementField.setPromptText("Replace with");
        replacementField.setId("replace-by");
        replacementField.setOnAction(_ -> replaceSelectedMatch());
        HBox.setHgrow(replacementField, Priority.ALWAYS);
        var replaceLink = Buttons.linkButton("Replace", this::replaceSelectedMatch);
        var replaceAllLink = Buttons.linkButton("Replace all", this::replaceAll);
        replaceAllLink.setId("replace-all");
        replaceControls = new HBox(4, replacementField, replaceLink, replaceAllLink);
        replaceControls.setAlignment(Pos.CENTER_LEFT);
        HBox.setHgrow(replaceControls, Priority.ALWAYS);
        HBox.setHgrow(queryField, Priority.ALWAYS);
        queryField.setOnAction(_ -> findNext());
        // Use a listener, since subscribing would create the slow editor at startup.
        queryField
                .textProperty()
                .addListener(
                        _ -> findFrom(editorSupplier.get().codeArea().getSelection().getStart()));
        setOnKeyPressed(event -> {
            if (event.getCode() == KeyCode.ESCAPE) {
                close();
                event.consume();
            }
        });
        resultLabel.setMinWidth(USE_PREF_SIZE);
        resultLabel.getStyleClass().add("badge-quiet");
        getChildren()
                .addAll(
                        queryField,
                        resultLabel,
                        Buttons.iconButton(Feather.ARROW_UP, "Previous", this::findPrevious),
                        Buttons.iconButton(Feather.ARROW_DOWN, "Next (Enter)", this::findNext),
                        replaceControls,
                        Buttons.iconButton(Feather.X, "Close (Esc)", this::close));
    }

    /// @param showReplaceField whether to show the replacement field too
    void open(boolean showReplaceField) {
        Panes.setShown(this, true);
        Panes.setShown(replaceControls, showReplaceField);
        var selectedText = editorSupplier.get().codeArea().getSelectedText();
        if (!selectedText.isEmpty() && !selectedText.contains("\n")) {
            queryField.setText(selectedText);
        }
        applyCss(); // A new field ignores keys until it has a skin.
        queryField.requestFocus();
        queryField.selectAll();
    }

    private void close() {
        Panes.setShown(this, false);
        editorSupplier.get().codeArea().requestFocus();
    }

    private void findNext() {
        findFrom(editorSupplier.get().codeArea().getSelection().getEnd());
    }

    /// Replaces the selection if it matches the search text, and selects the next match.
    private void replaceSelectedMatch() {
        var codeArea = editorSupplier.get().codeArea();
        if (!queryField.getText().isEmpty()
                && codeArea.getSelectedText().equalsIgnoreCase(queryField.getText())) {
            codeArea.replaceSelection(replacementField.getText());
        }
        findNext();
    }

    private void replaceAll() {
        var codeArea = editorSupplier.get().codeArea();
        var query = queryField.getText();
        if (!query.isEmpty()) {
            var matcher =
                    Pattern.compile(
                                    Pattern.quote(query),
                                    Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE)
                            .matcher(codeArea.getText());
            long matchCount = matcher.results().count();
            editorSupplier
                    .get()
                    .replaceText(
                            matcher.replaceAll(
                                    Matcher.quoteReplacement(replacementField.getText())));
            resultLabel.setText(matchCount == 1 ? "1 replaced" : matchCount + " replaced");
        }
    }

    private void findFrom(int startOffset) {
        var text = editorSupplier.get().codeArea().getText().toLowerCase(Locale.ROOT);
        var query = queryField.getText().toLowerCase(Locale.ROOT);
        int matchIndex = query.isEmpty() ? -1 : text.indexOf(query, startOffset);
        selectMatch(
                matchIndex < 0 && !query.isEmpty() ? text.indexOf(query) : matchIndex,
                query.length());
    }

    private void findPrevious() {
        var text = editorSupplier.get().codeArea().getText().toLowerCase(Locale.ROOT);
        var query = queryField.getText().toLowerCase(Locale.ROOT);
        int searchStartOffset = editorSupplier.get().codeArea().getSelection().getStart() - 1;
        int matchIndex =
                query.isEmpty() || searchStartOffset < 0
                        ? -1
                        : text.lastIndexOf(query, searchStartOffset);
        selectMatch(
                matchIndex < 0 && !query.isEmpty() ? text.lastIndexOf(query) : matchIndex,
                query.length());
    }

    private void selectMatch(int matchIndex, int matchLength) {
        resultLabel.setText(matchLength > 0 && matchIndex < 0 ? "not found" : "");
        if (matchIndex >= 0) {
            editorSupplier.get().codeArea().selectRange(matchIndex, matchIndex + matchLength);
            editorSupplier.get().codeArea().requestFollowCaret();
        }
    }
}
