package dev.ironwright.workbench.explore.hosts;

import javafx.scene.layout.Region;
import javafx.scene.shape.CubicCurve;
import javafx.scene.shape.Polygon;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/// Draws an arrow from each sender's card to the packets in flight below each destination's card.
final class PacketArrows extends Region {
    static final double HEIGHT = 24;
    private static final double ARROWHEAD_SIZE = 4;

    private final int columnCount;
    private final Map<Route, CubicCurve> curvesByRoute = new LinkedHashMap<>();
    private final Map<Route, Polygon> arrowheadsByRoute = new HashMap<>();

    /// A sender and a destination, as column indexes.
    record Route(int sourceColumn, int destinationColumn) {}

    /// @param deliverableByRoute whether some packet on each route can be delivered
    PacketArrows(int columnCount, Map<Route, Boolean> deliverableByRoute) {
        this.columnCount = columnCount;
        deliverableByRoute.forEach((route, isDeliverable) -> {
            var curve = new CubicCurve();
            curve.getStyleClass().addAll("packet-arrow", isDeliverable ? "open" : "blocked");
            var arrowhead =
                    new Polygon(
                            -ARROWHEAD_SIZE,
                            -1.5 * ARROWHEAD_SIZE,
                            ARROWHEAD_SIZE,
                            -1.5 * ARROWHEAD_SIZE,
                            0,
                            0);
            arrowhead
                    .getStyleClass()
                    .addAll("packet-arrow-head", isDeliverable ? "open" : "blocked");
            curvesByRoute.put(route, curve);
            arrowheadsByRoute.put(route, arrowhead);
            getChildren().addAll(curve, arrowhead);
        });
    }

    @Override
    protected void layoutChildren() {
        double columnWidth = getWidth() / columnCount;
        curvesByRoute.forEach((route, curve) -> {
            // Each route has its own end points, so that arrows do not merge.
            double offsetX =
                    0.35
                            * columnWidth
                            * (route.destinationColumn - route.sourceColumn)
                            / columnCount;
            double startX = (route.sourceColumn + 0.5) * columnWidth + offsetX;
            double endX = (route.destinationColumn + 0.5) * columnWidth - offsetX;
            curve.setStartX(startX);
            curve.setControlX1(startX);
            curve.setControlY1(0.8 * HEIGHT);
            curve.setControlX2(endX);
            curve.setEndX(endX);
            curve.setEndY(HEIGHT - ARROWHEAD_SIZE);
            var arrowhead = Objects.requireNonNull(arrowheadsByRoute.get(route));
            arrowhead.setTranslateX(endX);
            arrowhead.setTranslateY(HEIGHT);
        });
    }
}
