package dev.ironwright.invariants.report.diagram;

import java.util.ArrayList;
import java.util.List;

/// Text that is broken into lines of limited width.
///
/// @param width the width of the longest line
record WrappedText(List<String> lines, double width) {

    private static final String ELLIPSIS = "…";

    /// Breaks text between arguments if possible, otherwise between the words of an identifier,
    /// otherwise anywhere. Text beyond `maxLines` is replaced by an ellipsis.
    static WrappedText of(String text, double size, double maxWidth, int maxLines) {
        var lines = new ArrayList<String>();
        int from = 0;
        do {
            int end = fittingEnd(text, from, size, maxWidth);
            if (end < text.length() && lines.size() == maxLines - 1) {
                end = fittingEnd(text, from, size, maxWidth - TextWidth.of(ELLIPSIS, size));
                lines.add(text.substring(from, end) + ELLIPSIS);
                break;
            }
            end = end < text.length() ? lineEnd(text, from, end) : end;
            lines.add(text.substring(from, end).stripTrailing());
            from = end < text.length() && text.charAt(end) == ' ' ? end + 1 : end;
        } while (from < text.length());
        double width = 0;
        for (var line : lines) {
            width = Math.max(width, TextWidth.of(line, size));
        }
        return new WrappedText(lines, width);
    }

    /// Returns the end of the longest substring that fits, which has at least one character.
    private static int fittingEnd(String text, int from, double size, double maxWidth) {
        double width = 0;
        int end = from;
        while (end < text.length()) {
            int character = text.codePointAt(end);
            width += TextWidth.of(character) * size;
            if (width > maxWidth + 1e-6 && end > from) {
                break;
            }
            end += Character.charCount(character);
        }
        return end;
    }

    private static int lineEnd(String text, int from, int limit) {
        for (int end = limit; end > from + (limit - from) / 3; end--) {
            if (text.charAt(end) == ' ' || text.charAt(end - 1) == '(') {
                return end;
            }
        }
        for (int end = limit; end > from; end--) {
            char before = text.charAt(end - 1);
            char after = text.charAt(end);
            if (after == ' '
                    || "(=_".indexOf(before) >= 0
                    || !Character.isUpperCase(before) && Character.isUpperCase(after)) {
                return end;
            }
        }
        return limit;
    }
}
