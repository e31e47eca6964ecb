package dev.ironwright.workbench.theme;

import javafx.scene.text.Font;
import javafx.scene.text.FontWeight;

import java.util.List;

/// The bundled fonts: Inter for interface text, and JetBrains Mono for code and values.
public final class Fonts {

    private static final String FONT_RESOURCE_FOLDER = "/com/formdev/flatlaf/fonts/";
    private static final List<String> FONT_FILES =
            List.of(
                    "inter/Inter-Regular.otf",
                    "inter/Inter-SemiBold.otf",
                    "inter/Inter-Bold.otf",
                    "inter/Inter-Italic.otf",
                    "jetbrains_mono/JetBrainsMono-Regular.ttf",
                    "jetbrains_mono/JetBrainsMono-Bold.ttf",
                    "jetbrains_mono/JetBrainsMono-Italic.ttf");

    public static final String TEXT_FONT_FAMILY = "Inter";

    private Fonts() {}

    /// Makes the fonts known to JavaFX. A font that is missing is replaced by the platform's.
    public static void loadBundledFonts() {
        for (var file : FONT_FILES) {
            var url = Fonts.class.getResource(FONT_RESOURCE_FOLDER + file);
            if (url != null) {
                Font.loadFont(url.toExternalForm(), 13);
            }
        }
    }

    /// The font of labels in drawings.
    public static Font regularFont(double size) {
        return Font.font(TEXT_FONT_FAMILY, size);
    }

    /// The font of emphasized labels in drawings.
    public static Font semiBoldFont(double size) {
        return Font.font(TEXT_FONT_FAMILY, FontWeight.SEMI_BOLD, size);
    }
}
