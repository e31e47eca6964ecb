package dev.ironwright.invariants.report.diagram;

import java.awt.Color;
import java.awt.geom.Point2D;
import java.util.List;

/// The drawing primitives that each output format implements. Coordinates are in pixels, and
/// `y` increases downwards.
public interface Pen {

    /// A text style.
    ///
    /// @param anchor the horizontal alignment: 0 for left, 0.5 for centre, 1 for right
    record Type(double size, boolean bold, double anchor, Color colour) {}

    void line(Point2D from, Point2D to, double width, boolean dashed, Color colour);

    /// Draws a polyline.
    void path(List<Point2D> points, double width, Color colour);

    void shape(List<Point2D> corners, Color fill);

    /// Draws a box with rounded corners.
    void box(Bounds bounds, Color fill, Color border);

    /// Draws the ellipse that fills the bounds.
    void oval(Bounds bounds, Color fill, Color border);

    /// Draws a line of text, vertically centred at the given point.
    ///
    /// @param fullText the unabridged text
    void text(String text, Point2D position, Type textStyle, String fullText);

    /// A rectangle, given by its top-left corner and its size in pixels.
    record Bounds(double x, double y, double width, double height) {}
}
