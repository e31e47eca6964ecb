package dev.ironwright.workbench.machine;

import dev.ironwright.diagrams.Pen;
import dev.ironwright.diagrams.StateDiagram;
import dev.ironwright.diagrams.StateDiagram.EdgeLine;
import dev.ironwright.diagrams.StateDiagram.NodeBox;
import dev.ironwright.workbench.controls.Buttons;

import javafx.css.PseudoClass;
import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.Pane;
import javafx.scene.layout.VBox;
import javafx.scene.shape.Circle;
import javafx.scene.shape.Polygon;
import javafx.scene.shape.Polyline;
import javafx.scene.text.TextAlignment;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Draws a state machine as a graph and highlights the current trace.
final class StateMachineGraph extends Pane {

    private static final PseudoClass TAKEN_PSEUDO_CLASS = PseudoClass.getPseudoClass("taken");
    private static final PseudoClass CURRENT_PSEUDO_CLASS = PseudoClass.getPseudoClass("now");
    private static final double START_DOT_RADIUS = 6;

    private final List<VBox> stateBoxes = new ArrayList<>();
    private final List<Label> hostLabels = new ArrayList<>();
    private final List<List<Node>> nodesByEdge = new ArrayList<>();

    StateMachineGraph(StateDiagram diagram) {
        getStyleClass().add("machine-graph");
        setMinSize(diagram.width(), diagram.height());
        setMaxSize(diagram.width(), diagram.height());
        for (var startArrow : diagram.initialArrows()) {
            var startPoint = startArrow.points().getFirst();
            var startDot =
                    new Circle(
                            startPoint.getX(),
                            startPoint.getY() - START_DOT_RADIUS,
                            START_DOT_RADIUS);
            startDot.getStyleClass().add("machine-head");
            getChildren().add(startDot);
            getChildren().addAll(createEdgeNodes(startArrow));
        }
        diagram.edgeLines().forEach(edgeLine -> nodesByEdge.add(createEdgeNodes(edgeLine)));
        nodesByEdge.forEach(getChildren()::addAll);
        for (int i = 0; i < diagram.nodeBoxes().size(); i++) {
            stateBoxes.add(createStateBox(diagram.nodeBoxes().get(i)));
        }
        getChildren().addAll(stateBoxes);
    }

    void applyHighlights(TraceHighlights highlights) {
        for (int i = 0; i < stateBoxes.size(); i++) {
            var hostNames = highlights.hostsByNode().getOrDefault(i, List.of());
            stateBoxes
                    .get(i)
                    .pseudoClassStateChanged(
                            TAKEN_PSEUDO_CLASS, highlights.visitedNodes().contains(i));
            stateBoxes.get(i).pseudoClassStateChanged(CURRENT_PSEUDO_CLASS, !hostNames.isEmpty());
            hostLabels.get(i).setText(String.join(" ", hostNames));
        }
        for (int i = 0; i < nodesByEdge.size(); i++) {
            for (var edgeNode : nodesByEdge.get(i)) {
                edgeNode.pseudoClassStateChanged(
                        TAKEN_PSEUDO_CLASS, highlights.takenEdges().contains(i));
                edgeNode.pseudoClassStateChanged(
                        CURRENT_PSEUDO_CLASS, highlights.currentEdges().contains(i));
            }
            if (highlights.takenEdges().contains(i)) {
                nodesByEdge.get(i).forEach(Node::toFront);
            }
        }
        stateBoxes.forEach(Node::toFront);
    }

    /// Returns the bounds of the selected step's edges, or else of a node that a host is in.
    Optional<Bounds> focusBounds(TraceHighlights highlights) {
        var focusedShapes = new ArrayList<Node>();
        highlights.currentEdges().forEach(i -> focusedShapes.addAll(nodesByEdge.get(i)));
        if (focusedShapes.isEmpty()) {
            highlights.hostsByNode().keySet().stream()
                    .findFirst()
                    .map(stateBoxes::get)
                    .ifPresent(focusedShapes::add);
        }
        return focusedShapes.stream().map(Node::getBoundsInParent).reduce(StateMachineGraph::union);
    }

    private static Bounds union(Bounds firstBounds, Bounds secondBounds) {
        double x = Math.min(firstBounds.getMinX(), secondBounds.getMinX());
        double y = Math.min(firstBounds.getMinY(), secondBounds.getMinY());
        return new BoundingBox(
                x,
                y,
                Math.max(firstBounds.getMaxX(), secondBounds.getMaxX()) - x,
                Math.max(firstBounds.getMaxY(), secondBounds.getMaxY()) - y);
    }

    private static List<Node> createEdgeNodes(EdgeLine edgeLine) {
        var coordinates =
                edgeLine.points().stream()
                        .flatMap(point -> Stream.of(point.getX(), point.getY()))
                        .mapToDouble(Double::doubleValue)
                        .toArray();
        var polyline = new Polyline(coordinates);
        polyline.getStyleClass().add("machine-line");
        var arrowhead =
                new Polygon(
                        edgeLine.arrowheadCorners().stream()
                                .flatMap(point -> Stream.of(point.getX(), point.getY()))
                                .mapToDouble(Double::doubleValue)
                                .toArray());
        arrowhead.getStyleClass().add("machine-head");
        if (edgeLine.labelLines().isEmpty()) {
            return List.of(polyline, arrowhead);
        }
        return List.of(
                polyline,
                arrowhead,
                createEdgeLabel(edgeLine.labelLines(), edgeLine.labelBounds()));
    }

    private static Label createEdgeLabel(List<String> labelLines, Pen.Bounds labelBounds) {
        var label = new Label(String.join("\n", labelLines));
        label.getStyleClass().add("machine-label");
        label.setTextAlignment(TextAlignment.CENTER);
        label.setAlignment(Pos.CENTER);
        label.relocate(labelBounds.x(), labelBounds.y());
        label.setMinSize(labelBounds.width(), labelBounds.height());
        label.setMaxSize(labelBounds.width(), labelBounds.height());
        return label;
    }

    private VBox createStateBox(NodeBox boxLayout) {
        var stateBox = new VBox();
        stateBox.getStyleClass().add("machine-box");
        stateBox.relocate(boxLayout.bounds().x(), boxLayout.bounds().y());
        stateBox.setMinSize(boxLayout.bounds().width(), boxLayout.bounds().height());
        stateBox.setMaxSize(boxLayout.bounds().width(), boxLayout.bounds().height());
        boxLayout
                .titleLines()
                .forEach(text -> stateBox.getChildren().add(styledLabel(text, "machine-title")));
        boxLayout
                .selfLoopLabels()
                .forEach(text -> stateBox.getChildren().add(styledLabel(text, "machine-staying")));
        var hostsLabel = styledLabel("", "machine-hosts");
        hostLabels.add(hostsLabel);
        stateBox.getChildren().add(hostsLabel);
        if (!boxLayout.selfLoopLabels().isEmpty()) {
            var selfLoopText =
                    boxLayout.selfLoopLabels().stream().collect(Collectors.joining("\n"));
            Tooltip.install(
                    stateBox,
                    Buttons.createTooltip(
                            "Steps that leave the displayed fields unchanged:\n" + selfLoopText));
        }
        return stateBox;
    }

    private static Label styledLabel(String text, String styleClass) {
        var label = new Label(text);
        label.getStyleClass().add(styleClass);
        return label;
    }
}
