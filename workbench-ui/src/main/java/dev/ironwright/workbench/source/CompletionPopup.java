package dev.ironwright.workbench.source;

import dev.ironwright.protocols.loader.Completion;
import dev.ironwright.protocols.loader.Completion.Call;
import dev.ironwright.workbench.code.Word;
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

import java.util.Comparator;
import java.util.List;

/// The code completion popup, with the selected proposal's documentation. The editor keeps the
/// keyboard focus while it is open.
final class CompletionPopup extends VBox {

    private static final double ROW_HEIGHT = 24;
    private static final double POPUP_WIDTH = 560;
    private static final int MAX_ROW_LENGTH = 70;
    private static final int MAX_VISIBLE_ROWS = 9;

    /// A row of the list, and the edit that choosing it makes.
    record Proposal(Completion completion, Runnable insert) {}

    private final ListView<Proposal> listView = new ListView<>();
    private final DocumentationPane documentation = new DocumentationPane();
    private @Nullable CodeArea activeEditor;
    private List<Proposal> proposals = List.of();
    private int prefixStartOffset;
    private @Nullable String listedPrefix;
    private boolean isUserChoosing;

    CompletionPopup() {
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
        documentation.setMinHeight(USE_PREF_SIZE);
        listView.getSelectionModel().selectedItemProperty().subscribe(this::showDocumentation);
        getChildren().addAll(listView, documentation);
    }

    private void showDocumentation(@Nullable Proposal proposal) {
        if (proposal == null) {
            documentation.show("", "");
        } else {
            var completion = proposal.completion();
            var signature =
                    completion.name()
                            + (completion.call() == Call.NONE ? " " : "")
                            + completion.detail();
            documentation.show(
                    signature.length() > MAX_ROW_LENGTH ? signature : "", completion.doc());
        }
        moveToCaret();
    }

    /// Lets an editor's keys and caret control the popup.
    ///
    /// @param cancelRequest discards proposals that are still being computed
    void attachTo(CodeArea editor, Runnable cancelRequest) {
        // On the parent, so that Enter and Tab reach the popup before they indent the text.
        editor.getParent()
                .addEventFilter(
                        KeyEvent.KEY_PRESSED,
                        event -> {
                            if (event.getCode() == KeyCode.ESCAPE) {
                                cancelRequest.run();
                            }
                            onKeyPressed(event);
                        });
        // The caret moves before the text has changed.
        editor.caretPositionProperty()
                .addListener((_, _, _) -> Platform.runLater(this::filterByPrefix));
        editor.focusedProperty().subscribe(_ -> hide());
    }

    /// Lists proposals for the word that starts at an offset, unless the caret has left it.
    ///
    /// @param isRequested false if the popup opens by itself, after a dot
    void show(CodeArea editor, int wordStart, List<Proposal> newProposals, boolean isRequested) {
        if (editor.isFocused()) {
            activeEditor = editor;
            prefixStartOffset = wordStart;
            proposals = newProposals;
            isUserChoosing = isRequested;
            listedPrefix = null;
            filterByPrefix();
        }
    }

    private void onKeyPressed(KeyEvent event) {
        filterByPrefix();
        if (!isVisible()) {
            return;
        }
        if (event.getCode() == KeyCode.ENTER && (event.isShortcutDown() || isEnterALineBreak())) {
            hide();
            return;
        }
        int selectedIndex = listView.getSelectionModel().getSelectedIndex();
        switch (event.getCode()) {
            case UP -> selectProposal(Math.max(0, selectedIndex) - 1);
            case DOWN -> selectProposal(selectedIndex + 1);
            case ENTER, TAB -> insertSelectedProposal();
            case ESCAPE -> hide();
            default -> {
                return;
            }
        }
        event.consume();
    }

    /// Returns true if the user ignores the popup, and has typed either no name or a whole one.
    private boolean isEnterALineBreak() {
        return !isUserChoosing
                && (listView.getSelectionModel().isEmpty()
                        || listView.getItems().stream()
                                .map(Proposal::completion)
                                .anyMatch(it ->
                                        it.call() == Call.NONE && it.name().equals(listedPrefix)));
    }

    private void selectProposal(int index) {
        isUserChoosing = true;
        int selectedIndex = Math.floorMod(index, listView.getItems().size());
        listView.getSelectionModel().select(selectedIndex);
        listView.scrollTo(
                Math.clamp(
                        selectedIndex - (int) (listView.getHeight() / ROW_HEIGHT) + 2,
                        0,
                        selectedIndex));
    }

    /// Lists the proposals that start with the typed prefix, an exact match first. Hides the popup
    /// if there are none, or if the caret has left the word.
    private void filterByPrefix() {
        var editor = activeEditor;
        if (editor == null
                || Word.at(editor.getText(), editor.getCaretPosition()).start()
                        != prefixStartOffset) {
            hide();
            return;
        }
        var prefix = editor.getText(prefixStartOffset, editor.getCaretPosition());
        if (prefix.equals(listedPrefix)) {
            return;
        }
        listedPrefix = prefix;
        var matches =
                proposals.stream()
                        .filter(it ->
                                it.completion()
                                        .simpleName()
                                        .regionMatches(true, 0, prefix, 0, prefix.length()))
                        .sorted(Comparator.comparingInt(it -> rankOf(it.completion(), prefix)))
                        .toList();
        listView.getItems().setAll(matches);
        listView.getSelectionModel().clearSelection();
        if (isUserChoosing || !prefix.isEmpty()) {
            listView.getSelectionModel().selectFirst();
        }
        listView.scrollTo(0);
        setVisible(!matches.isEmpty());
        moveToCaret();
    }

    /// A qualified name is one of the model's own types, which precede those of the libraries.
    private static int rankOf(Completion completion, String prefix) {
        if (completion.simpleName().equals(prefix)) {
            return 0;
        }
        return completion.name().equals(completion.simpleName()) ? 2 : 1;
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
        double nonListHeight =
                4 + documentation.prefHeight(Math.min(POPUP_WIDTH, availableBounds.getWidth()) - 2);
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
        activeEditor = null;
        setVisible(false);
    }

    private void insertSelectedProposal() {
        var proposal =
                listView.getItems()
                        .get(Math.max(0, listView.getSelectionModel().getSelectedIndex()));
        hide();
        proposal.insert().run();
    }

    private static final class CompletionCell extends ListCell<Proposal> {

        private CompletionCell() {
            setPrefWidth(0);
        }

        @Override
        protected void updateItem(@Nullable Proposal proposal, boolean isEmpty) {
            super.updateItem(proposal, isEmpty);
            setText(null);
            setGraphic(isEmpty || proposal == null ? null : createRow(proposal.completion()));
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
