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

    private final Supplier<CodeBox> code;
    private final TextField other = new TextField();
    private final HBox replacing;
    private final TextField field = new TextField();
    private final Label result = new Label();

    FindBar(Supplier<CodeBox> code) {
        this.code = code;
        getStyleClass().add("find-bar");
        setAlignment(Pos.CENTER_LEFT);
        Panes.show(this, false);
        field.setPromptText("Find in this file");
        field.setId("find-text");
        other.setPromptText("Replace with");
        other.setId("replace-by");
        other.setOnAction(_ -> replace());
        HBox.setHgrow(other, Priority.ALWAYS);
        var one = Buttons.link("Replace", this::replace);
        var all = Buttons.link("Replace all", this::replaceAll);
        all.setId("replace-all");
        replacing = new HBox(4, other, one, all);
        replacing.setAlignment(Pos.CENTER_LEFT);
        HBox.setHgrow(replacing, Priority.ALWAYS);
        HBox.setHgrow(field, Priority.ALWAYS);
        field.setOnAction(_ -> next());
        // Not at once: an editor takes a while to make, and the window opens without one.
        field.textProperty().addListener(_ -> from(code.get().area().getSelection().getStart()));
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
                        Buttons.icon(Feather.ARROW_UP, "Previous", this::previous),
                        Buttons.icon(Feather.ARROW_DOWN, "Next (Enter)", this::next),
                        replacing,
                        Buttons.icon(Feather.X, "Close (Esc)", this::close));
    }

    /// @param replace true to ask also for what is to stand there instead
    void open(boolean replace) {
        Panes.show(this, true);
        Panes.show(replacing, replace);
        var selected = code.get().area().getSelectedText();
        if (!selected.isEmpty() && !selected.contains("\n")) {
            field.setText(selected);
        }
        field.requestFocus();
        field.selectAll();
    }

    private void close() {
        Panes.show(this, false);
        code.get().area().requestFocus();
    }

    private void next() {
        from(code.get().area().getSelection().getEnd());
    }

    /// Replaces what is selected when it was found, and goes on to the next.
    private void replace() {
        var area = code.get().area();
        if (!field.getText().isEmpty()
                && area.getSelectedText().equalsIgnoreCase(field.getText())) {
            area.replaceSelection(other.getText());
        }
        next();
    }

    private void replaceAll() {
        var area = code.get().area();
        var wanted = field.getText();
        if (!wanted.isEmpty()) {
            var found =
                    Pattern.compile(
                                    Pattern.quote(wanted),
                                    Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE)
                            .matcher(area.getText());
            long count = found.results().count();
            code.get().change(found.replaceAll(Matcher.quoteReplacement(other.getText())));
            result.setText(count == 1 ? "1 replaced" : count + " replaced");
        }
    }

    private void from(int start) {
        var text = code.get().area().getText().toLowerCase(Locale.ROOT);
        var wanted = field.getText().toLowerCase(Locale.ROOT);
        int found = wanted.isEmpty() ? -1 : text.indexOf(wanted, start);
        select(found < 0 && !wanted.isEmpty() ? text.indexOf(wanted) : found, wanted.length());
    }

    private void previous() {
        var text = code.get().area().getText().toLowerCase(Locale.ROOT);
        var wanted = field.getText().toLowerCase(Locale.ROOT);
        int before = code.get().area().getSelection().getStart() - 1;
        int found = wanted.isEmpty() || before < 0 ? -1 : text.lastIndexOf(wanted, before);
        select(found < 0 && !wanted.isEmpty() ? text.lastIndexOf(wanted) : found, wanted.length());
    }

    private void select(int found, int length) {
        result.setText(length > 0 && found < 0 ? "not found" : "");
        if (found >= 0) {
            code.get().area().selectRange(found, found + length);
            code.get().area().requestFollowCaret();
        }
    }
}
