package dev.ironwright.diagrams;

import dev.ironwright.diagrams.HistoryDiagram.Operation;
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
        var eventXs = new double[diagram.eventCount() + 1];
        eventXs[0] = MARGIN + TextWidth.inPixels("client 00", FONT_SIZE) + 12;
        for (int i = 1; i < eventXs.length; i++) {
            eventXs[i] = eventXs[i - 1] + MIN_EVENT_GAP;
            for (var operation : diagram.operations()) {
                if (endEventIndex(operation) == i) {
                    eventXs[i] =
                            Math.max(
                                    eventXs[i],
                                    eventXs[operation.invocationIndex()]
                                            + 1.06
                                                    * TextWidth.inPixels(
                                                            operation.label(), FONT_SIZE)
                                            + 18);
                }
            }
        }
        return eventXs;
    }

    private int endEventIndex(Operation operation) {
        return operation.responseIndex().orElse(diagram.eventCount());
    }

    @Override
    public double width() {
        return eventPositions()[diagram.eventCount()] + 2 * MARGIN;
    }

    @Override
    public double height() {
        return 2 * MARGIN + diagram.clientCount() * LANE_HEIGHT;
    }

    @Override
    public void draw(Pen pen) {
        var eventXs = eventPositions();
        for (int clientIndex = 0; clientIndex < diagram.clientCount(); clientIndex++) {
            double laneY = laneCentreY(clientIndex);
            var clientName = "client " + clientIndex;
            pen.drawText(
                    clientName,
                    point(MARGIN, laneY),
                    new Pen.TextStyle(FONT_SIZE, true, 0, colours.roleColour(clientIndex)),
                    clientName);
            pen.drawPolyline(
                    List.of(
                            point(eventXs[0], laneY),
                            point(eventXs[diagram.eventCount()] + MARGIN, laneY)),
                    1,
                    colours.defaultShade().strongColour());
        }
        diagram.operations().forEach(operation -> drawOperation(pen, operation, eventXs));
    }

    private void drawOperation(Pen pen, Operation operation, double[] eventXs) {
        double laneY = laneCentreY(operation.clientIndex());
        double barLeftX = eventXs[operation.invocationIndex()];
        double barRightX = eventXs[endEventIndex(operation)];
        var shade = colours.shadeOf(operation.breaksLinearizability() ? Colour.RED : Colour.BLUE);
        var barBounds =
                new Pen.Bounds(barLeftX, laneY - BAR_HEIGHT / 2, barRightX - barLeftX, BAR_HEIGHT);
        boolean isPending = operation.responseIndex().isEmpty();
        pen.drawRoundedBox(
                barBounds,
                isPending ? colours.backgroundColour() : shade.paleColour(),
                shade.strongColour());
        if (isPending) {
            // A pending operation's bar is open on the right.
            pen.drawLine(
                    point(barRightX, laneY - BAR_HEIGHT / 2 + 2),
                    point(barRightX, laneY + BAR_HEIGHT / 2 - 2),
                    3,
                    false,
                    colours.backgroundColour());
        }
        pen.drawText(
                operation.label(),
                point((barLeftX + barRightX) / 2, laneY),
                new Pen.TextStyle(
                        FONT_SIZE, operation.breaksLinearizability(), 0.5, colours.textColour()),
                operation.label());
    }

    private static double laneCentreY(int clientIndex) {
        return MARGIN + LANE_HEIGHT * (clientIndex + 0.5);
    }

    private static Point2D point(double x, double y) {
        return new Point2D.Double(x, y);
    }
}
