package dev.ironwright.workbench.code;

import javafx.scene.TraversalDirection;
import javafx.scene.input.KeyEvent;

import org.fxmisc.richtext.CodeArea;
import org.fxmisc.richtext.model.TwoDimensional.Bias;

import java.util.stream.Collectors;

/// Indents code in the editor when the user types Enter, Tab or a closing brace.
final class AutoIndent {

    private static final String INDENT_UNIT = "    ";

    private final CodeArea area;

    private AutoIndent(CodeArea area) {
        this.area = area;
    }

    /// Installs the key handlers, which edit the text only while the editor is editable.
    static void install(CodeArea area) {
        var indent = new AutoIndent(area);
        area.addEventFilter(KeyEvent.KEY_PRESSED, indent::onKeyPressed);
        area.addEventHandler(KeyEvent.KEY_TYPED, indent::onKeyTyped);
    }

    private void onKeyPressed(KeyEvent event) {
        switch (event.getCode()) {
            case TAB -> {
                // Tab indents, and Ctrl+Tab moves the focus, as in other text areas.
                if (event.isControlDown() || !area.isEditable()) {
                    area.requestFocusTraversal(
                            event.isShiftDown()
                                    ? TraversalDirection.PREVIOUS
                                    : TraversalDirection.NEXT);
                } else if (event.isShiftDown()) {
                    shiftLines(false);
                } else if (area.getSelectedText().contains("\n")) {
                    shiftLines(true);
                } else {
                    int column = area.getCaretSelectionBind().getStartColumnPosition();
                    area.replaceSelection(
                            " ".repeat(INDENT_UNIT.length() - column % INDENT_UNIT.length()));
                }
                event.consume();
            }
            case ENTER -> {
                if (area.isEditable() && !event.isShortcutDown() && !event.isAltDown()) {
                    insertNewline();
                    event.consume();
                }
            }
            default -> {}
        }
    }

    private void insertNewline() {
        int offset = area.getSelection().getStart();
        var text = area.getText();
        var before = text.substring(text.lastIndexOf('\n', offset - 1) + 1, offset);
        var after = text.substring(area.getSelection().getEnd()).lines().findFirst().orElse("");
        var indent = leadingWhitespace(before);
        var afterOpeningBracket = before.stripTrailing().matches(".*[{(\\[]|.*->");
        var beforeClosingBracket = after.strip().matches("[})\\]].*");
        if (afterOpeningBracket && beforeClosingBracket) {
            area.replaceSelection("\n" + indent + INDENT_UNIT + "\n" + indent);
            area.moveTo(offset + 1 + indent.length() + INDENT_UNIT.length());
        } else {
            area.replaceSelection("\n" + indent + (afterOpeningBracket ? INDENT_UNIT : ""));
        }
        area.requestFollowCaret();
    }

    private static String leadingWhitespace(String line) {
        return line.substring(0, line.length() - line.stripLeading().length());
    }

    /// Aligns a newly typed closing brace with the line of its opening brace.
    private void onKeyTyped(KeyEvent event) {
        if (!event.getCharacter().equals("}") || !area.isEditable()) {
            return;
        }
        int line = area.getCurrentParagraph();
        var lineText = area.getText(line);
        if (lineText.strip().equals("}")) {
            int end = area.getAbsolutePosition(line, lineText.indexOf('}'));
            int openingOffset = findOpeningBrace(area.getText(), end);
            if (openingOffset >= 0) {
                var text = area.getText();
                var indent =
                        leadingWhitespace(
                                text.substring(
                                        text.lastIndexOf('\n', openingOffset) + 1,
                                        openingOffset + 1));
                area.replaceText(area.getAbsolutePosition(line, 0), end, indent);
            }
        }
    }

    /// Returns the offset of the opening brace that matches the brace at `closingOffset`, or
    /// -1 if there is none. Ignores braces in comments and strings.
    private static int findOpeningBrace(String text, int closingOffset) {
        var code = new StringBuilder(text.substring(0, closingOffset));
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
        int offset = code.length();
        while (depth > 0 && --offset >= 0) {
            depth += code.charAt(offset) == '}' ? 1 : code.charAt(offset) == '{' ? -1 : 0;
        }
        return offset;
    }

    /// Indents or unindents the selected lines by one level.
    private void shiftLines(boolean shiftRight) {
        var selection = area.getSelection();
        int first = area.offsetToPosition(selection.getStart(), Bias.Forward).getMajor();
        int last =
                Math.max(
                        first, area.offsetToPosition(selection.getEnd(), Bias.Backward).getMajor());
        int start = area.getAbsolutePosition(first, 0);
        int end = area.getAbsolutePosition(last, area.getParagraphLength(last));
        var shiftedText =
                area.getText(start, end)
                        .lines()
                        .map(line ->
                                shiftRight
                                        ? line.isBlank() ? line : INDENT_UNIT + line
                                        : line.replaceFirst("^ {1,4}|^\t", ""))
                        .collect(Collectors.joining("\n"));
        if (!shiftedText.equals(area.getText(start, end))) {
            area.replaceText(start, end, shiftedText);
            area.selectRange(start, start + shiftedText.length());
        }
    }
}
