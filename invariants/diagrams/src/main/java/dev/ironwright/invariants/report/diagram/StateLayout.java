package dev.ironwright.invariants.report.diagram;

import dev.ironwright.invariants.report.diagram.Pen.Bounds;
import dev.ironwright.invariants.report.diagram.StateDiagram.Box;
import dev.ironwright.invariants.report.diagram.StateDiagram.Line;
import dev.ironwright.invariants.report.machine.StateMachine;
import dev.ironwright.invariants.report.machine.StateMachine.Node;
import dev.ironwright.invariants.report.machine.TransitionLabel;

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
final class StateLayout {

    private static final int MAX_LABEL_LINES = 6;
    private static final double START_DOT_SIZE = 12;

    static {
        LayoutMetaDataService.getInstance()
                .registerLayoutMetaDataProviders(new LayeredMetaDataProvider());
    }

    private final StateMachine machine;
    private final List<String> extraLine;
    private final ElkNode graph = ElkGraphUtil.createGraph();
    private final List<ElkNode> nodes = new ArrayList<>();
    private final List<ElkEdge> edges = new ArrayList<>();
    private final List<ElkEdge> initialEdges = new ArrayList<>();

    /// @param extraLine an extra line for which each node leaves room; empty for none
    StateLayout(StateMachine machine, String extraLine) {
        this.machine = machine;
        this.extraLine = extraLine.isEmpty() ? List.of() : List.of(extraLine);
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

    StateDiagram diagram() {
        var initialMarkers =
                machine.nodes().stream()
                        .filter(Node::initial)
                        .map(_ -> ElkGraphUtil.createNode(graph))
                        .toList();
        initialMarkers.forEach(dot -> dot.setDimensions(START_DOT_SIZE, START_DOT_SIZE));
        machine.nodes().forEach(node -> nodes.add(node(node)));
        for (int i = 0; i < initialMarkers.size(); i++) { // the initial nodes are the first ones
            initialEdges.add(ElkGraphUtil.createSimpleEdge(initialMarkers.get(i), nodes.get(i)));
        }
        for (var each : machine.edges()) {
            var edge = ElkGraphUtil.createSimpleEdge(nodes.get(each.from()), nodes.get(each.to()));
            var lines = lines(each.steps());
            var label = ElkGraphUtil.createLabel(String.join("\n", lines), edge);
            label.setDimensions(maxTextWidth(lines) + 6, lines.size() * StateDiagram.LINE);
            label.setProperty(CoreOptions.EDGE_LABELS_PLACEMENT, EdgeLabelPlacement.CENTER);
            edges.add(edge);
        }
        new RecursiveGraphLayoutEngine().layout(graph, new BasicProgressMonitor());
        return new StateDiagram(
                machine,
                graph.getWidth(),
                graph.getHeight(),
                Stream.iterate(0, i -> i < nodes.size(), i -> i + 1).map(this::box).toList(),
                edges.stream().map(StateLayout::line).toList(),
                initialEdges.stream().map(StateLayout::line).toList());
    }

    private ElkNode node(Node node) {
        var title = node.lines();
        var selfLoops = lines(node.staying());
        var elkNode = ElkGraphUtil.createNode(graph);
        int lines = title.size() + selfLoops.size() + extraLine.size();
        elkNode.setDimensions(
                Math.max(
                                maxTextWidth(title) * 1.08,
                                Math.max(maxTextWidth(selfLoops), maxTextWidth(extraLine)))
                        + 2 * StateDiagram.PADDING,
                lines * StateDiagram.LINE
                        + (selfLoops.isEmpty() ? 1.4 : 2.2) * StateDiagram.PADDING);
        return elkNode;
    }

    private Box box(int node) {
        var machineNode = machine.nodes().get(node);
        return new Box(bounds(nodes.get(node)), machineNode.lines(), lines(machineNode.staying()));
    }

    private static Bounds bounds(ElkNode node) {
        return new Bounds(node.getX(), node.getY(), node.getWidth(), node.getHeight());
    }

    private static Line line(ElkEdge edge) {
        var section = edge.getSections().getFirst();
        var points = new ArrayList<Point2D>();
        points.add(new Point2D.Double(section.getStartX(), section.getStartY()));
        section.getBendPoints()
                .forEach(each -> points.add(new Point2D.Double(each.getX(), each.getY())));
        points.add(new Point2D.Double(section.getEndX(), section.getEndY()));
        if (edge.getLabels().isEmpty()) {
            return new Line(points, List.of(), new Bounds(0, 0, 0, 0));
        }
        var label = edge.getLabels().getFirst();
        return new Line(
                points,
                label.getText().lines().toList(),
                new Bounds(label.getX(), label.getY(), label.getWidth(), label.getHeight()));
    }

    private static List<String> lines(Collection<TransitionLabel> labels) {
        var texts = labels.stream().map(TransitionLabel::text).toList();
        return texts.size() <= MAX_LABEL_LINES
                ? texts
                : Stream.concat(
                                texts.stream().limit(MAX_LABEL_LINES - 1L),
                                Stream.of(
                                        "and %d more"
                                                .formatted(texts.size() - MAX_LABEL_LINES + 1)))
                        .toList();
    }

    private static double maxTextWidth(List<String> lines) {
        return lines.stream()
                .mapToDouble(line -> TextWidth.of(line, StateDiagram.TEXT))
                .max()
                .orElse(0);
    }
}
