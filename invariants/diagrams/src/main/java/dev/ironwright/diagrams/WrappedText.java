package dev.ironwright.diagrams;

import java.util.ArrayList;
import java.util.List;

/// Text that is broken into lines of limited width.
///
/// @param width the width of the longest line
record WrappedText(List<String> lines, double width) {

    private static final String ELLIPSIS = "…";

    /// Breaks text between arguments if possible, otherwise between the words of an identifier,
    /// otherwise anywhere. Text beyond `maxLines` is replaced by an ellipsis.
    static WrappedText wrap(String text, double fontSize, double maxWidth, int maxLines) {
        var lines = new ArrayList<String>();
        int lineStart = 0;
        do {
            int endIndex = lastFittingIndex(text, lineStart, fontSize, maxWidth);
            if (endIndex < text.length() && lines.size() == maxLines - 1) {
                endIndex =
                        lastFittingIndex(
                                text,
                                lineStart,
                                fontSize,
                                maxWidth - TextWidth.inPixels(ELLIPSIS, fontSize));
                lines.add(text.substring(lineStart, endIndex) + ELLIPSIS);
                break;
            }
            endIndex =
                    endIndex < text.length() ? findLineBreak(text, lineStart, endIndex) : endIndex;
            lines.add(text.substring(lineStart, endIndex).stripTrailing());
            lineStart =
                    endIndex < text.length() && text.charAt(endIndex) == ' '
                            ? endIndex + 1
                            : endIndex;
        } while (lineStart < text.length());
        double width = 0;
        for (var line : lines) {
            width = Math.max(width, TextWidth.inPixels(line, fontSize));
        }
        return new WrappedText(lines, width);
    }

    /// Returns the exclusive end index of the longest substring that starts at `lineStart` and
    /// fits in `maxWidth`. The substring includes at least one character, even if that
    /// character is too wide.
    private static int lastFittingIndex(
            String text, int lineStart, double fontSize, double maxWidth) {
        double width = 0;
        int endIndex = lineStart;
        while (endIndex < text.length()) {
            int codePoint = text.codePointAt(endIndex);
            width += TextWidth.relativeWidthOf(codePoint) * fontSize;
            if (width > maxWidth + 1e-6 && endIndex > lineStart) {
                break;
            }
            endIndex += Character.charCount(codePoint);
        }
        return endIndex;
    }

    private static int findLineBreak(String text, int lineStart, int maxEndIndex) {
        for (int endIndex = maxEndIndex;
                endIndex > lineStart + (maxEndIndex - lineStart) / 3;
                endIndex--) {
            if (text.charAt(endIndex) == ' ' || text.charAt(endIndex - 1) == '(') {
                return endIndex;
            }
        }
        for (int endIndex = maxEndIndex; endIndex > lineStart; endIndex--) {
            char charBefore = text.charAt(endIndex - 1);
            char charAfter = text.charAt(endIndex);
            if (charAfter == ' '
                    || "(=_".indexOf(charBefore) >= 0
                    || !Character.isUpperCase(charBefore) && Character.isUpperCase(charAfter)) {
                return endIndex;
            }
        }
        return maxEndIndex;
    }
}
