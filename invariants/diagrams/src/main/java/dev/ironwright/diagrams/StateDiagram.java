package dev.ironwright.diagrams;

import dev.ironwright.diagrams.Pen.Bounds;
import dev.ironwright.diagrams.machine.StateMachine;

import java.awt.geom.Point2D;
import java.util.List;

/// A state machine diagram after layout, with coordinates for all nodes and edges.
///
/// @param nodeBoxes one per node of the machine, in the same order
/// @param edgeLines one per edge of the machine, in the same order
/// @param initialArrows the arrows that mark the initial nodes
public record StateDiagram(
        StateMachine machine,
        double width,
        double height,
        List<NodeBox> nodeBoxes,
        List<EdgeLine> edgeLines,
        List<EdgeLine> initialArrows) {

    /// The font size.
    public static final double FONT_SIZE = 12;

    public static final double LINE_HEIGHT = 17;

    /// The room around the text in a node.
    public static final double NODE_PADDING = 10;

    /// The bounds and text of a node in a state machine diagram.
    ///
    /// @param titleLines the values of the node's fields
    /// @param selfLoopLabels the labels of its self-loops, possibly truncated
    public record NodeBox(Bounds bounds, List<String> titleLines, List<String> selfLoopLabels) {}

    /// An edge of a state machine diagram, drawn as a polyline with an arrowhead.
    ///
    /// @param points the vertices of the polyline
    /// @param labelLines the lines of the label, if any
    /// @param labelBounds the bounds of the label
    public record EdgeLine(List<Point2D> points, List<String> labelLines, Bounds labelBounds) {

        /// Returns the corners of the arrowhead.
        public List<Point2D> arrowheadCorners() {
            var arrowTip = points.getLast();
            var previousPoint = points.get(points.size() - 2);
            double segmentLength = Math.max(0.1, arrowTip.distance(previousPoint));
            double directionX = (arrowTip.getX() - previousPoint.getX()) / segmentLength;
            double directionY = (arrowTip.getY() - previousPoint.getY()) / segmentLength;
            return List.of(
                    arrowTip,
                    new Point2D.Double(
                            arrowTip.getX() - 9 * directionX + 4 * directionY,
                            arrowTip.getY() - 9 * directionY - 4 * directionX),
                    new Point2D.Double(
                            arrowTip.getX() - 9 * directionX - 4 * directionY,
                            arrowTip.getY() - 9 * directionY + 4 * directionX));
        }
    }

    public StateDiagram {
        nodeBoxes = List.copyOf(nodeBoxes);
        edgeLines = List.copyOf(edgeLines);
        initialArrows = List.copyOf(initialArrows);
    }

    /// Lays out a machine for which [StateMachine#isReadable] is true.
    public static StateDiagram of(StateMachine machine) {
        return of(machine, "");
    }

    /// Lays out a machine, leaving room in each node for an extra line of text.
    public static StateDiagram of(StateMachine machine, String reservedTextLine) {
        return new StateMachineLayout(machine, reservedTextLine).layOutDiagram();
    }
}
