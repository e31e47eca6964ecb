package dev.ironwright.protocols.internal;

import com.google.common.base.CharMatcher;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Handles the spaces that word processors, web pages and some keyboards put into hand-written
/// files. `String.strip` and `\s` recognize neither no-break nor zero-width spaces.
public final class Spaces {

    private static final String ZERO_WIDTH = "\u200B\u2060\uFEFF";

    private static final Pattern ZERO_WIDTH_SPACE = Pattern.compile("[" + ZERO_WIDTH + "]");
    private static final Pattern VISIBLE_SPACE = Pattern.compile("\\p{Zs}");

    /// Matches a string or character literal as group 1, or else any text up to the next one.
    /// The quantifiers are possessive, so that a long string does not overflow the stack.
    private static final Pattern LITERAL_OR_TEXT =
            Pattern.compile("(\"(?:[^\"\\\\]++|\\\\.)*+\"|'\\\\?.')|[^\"']++");

    private Spaces() {}

    /// Replaces each Unicode space with an ASCII space, and removes zero-width spaces.
    public static String normalize(String text) {
        return VISIBLE_SPACE.matcher(ZERO_WIDTH_SPACE.matcher(text).replaceAll("")).replaceAll(" ");
    }

    /// Like [#normalize], but preserves the contents of string and character literals.
    public static String normalizeOutsideQuotes(String text) {
        if (CharMatcher.ascii().matchesAllOf(text)) {
            return text;
        }
        return LITERAL_OR_TEXT
                .matcher(text)
                .replaceAll(match ->
                        Matcher.quoteReplacement(
                                match.group(1) == null ? normalize(match.group()) : match.group()));
    }

    /// Normalizes a line's indentation and removes its trailing spaces. The text between them
    /// is preserved.
    public static String normalizeMargins(String line) {
        int start = 0;
        int end = line.length();
        while (end > 0 && isSpace(line.charAt(end - 1))) {
            end--;
        }
        while (start < end && isSpace(line.charAt(start))) {
            start++;
        }
        return normalize(line.substring(0, start)) + line.substring(start, end);
    }

    /// Removes leading and trailing spaces of every kind.
    public static String strip(String text) {
        return normalizeMargins(text).stripLeading();
    }

    private static boolean isSpace(char character) {
        return Character.isWhitespace(character)
                || Character.isSpaceChar(character)
                || ZERO_WIDTH.indexOf(character) >= 0;
    }
}
