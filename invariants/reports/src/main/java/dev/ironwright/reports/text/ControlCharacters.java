package dev.ironwright.reports.text;

import java.util.Locale;
import java.util.regex.Pattern;

/// Escapes control characters in output, so that user-supplied text cannot control the
/// terminal.
public final class ControlCharacters {

    /// Control characters other than tabs and line endings, bidirectional controls, and
    /// unpaired surrogates, which UTF-8 cannot encode.
    private static final String UNSAFE_CHARACTER_REGEX =
            "[\\x00-\\x08\\x0b\\x0c\\x0e-\\x1f\\x7f-\\x9f"
                + "\\u061c\\u200e\\u200f\\u202a-\\u202e\\u2066-\\u2069\\p{Cs}]|\\r(?![\\r\\n]|$)";

    private static final Pattern UNSAFE_PATTERN = Pattern.compile(UNSAFE_CHARACTER_REGEX);
    private static final Pattern UNSAFE_EXCEPT_COLOURS =
            Pattern.compile("(?!\\x1b\\[[0-9;]*m)(?:" + UNSAFE_CHARACTER_REGEX + ")");

    private ControlCharacters() {}

    /// Escapes unsafe characters in JSON text without changing its values.
    public static String escapeInJson(String json) {
        return escapeInText(json, AnsiStyle.NONE);
    }

    /// Replaces unsafe characters with Unicode escapes.
    ///
    /// @param style whether colour codes are preserved
    public static String escapeInText(String text, AnsiStyle style) {
        var unsafePattern = style == AnsiStyle.NONE ? UNSAFE_PATTERN : UNSAFE_EXCEPT_COLOURS;
        return unsafePattern
                .matcher(text)
                .replaceAll(match ->
                        String.format(Locale.ROOT, "\\\\u%04x", (int) match.group().charAt(0)));
    }
}
