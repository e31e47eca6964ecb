package dev.ironwright.invariants.report.diagram;

/// Estimates an upper bound for the width of text, without knowing the font.
final class TextWidth {

    private static final String NARROW = "iljtfrI.,:;|'()[] ";
    private static final String WIDE = "mwMW@—→";

    private TextWidth() {}

    /// What a text takes in any of the usual fonts, at most.
    static double of(String text, double size) {
        return text.codePoints().mapToDouble(TextWidth::ofLetter).sum() * size;
    }

    /// How many usual letters would be as wide.
    static double inLetters(String text) {
        return text.codePoints()
                .mapToDouble(letter -> Character.isIdeographic(letter) || isFull(letter) ? 1.8 : 1)
                .sum();
    }

    private static double ofLetter(int letter) {
        if (NARROW.indexOf(letter) >= 0) {
            return 0.38;
        }
        if (Character.isIdeographic(letter) || isFull(letter)) {
            return 1.02;
        }
        return WIDE.indexOf(letter) >= 0 ? 0.95 : Character.isUpperCase(letter) ? 0.74 : 0.61;
    }

    /// Kana, Hangul, full forms and signs such as emoji are as wide as ideographs.
    private static boolean isFull(int letter) {
        return letter >= 0x1100 && letter <= 0x115f
                || letter >= 0x2e80 && letter <= 0xd7a3
                || letter >= 0xf900 && letter <= 0xfaff
                || letter >= 0xff00 && letter <= 0xff60
                || letter >= 0x1f000;
    }
}
