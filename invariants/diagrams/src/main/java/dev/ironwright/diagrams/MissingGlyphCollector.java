package dev.ironwright.diagrams;

import java.awt.Color;
import java.awt.geom.Point2D;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;

/// Finds the characters of a drawing that the bundled font lacks.
final class MissingGlyphCollector implements Pen {

    private static final int MAX_LISTED_GLYPHS = 8;

    private final Set<Integer> missingCodePoints = new TreeSet<>();

    MissingGlyphCollector(List<Drawing> pages) {
        pages.forEach(page -> page.draw(this));
    }

    /// Warns about characters that no installed font has either.
    List<String> undrawableWarnings() {
        return warningsFor(
                codePoint -> !PictureFonts.systemFontHasGlyph(codePoint),
                "No installed font has %s, so the file shows empty boxes instead. Install a font"
                        + " with these characters, or export as SVG or HTML.");
    }

    /// Warns about letters and digits that a PDF contains only as outlines.
    List<String> outlineWarnings() {
        return warningsFor(
                codePoint ->
                        Character.isLetterOrDigit(codePoint)
                                && PictureFonts.systemFontHasGlyph(codePoint),
                "The PDF's font lacks %s, so these characters are drawn as outlines and cannot be"
                        + " searched or copied.");
    }

    private List<String> warningsFor(IntPredicate isAffected, String template) {
        var affectedCodePoints = missingCodePoints.stream().filter(isAffected::test).toList();
        var glyphList =
                affectedCodePoints.stream()
                        .limit(MAX_LISTED_GLYPHS)
                        .map(it ->
                                String.format(
                                        Locale.ROOT, "%s (U+%04X)", Character.toString(it), it))
                        .collect(Collectors.joining(", "));
        var suffix =
                affectedCodePoints.size() > MAX_LISTED_GLYPHS
                        ? " and " + (affectedCodePoints.size() - MAX_LISTED_GLYPHS) + " more"
                        : "";
        return affectedCodePoints.isEmpty()
                ? List.of()
                : List.of(template.formatted(glyphList + suffix));
    }

    @Override
    public void drawText(String text, Point2D position, TextStyle textStyle, String fullText) {
        text.codePoints()
                .filter(it -> !PictureFonts.bundledFontHasGlyph(it))
                .forEach(missingCodePoints::add);
    }

    @Override
    public void drawLine(
            Point2D startPoint,
            Point2D endPoint,
            double strokeWidth,
            boolean isDashed,
            Color colour) {}

    @Override
    public void drawPolyline(List<Point2D> points, double strokeWidth, Color colour) {}

    @Override
    public void fillPolygon(List<Point2D> corners, Color fillColour) {}

    @Override
    public void drawRoundedBox(Bounds bounds, Color fillColour, Color borderColour) {}

    @Override
    public void drawOval(Bounds bounds, Color fillColour, Color borderColour) {}
}
