package dev.ironwright.protocols.loader;

/// An error or warning at a location in a source file.
///
/// @param file the file name as the user wrote it
/// @param line the 1-based line, or 0 for the whole file
/// @param column the 1-based column, or 0 for the whole line
/// @param sourceLine the text of the line, or empty
public record Diagnostic(String file, int line, int column, String message, String sourceLine) {

    /// Creates a diagnostic for a whole file. For internal use; this member is not public API.
    public static Diagnostic of(String file, String message) {
        return new Diagnostic(file, 0, 0, message, "");
    }

    /// Creates a diagnostic for a line of a file. For internal use; this member is not public
    /// API.
    public static Diagnostic of(SourceFile file, int line, int column, String message) {
        return new Diagnostic(file.name(), line, column, message, file.lineText(line));
    }

    /// `file:line:column: message`, the source line with a caret under the column, and the
    /// message's further lines when it has some.
    public String render() {
        var firstLine = message.lines().findFirst().orElse("");
        var text = new StringBuilder(location()).append(": ").append(firstLine);
        if (!sourceLine.isEmpty()) {
            text.append('\n').append(sourceLine);
            if (column > 0) {
                text.append('\n').append(caretIndent()).append('^');
            }
        }
        message.lines().skip(1).forEach(line -> text.append('\n').append(line));
        return text.toString();
    }

    private String location() {
        if (line == 0) {
            return file;
        }
        return column == 0 ? file + ":" + line : file + ":" + line + ":" + column;
    }

    /// Returns the whitespace before the caret. Tabs are preserved, so that the caret is
    /// aligned at any tab width.
    private String caretIndent() {
        return sourceLine
                .substring(0, Math.min(column - 1, sourceLine.length()))
                .replaceAll("[^\t]", " ");
    }
}
