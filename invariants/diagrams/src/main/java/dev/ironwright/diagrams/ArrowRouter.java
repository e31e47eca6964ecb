package dev.ironwright.diagrams;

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

    private final Collection<Rectangle2D> hostBoxes;
    private final List<Rectangle2D> placedLabelBoxes = new ArrayList<>();
    private final List<List<Point2D>> placedRoutes = new ArrayList<>();

    /// @param hostBoxes the areas that routes and labels must avoid
    ArrowRouter(Collection<Rectangle2D> hostBoxes) {
        this.hostBoxes = hostBoxes;
    }

    /// Returns the route from one host to another, or a loop for a host that sends to itself.
    ///
    /// @param hostsFormColumn whether the hosts form a column, so that routes run next to it
    /// @param labelWidth the width of the route's label
    List<Point2D> routeArrow(
            Rectangle2D sourceBox,
            Rectangle2D targetBox,
            boolean hostsFormColumn,
            double labelWidth) {
        var bentRoutes =
                BEND_FRACTIONS.stream()
                        .map(bendFraction -> bentRoute(sourceBox, targetBox, bendFraction));
        var bowedRoutes =
                BOW_DISTANCES.stream()
                        .map(bowDistance ->
                                bowedRoute(
                                        sourceBox, targetBox, bowDistance * (labelWidth / 2 + 30)));
        var candidateRoutes =
                sourceBox.equals(targetBox)
                        ? List.of(selfLoop(sourceBox))
                        : (hostsFormColumn ? Stream.concat(bowedRoutes, bentRoutes) : bentRoutes)
                                .toList();
        var route =
                candidateRoutes.stream()
                        .filter(candidateRoute ->
                                avoidsOtherHosts(candidateRoute, sourceBox, targetBox))
                        .findFirst()
                        .orElse(candidateRoutes.getFirst());
        placedRoutes.add(route);
        return route;
    }

    /// Reserves an area for a label on a route. Returns empty if there is no room.
    Optional<Rectangle2D> placeLabel(List<Point2D> route, double width, double height) {
        var bestLabelBox =
                LABEL_POSITIONS.stream()
                        .flatMap(routeFraction ->
                                labelCandidates(route, routeFraction, width, height))
                        .filter(this::isAreaFree)
                        .min(
                                Comparator.comparingDouble(
                                        labelBox -> occlusionCost(labelBox, route)));
        bestLabelBox.ifPresent(placedLabelBoxes::add);
        return bestLabelBox;
    }

    /// Returns the candidate rectangles for a label at a point along an arrow's route: first
    /// on the route, then above and below it. `routeFraction` runs from 0 at the start to 1 at the
    /// end.
    private static Stream<Rectangle2D> labelCandidates(
            List<Point2D> route, double routeFraction, double width, double height) {
        var anchorPoint = route.get((int) Math.round(routeFraction * (route.size() - 1)));
        return DoubleStream.of(0, -0.6, 0.6, -1.2, 1.2)
                .mapToObj(heightFraction ->
                        new Rectangle2D.Double(
                                anchorPoint.getX() - width / 2,
                                anchorPoint.getY() - height / 2 + heightFraction * height,
                                width,
                                height));
    }

    private boolean isAreaFree(Rectangle2D labelBox) {
        var paddedBox =
                new Rectangle2D.Double(
                        labelBox.getX() - LABEL_CLEARANCE,
                        labelBox.getY() - LABEL_CLEARANCE,
                        labelBox.getWidth() + 2 * LABEL_CLEARANCE,
                        labelBox.getHeight() + 2 * LABEL_CLEARANCE);
        return Stream.concat(hostBoxes.stream(), placedLabelBoxes.stream())
                .noneMatch(paddedBox::intersects);
    }

    /// Returns the penalty for a label position. It rises if the label covers other arrows or
    /// an end of its own arrow, or is not on its own arrow.
    private double occlusionCost(Rectangle2D labelBox, List<Point2D> ownRoute) {
        long coveredRouteCount =
                placedRoutes.stream()
                        .filter(route -> !route.equals(ownRoute))
                        .filter(route -> crosses(route, labelBox))
                        .count();
        boolean coversOwnEnd =
                coversArrowEnd(labelBox, ownRoute.getFirst())
                        || coversArrowEnd(labelBox, ownRoute.getLast());
        return coveredRouteCount + (crosses(ownRoute, labelBox) ? 0 : 1.5) + (coversOwnEnd ? 2 : 0);
    }

    /// Returns whether a label would hide the end of an arrow.
    private static boolean coversArrowEnd(Rectangle2D labelBox, Point2D endPoint) {
        return labelBox.intersects(
                endPoint.getX() - END_CLEARANCE,
                endPoint.getY() - END_CLEARANCE,
                2 * END_CLEARANCE,
                2 * END_CLEARANCE);
    }

    private static boolean crosses(List<Point2D> route, Rectangle2D labelBox) {
        return IntStream.range(1, route.size())
                .anyMatch(i ->
                        new Line2D.Double(route.get(i - 1), route.get(i)).intersects(labelBox));
    }

    private boolean avoidsOtherHosts(
            List<Point2D> route, Rectangle2D sourceBox, Rectangle2D targetBox) {
        return hostBoxes.stream()
                .filter(hostBox -> !hostBox.equals(sourceBox) && !hostBox.equals(targetBox))
                .noneMatch(hostBox -> crosses(route, hostBox));
    }

    /// Returns a curve between the borders of two hosts, bent sideways by a fraction of its
    /// length.
    private static List<Point2D> bentRoute(
            Rectangle2D sourceBox, Rectangle2D targetBox, double bendFraction) {
        var startPoint = attachmentPoint(sourceBox, targetBox, 1);
        var endPoint = attachmentPoint(targetBox, sourceBox, -1);
        double deltaX = endPoint.getX() - startPoint.getX();
        double deltaY = endPoint.getY() - startPoint.getY();
        var controlPoint =
                new Point2D.Double(
                        startPoint.getX() + deltaX / 2 + 2 * bendFraction * deltaY,
                        startPoint.getY() + deltaY / 2 - 2 * bendFraction * deltaX);
        return quadraticCurve(startPoint, controlPoint, endPoint);
    }

    /// Returns the point on the border of the box `hostBox` where an arrow to or from the box
    /// `otherBox` attaches.
    ///
    /// @param directionSign 1 for an outgoing arrow, -1 for an incoming one
    private static Point2D attachmentPoint(
            Rectangle2D hostBox, Rectangle2D otherBox, int directionSign) {
        double deltaX = otherBox.getCenterX() - hostBox.getCenterX();
        double deltaY = otherBox.getCenterY() - hostBox.getCenterY();
        boolean isOtherBelow = otherBox.getMinY() > hostBox.getMaxY();
        if (isOtherBelow || otherBox.getMaxY() < hostBox.getMinY()) {
            double maxOffset = hostBox.getWidth() * 0.35;
            double laneOffset = LANE_OFFSET * directionSign * Math.signum(deltaY);
            return new Point2D.Double(
                    hostBox.getCenterX()
                            + Math.clamp(deltaX / 4, -maxOffset, maxOffset)
                            + laneOffset,
                    isOtherBelow ? hostBox.getMaxY() + 3 : hostBox.getMinY() - 3);
        }
        return new Point2D.Double(
                deltaX > 0 ? hostBox.getMaxX() + 3 : hostBox.getMinX() - 3,
                hostBox.getCenterY() - LANE_OFFSET * directionSign * Math.signum(deltaX));
    }

    /// Returns a curved arrow between two vertically stacked boxes. It joins their right edges
    /// and bulges to the right.
    private static List<Point2D> bowedRoute(
            Rectangle2D sourceBox, Rectangle2D targetBox, double bulgeWidth) {
        int directionY = targetBox.getCenterY() > sourceBox.getCenterY() ? 1 : -1;
        // Longer routes swing out further, so that they enclose shorter ones.
        double verticalDistance = Math.abs(targetBox.getCenterY() - sourceBox.getCenterY());
        double extraBulge = 0.2 * verticalDistance;
        double attachmentOffset = directionY * Math.max(-12, 12 - verticalDistance / 12);
        var startPoint =
                new Point2D.Double(
                        sourceBox.getMaxX() + 4, sourceBox.getCenterY() + attachmentOffset + 3);
        var endPoint =
                new Point2D.Double(
                        targetBox.getMaxX() + 4, targetBox.getCenterY() - attachmentOffset - 3);
        double rightEdgeX = Math.max(startPoint.getX(), endPoint.getX());
        var controlPoint =
                new Point2D.Double(
                        rightEdgeX + 2 * (bulgeWidth + extraBulge) * (directionY > 0 ? 1 : 1.3),
                        (startPoint.getY() + endPoint.getY()) / 2);
        return quadraticCurve(startPoint, controlPoint, endPoint);
    }

    private static List<Point2D> selfLoop(Rectangle2D hostBox) {
        double x = hostBox.getMaxX() + 3;
        double y = hostBox.getCenterY();
        return IntStream.rangeClosed(0, SEGMENTS_PER_CURVE)
                .mapToObj(i -> Math.PI * i / SEGMENTS_PER_CURVE)
                .<Point2D>map(angle ->
                        new Point2D.Double(x + 40 * Math.sin(angle), y - 14 * Math.cos(angle)))
                .toList();
    }

    private static List<Point2D> quadraticCurve(
            Point2D startPoint, Point2D controlPoint, Point2D endPoint) {
        return IntStream.rangeClosed(0, SEGMENTS_PER_CURVE)
                .mapToDouble(i -> (double) i / SEGMENTS_PER_CURVE)
                .<Point2D>mapToObj(routeFraction ->
                        new Point2D.Double(
                                bezier(
                                        startPoint.getX(),
                                        controlPoint.getX(),
                                        endPoint.getX(),
                                        routeFraction),
                                bezier(
                                        startPoint.getY(),
                                        controlPoint.getY(),
                                        endPoint.getY(),
                                        routeFraction)))
                .toList();
    }

    private static double bezier(
            double startValue, double controlValue, double endValue, double routeFraction) {
        double remainingFraction = 1 - routeFraction;
        return remainingFraction * remainingFraction * startValue
                + 2 * remainingFraction * routeFraction * controlValue
                + routeFraction * routeFraction * endValue;
    }
}
