package dev.ironwright.workbench.code;

import javafx.scene.TraversalDirection;
import javafx.scene.input.KeyEvent;

import org.fxmisc.richtext.CodeArea;

/// Indents code in the editor when the user types Enter, Tab or a closing brace.
final class AutoIndent {

    private static final String INDENT_UNIT = OpenBlock.INDENT_UNIT;

    /// The origin of the white space before the caret. It is unknown once the caret moves on.
    private enum IndentOrigin {
        AUTOMATIC,
        TYPED,
        UNKNOWN
    }

    private final CodeArea codeArea;
    private IndentOrigin indentOrigin = IndentOrigin.UNKNOWN;

    private AutoIndent(CodeArea codeArea) {
        this.codeArea = codeArea;
    }

    /// Installs the key handlers, which edit the text only while the editor is editable.
    static void install(CodeArea codeArea) {
        var autoIndent = new AutoIndent(codeArea);
        codeArea.addEventFilter(KeyEvent.KEY_PRESSED, autoIndent::onKeyPressed);
        codeArea.addEventFilter(KeyEvent.KEY_TYPED, autoIndent::onKeyTyped);
        codeArea.caretPositionProperty()
                .subscribe(_ -> autoIndent.indentOrigin = IndentOrigin.UNKNOWN);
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
                    SelectedLines.of(codeArea).unindent();
                } else if (codeArea.getSelectedText().contains("\n")) {
                    SelectedLines.of(codeArea).indent();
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
        var text = codeArea.getText();
        int start = codeArea.getSelection().getStart();
        int end = codeArea.getSelection().getEnd();
        int lineStart = OpenBlock.lineStart(text, start);
        var lineBefore = text.substring(lineStart, start);
        var lineAfter = text.substring(end, OpenBlock.lineEnd(text, end));
        if (lineBefore.isBlank() && !lineAfter.isBlank()) {
            codeArea.replaceText(lineStart, end, "\n" + lineBefore);
        } else {
            var block = OpenBlock.atEndOf(text.substring(0, start));
            boolean closesBlock = lineAfter.strip().startsWith("}");
            boolean splitsBraces = closesBlock && lineBefore.strip().endsWith("{");
            var closingLine = "\n" + block.closingIndent();
            var newLine =
                    closesBlock && !splitsBraces ? closingLine : "\n" + block.nextLineIndent();
            int editStart = lineBefore.isBlank() ? lineStart : start;
            codeArea.replaceText(
                    editStart,
                    end + OpenBlock.indentAt(lineAfter, 0).length(),
                    splitsBraces ? newLine + closingLine : newLine);
            codeArea.moveTo(editStart + newLine.length());
        }
        indentOrigin = IndentOrigin.AUTOMATIC;
        codeArea.requestFollowCaret();
    }

    /// Lets a space directly after Enter replace the automatic indentation, so that text which is
    /// typed with its own is not indented twice. Aligns any other line's leading closing brace.
    private void onKeyTyped(KeyEvent event) {
        var character = event.getCharacter();
        boolean isShortcut = event.isShortcutDown() && !event.isAltDown(); // AltGr is Ctrl+Alt.
        int caret = codeArea.getCaretPosition();
        int lineStart = caret - codeArea.getCaretColumn();
        if (isShortcut
                || !codeArea.isEditable()
                || codeArea.getSelection().getLength() > 0
                || !codeArea.getText(lineStart, caret).isBlank()) {
            return;
        }
        if (character.equals(" ") && indentOrigin != IndentOrigin.UNKNOWN) {
            codeArea.replaceText(
                    indentOrigin == IndentOrigin.AUTOMATIC ? lineStart : caret, caret, " ");
            indentOrigin = IndentOrigin.TYPED;
            event.consume();
        } else if (character.equals("}") && indentOrigin != IndentOrigin.TYPED) {
            var textBefore = codeArea.getText(0, caret);
            if (!JavaTokens.endsInCommentOrString(textBefore)) {
                codeArea.replaceText(
                        lineStart, caret, OpenBlock.atEndOf(textBefore).closingIndent() + "}");
                codeArea.requestFollowCaret();
                event.consume();
            }
        }
    }
}
