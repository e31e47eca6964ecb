package dev.ironwright.workbench.picture;

import dev.ironwright.invariants.report.diagram.Pen;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.theme.Fonts;

import javafx.geometry.VPos;
import javafx.scene.Node;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.Pane;
import javafx.scene.paint.Color;
import javafx.scene.shape.Ellipse;
import javafx.scene.shape.Line;
import javafx.scene.shape.Polygon;
import javafx.scene.shape.Polyline;
import javafx.scene.shape.Rectangle;
import javafx.scene.shape.Shape;
import javafx.scene.text.Font;
import javafx.scene.text.FontWeight;
import javafx.scene.text.Text;

import java.awt.geom.Point2D;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// A [Pen] that draws with JavaFX shapes, which stay sharp at any zoom level.
final class JavaFxPen implements Pen {

    private final Pane pane;

    JavaFxPen(Pane pane) {
        this.pane = pane;
    }

    @Override
    public void line(
            Point2D from, Point2D to, double width, boolean dashed, java.awt.Color colour) {
        var line = new Line(from.getX(), from.getY(), to.getX(), to.getY());
        line.setStroke(colour(colour));
        line.setStrokeWidth(width);
        if (dashed) {
            line.getStrokeDashArray().setAll(5.0, 4.0);
        }
        add(line);
    }

    @Override
    public void path(List<Point2D> points, double width, java.awt.Color colour) {
        var line = new Polyline(coordinates(points));
        line.setStroke(colour(colour));
        line.setStrokeWidth(width);
        add(line);
    }

    @Override
    public void shape(List<Point2D> corners, java.awt.Color fill) {
        var shape = new Polygon(coordinates(corners));
        shape.setFill(colour(fill));
        add(shape);
    }

    private static double[] coordinates(List<Point2D> points) {
        return points.stream()
                .flatMap(position -> Stream.of(position.getX(), position.getY()))
                .mapToDouble(Double::doubleValue)
                .toArray();
    }

    @Override
    public void box(Bounds position, java.awt.Color fill, java.awt.Color border) {
        var box = new Rectangle(position.x(), position.y(), position.width(), position.height());
        box.setArcWidth(8);
        box.setArcHeight(8);
        fill(box, fill, border);
    }

    @Override
    public void oval(Bounds position, java.awt.Color fill, java.awt.Color border) {
        fill(
                new Ellipse(
                        position.x() + position.width() / 2,
                        position.y() + position.height() / 2,
                        position.width() / 2,
                        position.height() / 2),
                fill,
                border);
    }

    private void fill(Shape shape, java.awt.Color fill, java.awt.Color border) {
        shape.setFill(colour(fill));
        shape.setStroke(colour(border));
        add(shape);
    }

    @Override
    public void text(String text, Point2D position, Type type, String fullText) {
        var node = new Text(text);
        node.getStyleClass().add("picture-text");
        var weight = type.bold() ? FontWeight.BOLD : FontWeight.NORMAL;
        node.setFont(Font.font(Fonts.TEXT, weight, type.size()));
        // The style sheet's font overrides setFont, so an inline style is needed too.
        node.setStyle(
                String.format(
                        Locale.ROOT,
                        "-fx-font: %s %.1fpx '%s'",
                        type.bold() ? "bold" : "normal",
                        type.size(),
                        Fonts.TEXT));
        node.setFill(colour(type.colour()));
        node.setTextOrigin(VPos.CENTER);
        node.setY(position.getY());
        node.setX(position.getX() - type.anchor() * node.getLayoutBounds().getWidth());
        if (!text.equals(fullText)) {
            Tooltip.install(node, Buttons.tooltip(fullText));
        }
        add(node);
    }

    private void add(Node node) {
        pane.getChildren().add(node);
    }

    private static Color colour(java.awt.Color colour) {
        return Color.rgb(colour.getRed(), colour.getGreen(), colour.getBlue());
    }
}
