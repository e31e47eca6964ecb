package dev.ironwright.workbench.code;

import org.fxmisc.richtext.CodeArea;

import java.util.List;

/// A replacement of a range of text, with the imports that the new text needs.

public record CodeEdit(int start, int end, String text, List<String> imports) {

    /// Applies the edit as one step of the undo history, and returns the new text's offset.
    public int applyTo(CodeArea editor) {
        var header = new StringBuilder(editor.getText(0, start));
        var changes = editor.createMultiChange().replaceTextAbsolutely(start, end, text);
        for (var name : imports) {
            var insertion = ImportInsertion.of(header.toString(), name);
            if (!insertion.text().isEmpty()) {
                header.insert(insertion.offset(), insertion.text());
                changes.insertTextAbsolutely(insertion.offset(), insertion.text());
            }
        }
        editor.getUndoManager().preventMerge();
        changes.commit();
        editor.getUndoManager().preventMerge();
        editor.requestFollowCaret();
        return header.length();
    }
}
