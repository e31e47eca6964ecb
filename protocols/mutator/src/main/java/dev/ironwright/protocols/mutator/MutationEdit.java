package dev.ironwright.protocols.mutator;

import com.github.javaparser.ast.Node;

import dev.ironwright.protocols.loader.SourceFile;

import java.util.List;

/// A text replacement in a source file that produces one mutant.
///
/// @param description a description, such as `sends the message twice`
/// @param beginOffset the offset of the first replaced character
/// @param endOffset the offset after the last replaced character
record MutationEdit(
        Kind kind,
        String description,
        TargetMethod targetMethod,
        int beginOffset,
        int endOffset,
        String replacement) {

    /// Writes this instead of the node.
    static MutationEdit replace(
            Kind kind,
            String description,
            TargetMethod targetMethod,
            Node node,
            String replacement) {
        var offsets = targetMethod.sourceOffsets();
        return new MutationEdit(
                kind,
                description,
                targetMethod,
                offsets.beginOffset(node),
                offsets.endOffset(node),
                replacement);
    }

    /// Leaves out a statement, with the lines that hold nothing else.
    static MutationEdit remove(
            Kind kind, String description, TargetMethod targetMethod, Node statement) {
        var offsets = targetMethod.sourceOffsets();
        return remove(
                kind,
                description,
                targetMethod,
                offsets.beginOffset(statement),
                offsets.endOffset(statement));
    }

    /// Removes a range of the text, with the lines that hold nothing else.
    static MutationEdit remove(
            Kind kind,
            String description,
            TargetMethod targetMethod,
            int beginOffset,
            int endOffset) {
        var fileText = targetMethod.sourceOffsets().file().text();
        int lineStart = fileText.lastIndexOf('\n', beginOffset - 1) + 1;
        int newlineIndex = fileText.indexOf('\n', endOffset);
        int lineEnd = newlineIndex < 0 ? fileText.length() : newlineIndex + 1;
        boolean isAloneOnItsLines =
                fileText.substring(lineStart, beginOffset).isBlank()
                        && fileText.substring(endOffset, lineEnd).isBlank();
        return isAloneOnItsLines
                ? new MutationEdit(kind, description, targetMethod, lineStart, lineEnd, "")
                : new MutationEdit(kind, description, targetMethod, beginOffset, endOffset, "");
    }

    /// Returns the source file with this edit applied.
    SourceFile editedFile() {
        var file = targetMethod.sourceOffsets().file();
        var text = file.text();
        return new SourceFile(
                file.name(),
                text.substring(0, beginOffset) + replacement + text.substring(endOffset));
    }

    /// Returns the 1-based line on which the edit begins.
    int lineNumber() {
        return 1
                + countNewlines(
                        targetMethod.sourceOffsets().file().text().substring(0, beginOffset));
    }

    /// Returns the changed lines before the edit.
    List<String> oldLines() {
        var replacedText =
                targetMethod.sourceOffsets().file().text().substring(beginOffset, endOffset);
        int lineCount =
                replacedText.endsWith("\n")
                        ? countNewlines(replacedText)
                        : countNewlines(replacedText) + 1;
        return targetMethod
                .sourceOffsets()
                .file()
                .lines()
                .subList(lineNumber() - 1, lineNumber() - 1 + lineCount);
    }

    /// Returns the changed lines after the edit.
    List<String> newLines() {
        var lines = editedFile().lines();
        int addedLineCount = lines.size() - targetMethod.sourceOffsets().file().lines().size();
        return lines.subList(
                lineNumber() - 1, lineNumber() - 1 + oldLines().size() + addedLineCount);
    }

    private static int countNewlines(String text) {
        return (int) text.chars().filter(c -> c == '\n').count();
    }
}
