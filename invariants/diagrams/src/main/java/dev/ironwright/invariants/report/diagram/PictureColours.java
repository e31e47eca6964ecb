package dev.ironwright.invariants.report.diagram;

import dev.ironwright.protocols.Colour;

import java.awt.Color;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/// A light or dark colour palette for diagrams.
///
/// @param surface the background colour
/// @param plain the shades for shapes that specify no colour
public record PictureColours(
        Color surface,
        Color text,
        Color muted,
        Shade plain,
        Map<Colour, Shade> colours,
        List<Color> roles) {

    /// The shades of one palette colour.
    ///
    /// @param strong for borders and emphasized fills
    /// @param pale for backgrounds behind text
    /// @param onStrong for text on a `strong` fill
    public record Shade(Color strong, Color pale, Color onStrong) {}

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
        colours = Collections.unmodifiableMap(new EnumMap<>(colours));
        roles = List.copyOf(roles);
    }

    private static PictureColours of(
            List<Integer> baseColours, List<Integer> strong, double opacity, List<Integer> roles) {
        var surface = new Color(baseColours.getFirst());
        var names = List.of(Colour.values());
        var colours = new EnumMap<Colour, Shade>(Colour.class);
        for (int i = 0; i < strong.size(); i++) {
            var colour = new Color(strong.get(i));
            colours.put(names.get(i), new Shade(colour, blend(surface, colour, opacity), surface));
        }
        var text = new Color(baseColours.get(1));
        var muted = new Color(baseColours.get(2));
        return new PictureColours(
                surface,
                text,
                muted,
                new Shade(muted, blend(surface, muted, opacity / 3), surface),
                colours,
                roles.stream().map(Color::new).toList());
    }

    Shade of(Colour colour) {
        return colours.getOrDefault(colour, plain);
    }

    /// Returns the colour of the role with the given index in the setup.
    Color role(int index) {
        return roles.get(Math.floorMod(index, roles.size()));
    }

    /// Blends a colour with the background: 0 gives the background, and 1 the colour.
    Color tint(Color colour, double opacity) {
        return blend(surface, colour, opacity);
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
