package dev.ironwright.diagrams;

import dev.ironwright.protocols.Colour;

import java.awt.Color;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/// A light or dark colour palette for diagrams.
///
/// @param backgroundColour the background colour
/// @param defaultShade the shades for shapes that specify no colour
public record PictureColours(
        Color backgroundColour,
        Color textColour,
        Color mutedColour,
        Shade defaultShade,
        Map<Colour, Shade> shadesByColour,
        List<Color> roleColours) {

    /// The shades of one palette colour.
    ///
    /// @param strongColour for borders and emphasized fills
    /// @param paleColour for backgrounds behind text
    /// @param textOnStrongColour for text on a `strongColour` fill
    public record Shade(Color strongColour, Color paleColour, Color textOnStrongColour) {}

    public static final PictureColours LIGHT =
            of(
                    List.of(0xffffff, 0x24292f, 0x57606a),
                    List.of(
                            0x6e7781, 0x0969da, 0xbc4c00, 0x1a7f37, 0x8250df, 0x0e7490, 0xbf3989,
                            0x8a6700, 0xcf222e),
                    0.12,
                    List.of(0x0969da, 0x8250df, 0x1a7f37, 0xbf5700, 0x0e7490, 0xbf3989));

    public static final PictureColours DARK =
            of(
                    List.of(0x0d1117, 0xe6edf3, 0x8b949e),
                    List.of(
                            0x8b949e, 0x58a6ff, 0xf0883e, 0x56d364, 0xbc8cff, 0x39c5cf, 0xf778ba,
                            0xe3b341, 0xff7b72),
                    0.2,
                    List.of(0x58a6ff, 0xbc8cff, 0x56d364, 0xf0883e, 0x39c5cf, 0xf778ba));

    public PictureColours {
        shadesByColour = Collections.unmodifiableMap(new EnumMap<>(shadesByColour));
        roleColours = List.copyOf(roleColours);
    }

    private static PictureColours of(
            List<Integer> baseRgbValues,
            List<Integer> strongRgbValues,
            double opacity,
            List<Integer> roleRgbValues) {
        var backgroundColour = new Color(baseRgbValues.getFirst());
        var paletteColours = List.of(Colour.values());
        var shadesByColour = new EnumMap<Colour, Shade>(Colour.class);
        for (int i = 0; i < strongRgbValues.size(); i++) {
            var colour = new Color(strongRgbValues.get(i));
            shadesByColour.put(
                    paletteColours.get(i),
                    new Shade(colour, blend(backgroundColour, colour, opacity), backgroundColour));
        }
        var textColour = new Color(baseRgbValues.get(1));
        var mutedColour = new Color(baseRgbValues.get(2));
        return new PictureColours(
                backgroundColour,
                textColour,
                mutedColour,
                new Shade(
                        mutedColour,
                        blend(backgroundColour, mutedColour, opacity / 3),
                        backgroundColour),
                shadesByColour,
                roleRgbValues.stream().map(Color::new).toList());
    }

    Shade shadeOf(Colour colour) {
        return shadesByColour.getOrDefault(colour, defaultShade);
    }

    /// Returns the colour of the role with the given index in the setup.
    Color roleColour(int roleIndex) {
        return roleColours.get(Math.floorMod(roleIndex, roleColours.size()));
    }

    /// Blends a colour with the background: 0 gives the background, and 1 the colour.
    Color tint(Color colour, double opacity) {
        return blend(backgroundColour, colour, opacity);
    }

    private static Color blend(Color background, Color colour, double opacity) {
        var backgroundRgb = background.getRGBColorComponents(null);
        var colourRgb = colour.getRGBColorComponents(null);
        var blendedRgb =
                IntStream.range(0, 3)
                        .mapToDouble(i ->
                                Math.clamp(
                                        backgroundRgb[i]
                                                + (colourRgb[i] - backgroundRgb[i]) * opacity,
                                        0,
                                        1))
                        .toArray();
        return new Color((float) blendedRgb[0], (float) blendedRgb[1], (float) blendedRgb[2]);
    }
}
