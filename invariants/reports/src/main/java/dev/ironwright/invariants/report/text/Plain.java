package dev.ironwright.invariants.report.text;

import java.util.regex.Pattern;

/// Escapes control characters, so that names and values of users cannot steer the terminal.
public final class Plain {

    /// Control characters but tabs and ends of lines, marks that turn the direction of writing, and
    /// halves of surrogate pairs, which UTF-8 cannot hold.
    private static final String STEERING =
            "[\\x00-\\x08\\x0b\\x0c\\x0e-\\x1f\\x7f-\\x9f"
                + "\\u061c\\u200e\\u200f\\u202a-\\u202e\\u2066-\\u2069\\p{Cs}]|\\r(?![\\r\\n]|$)";

    private static final Pattern ALL = Pattern.compile(STEERING);
    private static final Pattern ALL_BUT_COLOURS =
            Pattern.compile("(?!\\x1b\\[[0-9;]*m)(?:" + STEERING + ")");

    private Plain() {}

    /// JSON that any reader and any file takes: the same values, with all that is not plain escaped.
    public static String json(String json) {
        return text(json, AnsiStyle.NONE);
    }

    /// The text with what would steer written as in Java and JSON, such as `\u001b`.
    ///
    /// @param style the colours that stay
    public static String text(String text, AnsiStyle style) {
        var steering = style == AnsiStyle.NONE ? ALL : ALL_BUT_COLOURS;
        return steering.matcher(text)
                .replaceAll(match -> "\\\\u%04x".formatted((int) match.group().charAt(0)));
    }
}
