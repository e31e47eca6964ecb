package dev.ironwright.invariants.report.diagram;

import dev.ironwright.invariants.report.diagram.HistoryDiagram.Operation;
import dev.ironwright.protocols.Colour;

import java.awt.geom.Point2D;
import java.util.List;

/// Draws client operations as bars on a horizontal timeline, with one row per client.
///
/// @param colours the light or dark palette
public record HistoryDrawing(HistoryDiagram diagram, PictureColours colours) implements Drawing {

    private static final double MARGIN = 16;
    private static final double TEXT = 13;
    private static final double LANE = 46;
    private static final double BAR = 28;
    private static final double LEAST = 26;

    /// Where each event stands, so that every operation has room for its text; one more at the end.
    private double[] places() {
        var places = new double[diagram.length() + 1];
        places[0] = MARGIN + TextWidth.of("client 00", TEXT) + 12;
        for (int i = 1; i < places.length; i++) {
            places[i] = places[i - 1] + LEAST;
            for (var operation : diagram.operations()) {
                if (end(operation) == i) {
                    places[i] =
                            Math.max(
                                    places[i],
                                    places[operation.begin()]
                                            + 1.06 * TextWidth.of(operation.text(), TEXT)
                                            + 18);
                }
            }
        }
        return places;
    }

    private int end(Operation operation) {
        return operation.end().orElse(diagram.length());
    }

    @Override
    public double width() {
        return places()[diagram.length()] + 2 * MARGIN;
    }

    @Override
    public double height() {
        return 2 * MARGIN + diagram.clients() * LANE;
    }

    @Override
    public void on(Pen pen) {
        var places = places();
        for (int client = 0; client < diagram.clients(); client++) {
            double y = middle(client);
            var name = "client " + client;
            pen.text(name, at(MARGIN, y), new Pen.Type(TEXT, true, 0, colours.role(client)), name);
            pen.path(
                    List.of(at(places[0], y), at(places[diagram.length()] + MARGIN, y)),
                    1,
                    colours.plain().strong());
        }
        diagram.operations().forEach(operation -> operation(pen, operation, places));
    }

    private void operation(Pen pen, Operation operation, double[] places) {
        double y = middle(operation.client());
        double from = places[operation.begin()];
        double to = places[end(operation)];
        var shade = colours.of(operation.stuck() ? Colour.RED : Colour.BLUE);
        var bounds = new Pen.Bounds(from, y - BAR / 2, to - from, BAR);
        boolean waits = operation.end().isEmpty();
        pen.box(bounds, waits ? colours.surface() : shade.pale(), shade.strong());
        if (waits) {
            // It has not ended: the bar is open.
            pen.line(at(to, y - BAR / 2 + 2), at(to, y + BAR / 2 - 2), 3, false, colours.surface());
        }
        pen.text(
                operation.text(),
                at((from + to) / 2, y),
                new Pen.Type(TEXT, operation.stuck(), 0.5, colours.text()),
                operation.text());
    }

    private static double middle(int client) {
        return MARGIN + LANE * (client + 0.5);
    }

    private static Point2D at(double x, double y) {
        return new Point2D.Double(x, y);
    }
}
