package dev.ironwright.protocols.generator.source;

import java.util.List;

/// Indents and unindents blocks of source text.
public final class Indent {

    private Indent() {}

    /// Removes up to `blanks` leading spaces from every line but the first.
    public static String cut(String text, int blanks) {
        var lines = text.split("\n", -1);
        for (int i = 1; i < lines.length; i++) {
            lines[i] = unindentLine(lines[i], blanks);
        }
        return String.join("\n", lines);
    }

    /// Indents every line but the first by `blanks` spaces.
    public static String hang(String text, int blanks) {
        return text.replaceAll("\n(?=[^\n])", "\n" + " ".repeat(blanks));
    }

    /// Indents every line by `blanks` spaces.
    public static String by(int blanks, String text) {
        return text.isEmpty() ? text : (" ".repeat(blanks) + hang(text, blanks));
    }

    /// Returns a block that contains the statements.
    public static String braced(List<String> statements) {
        return "{\n" + by(4, String.join("\n", statements)) + "\n}";
    }

    private static String unindentLine(String line, int blanks) {
        int removed = 0;
        while (removed < blanks && removed < line.length() && line.charAt(removed) == ' ') {
            removed++;
        }
        return line.substring(removed);
    }
}
