package dev.ironwright.workbench.code;

import org.fxmisc.richtext.CodeArea;

import java.util.Arrays;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Edits the whole lines that an editor's selection touches, or the line of its caret.

public record SelectedLines(CodeArea editor, int start, int end) {

    /// Matches the start of a line comment. A doc comment counts as code, so that it survives.
    private static final Pattern COMMENT_START = Pattern.compile("^(\\s*)//(?!/) ?");

    public static SelectedLines of(CodeArea editor) {
        var text = editor.getText();
        var selection = editor.getSelection();
        int lastSelectedOffset = Math.max(selection.getStart(), selection.getEnd() - 1);
        return new SelectedLines(
                editor,
                OpenBlock.lineStart(text, selection.getStart()),
                OpenBlock.lineEnd(text, lastSelectedOffset));
    }

    void indent() {
        replaceEach(line -> line.isBlank() ? line : OpenBlock.INDENT_UNIT + line);
    }

    void unindent() {
        replaceEach(line -> line.replaceFirst("^ {1,4}|^\t", ""));
    }

    /// Comments the lines out, or restores them if all of them are comments.
    public void toggleComment() {
        var lines = editor.getText(start, end).lines().filter(line -> !line.isBlank()).toList();
        if (lines.isEmpty()) {
            replaceEach(line -> line + "// ");
        } else if (lines.stream().allMatch(COMMENT_START.asPredicate())) {
            replaceEach(line -> COMMENT_START.matcher(line).replaceFirst("$1"));
        } else {
            int column =
                    lines.stream()
                            .mapToInt(line -> OpenBlock.indentAt(line, 0).length())
                            .min()
                            .orElseThrow();
            replaceEach(line ->
                    line.isBlank()
                            ? line
                            : line.substring(0, column) + "// " + line.substring(column));
        }
    }

    private void replaceEach(UnaryOperator<String> edit) {
        var oldText = editor.getText(start, end);
        var newText =
                Arrays.stream(oldText.split("\n", -1)).map(edit).collect(Collectors.joining("\n"));
        if (newText.equals(oldText)) {
            return;
        }
        boolean hadSelection = editor.getSelection().getLength() > 0;
        int newCaret = editor.getCaretPosition() + newText.length() - oldText.length();
        editor.getUndoManager().preventMerge();
        editor.replaceText(start, end, newText);
        if (hadSelection) {
            editor.selectRange(start, start + newText.length());
        } else {
            editor.moveTo(Math.max(start, newCaret));
        }
    }
}
