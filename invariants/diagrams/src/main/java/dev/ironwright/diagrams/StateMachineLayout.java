package dev.ironwright.diagrams;

import dev.ironwright.diagrams.Pen.Bounds;
import dev.ironwright.diagrams.StateDiagram.EdgeLine;
import dev.ironwright.diagrams.StateDiagram.NodeBox;
import dev.ironwright.diagrams.machine.StateMachine;
import dev.ironwright.diagrams.machine.StateMachine.Node;
import dev.ironwright.diagrams.machine.TransitionLabel;

import org.eclipse.elk.alg.layered.options.CycleBreakingStrategy;
import org.eclipse.elk.alg.layered.options.LayeredMetaDataProvider;
import org.eclipse.elk.alg.layered.options.LayeredOptions;
import org.eclipse.elk.core.RecursiveGraphLayoutEngine;
import org.eclipse.elk.core.data.LayoutMetaDataService;
import org.eclipse.elk.core.math.ElkPadding;
import org.eclipse.elk.core.options.CoreOptions;
import org.eclipse.elk.core.options.Direction;
import org.eclipse.elk.core.options.EdgeLabelPlacement;
import org.eclipse.elk.core.options.EdgeRouting;
import org.eclipse.elk.core.util.BasicProgressMonitor;
import org.eclipse.elk.graph.ElkEdge;
import org.eclipse.elk.graph.ElkNode;
import org.eclipse.elk.graph.util.ElkGraphUtil;

import java.awt.geom.Point2D;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/// Lays out a state machine diagram with the layered algorithm of the Eclipse Layout Kernel.
final class StateMachineLayout {

    private static final int MAX_LABEL_LINES = 6;
    private static final double START_DOT_SIZE = 12;

    static {
        LayoutMetaDataService.getInstance()
                .registerLayoutMetaDataProviders(new LayeredMetaDataProvider());
    }

    private final StateMachine machine;
    private final List<String> reservedTextLines;
    private final ElkNode graph = ElkGraphUtil.createGraph();
    private final List<ElkNode> elkNodes = new ArrayList<>();
    private final List<ElkEdge> elkEdges = new ArrayList<>();
    private final List<ElkEdge> initialEdges = new ArrayList<>();

    /// @param reservedTextLine an extra line for which each node leaves room; empty for none
    StateMachineLayout(StateMachine machine, String reservedTextLine) {
        this.machine = machine;
        this.reservedTextLines = reservedTextLine.isEmpty() ? List.of() : List.of(reservedTextLine);
        graph.setProperty(CoreOptions.ALGORITHM, LayeredOptions.ALGORITHM_ID);
        graph.setProperty(CoreOptions.DIRECTION, Direction.DOWN);
        graph.setProperty(CoreOptions.EDGE_ROUTING, EdgeRouting.ORTHOGONAL);
        graph.setProperty(CoreOptions.RANDOM_SEED, 1);
        // Steps back to an earlier node lead upwards.
        graph.setProperty(
                LayeredOptions.CYCLE_BREAKING_STRATEGY, CycleBreakingStrategy.MODEL_ORDER);
        graph.setProperty(CoreOptions.PADDING, new ElkPadding(16));
        graph.setProperty(LayeredOptions.SPACING_NODE_NODE, 44.0);
        graph.setProperty(LayeredOptions.SPACING_EDGE_NODE, 22.0);
        graph.setProperty(LayeredOptions.SPACING_EDGE_EDGE, 16.0);
        graph.setProperty(LayeredOptions.SPACING_EDGE_LABEL, 4.0);
        graph.setProperty(LayeredOptions.SPACING_LABEL_LABEL, 8.0);
        graph.setProperty(LayeredOptions.SPACING_NODE_NODE_BETWEEN_LAYERS, 26.0);
        graph.setProperty(LayeredOptions.SPACING_EDGE_NODE_BETWEEN_LAYERS, 14.0);
        graph.setProperty(LayeredOptions.SPACING_EDGE_EDGE_BETWEEN_LAYERS, 12.0);
    }

    StateDiagram layOutDiagram() {
        var initialMarkers =
                machine.nodes().stream()
                        .filter(Node::isInitial)
                        .map(_ -> ElkGraphUtil.createNode(graph))
                        .toList();
        initialMarkers.forEach(
                initialMarker -> initialMarker.setDimensions(START_DOT_SIZE, START_DOT_SIZE));
        machine.nodes().forEach(node -> elkNodes.add(createElkNode(node)));
        for (int i = 0; i < initialMarkers.size(); i++) { // the initial nodes are the first ones
            initialEdges.add(ElkGraphUtil.createSimpleEdge(initialMarkers.get(i), elkNodes.get(i)));
        }
        for (var machineEdge : machine.edges()) {
            var edge =
                    ElkGraphUtil.createSimpleEdge(
                            elkNodes.get(machineEdge.sourceNodeIndex()),
                            elkNodes.get(machineEdge.targetNodeIndex()));
            var labelLines = toLabelLines(machineEdge.transitionLabels());
            var label = ElkGraphUtil.createLabel(String.join("\n", labelLines), edge);
            label.setDimensions(
                    maxTextWidth(labelLines) + 6, labelLines.size() * StateDiagram.LINE_HEIGHT);
            label.setProperty(CoreOptions.EDGE_LABELS_PLACEMENT, EdgeLabelPlacement.CENTER);
            elkEdges.add(edge);
        }
        new RecursiveGraphLayoutEngine().layout(graph, new BasicProgressMonitor());
        return new StateDiagram(
                machine,
                graph.getWidth(),
                graph.getHeight(),
                Stream.iterate(0, i -> i < elkNodes.size(), i -> i + 1)
                        .map(this::nodeBoxAt)
                        .toList(),
                elkEdges.stream().map(StateMachineLayout::toEdgeLine).toList(),
                initialEdges.stream().map(StateMachineLayout::toEdgeLine).toList());
    }

    private ElkNode createElkNode(Node node) {
        var titleLines = node.labelLines();
        var selfLoopLabels = toLabelLines(node.selfLoopLabels());
        var elkNode = ElkGraphUtil.createNode(graph);
        int lineCount = titleLines.size() + selfLoopLabels.size() + reservedTextLines.size();
        elkNode.setDimensions(
                Math.max(
                                maxTextWidth(titleLines) * 1.08,
                                Math.max(
                                        maxTextWidth(selfLoopLabels),
                                        maxTextWidth(reservedTextLines)))
                        + 2 * StateDiagram.NODE_PADDING,
                lineCount * StateDiagram.LINE_HEIGHT
                        + (selfLoopLabels.isEmpty() ? 1.4 : 2.2) * StateDiagram.NODE_PADDING);
        return elkNode;
    }

    private NodeBox nodeBoxAt(int nodeIndex) {
        var machineNode = machine.nodes().get(nodeIndex);
        return new NodeBox(
                bounds(elkNodes.get(nodeIndex)),
                machineNode.labelLines(),
                toLabelLines(machineNode.selfLoopLabels()));
    }

    private static Bounds bounds(ElkNode node) {
        return new Bounds(node.getX(), node.getY(), node.getWidth(), node.getHeight());
    }

    private static EdgeLine toEdgeLine(ElkEdge edge) {
        var section = edge.getSections().getFirst();
        var points = new ArrayList<Point2D>();
        points.add(new Point2D.Double(section.getStartX(), section.getStartY()));
        section.getBendPoints()
                .forEach(bendPoint ->
                        points.add(new Point2D.Double(bendPoint.getX(), bendPoint.getY())));
        points.add(new Point2D.Double(section.getEndX(), section.getEndY()));
        if (edge.getLabels().isEmpty()) {
            return new EdgeLine(points, List.of(), new Bounds(0, 0, 0, 0));
        }
        var label = edge.getLabels().getFirst();
        return new EdgeLine(
                points,
                label.getText().lines().toList(),
                new Bounds(label.getX(), label.getY(), label.getWidth(), label.getHeight()));
    }

    private static List<String> toLabelLines(Collection<TransitionLabel> labels) {
        var labelTexts = labels.stream().map(TransitionLabel::text).toList();
        return labelTexts.size() <= MAX_LABEL_LINES
                ? labelTexts
                : Stream.concat(
                                labelTexts.stream().limit(MAX_LABEL_LINES - 1L),
                                Stream.of(
                                        "and %s more"
                                                .formatted(
                                                        labelTexts.size() - MAX_LABEL_LINES + 1)))
                        .toList();
    }

    private static double maxTextWidth(List<String> lines) {
        return lines.stream()
                .mapToDouble(line -> TextWidth.inPixels(line, StateDiagram.FONT_SIZE))
                .max()
                .orElse(0);
    }
}
