package dev.ironwright.invariants.report.diagram;

import dev.ironwright.invariants.report.diagram.Pen.Bounds;
import dev.ironwright.invariants.report.machine.StateMachine;

import java.awt.geom.Point2D;
import java.util.List;

/// A state machine diagram after layout, with coordinates for all nodes and edges.
///
/// @param boxes one per node of the machine, in the same order
/// @param lines one per edge of the machine, in the same order
/// @param starts the arrows that mark the initial nodes
public record StateDiagram(
        StateMachine machine,
        double width,
        double height,
        List<Box> boxes,
        List<Line> lines,
        List<Line> starts) {

    /// The font size.
    public static final double TEXT = 12;

    public static final double LINE = 17;

    /// The room around the text in a node.
    public static final double PADDING = 10;

    /// The bounds and text of a node in a state machine diagram.
    ///
    /// @param title the values of the node's fields
    /// @param staying the labels of its self-loops, possibly truncated
    public record Box(Bounds at, List<String> title, List<String> staying) {}

    /// An edge of a state machine diagram, drawn as a polyline with an arrowhead.
    ///
    /// @param points the vertices of the polyline
    /// @param label the lines of the label, if any
    /// @param labelAt the bounds of the label
    public record Line(List<Point2D> points, List<String> label, Bounds labelAt) {

        /// Returns the corners of the arrowhead.
        public List<Point2D> head() {
            var end = points.getLast();
            var before = points.get(points.size() - 2);
            double length = Math.max(0.1, end.distance(before));
            double x = (end.getX() - before.getX()) / length;
            double y = (end.getY() - before.getY()) / length;
            return List.of(
                    end,
                    new Point2D.Double(end.getX() - 9 * x + 4 * y, end.getY() - 9 * y - 4 * x),
                    new Point2D.Double(end.getX() - 9 * x - 4 * y, end.getY() - 9 * y + 4 * x));
        }
    }

    public StateDiagram {
        boxes = List.copyOf(boxes);
        lines = List.copyOf(lines);
        starts = List.copyOf(starts);
    }

    /// Lays out a machine for which [StateMachine#isReadable] is true.
    public static StateDiagram of(StateMachine machine) {
        return of(machine, "");
    }

    /// Lays out a machine, leaving room in each node for an extra line of text.
    public static StateDiagram of(StateMachine machine, String extraLine) {
        return new StateLayout(machine, extraLine).diagram();
    }
}
