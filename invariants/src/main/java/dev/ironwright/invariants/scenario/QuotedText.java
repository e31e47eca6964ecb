package dev.ironwright.invariants.scenario;

import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Quotes and unquotes strings in scenario files, escaping line breaks and invisible
/// characters.
final class QuotedText {

    /// The quantifiers are possessive, so that a long string does not overflow the stack.
    static final Pattern QUOTED_STRING_PATTERN = Pattern.compile("\"((?:[^\"\\\\]++|\\\\.)*+)\"");

    private static final Pattern ESCAPE_PATTERN = Pattern.compile("\\\\(u[0-9a-fA-F]{4}|.)");
    private static final int UNICODE_ESCAPE_DIGITS = 4;
    private static final int ZERO_WIDTH_NON_JOINER = 0x200C;
    private static final int ZERO_WIDTH_JOINER = 0x200D;

    private QuotedText() {}

    static String quote(String text) {
        var quotedText = new StringBuilder("\"");
        text.codePoints().forEach(codePoint -> appendEscaped(quotedText, codePoint));
        return quotedText.append('"').toString();
    }

    private static void appendEscaped(StringBuilder quotedText, int codePoint) {
        switch (codePoint) {
            case '"', '\\' -> quotedText.append('\\').appendCodePoint(codePoint);
            case '\n' -> quotedText.append("\\n");
            case '\r' -> quotedText.append("\\r");
            case '\t' -> quotedText.append("\\t");
            default -> {
                if (isInvisible(codePoint)) {
                    for (char codeUnit : Character.toChars(codePoint)) {
                        quotedText.append("\\u").append(HexFormat.of().toHexDigits(codeUnit));
                    }
                } else {
                    quotedText.appendCodePoint(codePoint);
                }
            }
        }
    }

    /// Returns whether a code point is a control character, line separator, format character,
    /// non-ASCII space or lone surrogate. The zero-width joiner and non-joiner are not counted,
    /// because some writing systems and emoji need them.
    private static boolean isInvisible(int codePoint) {
        return switch (Character.getType(codePoint)) {
            case Character.CONTROL,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR,
                    Character.SURROGATE ->
                    true;
            case Character.SPACE_SEPARATOR -> codePoint != ' ';
            case Character.FORMAT ->
                    codePoint != ZERO_WIDTH_NON_JOINER && codePoint != ZERO_WIDTH_JOINER;
            default -> false;
        };
    }

    /// Returns whether a text can be written on one line without escapes.
    static boolean isPrintable(String text) {
        return text.codePoints().noneMatch(QuotedText::isInvisible);
    }

    /// Decodes the escapes in the contents of a quoted string.
    static String unescape(String escapedText) {
        return ESCAPE_PATTERN
                .matcher(escapedText)
                .replaceAll(match -> {
                    var escapeBody = match.group(1);
                    return Matcher.quoteReplacement(
                            switch (escapeBody) {
                                case "n" -> "\n";
                                case "r" -> "\r";
                                case "t" -> "\t";
                                default ->
                                        escapeBody.length() > UNICODE_ESCAPE_DIGITS
                                                ? Character.toString(
                                                        (char)
                                                                HexFormat.fromHexDigits(
                                                                        escapeBody, 1, 5))
                                                : escapeBody;
                            });
                });
    }
}
