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
    private static final double FONT_SIZE = 13;
    private static final double LANE_HEIGHT = 46;
    private static final double BAR_HEIGHT = 28;
    private static final double MIN_EVENT_GAP = 26;

    /// Returns the x coordinate of each event and of the timeline's end, spaced so that every
    /// operation's text fits.
    private double[] eventPositions() {
        var eventXs = new double[diagram.length() + 1];
        eventXs[0] = MARGIN + TextWidth.of("client 00", FONT_SIZE) + 12;
        for (int i = 1; i < eventXs.length; i++) {
            eventXs[i] = eventXs[i - 1] + MIN_EVENT_GAP;
            for (var operation : diagram.operations()) {
                if (endEventIndex(operation) == i) {
                    eventXs[i] =
                            Math.max(
                                    eventXs[i],
                                    eventXs[operation.begin()]
                                            + 1.06 * TextWidth.of(operation.text(), FONT_SIZE)
                                            + 18);
                }
            }
        }
        return eventXs;
    }

    private int endEventIndex(Operation operation) {
        return operation.end().orElse(diagram.length());
    }

    @Override
    public double width() {
        return eventPositions()[diagram.length()] + 2 * MARGIN;
    }

    @Override
    public double height() {
        return 2 * MARGIN + diagram.clients() * LANE_HEIGHT;
    }

    @Override
    public void on(Pen pen) {
        var eventXs = eventPositions();
        for (int client = 0; client < diagram.clients(); client++) {
            double y = laneCentreY(client);
            var name = "client " + client;
            pen.text(
                    name,
                    point(MARGIN, y),
                    new Pen.Type(FONT_SIZE, true, 0, colours.role(client)),
                    name);
            pen.path(
                    List.of(point(eventXs[0], y), point(eventXs[diagram.length()] + MARGIN, y)),
                    1,
                    colours.plain().strong());
        }
        diagram.operations().forEach(operation -> drawOperation(pen, operation, eventXs));
    }

    private void drawOperation(Pen pen, Operation operation, double[] eventXs) {
        double y = laneCentreY(operation.client());
        double from = eventXs[operation.begin()];
        double to = eventXs[endEventIndex(operation)];
        var shade = colours.of(operation.stuck() ? Colour.RED : Colour.BLUE);
        var bounds = new Pen.Bounds(from, y - BAR_HEIGHT / 2, to - from, BAR_HEIGHT);
        boolean isPending = operation.end().isEmpty();
        pen.box(bounds, isPending ? colours.surface() : shade.pale(), shade.strong());
        if (isPending) {
            // A pending operation's bar is open on the right.
            pen.line(
                    point(to, y - BAR_HEIGHT / 2 + 2),
                    point(to, y + BAR_HEIGHT / 2 - 2),
                    3,
                    false,
                    colours.surface());
        }
        pen.text(
                operation.text(),
                point((from + to) / 2, y),
                new Pen.Type(FONT_SIZE, operation.stuck(), 0.5, colours.text()),
                operation.text());
    }

    private static double laneCentreY(int client) {
        return MARGIN + LANE_HEIGHT * (client + 0.5);
    }

    private static Point2D point(double x, double y) {
        return new Point2D.Double(x, y);
    }
}
