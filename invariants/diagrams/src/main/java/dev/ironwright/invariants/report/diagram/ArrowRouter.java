package dev.ironwright.invariants.report.diagram;

import java.awt.geom.Line2D;
import java.awt.geom.Point2D;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Routes packet arrows around the hosts in a state picture, and positions their labels without
/// overlap.
final class ArrowRouter {

    /// The sideways offsets to try, as fractions of a route's length.
    private static final List<Double> BEND_FRACTIONS =
            List.of(0.04, -0.04, 0.15, -0.15, 0.3, -0.3, 0.45, -0.45, 0.7, -0.7, 1.0, -1.0);

    /// The distances to try for a route next to a column of hosts, as multiples of half the
    /// label's width plus a margin.
    private static final List<Double> BOW_DISTANCES = List.of(1.0, 1.5, 2.2, 3.2);

    private static final List<Double> LABEL_POSITIONS =
            List.of(0.5, 0.43, 0.57, 0.36, 0.64, 0.29, 0.71, 0.22, 0.78);

    private static final int SEGMENTS_PER_CURVE = 48;
    private static final double LABEL_CLEARANCE = 4;
    private static final double END_CLEARANCE = 14;

    /// Half the distance between routes in opposite directions.
    private static final double LANE_OFFSET = 6;

    private final Collection<Rectangle2D> hosts;
    private final List<Rectangle2D> labels = new ArrayList<>();
    private final List<List<Point2D>> routes = new ArrayList<>();

    /// @param hosts the areas that routes and labels must avoid
    ArrowRouter(Collection<Rectangle2D> hosts) {
        this.hosts = hosts;
    }

    /// Returns the route from one host to another, or a loop for a host that sends to itself.
    ///
    /// @param isColumn whether the hosts form a column, so that routes run next to it
    /// @param labelWidth the width of the route's label
    List<Point2D> route(Rectangle2D from, Rectangle2D to, boolean isColumn, double labelWidth) {
        var bentRoutes = BEND_FRACTIONS.stream().map(bend -> bentRoute(from, to, bend));
        var bowedRoutes =
                BOW_DISTANCES.stream()
                        .map(bow -> bowedRoute(from, to, bow * (labelWidth / 2 + 30)));
        var candidates =
                from.equals(to)
                        ? List.of(selfLoop(from))
                        : (isColumn ? Stream.concat(bowedRoutes, bentRoutes) : bentRoutes).toList();
        var route =
                candidates.stream()
                        .filter(each -> isFree(each, from, to))
                        .findFirst()
                        .orElse(candidates.getFirst());
        routes.add(route);
        return route;
    }

    /// Reserves an area for a label on a route. Returns empty if there is no room.
    Optional<Rectangle2D> label(List<Point2D> route, double width, double height) {
        var best =
                LABEL_POSITIONS.stream()
                        .flatMap(fraction -> labelCandidates(route, fraction, width, height))
                        .filter(this::isFree)
                        .min(Comparator.comparingDouble(bounds -> occlusionCost(bounds, route)));
        best.ifPresent(labels::add);
        return best;
    }

    /// Returns the candidate rectangles for a label at a point along an arrow's route: first
    /// on the route, then above and below it. `fraction` runs from 0 at the start to 1 at the
    /// end.
    private static Stream<Rectangle2D> labelCandidates(
            List<Point2D> route, double fraction, double width, double height) {
        var middle = route.get((int) Math.round(fraction * (route.size() - 1)));
        return DoubleStream.of(0, -0.6, 0.6, -1.2, 1.2)
                .mapToObj(offset ->
                        new Rectangle2D.Double(
                                middle.getX() - width / 2,
                                middle.getY() - height / 2 + offset * height,
                                width,
                                height));
    }

    private boolean isFree(Rectangle2D bounds) {
        var padded =
                new Rectangle2D.Double(
                        bounds.getX() - LABEL_CLEARANCE,
                        bounds.getY() - LABEL_CLEARANCE,
                        bounds.getWidth() + 2 * LABEL_CLEARANCE,
                        bounds.getHeight() + 2 * LABEL_CLEARANCE);
        return Stream.concat(hosts.stream(), labels.stream()).noneMatch(padded::intersects);
    }

    /// Returns the penalty for a label position. It rises if the label covers other arrows or
    /// an end of its own arrow, or is not on its own arrow.
    private double occlusionCost(Rectangle2D bounds, List<Point2D> ownRoute) {
        long coveredRoutes =
                routes.stream()
                        .filter(route -> !route.equals(ownRoute))
                        .filter(route -> crosses(route, bounds))
                        .count();
        boolean coversOwnEnd =
                coversArrowEnd(bounds, ownRoute.getFirst())
                        || coversArrowEnd(bounds, ownRoute.getLast());
        return coveredRoutes + (crosses(ownRoute, bounds) ? 0 : 1.5) + (coversOwnEnd ? 2 : 0);
    }

    /// Returns whether a label would hide the end of an arrow.
    private static boolean coversArrowEnd(Rectangle2D bounds, Point2D end) {
        return bounds.intersects(
                end.getX() - END_CLEARANCE,
                end.getY() - END_CLEARANCE,
                2 * END_CLEARANCE,
                2 * END_CLEARANCE);
    }

    private static boolean crosses(List<Point2D> route, Rectangle2D bounds) {
        return IntStream.range(1, route.size())
                .anyMatch(
                        i -> new Line2D.Double(route.get(i - 1), route.get(i)).intersects(bounds));
    }

    private boolean isFree(List<Point2D> route, Rectangle2D from, Rectangle2D to) {
        return hosts.stream()
                .filter(host -> !host.equals(from) && !host.equals(to))
                .noneMatch(host -> crosses(route, host));
    }

    /// Returns a curve between the borders of two hosts, bent sideways by a fraction of its
    /// length.
    private static List<Point2D> bentRoute(Rectangle2D from, Rectangle2D to, double bend) {
        var start = attachmentPoint(from, to, 1);
        var end = attachmentPoint(to, from, -1);
        double x = end.getX() - start.getX();
        double y = end.getY() - start.getY();
        var control =
                new Point2D.Double(
                        start.getX() + x / 2 + 2 * bend * y, start.getY() + y / 2 - 2 * bend * x);
        return curve(start, control, end);
    }

    /// Returns the point on the border of the box `host` where an arrow to or from the box
    /// `other` attaches.
    ///
    /// @param direction 1 for an outgoing arrow, -1 for an incoming one
    private static Point2D attachmentPoint(Rectangle2D host, Rectangle2D other, int direction) {
        double x = other.getCenterX() - host.getCenterX();
        double y = other.getCenterY() - host.getCenterY();
        boolean isBelow = other.getMinY() > host.getMaxY();
        if (isBelow || other.getMaxY() < host.getMinY()) {
            double maxOffset = host.getWidth() * 0.35;
            double lane = LANE_OFFSET * direction * Math.signum(y);
            return new Point2D.Double(
                    host.getCenterX() + Math.clamp(x / 4, -maxOffset, maxOffset) + lane,
                    isBelow ? host.getMaxY() + 3 : host.getMinY() - 3);
        }
        return new Point2D.Double(
                x > 0 ? host.getMaxX() + 3 : host.getMinX() - 3,
                host.getCenterY() - LANE_OFFSET * direction * Math.signum(x));
    }

    /// Returns a curved arrow between two vertically stacked boxes. It joins their right edges
    /// and bulges to the right.
    private static List<Point2D> bowedRoute(Rectangle2D from, Rectangle2D to, double bulge) {
        int directionY = to.getCenterY() > from.getCenterY() ? 1 : -1;
        // Longer routes swing out further, so that they enclose shorter ones.
        double length = Math.abs(to.getCenterY() - from.getCenterY());
        double extraBulge = 0.2 * length;
        double attachmentOffset = directionY * Math.max(-12, 12 - length / 12);
        var start =
                new Point2D.Double(from.getMaxX() + 4, from.getCenterY() + attachmentOffset + 3);
        var end = new Point2D.Double(to.getMaxX() + 4, to.getCenterY() - attachmentOffset - 3);
        double right = Math.max(start.getX(), end.getX());
        var control =
                new Point2D.Double(
                        right + 2 * (bulge + extraBulge) * (directionY > 0 ? 1 : 1.3),
                        (start.getY() + end.getY()) / 2);
        return curve(start, control, end);
    }

    private static List<Point2D> selfLoop(Rectangle2D host) {
        double x = host.getMaxX() + 3;
        double y = host.getCenterY();
        return IntStream.rangeClosed(0, SEGMENTS_PER_CURVE)
                .mapToObj(i -> Math.PI * i / SEGMENTS_PER_CURVE)
                .<Point2D>map(angle ->
                        new Point2D.Double(x + 40 * Math.sin(angle), y - 14 * Math.cos(angle)))
                .toList();
    }

    private static List<Point2D> curve(Point2D from, Point2D control, Point2D to) {
        return IntStream.rangeClosed(0, SEGMENTS_PER_CURVE)
                .mapToDouble(i -> (double) i / SEGMENTS_PER_CURVE)
                .<Point2D>mapToObj(fraction ->
                        new Point2D.Double(
                                bezier(from.getX(), control.getX(), to.getX(), fraction),
                                bezier(from.getY(), control.getY(), to.getY(), fraction)))
                .toList();
    }

    private static double bezier(double from, double control, double to, double fraction) {
        double complement = 1 - fraction;
        return complement * complement * from
                + 2 * complement * fraction * control
                + fraction * fraction * to;
    }
}
