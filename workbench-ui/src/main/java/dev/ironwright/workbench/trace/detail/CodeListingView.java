package dev.ironwright.workbench.trace.detail;

import com.google.common.collect.Iterables;

import dev.ironwright.invariants.report.explain.Explanation;
import dev.ironwright.workbench.code.EditSourceEvent;

import javafx.application.Platform;
import javafx.scene.Node;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Label;
import javafx.scene.control.MenuItem;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.StackPane;

import org.fxmisc.flowless.VirtualizedScrollPane;
import org.fxmisc.richtext.CodeArea;
import org.fxmisc.richtext.model.ReadOnlyStyledDocumentBuilder;
import org.fxmisc.richtext.model.StyleSpansBuilder;

import java.util.Collection;
import java.util.List;

/// Shows a [CodeListing] as selectable text, and wraps it again when the width changes.
final class CodeListingView extends StackPane {
    /// The width of the line numbers and the scroll bar, in characters.
    private static final int RESERVED_COLUMNS = 8;

    /// The advance of JetBrains Mono at the size that `trace.css` sets.
    private static final double CHARACTER_WIDTH = 0.6 * 11.5;

    private static final double ROW_HEIGHT = 17;

    private final CodeArea codeArea = new CodeArea();
    private Explanation explanation = new Explanation(List.of());
    private List<CodeListing.Row> rows = List.of();

    /// @param leadsToEditor whether lines open in the editor, by an [EditSourceEvent]
    CodeListingView(String title, boolean leadsToEditor) {
        getStyleClass().add("code-box");
        setMinSize(0, 0);
        codeArea.getStylesheets().clear();
        codeArea.setEditable(false);
        codeArea.setUndoManager(null);
        codeArea.setAccessibleText(title);
        codeArea.setParagraphGraphicFactory(this::createLineNumber);
        getChildren().add(new VirtualizedScrollPane<>(codeArea));
        widthProperty().subscribe(_ -> Platform.runLater(this::render));
        codeArea.addEventFilter(
                MouseEvent.MOUSE_PRESSED,
                event -> {
                    if (event.getButton() == MouseButton.SECONDARY
                            && codeArea.getSelectedText().isEmpty()) {
                        codeArea.moveTo(
                                codeArea.hit(event.getX(), event.getY()).getInsertionIndex());
                    }
                });
        codeArea.addEventHandler(
                MouseEvent.MOUSE_CLICKED,
                event -> {
                    if (leadsToEditor
                            && event.getButton() == MouseButton.PRIMARY
                            && event.getClickCount() == 2) {
                        editCaretLine();
                        codeArea.deselect();
                    }
                });
        var editItem = new MenuItem("Edit this line");
        editItem.setOnAction(_ -> editCaretLine());
        editItem.setVisible(leadsToEditor);
        var copyItem = new MenuItem("Copy");
        copyItem.setOnAction(_ -> codeArea.copy());
        var menu = new ContextMenu(editItem, copyItem);
        menu.setId("step-code-menu");
        codeArea.setContextMenu(menu);
    }

    void show(Explanation newExplanation) {
        explanation = newExplanation;
        render();
    }

    private void editCaretLine() {
        if (!rows.isEmpty()) {
            var row = rows.get(codeArea.getCurrentParagraph());
            fireEvent(new EditSourceEvent(row.file(), row.line()));
        }
    }

    private void render() {
        var newRows =
                CodeListing.layOut(
                        explanation, (int) (getWidth() / CHARACTER_WIDTH) - RESERVED_COLUMNS);
        if (getWidth() == 0 || newRows.isEmpty() || newRows.equals(rows)) {
            return;
        }
        rows = newRows;
        var document =
                new ReadOnlyStyledDocumentBuilder<Collection<String>, String, Collection<String>>(
                        codeArea.getSegOps(), List.of());
        for (var row : rows) {
            var spans = new StyleSpansBuilder<Collection<String>>();
            row.styles().forEach(style -> spans.add(style, 1));
            document.addParagraph(row.text(), spans.create(), List.of(row.styleClass()));
        }
        codeArea.clear();
        codeArea.replace(document.build());
        codeArea.moveTo(0);
        codeArea.showParagraphAtTop(firstRowToShow());
    }

    /// Scrolls past the comment and the signature if they would push the path out of view.
    private int firstRowToShow() {
        int firstTaken =
                Iterables.indexOf(
                        rows,
                        row -> row.styles().stream().anyMatch(it -> it.contains("path-taken")));
        int firstHelper = Iterables.indexOf(rows, row -> row.styleClass().equals("helper-line"));
        var ownRows = firstHelper < 0 ? rows : rows.subList(0, firstHelper);
        int closingRows =
                Iterables.indexOf(ownRows.reversed(), row -> !row.text().strip().equals("}"));
        int hiddenRows = ownRows.size() - closingRows - (int) (getHeight() / ROW_HEIGHT);
        int first = Math.max(0, Math.min(firstTaken, hiddenRows));
        while (first < firstTaken && !rows.get(first).isNumbered()) {
            first++;
        }
        return first;
    }

    private Node createLineNumber(int index) {
        boolean isNumbered = index >= 0 && index < rows.size() && rows.get(index).isNumbered();
        var label = new Label("%4s".formatted(isNumbered ? rows.get(index).line() : ""));
        label.getStyleClass().add("code-gutter");
        return label;
    }
}
