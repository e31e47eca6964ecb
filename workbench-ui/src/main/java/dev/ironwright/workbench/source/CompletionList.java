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
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

import org.fxmisc.richtext.CodeArea;
import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Locale;

/// The code completion popup, with the selected proposal's documentation. The editor keeps the
/// keyboard focus while it is open.
final class CompletionList extends VBox {

    private static final double ROW_HEIGHT = 24;
    private static final double WIDTH = 560;
    private static final double DOC_HEIGHT = 92;
    private static final int MAX_LINES = 9;

    private final SourceViewModel model;
    private final ListView<Completion> list = new ListView<>();
    private final Label doc = new Label();
    private @Nullable CodeArea area;
    private List<Completion> proposals = List.of();
    private int prefixStart;

    CompletionList(SourceViewModel model) {
        this.model = model;
        setId("completions");
        getStyleClass().add("completions");
        setManaged(false);
        setVisible(false);
        list.setFocusTraversable(false);
        list.setFixedCellSize(ROW_HEIGHT);
        list.setCellFactory(_ -> new Cell());
        list.setOnMouseClicked(_ -> insertSelected());
        list.setPrefHeight(0);
        setVgrow(list, Priority.ALWAYS);
        doc.getStyleClass().add("completion-doc");
        doc.setWrapText(true);
        doc.setAlignment(Pos.TOP_LEFT);
        // A fixed height keeps the list still while the selection moves.
        doc.setMinHeight(DOC_HEIGHT);
        doc.setMaxSize(Double.MAX_VALUE, DOC_HEIGHT);
        doc.textProperty()
                .bind(
                        list.getSelectionModel()
                                .selectedItemProperty()
                                .map(Completion::doc)
                                .orElse(""));
        getChildren().addAll(list, doc);
    }

    /// Shows completions in this editor after a dot or Ctrl+Space.
    void attachTo(CodeArea editor, OpenFile file) {
        editor.addEventFilter(KeyEvent.KEY_PRESSED, event -> onKeyPressed(event, editor, file));
        editor.addEventHandler(
                KeyEvent.KEY_TYPED,
                event -> {
                    if (event.getCharacter().equals(".") && editor.isEditable()) {
                        requestProposals(editor, file);
                    }
                });
        editor.caretPositionProperty()
                .addListener((_, _, _) -> {
                    if (isVisible()) {
                        // The caret moves before the text has changed.
                        Platform.runLater(() -> filterByPrefix(editor.getCaretPosition()));
                    }
                });
        editor.focusedProperty()
                .subscribe(focused -> {
                    if (!focused) {
                        hide();
                    }
                });
    }

    private void onKeyPressed(KeyEvent event, CodeArea editor, OpenFile file) {
        if (event.isControlDown() && event.getCode() == KeyCode.SPACE) {
            if (editor.isEditable()) {
                requestProposals(editor, file);
            }
            event.consume();
            return;
        }
        if (!isVisible()) {
            return;
        }
        int selected = list.getSelectionModel().getSelectedIndex();
        switch (event.getCode()) {
            case UP -> select(selected - 1);
            case DOWN -> select(selected + 1);
            case ENTER, TAB -> insertSelected();
            case ESCAPE -> hide();
            default -> {
                return;
            }
        }
        event.consume();
    }

    private void select(int index) {
        int selected = Math.floorMod(index, list.getItems().size());
        list.getSelectionModel().select(selected);
        list.scrollTo(
                Math.clamp(selected - (int) (list.getHeight() / ROW_HEIGHT) + 2, 0, selected));
    }

    private void requestProposals(CodeArea editor, OpenFile file) {
        int caret = editor.getCaretPosition();
        model.assistance()
                .complete(
                        file,
                        caret,
                        completions -> {
                            if (editor.isFocused()) {
                                area = editor;
                                proposals = completions;
                                prefixStart = wordStart(editor.getText(), caret);
                                filterByPrefix(editor.getCaretPosition());
                            }
                        });
    }

    private static int wordStart(String text, int caret) {
        int start = Math.min(caret, text.length());
        while (start > 0 && Character.isJavaIdentifierPart(text.charAt(start - 1))) {
            start--;
        }
        return start;
    }

    /// Lists the proposals that start with the typed prefix. Hides the popup if there are
    /// none, or if the caret has left the word.
    private void filterByPrefix(int caret) {
        var editor = area;
        if (editor == null
                || caret < prefixStart
                || wordStart(editor.getText(), caret) != prefixStart) {
            hide();
            return;
        }
        var prefix = editor.getText(prefixStart, caret).toLowerCase(Locale.ROOT);
        var matchingProposals =
                proposals.stream()
                        .filter(it -> it.name().toLowerCase(Locale.ROOT).startsWith(prefix))
                        .toList();
        list.getItems().setAll(matchingProposals);
        list.getSelectionModel().select(0);
        list.scrollTo(0);
        Panes.show(doc, matchingProposals.stream().anyMatch(it -> !it.doc().isEmpty()));
        setVisible(!matchingProposals.isEmpty());
        Panes.afterLayout(this, () -> editor.getCaretBounds().ifPresent(this::positionPopup));
    }

    /// Places the popup below the caret, or above it if more lines fit there.
    private void positionPopup(Bounds caret) {
        var caretBounds = getParent().screenToLocal(caret);
        var availableBounds = getParent().getLayoutBounds();
        double nonListHeight = 4 + (doc.isVisible() ? DOC_HEIGHT : 0);
        int desiredRows = Math.clamp(list.getItems().size(), 1, MAX_LINES);
        int rowsBelow =
                Math.clamp(
                        (int)
                                ((availableBounds.getHeight()
                                                - caretBounds.getMaxY()
                                                - nonListHeight)
                                        / ROW_HEIGHT),
                        0,
                        desiredRows);
        int rowsAbove =
                Math.clamp(
                        (int) ((caretBounds.getMinY() - nonListHeight) / ROW_HEIGHT),
                        0,
                        desiredRows);
        double height = nonListHeight + ROW_HEIGHT * Math.max(1, Math.max(rowsBelow, rowsAbove));
        resizeRelocate(
                Math.max(0, Math.min(caretBounds.getMinX(), availableBounds.getWidth() - WIDTH)),
                rowsAbove > rowsBelow ? caretBounds.getMinY() - height : caretBounds.getMaxY(),
                Math.min(WIDTH, availableBounds.getWidth()),
                height);
    }

    private void hide() {
        model.assistance().cancelCompletion();
        setVisible(false);
    }

    private void insertSelected() {
        var chosenProposal = list.getSelectionModel().getSelectedItem();
        var editor = area;
        hide();
        if (chosenProposal == null || editor == null) {
            return;
        }
        int end = editor.getCaretPosition();
        var hasParentheses = editor.getText().startsWith("(", end);
        var parentheses = chosenProposal.call() == Call.NONE || hasParentheses ? "" : "()";
        editor.replaceText(prefixStart, end, chosenProposal.name() + parentheses);
        if (chosenProposal.call() == Call.WITH_ARGUMENTS && !hasParentheses) {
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
