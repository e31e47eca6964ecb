package dev.ironwright.invariants.scenario;

import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Quotes and unquotes strings in scenario files, escaping line breaks and invisible
/// characters.
final class QuotedText {

    /// Possessive, so that a long text takes no stack.
    static final Pattern PATTERN = Pattern.compile("\"((?:[^\"\\\\]++|\\\\.)*+)\"");

    private static final Pattern ESCAPE = Pattern.compile("\\\\(u[0-9a-fA-F]{4}|.)");
    private static final int HEX_DIGITS = 4;
    private static final int ZERO_WIDTH_NON_JOINER = 0x200C;
    private static final int ZERO_WIDTH_JOINER = 0x200D;

    private QuotedText() {}

    static String quote(String text) {
        var quoted = new StringBuilder("\"");
        text.codePoints().forEach(sign -> append(quoted, sign));
        return quoted.append('"').toString();
    }

    private static void append(StringBuilder quoted, int sign) {
        switch (sign) {
            case '"', '\\' -> quoted.append('\\').appendCodePoint(sign);
            case '\n' -> quoted.append("\\n");
            case '\r' -> quoted.append("\\r");
            case '\t' -> quoted.append("\\t");
            default -> {
                if (isUnseen(sign)) {
                    for (char unit : Character.toChars(sign)) {
                        quoted.append("\\u").append(HexFormat.of().toHexDigits(unit));
                    }
                } else {
                    quoted.appendCodePoint(sign);
                }
            }
        }
    }

    /// Controls, line separators, marks of direction and order, halves of a pair.
    ///
    /// The joiners stay: scripts and emoji are written with them.
    private static boolean isUnseen(int sign) {
        return switch (Character.getType(sign)) {
            case Character.CONTROL,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR,
                    Character.SURROGATE ->
                    true;
            case Character.FORMAT -> sign != ZERO_WIDTH_NON_JOINER && sign != ZERO_WIDTH_JOINER;
            default -> false;
        };
    }

    /// True when a text can stand on a line as it is.
    static boolean isSeen(String text) {
        return text.codePoints().noneMatch(QuotedText::isUnseen);
    }

    /// The text that stands between the quotes.
    static String unescape(String inside) {
        return ESCAPE.matcher(inside)
                .replaceAll(match -> {
                    var escaped = match.group(1);
                    return Matcher.quoteReplacement(
                            switch (escaped) {
                                case "n" -> "\n";
                                case "r" -> "\r";
                                case "t" -> "\t";
                                default ->
                                        escaped.length() > HEX_DIGITS
                                                ? Character.toString(
                                                        (char)
                                                                HexFormat.fromHexDigits(
                                                                        escaped, 1, 5))
                                                : escaped;
                            });
                });
    }
}
