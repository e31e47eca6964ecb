package dev.ironwright.workbench.code;

import javafx.scene.TraversalDirection;
import javafx.scene.input.KeyEvent;

import org.fxmisc.richtext.CodeArea;
import org.fxmisc.richtext.model.TwoDimensional.Bias;

import java.util.stream.Collectors;

/// Indents code in the editor when the user types Enter, Tab or a closing brace.
final class AutoIndent {

    private static final String INDENT_UNIT = "    ";

    private final CodeArea codeArea;

    private AutoIndent(CodeArea codeArea) {
        this.codeArea = codeArea;
    }

    /// Installs the key handlers, which edit the text only while the editor is editable.
    static void install(CodeArea codeArea) {
        var autoIndent = new AutoIndent(codeArea);
        codeArea.addEventFilter(KeyEvent.KEY_PRESSED, autoIndent::onKeyPressed);
        codeArea.addEventHandler(KeyEvent.KEY_TYPED, autoIndent::onKeyTyped);
    }

    private void onKeyPressed(KeyEvent event) {
        switch (event.getCode()) {
            case TAB -> {
                // Tab indents, and Ctrl+Tab moves the focus, as in other text areas.
                if (event.isControlDown() || !codeArea.isEditable()) {
                    codeArea.requestFocusTraversal(
                            event.isShiftDown()
                                    ? TraversalDirection.PREVIOUS
                                    : TraversalDirection.NEXT);
                } else if (event.isShiftDown()) {
                    shiftSelectedLines(false);
                } else if (codeArea.getSelectedText().contains("\n")) {
                    shiftSelectedLines(true);
                } else {
                    int column = codeArea.getCaretSelectionBind().getStartColumnPosition();
                    codeArea.replaceSelection(
                            " ".repeat(INDENT_UNIT.length() - column % INDENT_UNIT.length()));
                }
                event.consume();
            }
            case ENTER -> {
                if (codeArea.isEditable() && !event.isShortcutDown() && !event.isAltDown()) {
                    insertNewline();
                    event.consume();
                }
            }
            default -> {}
        }
    }

    private void insertNewline() {
        int caretOffset = codeArea.getSelection().getStart();
        var text = codeArea.getText();
        var textBeforeCaret =
                text.substring(text.lastIndexOf('\n', caretOffset - 1) + 1, caretOffset);
        var textAfterCaret =
                text.substring(codeArea.getSelection().getEnd()).lines().findFirst().orElse("");
        var indent = leadingWhitespace(textBeforeCaret);
        var afterOpeningBracket = textBeforeCaret.stripTrailing().matches(".*[{(\\[]|.*->");
        var beforeClosingBracket = textAfterCaret.strip().matches("[})\\]].*");
        if (afterOpeningBracket && beforeClosingBracket) {
            codeArea.replaceSelection("\n" + indent + INDENT_UNIT + "\n" + indent);
            codeArea.moveTo(caretOffset + 1 + indent.length() + INDENT_UNIT.length());
        } else {
            codeArea.replaceSelection("\n" + indent + (afterOpeningBracket ? INDENT_UNIT : ""));
        }
        codeArea.requestFollowCaret();
    }

    private static String leadingWhitespace(String line) {
        return line.substring(0, line.length() - line.stripLeading().length());
    }

    /// Aligns a newly typed closing brace with the line of its opening brace.
    private void onKeyTyped(KeyEvent event) {
        if (!event.getCharacter().equals("}") || !codeArea.isEditable()) {
            return;
        }
        int lineIndex = codeArea.getCurrentParagraph();
        var lineText = codeArea.getText(lineIndex);
        if (lineText.strip().equals("}")) {
            int closingBraceOffset = codeArea.getAbsolutePosition(lineIndex, lineText.indexOf('}'));
            int openingOffset = findOpeningBrace(codeArea.getText(), closingBraceOffset);
            if (openingOffset >= 0) {
                var text = codeArea.getText();
                var indent =
                        leadingWhitespace(
                                text.substring(
                                        text.lastIndexOf('\n', openingOffset) + 1,
                                        openingOffset + 1));
                codeArea.replaceText(
                        codeArea.getAbsolutePosition(lineIndex, 0), closingBraceOffset, indent);
            }
        }
    }

    /// Returns the offset of the opening brace that matches the brace at `closingOffset`, or
    /// -1 if there is none. Ignores braces in comments and strings.
    private static int findOpeningBrace(String text, int closingOffset) {
        var maskedCode = new StringBuilder(text.substring(0, closingOffset));
        for (var token : JavaTokens.tokenize(maskedCode.toString())) {
            switch (token.kind()) {
                case COMMENT, DOC, STRING ->
                        maskedCode.replace(
                                token.start(),
                                token.end(),
                                " ".repeat(token.end() - token.start()));
                case NUMBER, ANNOTATION, KEYWORD, TYPE -> {}
            }
        }
        int braceDepth = 1;
        int offset = maskedCode.length();
        while (braceDepth > 0 && --offset >= 0) {
            braceDepth +=
                    maskedCode.charAt(offset) == '}'
                            ? 1
                            : maskedCode.charAt(offset) == '{' ? -1 : 0;
        }
        return offset;
    }

    /// Indents or unindents the selected lines by one level.
    private void shiftSelectedLines(boolean shiftRight) {
        var selection = codeArea.getSelection();
        int firstLine = codeArea.offsetToPosition(selection.getStart(), Bias.Forward).getMajor();
        int lastLine =
                Math.max(
                        firstLine,
                        codeArea.offsetToPosition(selection.getEnd(), Bias.Backward).getMajor());
        int startOffset = codeArea.getAbsolutePosition(firstLine, 0);
        int endOffset =
                codeArea.getAbsolutePosition(lastLine, codeArea.getParagraphLength(lastLine));
        var shiftedText =
                codeArea.getText(startOffset, endOffset)
                        .lines()
                        .map(line ->
                                shiftRight
                                        ? line.isBlank() ? line : INDENT_UNIT + line
                                        : line.replaceFirst("^ {1,4}|^\t", ""))
                        .collect(Collectors.joining("\n"));
        if (!shiftedText.equals(codeArea.getText(startOffset, endOffset))) {
            codeArea.replaceText(startOffset, endOffset, shiftedText);
            codeArea.selectRange(startOffset, startOffset + shiftedText.length());
        }
    }
}
