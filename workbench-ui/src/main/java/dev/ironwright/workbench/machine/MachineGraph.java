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
    private static final PseudoClass NOW = PseudoClass.getPseudoClass("now");
    private static final double DOT = 6;

    private final List<VBox> boxes = new ArrayList<>();
    private final List<Label> hosts = new ArrayList<>();
    private final List<List<Node>> lines = new ArrayList<>();

    MachineGraph(StateDiagram diagram) {
        getStyleClass().add("machine-graph");
        setMinSize(diagram.width(), diagram.height());
        setMaxSize(diagram.width(), diagram.height());
        for (var start : diagram.starts()) {
            var from = start.points().getFirst();
            var dot = new Circle(from.getX(), from.getY() - DOT, DOT);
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

    /// Lights up what the trace does.
    void light(Highlights highlights) {
        for (int i = 0; i < boxes.size(); i++) {
            var here = highlights.here().getOrDefault(i, List.of());
            boxes.get(i).pseudoClassStateChanged(TAKEN, highlights.visited().contains(i));
            boxes.get(i).pseudoClassStateChanged(NOW, !here.isEmpty());
            hosts.get(i).setText(String.join(" ", here));
        }
        for (int i = 0; i < lines.size(); i++) {
            for (var part : lines.get(i)) {
                part.pseudoClassStateChanged(TAKEN, highlights.taken().contains(i));
                part.pseudoClassStateChanged(NOW, highlights.now().contains(i));
            }
            if (highlights.taken().contains(i)) {
                lines.get(i).forEach(Node::toFront);
            }
        }
        boxes.forEach(Node::toFront);
    }

    /// Where hosts went in the selected step, or where they are; empty when nothing is lit.
    Optional<Bounds> changed(Highlights highlights) {
        var parts = new ArrayList<Node>();
        highlights.now().forEach(i -> parts.addAll(lines.get(i)));
        if (parts.isEmpty()) {
            highlights.here().keySet().stream().findFirst().map(boxes::get).ifPresent(parts::add);
        }
        return parts.stream().map(Node::getBoundsInParent).reduce(MachineGraph::around);
    }

    private static Bounds around(Bounds a, Bounds b) {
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
                        .flatMap(at -> Stream.of(at.getX(), at.getY()))
                        .mapToDouble(Double::doubleValue)
                        .toArray();
        var drawn = new Polyline(points);
        drawn.getStyleClass().add("machine-line");
        var head =
                new Polygon(
                        line.head().stream()
                                .flatMap(at -> Stream.of(at.getX(), at.getY()))
                                .mapToDouble(Double::doubleValue)
                                .toArray());
        head.getStyleClass().add("machine-head");
        if (line.label().isEmpty()) {
            return List.of(drawn, head);
        }
        return List.of(drawn, head, label(line.label(), line.labelAt()));
    }

    private static Label label(List<String> text, Pen.Bounds at) {
        var label = new Label(String.join("\n", text));
        label.getStyleClass().add("machine-label");
        label.setTextAlignment(TextAlignment.CENTER);
        label.setAlignment(Pos.CENTER);
        label.relocate(at.x(), at.y());
        label.setMinSize(at.width(), at.height());
        label.setMaxSize(at.width(), at.height());
        return label;
    }

    private VBox box(Box box) {
        var made = new VBox();
        made.getStyleClass().add("machine-box");
        made.relocate(box.at().x(), box.at().y());
        made.setMinSize(box.at().width(), box.at().height());
        made.setMaxSize(box.at().width(), box.at().height());
        box.title().forEach(text -> made.getChildren().add(text(text, "machine-title")));
        box.staying().forEach(text -> made.getChildren().add(text(text, "machine-staying")));
        var here = text("", "machine-hosts");
        hosts.add(here);
        made.getChildren().add(here);
        if (!box.staying().isEmpty()) {
            var all = box.staying().stream().collect(Collectors.joining("\n"));
            Tooltip.install(
                    made,
                    Buttons.tooltip("Steps that leave the displayed fields unchanged:\n" + all));
        }
        return made;
    }

    private static Label text(String text, String style) {
        var label = new Label(text);
        label.getStyleClass().add(style);
        return label;
    }
}
