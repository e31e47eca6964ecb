package dev.ironwright.diagrams;

import java.awt.Color;
import java.awt.geom.Point2D;
import java.util.List;

/// The drawing primitives that each output format implements. Coordinates are in pixels, and
/// `y` increases downwards.
public interface Pen {

    /// A text style.
    ///
    /// @param horizontalAnchor the horizontal alignment: 0 for left, 0.5 for centre, 1 for right
    record TextStyle(double fontSize, boolean isBold, double horizontalAnchor, Color colour) {}

    void drawLine(
            Point2D startPoint,
            Point2D endPoint,
            double strokeWidth,
            boolean isDashed,
            Color colour);

    /// Draws a polyline.
    void drawPolyline(List<Point2D> points, double strokeWidth, Color colour);

    void fillPolygon(List<Point2D> corners, Color fillColour);

    /// Draws a box with rounded corners.
    void drawRoundedBox(Bounds bounds, Color fillColour, Color borderColour);

    /// Draws the ellipse that fills the bounds.
    void drawOval(Bounds bounds, Color fillColour, Color borderColour);

    /// Draws a line of text, vertically centred at the given point.
    ///
    /// @param fullText the unabridged text
    void drawText(String text, Point2D position, TextStyle textStyle, String fullText);

    /// A rectangle, given by its top-left corner and its size in pixels.
    record Bounds(double x, double y, double width, double height) {}
}
