package dev.ironwright.invariants.report.diagram;

import dev.ironwright.invariants.report.diagram.StateDiagram.Box;
import dev.ironwright.invariants.report.diagram.StateDiagram.Line;
import dev.ironwright.invariants.report.machine.TracePath;

import java.awt.Color;
import java.awt.geom.Point2D;
import java.util.List;
import java.util.stream.IntStream;

/// Renders a state machine diagram for export, with the path of a trace highlighted in blue.
final class StateDrawing implements Drawing {

    private static final Color TEXT_COLOUR = new Color(0x24292f);
    private static final Color MUTED_COLOUR = new Color(0x57606a);
    private static final Color BORDER_COLOUR = new Color(0x8c959f);
    private static final Color FILL_COLOUR = new Color(0xf6f8fa);
    private static final Color HIGHLIGHT = new Color(0x0969da);
    private static final Color HIGHLIGHT_FILL = new Color(0xddf4ff);

    private final StateDiagram diagram;
    private final TracePath path;

    StateDrawing(StateDiagram diagram, TracePath path) {
        this.diagram = diagram;
        this.path = path;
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
    public void on(Pen pen) {
        var takenEdges = path.taken();
        var visitedNodes = path.visited();
        diagram.starts().forEach(line -> drawInitialMarker(pen, line));
        for (int i = 0; i < diagram.lines().size(); i++) {
            if (!takenEdges.contains(i)) {
                drawEdge(pen, diagram.lines().get(i), false);
            }
        }
        takenEdges.forEach(i -> drawEdge(pen, diagram.lines().get(i), true));
        for (int i = 0; i < diagram.boxes().size(); i++) {
            drawNode(pen, diagram.boxes().get(i), visitedNodes.contains(i));
        }
        for (int i = 0; i < diagram.lines().size(); i++) {
            var line = diagram.lines().get(i);
            double y = line.labelAt().y() + StateDiagram.LINE / 2;
            drawLines(
                    pen,
                    line.label(),
                    centreX(line.labelAt()),
                    y,
                    takenEdges.contains(i) ? HIGHLIGHT : TEXT_COLOUR);
        }
    }

    private static double centreX(Pen.Bounds at) {
        return at.x() + at.width() / 2;
    }

    private static void drawInitialMarker(Pen pen, Line line) {
        drawEdge(pen, line, false);
        var from = line.points().getFirst();
        double radius = 6;
        pen.shape(
                IntStream.range(0, 24)
                        .mapToObj(i -> Math.TAU * i / 24)
                        .<Point2D>map(angle ->
                                new Point2D.Double(
                                        from.getX() + radius * Math.cos(angle),
                                        from.getY() - radius + radius * Math.sin(angle)))
                        .toList(),
                MUTED_COLOUR);
    }

    private static void drawEdge(Pen pen, Line line, boolean highlighted) {
        var colour = highlighted ? HIGHLIGHT : BORDER_COLOUR;
        double width = highlighted ? 2.2 : 1.2;
        var points = line.points();
        for (int i = 1; i < points.size(); i++) {
            pen.line(points.get(i - 1), points.get(i), width, false, colour);
        }
        pen.shape(line.head(), colour);
    }

    private static void drawNode(Pen pen, Box box, boolean highlighted) {
        var bounds = box.at();
        pen.box(
                bounds,
                highlighted ? HIGHLIGHT_FILL : FILL_COLOUR,
                highlighted ? HIGHLIGHT : BORDER_COLOUR);
        double y = bounds.y() + 0.7 * StateDiagram.PADDING + StateDiagram.LINE / 2;
        for (var line : box.title()) {
            pen.text(
                    line,
                    new Point2D.Double(centreX(bounds), y),
                    new Pen.Type(StateDiagram.TEXT, true, 0.5, TEXT_COLOUR),
                    line);
            y += StateDiagram.LINE;
        }
        drawLines(
                pen, box.staying(), centreX(bounds), y + 0.8 * StateDiagram.PADDING, MUTED_COLOUR);
    }

    private static void drawLines(Pen pen, List<String> lines, double x, double top, Color colour) {
        double y = top;
        for (var line : lines) {
            pen.text(
                    line,
                    new Point2D.Double(x, y),
                    new Pen.Type(StateDiagram.TEXT, false, 0.5, colour),
                    line);
            y += StateDiagram.LINE;
        }
    }
}
