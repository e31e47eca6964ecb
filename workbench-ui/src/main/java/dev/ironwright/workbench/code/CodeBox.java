package dev.ironwright.workbench.code;

import javafx.animation.PauseTransition;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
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
import java.util.stream.Collectors;

/// A Java editor with line numbers, syntax highlighting and error markers.
public final class CodeBox extends StackPane {

    /// An inclusive range of 1-based line numbers and the CSS class to apply to it.
    public record Lines(int first, int last, String styleClass) {}

    /// The 1-based position of a word to mark. Column 0 marks the whole line.
    public record Location(int line, int column) {}

    private final CodeArea area = new CodeArea();
    private final PauseTransition highlightDelay = new PauseTransition(Duration.millis(40));
    private final Map<Location, Highlighting.Mark> marks = new LinkedHashMap<>();
    private List<Lines> lines = List.of();

    public CodeBox() {
        getStyleClass().add("code-box");
        area.setParagraphGraphicFactory(this::gutter);
        area.getStylesheets().clear();
        getChildren().add(new VirtualizedScrollPane<>(area));
        highlightDelay.setOnFinished(_ -> highlight());
        area.textProperty().subscribe(_ -> highlightDelay.playFromStart());
        area.plainTextChanges().subscribe(this::moveMarks);
        AutoIndent.install(area);
    }

    /// The editor itself, for its text, caret and undo history.
    public CodeArea area() {
        return area;
    }

    /// Replaces the text, and clears the undo history.
    public void show(String text) {
        if (!area.getText().equals(text)) {
            area.replaceText(text);
            area.getUndoManager().forgetHistory();
            area.moveTo(0);
            area.showParagraphAtTop(0);
            highlight();
        }
    }

    /// Replaces only the part of the text that differs, as an edit that can be undone.
    public void replaceText(String text) {
        var current = area.getText();
        int maxCommon = Math.min(current.length(), text.length());
        int prefix = 0;
        while (prefix < maxCommon && current.charAt(prefix) == text.charAt(prefix)) {
            prefix++;
        }
        int suffix = 0;
        while (suffix < maxCommon - prefix
                && current.charAt(current.length() - 1 - suffix)
                        == text.charAt(text.length() - 1 - suffix)) {
            suffix++;
        }
        if (prefix + suffix < Math.max(current.length(), text.length())) {
            area.replaceText(
                    prefix,
                    current.length() - suffix,
                    text.substring(prefix, text.length() - suffix));
        }
    }

    /// Marks these locations and flags their lines in the gutter, replacing earlier marks.
    /// Marks move with their text during edits.
    ///
    /// @param locations the style class for each location
    public void markLocations(Map<Location, String> locations) {
        var previouslyFlagged = flaggedLines();
        var text = area.getText();
        marks.clear();
        locations.forEach((location, styleClass) ->
                marks.put(location, createMark(location, styleClass, text)));
        highlight();
        previouslyFlagged.forEach(this::redrawGutter);
        flaggedLines().forEach(this::redrawGutter);
    }

    private void moveMarks(PlainTextChange change) {
        if (marks.isEmpty()) {
            return;
        }
        var previouslyFlagged = flaggedLines();
        marks.replaceAll((_, mark) -> mark.after(change));
        var current = flaggedLines();
        if (!current.equals(previouslyFlagged)) {
            previouslyFlagged.forEach(this::redrawGutter);
            current.forEach(this::redrawGutter);
        }
    }

    private Set<Integer> flaggedLines() {
        return marks.values().stream()
                .map(mark -> Math.min(mark.start(), area.getLength()))
                .map(start -> area.offsetToPosition(start, Bias.Forward).getMajor())
                .collect(Collectors.toSet());
    }

    /// Moves the caret to the current position of a marked location, and takes the focus.
    public void jump(Location location) {
        var mark = marks.get(location);
        if (mark == null) {
            jump(Math.max(1, location.line()), Math.max(1, location.column()));
        } else {
            var position =
                    area.offsetToPosition(Math.min(mark.start(), area.getLength()), Bias.Forward);
            jump(position.getMajor() + 1, position.getMinor() + 1);
        }
    }

    /// Highlights these lines, replacing earlier highlights.
    public void markLines(List<Lines> ranges) {
        lines.forEach(each -> setLineStyle(each, List.of()));
        lines = List.copyOf(ranges);
        lines.forEach(each -> setLineStyle(each, List.of(each.styleClass())));
    }

    /// Scrolls the first of these lines to the top, unless all of them are visible.
    public void reveal(int first, int last) {
        if (!area.getVisibleParagraphs().isEmpty()
                && first - 1 > area.firstVisibleParToAllParIndex()
                && last - 1 < area.lastVisibleParToAllParIndex()) {
            return;
        }
        int count = area.getParagraphs().size();
        area.showParagraphAtTop(Math.clamp(first - 2, 0, count - 1));
    }

    /// Puts the caret there and takes the focus.
    public void jump(int line, int column) {
        int paragraph = Math.clamp(line - 1, 0, area.getParagraphs().size() - 1);
        int position = Math.clamp(column - 1, 0, area.getParagraphLength(paragraph));
        area.moveTo(paragraph, position);
        area.showParagraphAtTop(Math.max(0, paragraph - 5));
        area.requestFocus();
    }

    private void highlight() {
        highlightDelay.stop();
        var text = area.getText();
        if (!text.isEmpty()) {
            area.setStyleSpans(0, Highlighting.of(text, List.copyOf(marks.values())));
        }
    }

    private void setLineStyle(Lines range, Collection<String> style) {
        int count = area.getParagraphs().size();
        for (int i = Math.max(0, range.first() - 1); i < Math.min(range.last(), count); i++) {
            area.setParagraphStyle(i, style);
        }
    }

    private Highlighting.Mark createMark(Location location, String styleClass, String text) {
        int paragraph = Math.clamp(location.line() - 1, 0, area.getParagraphs().size() - 1);
        int length = area.getParagraphLength(paragraph);
        int from = Math.clamp(location.column() - 1, 0, length);
        int start = area.getAbsolutePosition(paragraph, from);
        int end = start;
        while (end < text.length() && Character.isJavaIdentifierPart(text.charAt(end))) {
            end++;
        }
        int lineEnd = area.getAbsolutePosition(paragraph, length);
        if (location.column() == 0) {
            return new Highlighting.Mark(start, lineEnd, styleClass);
        }
        // An underline needs a character, so at the end of a line use the previous one.
        return end > start || start < lineEnd
                ? new Highlighting.Mark(start, Math.max(end, start + 1), styleClass)
                : new Highlighting.Mark(Math.max(0, start - 1), start, styleClass);
    }

    private void redrawGutter(int paragraph) {
        if (paragraph >= 0 && paragraph < area.getParagraphs().size()) {
            area.recreateParagraphGraphic(paragraph);
        }
    }

    private Node gutter(int paragraph) {
        var digits = Math.max(3, String.valueOf(area.getParagraphs().size()).length());
        var number = new Label(("%" + digits + "d").formatted(paragraph + 1));
        number.getStyleClass().add("code-gutter");
        number.setAlignment(Pos.CENTER_RIGHT);
        if (flaggedLines().contains(paragraph)) {
            number.getStyleClass().add("code-gutter-flagged");
        }
        return number;
    }
}
