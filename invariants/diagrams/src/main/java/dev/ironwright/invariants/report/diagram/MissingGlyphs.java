package dev.ironwright.invariants.report.diagram;

import java.awt.Color;
import java.awt.geom.Point2D;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;

/// Finds the characters of a drawing that the bundled font lacks.
final class MissingGlyphs implements Pen {

    private static final int MAX_LISTED = 8;

    private final Set<Integer> characters = new TreeSet<>();

    MissingGlyphs(List<Drawing> pages) {
        pages.forEach(page -> page.on(this));
    }

    /// Warns about characters that no installed font has either.
    List<String> undrawableWarnings() {
        return warning(
                character -> !PictureFonts.isInstalled(character),
                "No installed font has %s, so the file shows empty boxes instead. Install a font"
                        + " with these characters, or export as SVG or HTML.");
    }

    /// Warns about letters and digits that a PDF contains only as outlines.
    List<String> outlineWarnings() {
        return warning(
                character ->
                        Character.isLetterOrDigit(character) && PictureFonts.isInstalled(character),
                "The PDF's font lacks %s, so these characters are drawn as outlines and cannot be"
                        + " searched or copied.");
    }

    private List<String> warning(IntPredicate isAffected, String template) {
        var glyphs = characters.stream().filter(isAffected::test).toList();
        var glyphList =
                glyphs.stream()
                        .limit(MAX_LISTED)
                        .map(it -> "%s (U+%04X)".formatted(Character.toString(it), it))
                        .collect(Collectors.joining(", "));
        var suffix =
                glyphs.size() > MAX_LISTED ? " and " + (glyphs.size() - MAX_LISTED) + " more" : "";
        return glyphs.isEmpty() ? List.of() : List.of(template.formatted(glyphList + suffix));
    }

    @Override
    public void text(String text, Point2D position, Type textStyle, String fullText) {
        text.codePoints().filter(it -> !PictureFonts.isBundled(it)).forEach(characters::add);
    }

    @Override
    public void line(Point2D from, Point2D to, double width, boolean dashed, Color colour) {}

    @Override
    public void path(List<Point2D> points, double width, Color colour) {}

    @Override
    public void shape(List<Point2D> corners, Color fill) {}

    @Override
    public void box(Bounds bounds, Color fill, Color border) {}

    @Override
    public void oval(Bounds bounds, Color fill, Color border) {}
}
