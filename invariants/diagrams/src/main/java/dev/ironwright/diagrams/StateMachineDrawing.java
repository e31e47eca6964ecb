package dev.ironwright.diagrams;

import dev.ironwright.diagrams.StateDiagram.EdgeLine;
import dev.ironwright.diagrams.StateDiagram.NodeBox;
import dev.ironwright.diagrams.machine.TracePath;

import java.awt.Color;
import java.awt.geom.Point2D;
import java.util.List;
import java.util.stream.IntStream;

/// Renders a state machine diagram for export, with the path of a trace highlighted in blue.
final class StateMachineDrawing implements Drawing {

    private static final Color TEXT_COLOUR = new Color(0x24292f);
    private static final Color MUTED_COLOUR = new Color(0x57606a);
    private static final Color BORDER_COLOUR = new Color(0x8c959f);
    private static final Color FILL_COLOUR = new Color(0xf6f8fa);
    private static final Color HIGHLIGHT_COLOUR = new Color(0x0969da);
    private static final Color HIGHLIGHT_FILL = new Color(0xddf4ff);

    private final StateDiagram diagram;
    private final TracePath tracePath;

    StateMachineDrawing(StateDiagram diagram, TracePath tracePath) {
        this.diagram = diagram;
        this.tracePath = tracePath;
    }

    @Override
    public double width() {
        return diagram.width();
    }

    @Override
    public double height() {
        return diagram.height();
    }

    @Override
    public void draw(Pen pen) {
        var takenEdges = tracePath.allTakenEdges();
        var visitedNodes = tracePath.visitedNodes();
        diagram.initialArrows().forEach(edgeLine -> drawInitialMarker(pen, edgeLine));
        for (int i = 0; i < diagram.edgeLines().size(); i++) {
            if (!takenEdges.contains(i)) {
                drawEdge(pen, diagram.edgeLines().get(i), false);
            }
        }
        takenEdges.forEach(i -> drawEdge(pen, diagram.edgeLines().get(i), true));
        for (int i = 0; i < diagram.nodeBoxes().size(); i++) {
            drawNode(pen, diagram.nodeBoxes().get(i), visitedNodes.contains(i));
        }
        for (int i = 0; i < diagram.edgeLines().size(); i++) {
            var edgeLine = diagram.edgeLines().get(i);
            double textY = edgeLine.labelBounds().y() + StateDiagram.LINE_HEIGHT / 2;
            drawTextLines(
                    pen,
                    edgeLine.labelLines(),
                    centreX(edgeLine.labelBounds()),
                    textY,
                    takenEdges.contains(i) ? HIGHLIGHT_COLOUR : TEXT_COLOUR);
        }
    }

    private static double centreX(Pen.Bounds bounds) {
        return bounds.x() + bounds.width() / 2;
    }

    private static void drawInitialMarker(Pen pen, EdgeLine edgeLine) {
        drawEdge(pen, edgeLine, false);
        var arrowStart = edgeLine.points().getFirst();
        double radius = 6;
        pen.fillPolygon(
                IntStream.range(0, 24)
                        .mapToObj(i -> Math.TAU * i / 24)
                        .<Point2D>map(angle ->
                                new Point2D.Double(
                                        arrowStart.getX() + radius * Math.cos(angle),
                                        arrowStart.getY() - radius + radius * Math.sin(angle)))
                        .toList(),
                MUTED_COLOUR);
    }

    private static void drawEdge(Pen pen, EdgeLine edgeLine, boolean isHighlighted) {
        var colour = isHighlighted ? HIGHLIGHT_COLOUR : BORDER_COLOUR;
        double strokeWidth = isHighlighted ? 2.2 : 1.2;
        var points = edgeLine.points();
        for (int i = 1; i < points.size(); i++) {
            pen.drawLine(points.get(i - 1), points.get(i), strokeWidth, false, colour);
        }
        pen.fillPolygon(edgeLine.arrowheadCorners(), colour);
    }

    private static void drawNode(Pen pen, NodeBox box, boolean isHighlighted) {
        var bounds = box.bounds();
        pen.drawRoundedBox(
                bounds,
                isHighlighted ? HIGHLIGHT_FILL : FILL_COLOUR,
                isHighlighted ? HIGHLIGHT_COLOUR : BORDER_COLOUR);
        double textY = bounds.y() + 0.7 * StateDiagram.NODE_PADDING + StateDiagram.LINE_HEIGHT / 2;
        for (var line : box.titleLines()) {
            pen.drawText(
                    line,
                    new Point2D.Double(centreX(bounds), textY),
                    new Pen.TextStyle(StateDiagram.FONT_SIZE, true, 0.5, TEXT_COLOUR),
                    line);
            textY += StateDiagram.LINE_HEIGHT;
        }
        drawTextLines(
                pen,
                box.selfLoopLabels(),
                centreX(bounds),
                textY + 0.8 * StateDiagram.NODE_PADDING,
                MUTED_COLOUR);
    }

    private static void drawTextLines(
            Pen pen, List<String> lines, double centreX, double firstLineY, Color colour) {
        double textY = firstLineY;
        for (var line : lines) {
            pen.drawText(
                    line,
                    new Point2D.Double(centreX, textY),
                    new Pen.TextStyle(StateDiagram.FONT_SIZE, false, 0.5, colour),
                    line);
            textY += StateDiagram.LINE_HEIGHT;
        }
    }
}
