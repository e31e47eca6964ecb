package dev.ironwright.diagrams;

import java.awt.Font;
import java.awt.FontFormatException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/// Provides the bundled Roboto font for diagrams, with a system font as the fallback for
/// characters that it lacks, such as Chinese.
final class PictureFonts {

    private static final String FONT_RESOURCE_FOLDER = "/com/formdev/flatlaf/fonts/roboto/";
    private static final Font REGULAR = loadFont(false);
    private static final Font BOLD = loadFont(true);

    private PictureFonts() {}

    /// A run of text that is drawn in a single font.
    record FontRun(String text, Font font) {}

    /// Splits a text into runs, each with a font that has its characters.
    static List<FontRun> splitIntoFontRuns(String text, boolean isBold, double fontSize) {
        var fontRuns = new ArrayList<FontRun>();
        int runStart = 0;
        while (runStart < text.length()) {
            int runEnd = runStart;
            boolean usesBundledFont = bundledFontHasGlyph(text.codePointAt(runStart));
            while (runEnd < text.length()
                    && bundledFontHasGlyph(text.codePointAt(runEnd)) == usesBundledFont) {
                runEnd += Character.charCount(text.codePointAt(runEnd));
            }
            var font = usesBundledFont ? isBold ? BOLD : REGULAR : fallbackFont();
            fontRuns.add(
                    new FontRun(
                            text.substring(runStart, runEnd), font.deriveFont((float) fontSize)));
            runStart = runEnd;
        }
        return fontRuns;
    }

    private static Font fallbackFont() {
        return new Font(Font.SANS_SERIF, Font.PLAIN, 1);
    }

    /// Tests whether the system's fallback font has a character.
    static boolean systemFontHasGlyph(int codePoint) {
        return fallbackFont().canDisplay(codePoint);
    }

    static boolean bundledFontHasGlyph(int codePoint) {
        return REGULAR.canDisplay(codePoint);
    }

    /// Opens a bundled font file for embedding.
    static InputStream openFontResource(boolean isBold) {
        var resourceName =
                FONT_RESOURCE_FOLDER + (isBold ? "Roboto-Bold.ttf" : "Roboto-Regular.ttf");
        var fontStream = PictureFonts.class.getResourceAsStream(resourceName);
        if (fontStream == null) {
            throw new IllegalStateException(
                    "the bundled font " + resourceName + " is missing; reinstall Ironwright");
        }
        return fontStream;
    }

    private static Font loadFont(boolean isBold) {
        try (var fontStream = openFontResource(isBold)) {
            return Font.createFont(Font.TRUETYPE_FONT, fontStream);
        } catch (FontFormatException e) {
            throw new IllegalStateException(
                    "the bundled Roboto font is corrupt; reinstall Ironwright", e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
