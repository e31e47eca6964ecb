package dev.ironwright.diagrams;

import dev.ironwright.diagrams.SequenceLayout.LineTip;

import java.awt.Color;
import java.awt.geom.Point2D;
import java.util.ArrayList;
import java.util.List;

/// Draws the line of a packet. Corners are rounded, which distinguishes a branch from a crossing.
///
/// @param backgroundColour the colour inside a ring
record ArrowLinePainter(Pen pen, Color colour, Color backgroundColour, double strokeWidth) {

    private static final double CORNER_RADIUS = 5;

    /// The length of a dash and its gap, in every [Pen].
    private static final double DASH_PERIOD = 9;

    void drawLine(List<Point2D> corners, boolean isDashed) {
        var points = withRoundedCorners(corners);
        if (!isDashed) {
            pen.drawPolyline(points, strokeWidth, colour);
            return;
        }
        for (int i = 1; i < points.size(); i++) {
            drawDashes(points.get(i - 1), points.get(i));
        }
    }

    /// Horizontal dashes start on a fixed grid, because lines that share a level would otherwise
    /// fill each other's gaps and look like a delivered packet.
    private void drawDashes(Point2D start, Point2D end) {
        double leftX = Math.ceil(Math.min(start.getX(), end.getX()) / DASH_PERIOD) * DASH_PERIOD;
        double rightX = Math.max(start.getX(), end.getX());
        if (start.getY() != end.getY()) {
            pen.drawLine(start, end, strokeWidth, true, colour);
        } else if (leftX < rightX) {
            pen.drawLine(
                    point(leftX, end.getY()), point(rightX, end.getY()), strokeWidth, true, colour);
        }
    }

    /// Draws the symbol at `endPoint`, for a line that comes from `previousPoint`.
    void drawTip(LineTip tip, Point2D previousPoint, Point2D endPoint) {
        double x = endPoint.getX();
        double y = endPoint.getY();
        switch (tip) {
            case NONE -> {}
            case DOT -> pen.drawOval(new Pen.Bounds(x - 2, y - 2, 4, 4), colour, colour);
            case RING -> pen.drawOval(new Pen.Bounds(x - 3, y - 3, 6, 6), backgroundColour, colour);
            case BAR -> pen.drawLine(point(x, y - 4), point(x, y + 4), 2.5, false, colour);
            case CROSS -> {
                pen.drawLine(point(x - 4, y - 4), point(x + 4, y + 4), 2, false, colour);
                pen.drawLine(point(x - 4, y + 4), point(x + 4, y - 4), 2, false, colour);
            }
            case HEAD -> {
                double angle = Math.atan2(previousPoint.getY() - y, previousPoint.getX() - x);
                var leftCorner =
                        point(x + 7 * Math.cos(angle - 0.48), y + 7 * Math.sin(angle - 0.48));
                var rightCorner =
                        point(x + 7 * Math.cos(angle + 0.48), y + 7 * Math.sin(angle + 0.48));
                pen.fillPolygon(List.of(endPoint, leftCorner, rightCorner), colour);
            }
        }
    }

    private static List<Point2D> withRoundedCorners(List<Point2D> corners) {
        var points = new ArrayList<>(List.of(corners.getFirst()));
        for (int i = 1; i < corners.size() - 1; i++) {
            var corner = corners.get(i);
            var curveStart = roundingPoint(corner, corners.get(i - 1));
            var curveEnd = roundingPoint(corner, corners.get(i + 1));
            points.add(curveStart);
            points.add(
                    point(
                            (curveStart.getX() + 2 * corner.getX() + curveEnd.getX()) / 4,
                            (curveStart.getY() + 2 * corner.getY() + curveEnd.getY()) / 4));
            points.add(curveEnd);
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
