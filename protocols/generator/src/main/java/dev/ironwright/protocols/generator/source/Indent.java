package dev.ironwright.protocols.generator.source;

import java.util.List;

/// Indents and unindents blocks of source text.
public final class Indent {

    private Indent() {}

    /// Removes up to `spaceCount` leading spaces from every line but the first.
    public static String stripContinuationLines(String text, int spaceCount) {
        var lines = text.split("\n", -1);
        for (int i = 1; i < lines.length; i++) {
            lines[i] = unindentLine(lines[i], spaceCount);
        }
        return String.join("\n", lines);
    }

    /// Indents every line but the first by `spaceCount` spaces.
    public static String continuationLines(String text, int spaceCount) {
        return text.replaceAll("\n(?=[^\n])", "\n" + " ".repeat(spaceCount));
    }

    /// Indents every line by `spaceCount` spaces.
    public static String allLines(int spaceCount, String text) {
        return text.isEmpty()
                ? text
                : (" ".repeat(spaceCount) + continuationLines(text, spaceCount));
    }

    /// Returns a block that contains the statements.
    public static String braced(List<String> statements) {
        return "{\n" + allLines(4, String.join("\n", statements)) + "\n}";
    }

    private static String unindentLine(String line, int spaceCount) {
        int removedSpaceCount = 0;
        while (removedSpaceCount < spaceCount
                && removedSpaceCount < line.length()
                && line.charAt(removedSpaceCount) == ' ') {
            removedSpaceCount++;
        }
        return line.substring(removedSpaceCount);
    }
}
