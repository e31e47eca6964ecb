package dev.ironwright.workbench.run;

import dev.ironwright.explorer.Census;

import java.util.ArrayList;
import java.util.List;

/// A bounded time series of search statistics. When full, it drops every second sample.
public final class SearchHistory {

    /// The search statistics at one point in time.
    ///
    /// @param explicit false for a symbolic search, which has no queue or depth to plot
    public record Point(double seconds, long distinct, long queued, int depth, boolean explicit) {

        static Point of(Census census) {
            return new Point(
                    census.elapsed().toNanos() / 1e9,
                    census.distinct(),
                    census.queued(),
                    census.depth(),
                    census.symbolic().isEmpty());
        }
    }

    private static final int MAX_POINTS = 600;

    private final List<Point> points = new ArrayList<>();
    private double spacing;

    /// Adds a sample unless it is too close to the previous one.
    void add(Census census) {
        var point = Point.of(census);
        if (points.isEmpty() || point.seconds() - points.getLast().seconds() >= spacing) {
            points.add(point);
        }
        if (points.size() > MAX_POINTS) {
            dropEverySecondPoint();
        }
    }

    /// Adds the final sample unconditionally.
    void addFinal(Census census) {
        points.add(Point.of(census));
    }

    void clear() {
        points.clear();
        spacing = 0;
    }

    public List<Point> points() {
        return List.copyOf(points);
    }

    private void dropEverySecondPoint() {
        for (int i = points.size() - 2; i > 0; i -= 2) {
            points.remove(i);
        }
        spacing = 2 * points.getLast().seconds() / MAX_POINTS;
    }
}
