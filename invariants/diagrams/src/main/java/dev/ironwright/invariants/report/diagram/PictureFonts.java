package dev.ironwright.invariants.report.diagram;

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

    private static final String FOLDER = "/com/formdev/flatlaf/fonts/roboto/";
    private static final Font REGULAR = load(false);
    private static final Font BOLD = load(true);

    private PictureFonts() {}

    /// A run of text that is drawn in a single font.
    record Run(String text, Font font) {}

    /// Splits a text into runs, each with a font that has its characters.
    static List<Run> runs(String text, boolean bold, double size) {
        var runs = new ArrayList<Run>();
        int from = 0;
        while (from < text.length()) {
            int to = from;
            boolean bundled = isBundled(text.codePointAt(from));
            while (to < text.length() && isBundled(text.codePointAt(to)) == bundled) {
                to += Character.charCount(text.codePointAt(to));
            }
            var font = bundled ? bold ? BOLD : REGULAR : fallback();
            runs.add(new Run(text.substring(from, to), font.deriveFont((float) size)));
            from = to;
        }
        return runs;
    }

    private static Font fallback() {
        return new Font(Font.SANS_SERIF, Font.PLAIN, 1);
    }

    /// Tests whether the system's fallback font has a character.
    static boolean isInstalled(int codePoint) {
        return fallback().canDisplay(codePoint);
    }

    static boolean isBundled(int codePoint) {
        return REGULAR.canDisplay(codePoint);
    }

    /// Opens a bundled font file for embedding.
    static InputStream file(boolean bold) {
        var name = FOLDER + (bold ? "Roboto-Bold.ttf" : "Roboto-Regular.ttf");
        var file = PictureFonts.class.getResourceAsStream(name);
        if (file == null) {
            throw new IllegalStateException(
                    "the bundled font " + name + " is missing; reinstall Ironwright");
        }
        return file;
    }

    private static Font load(boolean bold) {
        try (var file = file(bold)) {
            return Font.createFont(Font.TRUETYPE_FONT, file);
        } catch (FontFormatException e) {
            throw new IllegalStateException(
                    "the bundled Roboto font is corrupt; reinstall Ironwright", e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
