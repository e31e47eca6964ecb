package dev.ironwright.workbench.theme;

import javafx.scene.paint.Color;

import java.util.List;

/// Theme colours for canvas drawings, which CSS cannot style.
///
/// @param surface the background
/// @param band the background of headers and alternate rows
/// @param text primary text
/// @param muted secondary text
/// @param line rules and grids
/// @param accent the selection
/// @param danger failing steps and lost packets
/// @param lanes the colours assigned to host roles, in rotation
public record Palette(
        Color surface,
        Color band,
        Color text,
        Color muted,
        Color line,
        Color accent,
        Color danger,
        List<Color> lanes) {

    static final Palette LIGHT =
            new Palette(
                    Color.web("#ffffff"),
                    Color.web("#f6f8fa"),
                    Color.web("#24292f"),
                    Color.web("#57606a"),
                    Color.web("#d0d7de"),
                    Color.web("#0969da"),
                    Color.web("#cf222e"),
                    colours("#0969da", "#8250df", "#1a7f37", "#bf5700", "#0e7490", "#bf3989"));

    static final Palette DARK =
            new Palette(
                    Color.web("#0d1117"),
                    Color.web("#161b22"),
                    Color.web("#c9d1d9"),
                    Color.web("#8b949e"),
                    Color.web("#30363d"),
                    Color.web("#58a6ff"),
                    Color.web("#ff7b72"),
                    colours("#58a6ff", "#bc8cff", "#56d364", "#f0883e", "#39c5cf", "#f778ba"));

    public Palette {
        lanes = List.copyOf(lanes);
    }

    private static List<Color> colours(String... web) {
        return List.of(web).stream().map(Color::web).toList();
    }

    public boolean isDark() {
        return surface.getBrightness() < 0.5;
    }

    /// Returns the colour of the role with this index.
    public Color lane(int role) {
        return lanes.get(Math.floorMod(role, lanes.size()));
    }

    /// Returns a colour blended with the background, at an opacity from 0 to 1.
    public Color blend(Color colour, double opacity) {
        return surface.interpolate(colour, opacity);
    }
}
