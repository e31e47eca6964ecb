package dev.ironwright.invariants.report.diagram;

import java.awt.Color;
import java.awt.geom.Point2D;
import java.util.List;

/// What a picture is drawn with. Lengths are pixels, and `y` grows downwards.
public interface Pen {

    /// How a text is written.
    ///
    /// @param anchor where its `x` is: 0 at its beginning, 0.5 in its middle, 1 at its end
    record Type(double size, boolean bold, double anchor, Color colour) {}

    void line(Point2D from, Point2D to, double width, boolean dashed, Color colour);

    /// A line through these points.
    void path(List<Point2D> points, double width, Color colour);

    void shape(List<Point2D> corners, Color fill);

    /// A box with round corners.
    void box(Bounds at, Color fill, Color border);

    /// A circle, or an oval, as large as this.
    void oval(Bounds at, Color fill, Color border);

    /// A line of text, whose middle is at this height.
    ///
    /// @param whole what it is short for, or the same text
    void text(String text, Point2D at, Type type, String whole);

    /// A rectangle.
    record Bounds(double x, double y, double width, double height) {}
}
