package dev.ironwright.diagrams;

import java.util.stream.IntStream;

/// Estimates an upper bound for the width of text, without knowing the font.
final class TextWidth {

    private static final String NARROW_CHARACTERS = "iljtfrI.,:;|'()[] ";
    private static final String WIDE_CHARACTERS = "mwMW@—→…%⏎";
    private static final String OPERATOR_CHARACTERS = "=+#<>~&×−";

    private static final double[] ASCII_WIDTHS =
            IntStream.range(0, 128).mapToDouble(TextWidth::estimateRelativeWidth).toArray();

    private TextWidth() {}

    /// Returns the width of a text in pixels.
    static double inPixels(String text, double fontSize) {
        double width = 0;
        for (int i = 0; i < text.length(); i += Character.charCount(text.codePointAt(i))) {
            width += relativeWidthOf(text.codePointAt(i));
        }
        return width * fontSize;
    }

    /// Returns the width of a character as a multiple of the font size.
    static double relativeWidthOf(int codePoint) {
        return codePoint < ASCII_WIDTHS.length
                ? ASCII_WIDTHS[codePoint]
                : estimateRelativeWidth(codePoint);
    }

    private static double estimateRelativeWidth(int codePoint) {
        if (NARROW_CHARACTERS.indexOf(codePoint) >= 0) {
            return 0.38;
        }
        if (Character.isIdeographic(codePoint) || isFullWidth(codePoint)) {
            return 1.02;
        }
        if (OPERATOR_CHARACTERS.indexOf(codePoint) >= 0) {
            return 0.8;
        }
        if (Character.isDigit(codePoint)) {
            return 0.64;
        }
        return WIDE_CHARACTERS.indexOf(codePoint) >= 0
                ? 0.95
                : Character.isUpperCase(codePoint) ? 0.74 : 0.61;
    }

    /// Returns whether a character is as wide as an ideograph, as are kana, Hangul,
    /// full-width forms and emoji.
    private static boolean isFullWidth(int codePoint) {
        return codePoint >= 0x1100 && codePoint <= 0x115f
                || codePoint >= 0x2e80 && codePoint <= 0xd7a3
                || codePoint >= 0xf900 && codePoint <= 0xfaff
                || codePoint >= 0xff00 && codePoint <= 0xff60
                || codePoint >= 0x1f000;
    }
}
