package dev.ironwright.invariants.report.diagram;

import com.google.common.xml.XmlEscapers;

import java.awt.Color;
import java.awt.geom.Point2D;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;

/// A [Pen] that produces SVG markup.
final class SvgPen implements Pen {

    private final StringBuilder content = new StringBuilder();

    /// Returns a drawing as an SVG element, which is also a valid file.
    static String svg(Drawing drawing) {
        var pen = new SvgPen();
        drawing.on(pen);
        return pen.svgDocument(drawing.width(), drawing.height());
    }

    private String svgDocument(double width, double height) {
        return """
        <svg xmlns="http://www.w3.org/2000/svg" width="%1$s" height="%2$s" viewBox="0 0 %1$s %2$s" \
        font-family="Inter, Roboto, 'Segoe UI', 'Helvetica Neue', Arial, sans-serif">
        <rect width="100%%" height="100%%" fill="#ffffff"/>
        %3$s</svg>
        """
                .formatted(formatNumber(width), formatNumber(height), content);
    }

    @Override
    public void line(Point2D from, Point2D to, double width, boolean dashed, Color colour) {
        add(
                "<line x1=\"%s\" y1=\"%s\" x2=\"%s\" y2=\"%s\" stroke=\"%s\" stroke-width=\"%s\"%s/>"
                        .formatted(
                                formatNumber(from.getX()),
                                formatNumber(from.getY()),
                                formatNumber(to.getX()),
                                formatNumber(to.getY()),
                                hexColour(colour),
                                formatNumber(width),
                                dashed ? " stroke-dasharray=\"5 4\"" : ""));
    }

    @Override
    public void path(List<Point2D> points, double width, Color colour) {
        add(
                "<polyline points=\"%s\" fill=\"none\" stroke=\"%s\" stroke-width=\"%s\"/>"
                        .formatted(points(points), hexColour(colour), formatNumber(width)));
    }

    @Override
    public void shape(List<Point2D> corners, Color fill) {
        add("<polygon points=\"%s\" fill=\"%s\"/>".formatted(points(corners), hexColour(fill)));
    }

    private static String points(List<Point2D> points) {
        return points.stream()
                .map(each -> formatNumber(each.getX()) + "," + formatNumber(each.getY()))
                .collect(Collectors.joining(" "));
    }

    @Override
    public void oval(Bounds bounds, Color fill, Color border) {
        add(
                "<ellipse cx=\"%s\" cy=\"%s\" rx=\"%s\" ry=\"%s\" fill=\"%s\" stroke=\"%s\"/>"
                        .formatted(
                                formatNumber(bounds.x() + bounds.width() / 2),
                                formatNumber(bounds.y() + bounds.height() / 2),
                                formatNumber(bounds.width() / 2),
                                formatNumber(bounds.height() / 2),
                                hexColour(fill),
                                hexColour(border)));
    }

    @Override
    public void box(Bounds bounds, Color fill, Color border) {
        add(
                "<rect x=\"%s\" y=\"%s\" width=\"%s\" height=\"%s\" rx=\"4\" fill=\"%s\" stroke=\"%s\"/>"
                        .formatted(
                                formatNumber(bounds.x()),
                                formatNumber(bounds.y()),
                                formatNumber(bounds.width()),
                                formatNumber(bounds.height()),
                                hexColour(fill),
                                hexColour(border)));
    }

    @Override
    public void text(String text, Point2D position, Type textStyle, String fullText) {
        var anchor = textStyle.anchor() == 0 ? "start" : textStyle.anchor() == 1 ? "end" : "middle";
        add(
                "<text x=\"%s\" y=\"%s\" font-size=\"%s\"%s text-anchor=\"%s\" fill=\"%s\">%s%s</text>"
                        .formatted(
                                formatNumber(position.getX()),
                                formatNumber(position.getY() + textStyle.size() * 0.35),
                                formatNumber(textStyle.size()),
                                textStyle.bold() ? " font-weight=\"600\"" : "",
                                anchor,
                                hexColour(textStyle.colour()),
                                text.equals(fullText)
                                        ? ""
                                        : "<title>" + escaped(fullText) + "</title>",
                                escaped(text)));
    }

    private void add(String element) {
        content.append(element).append('\n');
    }

    /// Formats a number with one decimal, independently of the locale.
    private static String formatNumber(double value) {
        return String.valueOf(Math.round(value * 10) / 10.0);
    }

    private static String hexColour(Color colour) {
        return "#" + HexFormat.of().toHexDigits(colour.getRGB() & 0xffffff, 6);
    }

    private static String escaped(String text) {
        return XmlEscapers.xmlContentEscaper().escape(text);
    }
}
