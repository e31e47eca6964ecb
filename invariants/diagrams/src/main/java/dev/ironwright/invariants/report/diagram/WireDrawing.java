package dev.ironwright.invariants.report.diagram;

import dev.ironwright.invariants.report.diagram.SequenceLayout.Tip;

import java.awt.Color;
import java.awt.geom.Point2D;
import java.util.ArrayList;
import java.util.List;

/// Draws the line of a packet. Corners are rounded, which distinguishes a branch from a crossing.
///
/// @param background the colour inside a ring
record WireDrawing(Pen pen, Color colour, Color background, double width) {

    private static final double CORNER_RADIUS = 6;

    void line(List<Point2D> corners, boolean dashed) {
        var points = withRoundedCorners(corners);
        if (!dashed) {
            pen.path(points, width, colour);
            return;
        }
        for (int i = 1; i < points.size(); i++) {
            pen.line(points.get(i - 1), points.get(i), width, true, colour);
        }
    }

    /// Draws the symbol at `end`, for a line that comes from `before`.
    void tip(Tip tip, Point2D before, Point2D end) {
        double x = end.getX();
        double y = end.getY();
        switch (tip) {
            case NONE -> {}
            case DOT -> pen.oval(new Pen.Bounds(x - 2, y - 2, 4, 4), colour, colour);
            case RING -> pen.oval(new Pen.Bounds(x - 3.5, y - 3.5, 7, 7), background, colour);
            case CROSS -> {
                pen.line(point(x - 4, y - 4), point(x + 4, y + 4), 2, false, colour);
                pen.line(point(x - 4, y + 4), point(x + 4, y - 4), 2, false, colour);
            }
            case HEAD -> {
                double angle = Math.atan2(before.getY() - y, before.getX() - x);
                var left = point(x + 8 * Math.cos(angle - 0.48), y + 8 * Math.sin(angle - 0.48));
                var right = point(x + 8 * Math.cos(angle + 0.48), y + 8 * Math.sin(angle + 0.48));
                pen.shape(List.of(end, left, right), colour);
            }
        }
    }

    private static List<Point2D> withRoundedCorners(List<Point2D> corners) {
        var points = new ArrayList<>(List.of(corners.getFirst()));
        for (int i = 1; i < corners.size() - 1; i++) {
            var corner = corners.get(i);
            var before = roundingPoint(corner, corners.get(i - 1));
            var after = roundingPoint(corner, corners.get(i + 1));
            points.add(before);
            points.add(
                    point(
                            (before.getX() + 2 * corner.getX() + after.getX()) / 4,
                            (before.getY() + 2 * corner.getY() + after.getY()) / 4));
            points.add(after);
        }
        points.add(corners.getLast());
        return points;
    }

    private static Point2D roundingPoint(Point2D corner, Point2D neighbour) {
        double fraction = Math.min(0.5, CORNER_RADIUS / corner.distance(neighbour));
        return point(
                corner.getX() + (neighbour.getX() - corner.getX()) * fraction,
                corner.getY() + (neighbour.getY() - corner.getY()) * fraction);
    }

    private static Point2D point(double x, double y) {
        return new Point2D.Double(x, y);
    }
}
