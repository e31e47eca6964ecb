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
    public record Spot(int line, int column) {}

    private final CodeArea area = new CodeArea();
    private final PauseTransition settle = new PauseTransition(Duration.millis(40));
    private final Map<Spot, Highlighting.Mark> marks = new LinkedHashMap<>();
    private List<Lines> lines = List.of();

    public CodeBox() {
        getStyleClass().add("code-box");
        area.setParagraphGraphicFactory(this::gutter);
        area.getStylesheets().clear();
        getChildren().add(new VirtualizedScrollPane<>(area));
        settle.setOnFinished(_ -> colour());
        area.textProperty().subscribe(_ -> settle.playFromStart());
        area.plainTextChanges().subscribe(this::moveMarks);
        AutoIndent.install(area);
    }

    /// The editor itself, for its text, caret and undo history.
    public CodeArea area() {
        return area;
    }

    /// Replaces the text without a trace in the undo history.
    public void show(String text) {
        if (!area.getText().equals(text)) {
            area.replaceText(text);
            area.getUndoManager().forgetHistory();
            area.moveTo(0);
            area.showParagraphAtTop(0);
            colour();
        }
    }

    /// Replaces what differs, as typing would: the caret stays, and undo brings the old text back.
    public void change(String text) {
        var now = area.getText();
        int most = Math.min(now.length(), text.length());
        int head = 0;
        while (head < most && now.charAt(head) == text.charAt(head)) {
            head++;
        }
        int tail = 0;
        while (tail < most - head
                && now.charAt(now.length() - 1 - tail) == text.charAt(text.length() - 1 - tail)) {
            tail++;
        }
        if (head + tail < Math.max(now.length(), text.length())) {
            area.replaceText(head, now.length() - tail, text.substring(head, text.length() - tail));
        }
    }

    /// Marks these places and flags their lines in the gutter; earlier marks go. What is marked stays so
    /// while the text around it changes.
    ///
    /// @param spots each with its style class
    public void markSpots(Map<Spot, String> spots) {
        var before = flagged();
        var text = area.getText();
        marks.clear();
        spots.forEach((spot, styleClass) -> marks.put(spot, mark(spot, styleClass, text)));
        colour();
        before.forEach(this::redrawGutter);
        flagged().forEach(this::redrawGutter);
    }

    private void moveMarks(PlainTextChange change) {
        if (marks.isEmpty()) {
            return;
        }
        var before = flagged();
        marks.replaceAll((_, mark) -> mark.after(change));
        var now = flagged();
        if (!now.equals(before)) {
            before.forEach(this::redrawGutter);
            now.forEach(this::redrawGutter);
        }
    }

    private Set<Integer> flagged() {
        return marks.values().stream()
                .map(mark -> Math.min(mark.start(), area.getLength()))
                .map(start -> area.offsetToPosition(start, Bias.Forward).getMajor())
                .collect(Collectors.toSet());
    }

    /// Puts the caret where this spot is now, and takes the focus.
    public void jump(Spot spot) {
        var mark = marks.get(spot);
        if (mark == null) {
            jump(Math.max(1, spot.line()), Math.max(1, spot.column()));
        } else {
            var place =
                    area.offsetToPosition(Math.min(mark.start(), area.getLength()), Bias.Forward);
            jump(place.getMajor() + 1, place.getMinor() + 1);
        }
    }

    /// Marks these lines; earlier marks go.
    public void markLines(List<Lines> wanted) {
        lines.forEach(each -> paint(each, List.of()));
        lines = List.copyOf(wanted);
        lines.forEach(each -> paint(each, List.of(each.styleClass())));
    }

    /// Scrolls so that these lines are seen, the first of them near the top, unless all are in sight.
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
        int place = Math.clamp(column - 1, 0, area.getParagraphLength(paragraph));
        area.moveTo(paragraph, place);
        area.showParagraphAtTop(Math.max(0, paragraph - 5));
        area.requestFocus();
    }

    private void colour() {
        settle.stop();
        var text = area.getText();
        if (!text.isEmpty()) {
            area.setStyleSpans(0, Highlighting.of(text, List.copyOf(marks.values())));
        }
    }

    private void paint(Lines wanted, Collection<String> style) {
        int count = area.getParagraphs().size();
        for (int i = Math.max(0, wanted.first() - 1); i < Math.min(wanted.last(), count); i++) {
            area.setParagraphStyle(i, style);
        }
    }

    private Highlighting.Mark mark(Spot spot, String styleClass, String text) {
        int paragraph = Math.clamp(spot.line() - 1, 0, area.getParagraphs().size() - 1);
        int length = area.getParagraphLength(paragraph);
        int from = Math.clamp(spot.column() - 1, 0, length);
        int start = area.getAbsolutePosition(paragraph, from);
        int end = start;
        while (end < text.length() && Character.isJavaIdentifierPart(text.charAt(end))) {
            end++;
        }
        int lineEnd = area.getAbsolutePosition(paragraph, length);
        if (spot.column() == 0) {
            return new Highlighting.Mark(start, lineEnd, styleClass);
        }
        // A mark needs a character to stand under; at the end of a line that is the one before.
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
        if (flagged().contains(paragraph)) {
            number.getStyleClass().add("code-gutter-flagged");
        }
        return number;
    }
}
