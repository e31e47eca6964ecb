package dev.ironwright.workbench.source;

import dev.ironwright.protocols.loader.Completion;
import dev.ironwright.protocols.loader.Completion.Call;
import dev.ironwright.workbench.controls.Panes;

import javafx.application.Platform;
import javafx.geometry.Bounds;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;

import org.fxmisc.richtext.CodeArea;
import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Locale;

/// The code completion popup. The editor keeps the keyboard focus while it is open.
final class CompletionList extends ListView<Completion> {

    private static final double LINE = 24;
    private static final double WIDTH = 440;
    private static final int MOST_LINES = 9;

    private final SourceViewModel model;
    private @Nullable CodeArea area;
    private List<Completion> all = List.of();
    private int start;

    CompletionList(SourceViewModel model) {
        this.model = model;
        setId("completions");
        getStyleClass().add("completions");
        setManaged(false);
        setVisible(false);
        setFocusTraversable(false);
        setFixedCellSize(LINE);
        setCellFactory(_ -> new Cell());
        setOnMouseClicked(_ -> take());
    }

    /// Offers names while one types here, after a dot or Ctrl+Space.
    void serve(CodeArea editor, OpenFile file) {
        editor.addEventFilter(KeyEvent.KEY_PRESSED, event -> press(event, editor, file));
        editor.addEventHandler(
                KeyEvent.KEY_TYPED,
                event -> {
                    if (event.getCharacter().equals(".") && editor.isEditable()) {
                        ask(editor, file);
                    }
                });
        editor.caretPositionProperty()
                .addListener((_, _, _) -> {
                    if (isVisible()) {
                        // The caret moves before the text has changed.
                        Platform.runLater(() -> narrow(editor.getCaretPosition()));
                    }
                });
        editor.focusedProperty()
                .subscribe(focused -> {
                    if (!focused) {
                        hide();
                    }
                });
    }

    private void press(KeyEvent event, CodeArea editor, OpenFile file) {
        if (event.isControlDown() && event.getCode() == KeyCode.SPACE) {
            if (editor.isEditable()) {
                ask(editor, file);
            }
            event.consume();
            return;
        }
        if (!isVisible()) {
            return;
        }
        int at = getSelectionModel().getSelectedIndex();
        switch (event.getCode()) {
            case UP -> choose(at - 1);
            case DOWN -> choose(at + 1);
            case ENTER, TAB -> take();
            case ESCAPE -> hide();
            default -> {
                return;
            }
        }
        event.consume();
    }

    private void choose(int index) {
        getSelectionModel().select(Math.floorMod(index, getItems().size()));
        scrollTo(Math.max(0, getSelectionModel().getSelectedIndex() - MOST_LINES + 2));
    }

    private void ask(CodeArea editor, OpenFile file) {
        int caret = editor.getCaretPosition();
        model.assistance()
                .complete(
                        file,
                        caret,
                        found -> {
                            if (editor.isFocused()) {
                                area = editor;
                                all = found;
                                start = start(editor.getText(), caret);
                                narrow(editor.getCaretPosition());
                            }
                        });
    }

    private static int start(String text, int caret) {
        int start = Math.min(caret, text.length());
        while (start > 0 && Character.isJavaIdentifierPart(text.charAt(start - 1))) {
            start--;
        }
        return start;
    }

    /// Shows what begins with what is written by now.
    private void narrow(int caret) {
        var editor = area;
        if (editor == null || caret < start || start(editor.getText(), caret) != start) {
            hide();
            return;
        }
        var written = editor.getText(start, caret).toLowerCase(Locale.ROOT);
        var fitting =
                all.stream()
                        .filter(it -> it.name().toLowerCase(Locale.ROOT).startsWith(written))
                        .toList();
        getItems().setAll(fitting);
        getSelectionModel().select(0);
        scrollTo(0);
        setVisible(!fitting.isEmpty());
        Panes.afterLayout(this, () -> editor.getCaretBounds().ifPresent(this::place));
    }

    /// Below the caret, or above it where there is no room.
    private void place(Bounds caret) {
        var at = getParent().screenToLocal(caret);
        double height = LINE * Math.min(MOST_LINES, getItems().size()) + 2;
        double room = getParent().getLayoutBounds().getHeight();
        double across = getParent().getLayoutBounds().getWidth();
        double y = at.getMaxY() + 2;
        resizeRelocate(
                Math.max(0, Math.min(at.getMinX(), across - WIDTH)),
                y + height > room && at.getMinY() > height ? at.getMinY() - height - 2 : y,
                Math.min(WIDTH, across),
                height);
    }

    private void hide() {
        model.assistance().cancelCompletion();
        setVisible(false);
    }

    private void take() {
        var chosen = getSelectionModel().getSelectedItem();
        var editor = area;
        hide();
        if (chosen == null || editor == null) {
            return;
        }
        int end = editor.getCaretPosition();
        var called = editor.getText().startsWith("(", end);
        var more = chosen.call() == Call.NONE || called ? "" : "()";
        editor.replaceText(start, end, chosen.name() + more);
        if (chosen.call() == Call.WITH_ARGUMENTS && !called) {
            editor.moveTo(editor.getCaretPosition() - 1);
        }
        editor.requestFocus();
    }

    private static final class Cell extends ListCell<Completion> {

        private Cell() {
            setPrefWidth(0);
        }

        @Override
        protected void updateItem(@Nullable Completion item, boolean empty) {
            super.updateItem(item, empty);
            setText(null);
            setGraphic(empty || item == null ? null : line(item));
        }

        private static HBox line(Completion item) {
            var name = new Label(item.name());
            name.getStyleClass().add("completion-name");
            name.setMinWidth(USE_PREF_SIZE);
            var detail = new Label(item.detail());
            detail.getStyleClass().add("completion-detail");
            var line = new HBox(item.call() == Call.NONE ? 10 : 1, name, detail);
            line.setAlignment(Pos.CENTER_LEFT);
            return line;
        }
    }
}
