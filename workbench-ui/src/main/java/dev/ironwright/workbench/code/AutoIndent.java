package dev.ironwright.workbench.code;

import javafx.scene.TraversalDirection;
import javafx.scene.input.KeyEvent;

import org.fxmisc.richtext.CodeArea;
import org.fxmisc.richtext.model.TwoDimensional.Bias;

import java.util.stream.Collectors;

/// Indents code in the editor when the user types Enter, Tab or a closing brace.
final class AutoIndent {

    private static final String STEP = "    ";

    private final CodeArea area;

    private AutoIndent(CodeArea area) {
        this.area = area;
    }

    /// Makes the keys work in this editor, while it can be edited.
    static void install(CodeArea area) {
        var indent = new AutoIndent(area);
        area.addEventFilter(KeyEvent.KEY_PRESSED, indent::press);
        area.addEventHandler(KeyEvent.KEY_TYPED, indent::typed);
    }

    private void press(KeyEvent event) {
        switch (event.getCode()) {
            case TAB -> {
                // Tab writes; with Ctrl it leaves the editor, as in other fields of several lines.
                if (event.isControlDown() || !area.isEditable()) {
                    area.requestFocusTraversal(
                            event.isShiftDown()
                                    ? TraversalDirection.PREVIOUS
                                    : TraversalDirection.NEXT);
                } else if (event.isShiftDown()) {
                    shift(false);
                } else if (area.getSelectedText().contains("\n")) {
                    shift(true);
                } else {
                    int column = area.getCaretSelectionBind().getStartColumnPosition();
                    area.replaceSelection(" ".repeat(STEP.length() - column % STEP.length()));
                }
                event.consume();
            }
            case ENTER -> {
                if (area.isEditable() && !event.isShortcutDown() && !event.isAltDown()) {
                    enter();
                    event.consume();
                }
            }
            default -> {}
        }
    }

    private void enter() {
        int place = area.getSelection().getStart();
        var text = area.getText();
        var before = text.substring(text.lastIndexOf('\n', place - 1) + 1, place);
        var after = text.substring(area.getSelection().getEnd()).lines().findFirst().orElse("");
        var indent = indent(before);
        var opens = before.stripTrailing().matches(".*[{(\\[]|.*->");
        var closes = after.strip().matches("[})\\]].*");
        if (opens && closes) {
            area.replaceSelection("\n" + indent + STEP + "\n" + indent);
            area.moveTo(place + 1 + indent.length() + STEP.length());
        } else {
            area.replaceSelection("\n" + indent + (opens ? STEP : ""));
        }
        area.requestFollowCaret();
    }

    private static String indent(String line) {
        return line.substring(0, line.length() - line.stripLeading().length());
    }

    /// A brace that closes stands below the line that opened it.
    private void typed(KeyEvent event) {
        if (!event.getCharacter().equals("}") || !area.isEditable()) {
            return;
        }
        int line = area.getCurrentParagraph();
        var written = area.getText(line);
        if (written.strip().equals("}")) {
            int end = area.getAbsolutePosition(line, written.indexOf('}'));
            int opening = opening(area.getText(), end);
            if (opening >= 0) {
                var text = area.getText();
                var indent =
                        indent(text.substring(text.lastIndexOf('\n', opening) + 1, opening + 1));
                area.replaceText(area.getAbsolutePosition(line, 0), end, indent);
            }
        }
    }

    /// The brace that the one at this place closes; -1 when there is none.
    private static int opening(String text, int closing) {
        var code = new StringBuilder(text.substring(0, closing));
        for (var token : JavaTokens.of(code.toString())) {
            switch (token.kind()) {
                case COMMENT, DOC, STRING ->
                        code.replace(
                                token.start(),
                                token.end(),
                                " ".repeat(token.end() - token.start()));
                case NUMBER, ANNOTATION, KEYWORD, TYPE -> {}
            }
        }
        int depth = 1;
        int at = code.length();
        while (depth > 0 && --at >= 0) {
            depth += code.charAt(at) == '}' ? 1 : code.charAt(at) == '{' ? -1 : 0;
        }
        return at;
    }

    /// Moves the selected lines to the right or to the left.
    private void shift(boolean right) {
        var selection = area.getSelection();
        int first = area.offsetToPosition(selection.getStart(), Bias.Forward).getMajor();
        int last =
                Math.max(
                        first, area.offsetToPosition(selection.getEnd(), Bias.Backward).getMajor());
        int start = area.getAbsolutePosition(first, 0);
        int end = area.getAbsolutePosition(last, area.getParagraphLength(last));
        var shifted =
                area.getText(start, end)
                        .lines()
                        .map(line ->
                                right
                                        ? line.isBlank() ? line : STEP + line
                                        : line.replaceFirst("^ {1,4}|^\t", ""))
                        .collect(Collectors.joining("\n"));
        if (!shifted.equals(area.getText(start, end))) {
            area.replaceText(start, end, shifted);
            area.selectRange(start, start + shifted.length());
        }
    }
}
