package dev.ironwright.workbench.trace.sequence;

import javafx.geometry.Point2D;
import javafx.geometry.Rectangle2D;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.DoubleStream;

/// Positions a diagram's labels to minimize overlap.
final class LabelPlacement {

    private static final double[] PLACES = {
        0.5, 0.44, 0.56, 0.38, 0.62, 0.33, 0.67, 0.28, 0.72, 0.24, 0.76, 0.2, 0.8
    };

    private static final double MOST_COVERED = 0.02;

    private final List<Rectangle2D> taken = new ArrayList<>();

    /// True when a label there would hide a good part of something.
    boolean isCrowded(Point2D middle, double width, double height) {
        return covered(box(middle, width, height)) > MOST_COVERED * width * height;
    }

    /// Keeps labels off this place.
    void occupy(double x, double y, double width, double height) {
        taken.add(new Rectangle2D(x, y, width, height));
    }

    /// Keeps labels off one that stands there.
    void occupy(Point2D middle, double width, double height) {
        taken.add(box(middle, width, height));
    }

    /// The middle of a label of this size near a line: the first place along it that is free, or the
    /// one where it covers least.
    ///
    /// @param least the leftmost middle that is allowed
    /// @param most the rightmost one
    Point2D place(Line line, double width, double height, double least, double most) {
        return place(line, new double[0], width, height, least, most);
    }

    /// The same, but first these places along the line are tried: 0 is where it begins, 1 its end.
    Point2D place(
            Line line, double[] first, double width, double height, double least, double most) {
        // The first of those that cover equally little.
        var middle =
                DoubleStream.concat(Arrays.stream(first), Arrays.stream(PLACES))
                        .mapToObj(t -> middle(line, t, least, most))
                        .min(Comparator.comparingDouble(at -> covered(box(at, width, height))))
                        .orElseThrow();
        return middle;
    }

    private static Point2D middle(Line line, double t, double least, double most) {
        return new Point2D(Math.clamp(line.along(t), least, most), line.down(t));
    }

    private double covered(Rectangle2D box) {
        double sum = 0;
        for (var other : taken) {
            sum += common(box, other);
        }
        return sum;
    }

    /// The area that two boxes have in common.
    private static double common(Rectangle2D one, Rectangle2D other) {
        double width =
                Math.min(one.getMaxX(), other.getMaxX()) - Math.max(one.getMinX(), other.getMinX());
        double height =
                Math.min(one.getMaxY(), other.getMaxY()) - Math.max(one.getMinY(), other.getMinY());
        return Math.max(0, width) * Math.max(0, height);
    }

    private static Rectangle2D box(Point2D middle, double width, double height) {
        return new Rectangle2D(
                middle.getX() - width / 2, middle.getY() - height / 2, width, height);
    }

    /// A line segment in canvas coordinates.
    record Line(double x1, double y1, double x2, double y2) {

        double angle() {
            return Math.atan2(y2 - y1, x2 - x1);
        }

        double along(double t) {
            return x1 + (x2 - x1) * t;
        }

        double down(double t) {
            return y1 + (y2 - y1) * t;
        }
    }
}
