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
    private static final double HEIGHT = 24;
    private static final double ARROWHEAD_SIZE = 4;

    private final int columns;
    private final Map<Route, CubicCurve> curves = new LinkedHashMap<>();
    private final Map<Route, Polygon> heads = new HashMap<>();

    /// A sender and a destination, as column indexes.
    record Route(int from, int to) {}

    /// @param routes whether some packet on each route can be delivered
    PacketArrows(int columns, Map<Route, Boolean> routes) {
        this.columns = columns;
        setMinSize(0, HEIGHT);
        setPrefSize(0, HEIGHT);
        routes.forEach((route, deliverable) -> {
            var curve = new CubicCurve();
            curve.getStyleClass().addAll("packet-arrow", deliverable ? "open" : "blocked");
            var arrowhead =
                    new Polygon(
                            -ARROWHEAD_SIZE,
                            -1.5 * ARROWHEAD_SIZE,
                            ARROWHEAD_SIZE,
                            -1.5 * ARROWHEAD_SIZE,
                            0,
                            0);
            arrowhead.getStyleClass().addAll("packet-arrow-head", deliverable ? "open" : "blocked");
            curves.put(route, curve);
            heads.put(route, arrowhead);
            getChildren().addAll(curve, arrowhead);
        });
    }

    @Override
    protected void layoutChildren() {
        double width = getWidth() / columns;
        curves.forEach((route, curve) -> {
            // Each route has its own end points, so that arrows do not merge.
            double shift = 0.35 * width * (route.to - route.from) / columns;
            double from = (route.from + 0.5) * width + shift;
            double to = (route.to + 0.5) * width - shift;
            curve.setStartX(from);
            curve.setControlX1(from);
            curve.setControlY1(0.8 * HEIGHT);
            curve.setControlX2(to);
            curve.setEndX(to);
            curve.setEndY(HEIGHT - ARROWHEAD_SIZE);
            var arrowhead = Objects.requireNonNull(heads.get(route));
            arrowhead.setTranslateX(to);
            arrowhead.setTranslateY(HEIGHT);
        });
    }
}
