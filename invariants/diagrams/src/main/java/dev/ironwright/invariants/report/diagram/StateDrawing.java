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
    private static final Color MUTED = new Color(0x57606a);
    private static final Color FRAME = new Color(0x8c959f);
    private static final Color FILL = new Color(0xf6f8fa);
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
        var visited = path.visited();
        diagram.starts().forEach(line -> start(pen, line));
        for (int i = 0; i < diagram.lines().size(); i++) {
            if (!takenEdges.contains(i)) {
                line(pen, diagram.lines().get(i), false);
            }
        }
        takenEdges.forEach(i -> line(pen, diagram.lines().get(i), true));
        for (int i = 0; i < diagram.boxes().size(); i++) {
            box(pen, diagram.boxes().get(i), visited.contains(i));
        }
        for (int i = 0; i < diagram.lines().size(); i++) {
            var line = diagram.lines().get(i);
            double y = line.labelAt().y() + StateDiagram.LINE / 2;
            text(
                    pen,
                    line.label(),
                    middle(line.labelAt()),
                    y,
                    takenEdges.contains(i) ? HIGHLIGHT : TEXT_COLOUR);
        }
    }

    private static double middle(Pen.Bounds at) {
        return at.x() + at.width() / 2;
    }

    private static void start(Pen pen, Line line) {
        line(pen, line, false);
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
                MUTED);
    }

    private static void line(Pen pen, Line line, boolean highlighted) {
        var colour = highlighted ? HIGHLIGHT : FRAME;
        double width = highlighted ? 2.2 : 1.2;
        var points = line.points();
        for (int i = 1; i < points.size(); i++) {
            pen.line(points.get(i - 1), points.get(i), width, false, colour);
        }
        pen.shape(line.head(), colour);
    }

    private static void box(Pen pen, Box box, boolean highlighted) {
        var bounds = box.at();
        pen.box(bounds, highlighted ? HIGHLIGHT_FILL : FILL, highlighted ? HIGHLIGHT : FRAME);
        double y = bounds.y() + 0.7 * StateDiagram.PADDING + StateDiagram.LINE / 2;
        for (var line : box.title()) {
            pen.text(
                    line,
                    new Point2D.Double(middle(bounds), y),
                    new Pen.Type(StateDiagram.TEXT, true, 0.5, TEXT_COLOUR),
                    line);
            y += StateDiagram.LINE;
        }
        text(pen, box.staying(), middle(bounds), y + 0.8 * StateDiagram.PADDING, MUTED);
    }

    private static void text(Pen pen, List<String> lines, double x, double top, Color colour) {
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
