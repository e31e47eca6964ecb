package dev.ironwright.workbench.machine;

import dev.ironwright.invariants.report.diagram.Pen;
import dev.ironwright.invariants.report.diagram.StateDiagram;
import dev.ironwright.invariants.report.diagram.StateDiagram.Box;
import dev.ironwright.invariants.report.diagram.StateDiagram.Line;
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
final class MachineGraph extends Pane {

    private static final PseudoClass TAKEN = PseudoClass.getPseudoClass("taken");
    private static final PseudoClass CURRENT = PseudoClass.getPseudoClass("now");
    private static final double START_DOT_RADIUS = 6;

    private final List<VBox> boxes = new ArrayList<>();
    private final List<Label> hosts = new ArrayList<>();
    private final List<List<Node>> lines = new ArrayList<>();

    MachineGraph(StateDiagram diagram) {
        getStyleClass().add("machine-graph");
        setMinSize(diagram.width(), diagram.height());
        setMaxSize(diagram.width(), diagram.height());
        for (var start : diagram.starts()) {
            var from = start.points().getFirst();
            var dot = new Circle(from.getX(), from.getY() - START_DOT_RADIUS, START_DOT_RADIUS);
            dot.getStyleClass().add("machine-head");
            getChildren().add(dot);
            getChildren().addAll(line(start));
        }
        diagram.lines().forEach(line -> lines.add(line(line)));
        lines.forEach(getChildren()::addAll);
        for (int i = 0; i < diagram.boxes().size(); i++) {
            boxes.add(box(diagram.boxes().get(i)));
        }
        getChildren().addAll(boxes);
    }

    void highlight(Highlights highlights) {
        for (int i = 0; i < boxes.size(); i++) {
            var hostNames = highlights.hostsByNode().getOrDefault(i, List.of());
            boxes.get(i).pseudoClassStateChanged(TAKEN, highlights.visitedNodes().contains(i));
            boxes.get(i).pseudoClassStateChanged(CURRENT, !hostNames.isEmpty());
            hosts.get(i).setText(String.join(" ", hostNames));
        }
        for (int i = 0; i < lines.size(); i++) {
            for (var edgeNode : lines.get(i)) {
                edgeNode.pseudoClassStateChanged(TAKEN, highlights.takenEdges().contains(i));
                edgeNode.pseudoClassStateChanged(CURRENT, highlights.currentEdges().contains(i));
            }
            if (highlights.takenEdges().contains(i)) {
                lines.get(i).forEach(Node::toFront);
            }
        }
        boxes.forEach(Node::toFront);
    }

    /// Returns the bounds of the selected step's edges, or else of a node that a host is in.
    Optional<Bounds> focusBounds(Highlights highlights) {
        var shapes = new ArrayList<Node>();
        highlights.currentEdges().forEach(i -> shapes.addAll(lines.get(i)));
        if (shapes.isEmpty()) {
            highlights.hostsByNode().keySet().stream()
                    .findFirst()
                    .map(boxes::get)
                    .ifPresent(shapes::add);
        }
        return shapes.stream().map(Node::getBoundsInParent).reduce(MachineGraph::union);
    }

    private static Bounds union(Bounds a, Bounds b) {
        double x = Math.min(a.getMinX(), b.getMinX());
        double y = Math.min(a.getMinY(), b.getMinY());
        return new BoundingBox(
                x,
                y,
                Math.max(a.getMaxX(), b.getMaxX()) - x,
                Math.max(a.getMaxY(), b.getMaxY()) - y);
    }

    private static List<Node> line(Line line) {
        var points =
                line.points().stream()
                        .flatMap(position -> Stream.of(position.getX(), position.getY()))
                        .mapToDouble(Double::doubleValue)
                        .toArray();
        var polyline = new Polyline(points);
        polyline.getStyleClass().add("machine-line");
        var arrowhead =
                new Polygon(
                        line.head().stream()
                                .flatMap(position -> Stream.of(position.getX(), position.getY()))
                                .mapToDouble(Double::doubleValue)
                                .toArray());
        arrowhead.getStyleClass().add("machine-head");
        if (line.label().isEmpty()) {
            return List.of(polyline, arrowhead);
        }
        return List.of(polyline, arrowhead, label(line.label(), line.labelAt()));
    }

    private static Label label(List<String> text, Pen.Bounds position) {
        var label = new Label(String.join("\n", text));
        label.getStyleClass().add("machine-label");
        label.setTextAlignment(TextAlignment.CENTER);
        label.setAlignment(Pos.CENTER);
        label.relocate(position.x(), position.y());
        label.setMinSize(position.width(), position.height());
        label.setMaxSize(position.width(), position.height());
        return label;
    }

    private VBox box(Box box) {
        var stateBox = new VBox();
        stateBox.getStyleClass().add("machine-box");
        stateBox.relocate(box.at().x(), box.at().y());
        stateBox.setMinSize(box.at().width(), box.at().height());
        stateBox.setMaxSize(box.at().width(), box.at().height());
        box.title().forEach(text -> stateBox.getChildren().add(text(text, "machine-title")));
        box.staying().forEach(text -> stateBox.getChildren().add(text(text, "machine-staying")));
        var hostsLabel = text("", "machine-hosts");
        hosts.add(hostsLabel);
        stateBox.getChildren().add(hostsLabel);
        if (!box.staying().isEmpty()) {
            var selfLoops = box.staying().stream().collect(Collectors.joining("\n"));
            Tooltip.install(
                    stateBox,
                    Buttons.tooltip(
                            "Steps that leave the displayed fields unchanged:\n" + selfLoops));
        }
        return stateBox;
    }

    private static Label text(String text, String style) {
        var label = new Label(text);
        label.getStyleClass().add(style);
        return label;
    }
}
