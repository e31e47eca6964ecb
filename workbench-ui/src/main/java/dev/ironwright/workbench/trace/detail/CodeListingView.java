package dev.ironwright.workbench.trace.detail;

import com.google.common.collect.Iterables;

import dev.ironwright.reports.explain.ChangedLines;
import dev.ironwright.reports.explain.Explanation;
import dev.ironwright.reports.flow.SourceLine;
import dev.ironwright.workbench.code.EditSourceEvent;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.FollowValueEvent;

import javafx.application.Platform;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Label;
import javafx.scene.control.MenuItem;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.StackPane;

import org.fxmisc.flowless.VirtualizedScrollPane;
import org.fxmisc.richtext.CodeArea;
import org.fxmisc.richtext.model.ReadOnlyStyledDocumentBuilder;
import org.fxmisc.richtext.model.StyleSpansBuilder;
import org.fxmisc.richtext.model.TwoDimensional;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Shows a [CodeListing] as selectable text, and wraps it again when the width changes.
final class CodeListingView extends StackPane {
    /// The width of the line numbers and the scroll bar, in characters.
    private static final int RESERVED_COLUMNS = 8;

    /// The advance of JetBrains Mono at the size that `trace.css` sets.
    private static final double CHARACTER_WIDTH = 0.6 * 11.5;

    private static final double ROW_HEIGHT = 17;

    private final CodeArea codeArea = new CodeArea();

    /// Generated code has no values to read on the way, so it opens where the step ended.
    private final boolean showsEndOfPath;

    private final boolean showsResult;

    private final Consumer<Explanation.Iteration> onIteration;

    /// The loop through which the user is stepping, which stays in view.
    private Optional<String> steppedLoop = Optional.empty();

    private Explanation explanation = new Explanation(List.of());
    private ChangedLines changes = ChangedLines.NONE;
    private List<CodeListing.Row> rows = List.of();
    private List<SourceLine> markedStatements = List.of();

    /// @param leadsToEditor whether lines open in the editor, by an [EditSourceEvent]
    /// @param showsResult whether the listing opens at the condition that decides a claim
    CodeListingView(
            String title,
            boolean leadsToEditor,
            boolean showsResult,
            Consumer<Explanation.Iteration> onIteration) {
        this.showsResult = showsResult;
        this.onIteration = onIteration;
        showsEndOfPath = !leadsToEditor;
        getStyleClass().add("code-box");
        setMinSize(0, 0);
        codeArea.getStylesheets().clear();
        codeArea.setEditable(false);
        codeArea.setUndoManager(null);
        codeArea.setAccessibleText(title);
        codeArea.setParagraphGraphicFactory(this::createLineNumber);
        getChildren().add(new VirtualizedScrollPane<>(codeArea));
        widthProperty().subscribe(_ -> Platform.runLater(this::render));
        heightProperty().subscribe(_ -> Platform.runLater(this::scrollToPath));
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
                            && event.getClickCount() == 2
                            && iterationAt(event).isEmpty()) {
                        editCaretLine();
                        codeArea.deselect();
                    }
                });
        codeArea.addEventHandler(MouseEvent.MOUSE_CLICKED, this::followClickedValue);
        codeArea.addEventFilter(
                KeyEvent.KEY_PRESSED,
                event -> {
                    if (event.getCode() == KeyCode.ENTER) {
                        follow(codeArea.getCaretPosition(), codeArea.localToScreen(0, 0));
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

    void show(Explanation newExplanation, ChangedLines newChanges) {
        changes = newChanges;
        explanation = newExplanation;
        steppedLoop =
                steppedLoop.filter(loop ->
                        newExplanation.notes().stream()
                                .anyMatch(it ->
                                        it.iteration()
                                                .filter(shown -> shown.loop().equals(loop))
                                                .isPresent()));
        render();
    }

    void markStatement(List<SourceLine> statements) {
        markedStatements = statements;
        steppedLoop = Optional.empty();
        render();
    }

    private void followClickedValue(MouseEvent event) {
        if (event.getButton() == MouseButton.PRIMARY
                && event.isStillSincePress()
                && (event.getClickCount() == 1 || iterationAt(event).isPresent())) {
            codeArea.hit(event.getX(), event.getY())
                    .getCharacterIndex()
                    .ifPresent(
                            it -> follow(it, new Point2D(event.getScreenX(), event.getScreenY())));
        }
    }

    private Optional<Explanation.Iteration> iterationAt(MouseEvent event) {
        var offset = codeArea.hit(event.getX(), event.getY()).getCharacterIndex();
        return offset.isPresent() ? iterationAt(offset.getAsInt()) : Optional.empty();
    }

    private Optional<Explanation.Iteration> iterationAt(int offset) {
        var position = codeArea.offsetToPosition(offset, TwoDimensional.Bias.Forward);
        return position.getMajor() < rows.size()
                ? rows.get(position.getMajor()).iterationAt(position.getMinor())
                : Optional.empty();
    }

    private void follow(int offset, Point2D screenPosition) {
        iterationAt(offset)
                .ifPresent(it -> {
                    steppedLoop = Optional.of(it.loop());
                    onIteration.accept(it);
                });
        var position = codeArea.offsetToPosition(offset, TwoDimensional.Bias.Forward);
        if (position.getMajor() < rows.size()) {
            rows.get(position.getMajor())
                    .linkAt(position.getMinor())
                    .ifPresent(it -> fireEvent(new FollowValueEvent(it.origins(), screenPosition)));
        }
    }

    private void editCaretLine() {
        if (!rows.isEmpty()) {
            var row = rows.get(codeArea.getCurrentParagraph());
            fireEvent(new EditSourceEvent(row.file(), row.line()));
        }
    }

    private void render() {
        int columns = (int) (getWidth() / CHARACTER_WIDTH) - RESERVED_COLUMNS;
        var newRows =
                CodeListing.withMark(
                        CodeListing.layOut(explanation, changes, columns), markedStatements);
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
        scrollToPath();
    }

    private void scrollToPath() {
        int loopRow =
                Iterables.indexOf(
                        rows,
                        row ->
                                steppedLoop.isPresent()
                                        && row.iteration()
                                                .map(Explanation.Iteration::loop)
                                                .equals(steppedLoop));
        if (loopRow >= 0) {
            codeArea.showParagraphAtTop(Math.max(0, loopRow - 1));
            return;
        }
        int visibleRows = (int) (getHeight() / ROW_HEIGHT);
        int first = CodeListing.firstRowToShow(rows, visibleRows, showsEndOfPath);
        int deciding = showsResult ? Iterables.indexOf(rows, CodeListing.Row::isDeciding) : -1;
        codeArea.showParagraphAtTop(deciding < 0 ? first : Math.max(0, deciding - visibleRows / 2));
    }

    private Node createLineNumber(int index) {
        var label = new Label();
        label.getStyleClass().add("code-gutter");
        if (index >= 0 && index < rows.size()) {
            var row = rows.get(index);
            var sign = row.isAdded() ? "+" : row.isRemoved() ? "−" : " ";
            label.setText("%4s%s".formatted(row.isNumbered() ? row.line() : "", sign));
            if (!sign.isBlank()) {
                label.getStyleClass().add("changed-gutter");
                Buttons.setHelpText(
                        label,
                        "The variant %s this line.".formatted(row.isAdded() ? "adds" : "removes"));
            }
        }
        return label;
    }
}
