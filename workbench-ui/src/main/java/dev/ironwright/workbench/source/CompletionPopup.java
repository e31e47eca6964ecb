package dev.ironwright.workbench.source;

import dev.ironwright.protocols.loader.Completion;
import dev.ironwright.protocols.loader.Completion.Call;
import dev.ironwright.workbench.code.ImportInsertion;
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
import java.util.function.Consumer;

/// The code completion popup, with the selected proposal's documentation. The editor keeps the
/// keyboard focus while it is open.
final class CompletionPopup extends VBox {

    private static final double ROW_HEIGHT = 24;
    private static final double POPUP_WIDTH = 560;
    private static final double DOC_LABEL_HEIGHT = 92;
    private static final int MAX_VISIBLE_ROWS = 9;

    private final SourceViewModel viewModel;
    private final ListView<Completion> listView = new ListView<>();
    private final Label documentationLabel = new Label();
    private @Nullable CodeArea activeEditor;
    private List<Completion> proposals = List.of();
    private int prefixStartOffset;

    CompletionPopup(SourceViewModel viewModel) {
        this.viewModel = viewModel;
        setId("completions");
        getStyleClass().add("completions");
        setManaged(false);
        setVisible(false);
        listView.setFocusTraversable(false);
        listView.setFixedCellSize(ROW_HEIGHT);
        listView.setCellFactory(_ -> new CompletionCell());
        listView.setOnMouseClicked(_ -> insertSelectedProposal());
        listView.setPrefHeight(0);
        setVgrow(listView, Priority.ALWAYS);
        documentationLabel.getStyleClass().add("completion-doc");
        documentationLabel.setWrapText(true);
        documentationLabel.setAlignment(Pos.TOP_LEFT);
        // A fixed height keeps the list still while the selection moves.
        documentationLabel.setMinHeight(DOC_LABEL_HEIGHT);
        documentationLabel.setMaxSize(Double.MAX_VALUE, DOC_LABEL_HEIGHT);
        documentationLabel
                .textProperty()
                .bind(
                        listView.getSelectionModel()
                                .selectedItemProperty()
                                .map(Completion::doc)
                                .orElse(""));
        getChildren().addAll(listView, documentationLabel);
    }

    /// Shows completions in this editor after a dot or Ctrl+Space.
    void attachTo(CodeArea editor, OpenFile file) {
        // On the parent, so that Enter and Tab reach the popup before they indent the text.
        editor.getParent()
                .addEventFilter(KeyEvent.KEY_PRESSED, event -> onKeyPressed(event, editor, file));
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
                .subscribe(isFocused -> {
                    if (!isFocused) {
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
        int selectedIndex = listView.getSelectionModel().getSelectedIndex();
        switch (event.getCode()) {
            case UP -> selectProposal(selectedIndex - 1);
            case DOWN -> selectProposal(selectedIndex + 1);
            case ENTER, TAB -> insertSelectedProposal();
            case ESCAPE -> hide();
            default -> {
                return;
            }
        }
        event.consume();
    }

    private void selectProposal(int index) {
        int selectedIndex = Math.floorMod(index, listView.getItems().size());
        listView.getSelectionModel().select(selectedIndex);
        listView.scrollTo(
                Math.clamp(
                        selectedIndex - (int) (listView.getHeight() / ROW_HEIGHT) + 2,
                        0,
                        selectedIndex));
    }

    private void requestProposals(CodeArea editor, OpenFile file) {
        int caretOffset = editor.getCaretPosition();
        viewModel
                .codeAssistance()
                .requestCompletions(
                        file,
                        caretOffset,
                        completions -> {
                            if (editor.isFocused()) {
                                activeEditor = editor;
                                proposals = completions;
                                prefixStartOffset = wordStart(editor.getText(), caretOffset);
                                filterByPrefix(editor.getCaretPosition());
                            }
                        });
    }

    /// Imports the class whose name is at an offset. Lists the candidates if there are several.
    ///
    /// @param onNotFound receives the explanation if there is none
    void importClassAt(CodeArea editor, OpenFile file, int offset, Consumer<String> onNotFound) {
        var text = editor.getText();
        int nameStart = wordStart(text, offset);
        int nameEnd = wordEnd(text, offset);
        var className = text.substring(nameStart, nameEnd);
        viewModel
                .codeAssistance()
                .requestCompletions(
                        file,
                        nameEnd,
                        completions -> {
                            if (!editor.getText().equals(text)) {
                                return;
                            }
                            var candidates =
                                    completions.stream()
                                            .filter(it ->
                                                    it.name().equals(className)
                                                            && !it.requiredImport().isEmpty())
                                            .toList();
                            if (candidates.isEmpty()) {
                                onNotFound.accept(
                                        className.isEmpty()
                                                ? "Put the caret on the name of the class to"
                                                        + " import."
                                                : "There is no class named %s that needs an import."
                                                        .formatted(className));
                            } else if (candidates.size() == 1) {
                                var insertion =
                                        ImportInsertion.of(
                                                text, candidates.getFirst().requiredImport());
                                int caretOffset = editor.getCaretPosition();
                                editor.insertText(insertion.offset(), insertion.text());
                                editor.moveTo(
                                        caretOffset < insertion.offset()
                                                ? caretOffset
                                                : caretOffset + insertion.text().length());
                            } else {
                                editor.moveTo(nameEnd);
                                activeEditor = editor;
                                proposals = candidates;
                                prefixStartOffset = nameStart;
                                filterByPrefix(nameEnd);
                            }
                        });
    }

    private static int wordEnd(String text, int caretOffset) {
        int endOffset = caretOffset;
        while (endOffset < text.length()
                && Character.isJavaIdentifierPart(text.charAt(endOffset))) {
            endOffset++;
        }
        return endOffset;
    }

    private static int wordStart(String text, int caretOffset) {
        int startOffset = Math.min(caretOffset, text.length());
        while (startOffset > 0 && Character.isJavaIdentifierPart(text.charAt(startOffset - 1))) {
            startOffset--;
        }
        return startOffset;
    }

    /// Lists the proposals that start with the typed prefix. Hides the popup if there are
    /// none, or if the caret has left the word.
    private void filterByPrefix(int caretOffset) {
        var editor = activeEditor;
        if (editor == null
                || caretOffset < prefixStartOffset
                || wordStart(editor.getText(), caretOffset) != prefixStartOffset) {
            hide();
            return;
        }
        var typedPrefix = editor.getText(prefixStartOffset, caretOffset).toLowerCase(Locale.ROOT);
        var matchingProposals =
                proposals.stream()
                        .filter(it -> it.name().toLowerCase(Locale.ROOT).startsWith(typedPrefix))
                        .toList();
        listView.getItems().setAll(matchingProposals);
        listView.getSelectionModel().select(0);
        listView.scrollTo(0);
        Panes.setShown(
                documentationLabel, matchingProposals.stream().anyMatch(it -> !it.doc().isEmpty()));
        setVisible(!matchingProposals.isEmpty());
        moveToCaret();
    }

    /// Places the open popup at the caret, after the next layout.
    void moveToCaret() {
        var editor = activeEditor;
        if (editor != null && isVisible()) {
            Panes.runAfterLayout(
                    this, () -> editor.getCaretBounds().ifPresent(this::positionPopup));
        }
    }

    /// Places the popup below the caret, or above it if more lines fit there.
    private void positionPopup(Bounds caretScreenBounds) {
        var caretBounds = getParent().screenToLocal(caretScreenBounds);
        var availableBounds = getParent().getLayoutBounds();
        double nonListHeight = 4 + (documentationLabel.isVisible() ? DOC_LABEL_HEIGHT : 0);
        int desiredRowCount = Math.clamp(listView.getItems().size(), 1, MAX_VISIBLE_ROWS);
        int rowsBelow =
                Math.clamp(
                        (int)
                                ((availableBounds.getHeight()
                                                - caretBounds.getMaxY()
                                                - nonListHeight)
                                        / ROW_HEIGHT),
                        0,
                        desiredRowCount);
        int rowsAbove =
                Math.clamp(
                        (int) ((caretBounds.getMinY() - nonListHeight) / ROW_HEIGHT),
                        0,
                        desiredRowCount);
        double popupHeight =
                nonListHeight + ROW_HEIGHT * Math.max(1, Math.max(rowsBelow, rowsAbove));
        resizeRelocate(
                Math.max(
                        0,
                        Math.min(caretBounds.getMinX(), availableBounds.getWidth() - POPUP_WIDTH)),
                rowsAbove > rowsBelow ? caretBounds.getMinY() - popupHeight : caretBounds.getMaxY(),
                Math.min(POPUP_WIDTH, availableBounds.getWidth()),
                popupHeight);
    }

    private void hide() {
        viewModel.codeAssistance().cancelCompletion();
        setVisible(false);
    }

    private void insertSelectedProposal() {
        var chosenProposal = listView.getSelectionModel().getSelectedItem();
        var editor = activeEditor;
        hide();
        if (chosenProposal == null || editor == null) {
            return;
        }
        int caretOffset = editor.getCaretPosition();
        var hasParentheses = editor.getText().startsWith("(", caretOffset);
        var parentheses = chosenProposal.call() == Call.NONE || hasParentheses ? "" : "()";
        var insertedText = chosenProposal.name() + parentheses;
        if (chosenProposal.requiredImport().isEmpty()) {
            editor.replaceText(prefixStartOffset, caretOffset, insertedText);
        } else {
            replaceAndImport(editor, insertedText, chosenProposal.requiredImport());
        }
        if (chosenProposal.call() == Call.WITH_ARGUMENTS && !hasParentheses) {
            editor.moveTo(editor.getCaretPosition() - 1);
        }
        editor.requestFocus();
    }

    /// Completes the name before the caret and adds its import, as one edit that can be undone.
    private void replaceAndImport(CodeArea editor, String className, String qualifiedName) {
        var insertion = ImportInsertion.of(editor.getText(0, prefixStartOffset), qualifiedName);
        int caretOffset = editor.getCaretPosition();
        editor.createMultiChange(2)
                .replaceTextAbsolutely(prefixStartOffset, caretOffset, className)
                .insertTextAbsolutely(insertion.offset(), insertion.text())
                .commit();
        editor.moveTo(prefixStartOffset + insertion.text().length() + className.length());
    }

    private static final class CompletionCell extends ListCell<Completion> {

        private CompletionCell() {
            setPrefWidth(0);
        }

        @Override
        protected void updateItem(@Nullable Completion completion, boolean isEmpty) {
            super.updateItem(completion, isEmpty);
            setText(null);
            setGraphic(isEmpty || completion == null ? null : createRow(completion));
        }

        private static HBox createRow(Completion completion) {
            var nameLabel = new Label(completion.name());
            nameLabel.getStyleClass().add("completion-name");
            nameLabel.setMinWidth(USE_PREF_SIZE);
            var detailLabel = new Label(completion.detail());
            detailLabel.getStyleClass().add("completion-detail");
            var row = new HBox(completion.call() == Call.NONE ? 10 : 1, nameLabel, detailLabel);
            row.setAlignment(Pos.CENTER_LEFT);
            return row;
        }
    }
}
