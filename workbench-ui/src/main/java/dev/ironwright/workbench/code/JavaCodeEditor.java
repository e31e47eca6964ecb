package dev.ironwright.workbench.code;

import javafx.animation.PauseTransition;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Label;
import javafx.scene.input.ContextMenuEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.StackPane;
import javafx.util.Duration;

import org.fxmisc.flowless.VirtualizedScrollPane;
import org.fxmisc.richtext.CodeArea;
import org.fxmisc.richtext.model.PlainTextChange;
import org.fxmisc.richtext.model.TwoDimensional.Bias;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// A Java editor with line numbers, syntax highlighting and error markers.
public final class JavaCodeEditor extends StackPane {

    /// An inclusive range of 1-based line numbers and the CSS class to apply to it.
    public record LineRange(int firstLine, int lastLine, String styleClass) {}

    /// The 1-based position of a word to mark. Column 0 marks the whole line.
    public record Location(int line, int column) {}

    private final CodeArea codeArea = new CodeArea();
    private final PauseTransition highlightDelay = new PauseTransition(Duration.millis(40));
    private final Map<Location, Highlighting.StyledRange> marks = new LinkedHashMap<>();
    private List<LineRange> highlightedRanges = List.of();

    public JavaCodeEditor() {
        getStyleClass().add("code-box");
        codeArea.setParagraphGraphicFactory(this::createGutterLabel);
        codeArea.getStylesheets().clear();
        getChildren().add(new VirtualizedScrollPane<>(codeArea));
        highlightDelay.setOnFinished(_ -> applyHighlighting());
        codeArea.textProperty().subscribe(_ -> highlightDelay.playFromStart());
        codeArea.plainTextChanges().subscribe(this::moveMarks);
        AutoIndent.install(codeArea);
    }

    /// The editor itself, for its text, caret and undo history.
    public CodeArea codeArea() {
        return codeArea;
    }

    /// Sets the context menu, which is created on first use. A right click outside the selection
    /// moves the caret first.
    public void setContextMenu(Supplier<ContextMenu> menu) {
        codeArea.addEventFilter(
                MouseEvent.MOUSE_PRESSED,
                event -> {
                    if (event.getButton() == MouseButton.SECONDARY) {
                        int offset = codeArea.hit(event.getX(), event.getY()).getInsertionIndex();
                        var selection = codeArea.getSelection();
                        if (offset < selection.getStart() || offset > selection.getEnd()) {
                            codeArea.moveTo(offset);
                        }
                        codeArea.requestFocus();
                    }
                });
        codeArea.addEventFilter(
                ContextMenuEvent.CONTEXT_MENU_REQUESTED, _ -> codeArea.setContextMenu(menu.get()));
    }

    /// Replaces the text, and clears the undo history.
    public void loadText(String text) {
        if (!codeArea.getText().equals(text)) {
            codeArea.replaceText(text);
            codeArea.getUndoManager().forgetHistory();
            codeArea.moveTo(0);
            codeArea.showParagraphAtTop(0);
            applyHighlighting();
        }
    }

    /// Replaces only the part of the text that differs, as an edit that can be undone. The caret
    /// stays with its text.
    public void replaceText(String text) {
        var currentText = codeArea.getText();
        int maxCommonLength = Math.min(currentText.length(), text.length());
        int commonPrefixLength = 0;
        while (commonPrefixLength < maxCommonLength
                && currentText.charAt(commonPrefixLength) == text.charAt(commonPrefixLength)) {
            commonPrefixLength++;
        }
        int commonSuffixLength = 0;
        while (commonSuffixLength < maxCommonLength - commonPrefixLength
                && currentText.charAt(currentText.length() - 1 - commonSuffixLength)
                        == text.charAt(text.length() - 1 - commonSuffixLength)) {
            commonSuffixLength++;
        }
        if (commonPrefixLength + commonSuffixLength
                < Math.max(currentText.length(), text.length())) {
            int caret = codeArea.getCaretPosition();
            int caretLine = codeArea.getCurrentParagraph();
            int caretColumn = codeArea.getCaretColumn();
            codeArea.replaceText(
                    commonPrefixLength,
                    currentText.length() - commonSuffixLength,
                    text.substring(commonPrefixLength, text.length() - commonSuffixLength));
            if (caret <= commonPrefixLength) {
                codeArea.moveTo(caret);
            } else if (caret >= currentText.length() - commonSuffixLength) {
                codeArea.moveTo(caret + text.length() - currentText.length());
            } else {
                int line =
                        new MovedLines(currentText.lines().toList(), text.lines().toList())
                                        .newLineOf(caretLine + 1)
                                - 1;
                codeArea.moveTo(line, Math.min(caretColumn, codeArea.getParagraphLength(line)));
            }
        }
    }

    /// Marks these locations and flags their lines in the gutter, replacing earlier marks.
    /// Marks move with their text during edits.
    ///
    /// @param stylesByLocation the style class for each location
    public void markLocations(Map<Location, String> stylesByLocation) {
        var previouslyFlaggedLines = flaggedLines();
        var text = codeArea.getText();
        marks.clear();
        stylesByLocation.forEach((location, styleClass) ->
                marks.put(location, createMark(location, styleClass, text)));
        applyHighlighting();
        previouslyFlaggedLines.forEach(this::redrawGutter);
        flaggedLines().forEach(this::redrawGutter);
    }

    private void moveMarks(PlainTextChange change) {
        if (marks.isEmpty()) {
            return;
        }
        var previouslyFlaggedLines = flaggedLines();
        marks.replaceAll((_, mark) -> mark.afterEdit(change));
        var currentlyFlaggedLines = flaggedLines();
        if (!currentlyFlaggedLines.equals(previouslyFlaggedLines)) {
            previouslyFlaggedLines.forEach(this::redrawGutter);
            currentlyFlaggedLines.forEach(this::redrawGutter);
        }
    }

    private Set<Integer> flaggedLines() {
        return marks.values().stream()
                .map(mark -> Math.min(mark.start(), codeArea.getLength()))
                .map(startOffset -> codeArea.offsetToPosition(startOffset, Bias.Forward).getMajor())
                .collect(Collectors.toSet());
    }

    /// Moves the caret to the current position of a marked location, and takes the focus.
    public void jumpTo(Location location) {
        var mark = marks.get(location);
        if (mark == null) {
            jumpTo(Math.max(1, location.line()), Math.max(1, location.column()));
        } else {
            jumpToOffset(mark.start());
        }
    }

    /// Puts the caret at an offset and takes the focus.
    public void jumpToOffset(int offset) {
        var position =
                codeArea.offsetToPosition(Math.min(offset, codeArea.getLength()), Bias.Forward);
        jumpTo(position.getMajor() + 1, position.getMinor() + 1);
    }

    /// Highlights these lines, replacing earlier highlights.
    public void markLines(List<LineRange> ranges) {
        highlightedRanges.forEach(range -> setLineStyle(range, List.of()));
        highlightedRanges = List.copyOf(ranges);
        highlightedRanges.forEach(range -> setLineStyle(range, List.of(range.styleClass())));
    }

    /// Scrolls the first of these lines to the top, unless all of them are visible.
    public void revealLines(int firstLine, int lastLine) {
        if (!codeArea.getVisibleParagraphs().isEmpty()
                && firstLine - 1 > codeArea.firstVisibleParToAllParIndex()
                && lastLine - 1 < codeArea.lastVisibleParToAllParIndex()) {
            return;
        }
        int paragraphCount = codeArea.getParagraphs().size();
        codeArea.showParagraphAtTop(Math.clamp(firstLine - 2, 0, paragraphCount - 1));
    }

    /// Puts the caret there and takes the focus.
    public void jumpTo(int line, int column) {
        int paragraphIndex = Math.clamp(line - 1, 0, codeArea.getParagraphs().size() - 1);
        int columnIndex = Math.clamp(column - 1, 0, codeArea.getParagraphLength(paragraphIndex));
        codeArea.moveTo(paragraphIndex, columnIndex);
        codeArea.showParagraphAtTop(Math.max(0, paragraphIndex - 5));
        codeArea.requestFocus();
    }

    private void applyHighlighting() {
        highlightDelay.stop();
        var text = codeArea.getText();
        if (!text.isEmpty()) {
            codeArea.setStyleSpans(
                    0, Highlighting.computeStyles(text, List.copyOf(marks.values())));
        }
    }

    private void setLineStyle(LineRange range, Collection<String> styleClasses) {
        int paragraphCount = codeArea.getParagraphs().size();
        for (int i = Math.max(0, range.firstLine() - 1);
                i < Math.min(range.lastLine(), paragraphCount);
                i++) {
            codeArea.setParagraphStyle(i, styleClasses);
        }
    }

    private Highlighting.StyledRange createMark(Location location, String styleClass, String text) {
        int paragraphIndex =
                Math.clamp(location.line() - 1, 0, codeArea.getParagraphs().size() - 1);
        int lineLength = codeArea.getParagraphLength(paragraphIndex);
        int startColumn = Math.clamp(location.column() - 1, 0, lineLength);
        int startOffset = codeArea.getAbsolutePosition(paragraphIndex, startColumn);
        int endOffset = startOffset;
        while (endOffset < text.length()
                && Character.isJavaIdentifierPart(text.charAt(endOffset))) {
            endOffset++;
        }
        int lineEnd = codeArea.getAbsolutePosition(paragraphIndex, lineLength);
        if (location.column() == 0) {
            return new Highlighting.StyledRange(startOffset, lineEnd, styleClass);
        }
        // An underline needs a character, so at the end of a line use the previous one.
        return endOffset > startOffset || startOffset < lineEnd
                ? new Highlighting.StyledRange(
                        startOffset, Math.max(endOffset, startOffset + 1), styleClass)
                : new Highlighting.StyledRange(
                        Math.max(0, startOffset - 1), startOffset, styleClass);
    }

    private void redrawGutter(int paragraphIndex) {
        if (paragraphIndex >= 0 && paragraphIndex < codeArea.getParagraphs().size()) {
            codeArea.recreateParagraphGraphic(paragraphIndex);
        }
    }

    private Node createGutterLabel(int paragraphIndex) {
        var digitCount = Math.max(3, String.valueOf(codeArea.getParagraphs().size()).length());
        var lineNumberLabel = new Label(("%" + digitCount + "d").formatted(paragraphIndex + 1));
        lineNumberLabel.getStyleClass().add("code-gutter");
        lineNumberLabel.setAlignment(Pos.CENTER_RIGHT);
        if (flaggedLines().contains(paragraphIndex)) {
            lineNumberLabel.getStyleClass().add("code-gutter-flagged");
        }
        return lineNumberLabel;
    }
}
