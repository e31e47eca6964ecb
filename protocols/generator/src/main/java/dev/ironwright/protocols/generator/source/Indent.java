package dev.ironwright.protocols.generator.source;

import java.util.List;

/// Indents and unindents blocks of source text.
public final class Indent {

    private Indent() {}

    /// Removes up to `spaces` leading spaces from every line but the first.
    public static String stripContinuationLines(String text, int spaces) {
        var lines = text.split("\n", -1);
        for (int i = 1; i < lines.length; i++) {
            lines[i] = unindentLine(lines[i], spaces);
        }
        return String.join("\n", lines);
    }

    /// Indents every line but the first by `spaces` spaces.
    public static String continuationLines(String text, int spaces) {
        return text.replaceAll("\n(?=[^\n])", "\n" + " ".repeat(spaces));
    }

    /// Indents every line by `spaces` spaces.
    public static String allLines(int spaces, String text) {
        return text.isEmpty() ? text : (" ".repeat(spaces) + continuationLines(text, spaces));
    }

    /// Returns a block that contains the statements.
    public static String braced(List<String> statements) {
        return "{\n" + allLines(4, String.join("\n", statements)) + "\n}";
    }

    private static String unindentLine(String line, int spaces) {
        int removedSpaces = 0;
        while (removedSpaces < spaces
                && removedSpaces < line.length()
                && line.charAt(removedSpaces) == ' ') {
            removedSpaces++;
        }
        return line.substring(removedSpaces);
    }

    /// @deprecated Use [#stripContinuationLines].
    @Deprecated
    @SuppressWarnings("InlineMeSuggester")
    public static String cut(String text, int spaces) {
        return stripContinuationLines(text, spaces);
    }

    /// @deprecated Use [#continuationLines].
    @Deprecated
    @SuppressWarnings("InlineMeSuggester")
    public static String hang(String text, int spaces) {
        return continuationLines(text, spaces);
    }

    /// @deprecated Use [#allLines].
    @Deprecated
    @SuppressWarnings("InlineMeSuggester")
    public static String by(int spaces, String text) {
        return allLines(spaces, text);
    }
}
