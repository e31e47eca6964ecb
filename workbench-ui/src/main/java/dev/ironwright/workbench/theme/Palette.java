package dev.ironwright.workbench.theme;

import javafx.scene.paint.Color;

import java.util.List;

/// Theme colours for canvas drawings, which CSS cannot style.
///
/// @param backgroundColour the background
/// @param headerBackground the background of headers and alternate rows
/// @param textColour primary text
/// @param mutedTextColour secondary text
/// @param gridLineColour rules and grids
/// @param accentColour the selection
/// @param errorColour failing steps and lost packets
/// @param roleColours the colours assigned to host roles, in rotation
public record Palette(
        Color backgroundColour,
        Color headerBackground,
        Color textColour,
        Color mutedTextColour,
        Color gridLineColour,
        Color accentColour,
        Color errorColour,
        List<Color> roleColours) {

    static final Palette LIGHT =
            new Palette(
                    Color.web("#ffffff"),
                    Color.web("#f6f8fa"),
                    Color.web("#24292f"),
                    Color.web("#57606a"),
                    Color.web("#d0d7de"),
                    Color.web("#0969da"),
                    Color.web("#cf222e"),
                    parseColours("#0969da", "#8250df", "#1a7f37", "#bf5700", "#0e7490", "#bf3989"));

    static final Palette DARK =
            new Palette(
                    Color.web("#0d1117"),
                    Color.web("#161b22"),
                    Color.web("#c9d1d9"),
                    Color.web("#8b949e"),
                    Color.web("#30363d"),
                    Color.web("#58a6ff"),
                    Color.web("#ff7b72"),
                    parseColours("#58a6ff", "#bc8cff", "#56d364", "#f0883e", "#39c5cf", "#f778ba"));

    public Palette {
        roleColours = List.copyOf(roleColours);
    }

    private static List<Color> parseColours(String... hexCodes) {
        return List.of(hexCodes).stream().map(Color::web).toList();
    }

    public boolean isDark() {
        return backgroundColour.getBrightness() < 0.5;
    }

    /// Returns the colour of the role with this index.
    public Color roleColour(int roleIndex) {
        return roleColours.get(Math.floorMod(roleIndex, roleColours.size()));
    }

    /// Returns a colour blended with the background, at an opacity from 0 to 1.
    public Color blendWithBackground(Color colour, double opacity) {
        return backgroundColour.interpolate(colour, opacity);
    }
}
