package dev.ironwright.diagrams;

import com.google.common.xml.XmlEscapers;

import java.awt.Color;
import java.awt.geom.Point2D;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;

/// A [Pen] that produces SVG markup.
final class SvgPen implements Pen {

    private final StringBuilder svgElements = new StringBuilder();

    /// Returns a drawing as an SVG element, which is also a valid file.
    static String renderSvg(Drawing drawing) {
        var pen = new SvgPen();
        drawing.draw(pen);
        return pen.svgDocument(drawing.width(), drawing.height());
    }

    private String svgDocument(double width, double height) {
        return """
        <svg xmlns="http://www.w3.org/2000/svg" width="%1$s" height="%2$s" viewBox="0 0 %1$s %2$s" \
        font-family="Inter, Roboto, 'Segoe UI', 'Helvetica Neue', Arial, sans-serif">
        <rect width="100%%" height="100%%" fill="#ffffff"/>
        %3$s</svg>
        """
                .formatted(formatNumber(width), formatNumber(height), svgElements);
    }

    @Override
    public void drawLine(
            Point2D startPoint,
            Point2D endPoint,
            double strokeWidth,
            boolean isDashed,
            Color colour) {
        appendElement(
                "<line x1=\"%s\" y1=\"%s\" x2=\"%s\" y2=\"%s\" stroke=\"%s\" stroke-width=\"%s\"%s/>"
                        .formatted(
                                formatNumber(startPoint.getX()),
                                formatNumber(startPoint.getY()),
                                formatNumber(endPoint.getX()),
                                formatNumber(endPoint.getY()),
                                hexColour(colour),
                                formatNumber(strokeWidth),
                                isDashed ? " stroke-dasharray=\"5 4\"" : ""));
    }

    @Override
    public void drawPolyline(List<Point2D> points, double strokeWidth, Color colour) {
        appendElement(
                "<polyline points=\"%s\" fill=\"none\" stroke=\"%s\" stroke-width=\"%s\"/>"
                        .formatted(
                                formatPoints(points),
                                hexColour(colour),
                                formatNumber(strokeWidth)));
    }

    @Override
    public void fillPolygon(List<Point2D> corners, Color fillColour) {
        appendElement(
                "<polygon points=\"%s\" fill=\"%s\"/>"
                        .formatted(formatPoints(corners), hexColour(fillColour)));
    }

    private static String formatPoints(List<Point2D> points) {
        return points.stream()
                .map(point -> formatNumber(point.getX()) + "," + formatNumber(point.getY()))
                .collect(Collectors.joining(" "));
    }

    @Override
    public void drawOval(Bounds bounds, Color fillColour, Color borderColour) {
        appendElement(
                "<ellipse cx=\"%s\" cy=\"%s\" rx=\"%s\" ry=\"%s\" fill=\"%s\" stroke=\"%s\"/>"
                        .formatted(
                                formatNumber(bounds.x() + bounds.width() / 2),
                                formatNumber(bounds.y() + bounds.height() / 2),
                                formatNumber(bounds.width() / 2),
                                formatNumber(bounds.height() / 2),
                                hexColour(fillColour),
                                hexColour(borderColour)));
    }

    @Override
    public void drawRoundedBox(Bounds bounds, Color fillColour, Color borderColour) {
        appendElement(
                "<rect x=\"%s\" y=\"%s\" width=\"%s\" height=\"%s\" rx=\"4\" fill=\"%s\" stroke=\"%s\"/>"
                        .formatted(
                                formatNumber(bounds.x()),
                                formatNumber(bounds.y()),
                                formatNumber(bounds.width()),
                                formatNumber(bounds.height()),
                                hexColour(fillColour),
                                hexColour(borderColour)));
    }

    @Override
    public void drawText(String text, Point2D position, TextStyle textStyle, String fullText) {
        var textAnchor =
                textStyle.horizontalAnchor() == 0
                        ? "start"
                        : textStyle.horizontalAnchor() == 1 ? "end" : "middle";
        appendElement(
                "<text x=\"%s\" y=\"%s\" font-size=\"%s\"%s text-anchor=\"%s\" fill=\"%s\">%s%s</text>"
                        .formatted(
                                formatNumber(position.getX()),
                                formatNumber(position.getY() + textStyle.fontSize() * 0.35),
                                formatNumber(textStyle.fontSize()),
                                textStyle.isBold() ? " font-weight=\"600\"" : "",
                                textAnchor,
                                hexColour(textStyle.colour()),
                                text.equals(fullText)
                                        ? ""
                                        : "<title>" + escapeXml(fullText) + "</title>",
                                escapeXml(text)));
    }

    private void appendElement(String element) {
        svgElements.append(element).append('\n');
    }

    /// Formats a number with one decimal, independently of the locale.
    private static String formatNumber(double value) {
        return String.valueOf(Math.round(value * 10) / 10.0);
    }

    private static String hexColour(Color colour) {
        return "#" + HexFormat.of().toHexDigits(colour.getRGB() & 0xffffff, 6);
    }

    private static String escapeXml(String text) {
        return XmlEscapers.xmlContentEscaper().escape(text);
    }
}
