package dev.ironwright.protocols.mutator;

import com.github.javaparser.ast.Node;

import dev.ironwright.protocols.loader.SourceFile;

import java.util.List;

/// A text replacement in a source file that produces one mutant.
///
/// @param what a description, such as `sends the message twice`
/// @param begin the offset of the first replaced character
/// @param end the offset after the last replaced character
record Edit(Kind kind, String what, TargetMethod body, int begin, int end, String replacement) {

    /// Writes this instead of the node.
    static Edit replace(
            Kind kind, String description, TargetMethod body, Node node, String replacement) {
        var text = body.text();
        return new Edit(kind, description, body, text.begin(node), text.end(node), replacement);
    }

    /// Leaves out a statement, with the lines that hold nothing else.
    static Edit remove(Kind kind, String description, TargetMethod body, Node statement) {
        var content = body.text().file().text();
        int begin = body.text().begin(statement);
        int end = body.text().end(statement);
        int lineStart = content.lastIndexOf('\n', begin - 1) + 1;
        int newline = content.indexOf('\n', end);
        int lineEnd = newline < 0 ? content.length() : newline + 1;
        boolean isAloneOnItsLines =
                content.substring(lineStart, begin).isBlank()
                        && content.substring(end, lineEnd).isBlank();
        return isAloneOnItsLines
                ? new Edit(kind, description, body, lineStart, lineEnd, "")
                : new Edit(kind, description, body, begin, end, "");
    }

    /// Returns the source file with this edit applied.
    SourceFile editedFile() {
        var file = body.text().file();
        var text = file.text();
        return new SourceFile(
                file.name(), text.substring(0, begin) + replacement + text.substring(end));
    }

    /// Returns the 1-based line on which the edit begins.
    int line() {
        return 1 + newlines(body.text().file().text().substring(0, begin));
    }

    /// Returns the changed lines before the edit.
    List<String> oldLines() {
        var replacedText = body.text().file().text().substring(begin, end);
        int lineCount =
                replacedText.endsWith("\n") ? newlines(replacedText) : newlines(replacedText) + 1;
        return body.text().file().lines().subList(line() - 1, line() - 1 + lineCount);
    }

    /// Returns the changed lines after the edit.
    List<String> newLines() {
        var lines = editedFile().lines();
        int addedLines = lines.size() - body.text().file().lines().size();
        return lines.subList(line() - 1, line() - 1 + oldLines().size() + addedLines);
    }

    private static int newlines(String text) {
        return (int) text.chars().filter(c -> c == '\n').count();
    }
}
