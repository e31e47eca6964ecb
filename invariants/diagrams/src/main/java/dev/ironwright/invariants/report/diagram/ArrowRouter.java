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

    /// How far a route goes aside, as part of its length.
    private static final List<Double> BENDS =
            List.of(0.04, -0.04, 0.15, -0.15, 0.3, -0.3, 0.45, -0.45, 0.7, -0.7, 1.0, -1.0);

    /// How far a route beside a list goes, in labels.
    private static final List<Double> BOWS = List.of(1.0, 1.5, 2.2, 3.2);

    private static final List<Double> PARTS =
            List.of(0.5, 0.43, 0.57, 0.36, 0.64, 0.29, 0.71, 0.22, 0.78);

    private static final int PIECES = 48;
    private static final double ROOM = 4;
    private static final double END = 14;

    /// Routes there and back lie apart by twice this.
    private static final double LANE = 6;

    private final Collection<Rectangle2D> hosts;
    private final List<Rectangle2D> labels = new ArrayList<>();
    private final List<List<Point2D>> routes = new ArrayList<>();

    /// @param hosts where nothing else may be
    ArrowRouter(Collection<Rectangle2D> hosts) {
        this.hosts = hosts;
    }

    /// The route from one host to another, or round a host that sends to itself.
    ///
    /// @param listed true when the hosts are lines of a list: routes go beside it
    /// @param label how wide the text is that goes there
    List<Point2D> route(Rectangle2D from, Rectangle2D to, boolean listed, double label) {
        var bent = BENDS.stream().map(bend -> bent(from, to, bend));
        var bowed = BOWS.stream().map(bow -> bowed(from, to, bow * (label / 2 + 30)));
        var possible =
                from.equals(to)
                        ? List.of(loop(from))
                        : (listed ? Stream.concat(bowed, bent) : bent).toList();
        var route =
                possible.stream()
                        .filter(each -> isFree(each, from, to))
                        .findFirst()
                        .orElse(possible.getFirst());
        routes.add(route);
        return route;
    }

    /// A place for a label on this route; empty when there is none.
    Optional<Rectangle2D> label(List<Point2D> route, double width, double height) {
        var best =
                PARTS.stream()
                        .flatMap(part -> around(route, part, width, height))
                        .filter(this::isFree)
                        .min(Comparator.comparingDouble(at -> hidden(at, route)));
        best.ifPresent(labels::add);
        return best;
    }

    /// On the route, then beside it.
    private static Stream<Rectangle2D> around(
            List<Point2D> route, double part, double width, double height) {
        var middle = route.get((int) Math.round(part * (route.size() - 1)));
        return DoubleStream.of(0, -0.6, 0.6, -1.2, 1.2)
                .mapToObj(aside ->
                        new Rectangle2D.Double(
                                middle.getX() - width / 2,
                                middle.getY() - height / 2 + aside * height,
                                width,
                                height));
    }

    private boolean isFree(Rectangle2D at) {
        var wide =
                new Rectangle2D.Double(
                        at.getX() - ROOM,
                        at.getY() - ROOM,
                        at.getWidth() + 2 * ROOM,
                        at.getHeight() + 2 * ROOM);
        return Stream.concat(hosts.stream(), labels.stream()).noneMatch(wide::intersects);
    }

    /// How much of the arrows a label would cover: its own should go through it, and others not.
    private double hidden(Rectangle2D at, List<Point2D> own) {
        long others =
                routes.stream()
                        .filter(route -> !route.equals(own))
                        .filter(route -> crosses(route, at))
                        .count();
        boolean end = isNear(at, own.getFirst()) || isNear(at, own.getLast());
        return others + (crosses(own, at) ? 0 : 1.5) + (end ? 2 : 0);
    }

    /// An end of an arrow is to be seen.
    private static boolean isNear(Rectangle2D at, Point2D end) {
        return at.intersects(end.getX() - END, end.getY() - END, 2 * END, 2 * END);
    }

    private static boolean crosses(List<Point2D> route, Rectangle2D at) {
        return IntStream.range(1, route.size())
                .anyMatch(i -> new Line2D.Double(route.get(i - 1), route.get(i)).intersects(at));
    }

    private boolean isFree(List<Point2D> route, Rectangle2D from, Rectangle2D to) {
        return hosts.stream()
                .filter(host -> !host.equals(from) && !host.equals(to))
                .noneMatch(host -> crosses(route, host));
    }

    /// From edge to edge, going aside by this part of the length.
    private static List<Point2D> bent(Rectangle2D from, Rectangle2D to, double bend) {
        var start = edge(from, to, 1);
        var end = edge(to, from, -1);
        double x = end.getX() - start.getX();
        double y = end.getY() - start.getY();
        var control =
                new Point2D.Double(
                        start.getX() + x / 2 + 2 * bend * y, start.getY() + y / 2 - 2 * bend * x);
        return curve(start, control, end);
    }

    /// Where a route leaves a host towards another, or comes in from there.
    ///
    /// @param out 1 for a route that leaves, -1 for one that comes in
    private static Point2D edge(Rectangle2D host, Rectangle2D other, int out) {
        double x = other.getCenterX() - host.getCenterX();
        double y = other.getCenterY() - host.getCenterY();
        boolean isBelow = other.getMinY() > host.getMaxY();
        if (isBelow || other.getMaxY() < host.getMinY()) {
            double most = host.getWidth() * 0.35;
            double lane = LANE * out * Math.signum(y);
            return new Point2D.Double(
                    host.getCenterX() + Math.clamp(x / 4, -most, most) + lane,
                    isBelow ? host.getMaxY() + 3 : host.getMinY() - 3);
        }
        return new Point2D.Double(
                x > 0 ? host.getMaxX() + 3 : host.getMinX() - 3,
                host.getCenterY() - LANE * out * Math.signum(x));
    }

    /// Beside a list, from the end of one line to the end of another.
    private static List<Point2D> bowed(Rectangle2D from, Rectangle2D to, double reach) {
        int down = to.getCenterY() > from.getCenterY() ? 1 : -1;
        // Those that go far lead round those that do not.
        double length = Math.abs(to.getCenterY() - from.getCenterY());
        double far = 0.2 * length;
        double inner = down * Math.max(-12, 12 - length / 12);
        var start = new Point2D.Double(from.getMaxX() + 4, from.getCenterY() + inner + 3);
        var end = new Point2D.Double(to.getMaxX() + 4, to.getCenterY() - inner - 3);
        double right = Math.max(start.getX(), end.getX());
        var control =
                new Point2D.Double(
                        right + 2 * (reach + far) * (down > 0 ? 1 : 1.3),
                        (start.getY() + end.getY()) / 2);
        return curve(start, control, end);
    }

    private static List<Point2D> loop(Rectangle2D host) {
        double x = host.getMaxX() + 3;
        double y = host.getCenterY();
        return IntStream.rangeClosed(0, PIECES)
                .mapToObj(i -> Math.PI * i / PIECES)
                .<Point2D>map(turn ->
                        new Point2D.Double(x + 40 * Math.sin(turn), y - 14 * Math.cos(turn)))
                .toList();
    }

    private static List<Point2D> curve(Point2D from, Point2D control, Point2D to) {
        return IntStream.rangeClosed(0, PIECES)
                .mapToDouble(i -> (double) i / PIECES)
                .<Point2D>mapToObj(part ->
                        new Point2D.Double(
                                between(from.getX(), control.getX(), to.getX(), part),
                                between(from.getY(), control.getY(), to.getY(), part)))
                .toList();
    }

    private static double between(double from, double control, double to, double part) {
        double rest = 1 - part;
        return rest * rest * from + 2 * rest * part * control + part * part * to;
    }
}
