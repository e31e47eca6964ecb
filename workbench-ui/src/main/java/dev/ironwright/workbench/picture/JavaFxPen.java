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
        var line = new Polyline(numbers(points));
        line.setStroke(colour(colour));
        line.setStrokeWidth(width);
        add(line);
    }

    @Override
    public void shape(List<Point2D> corners, java.awt.Color fill) {
        var shape = new Polygon(numbers(corners));
        shape.setFill(colour(fill));
        add(shape);
    }

    private static double[] numbers(List<Point2D> points) {
        return points.stream()
                .flatMap(at -> Stream.of(at.getX(), at.getY()))
                .mapToDouble(Double::doubleValue)
                .toArray();
    }

    @Override
    public void box(Bounds at, java.awt.Color fill, java.awt.Color border) {
        var box = new Rectangle(at.x(), at.y(), at.width(), at.height());
        box.setArcWidth(8);
        box.setArcHeight(8);
        fill(box, fill, border);
    }

    @Override
    public void oval(Bounds at, java.awt.Color fill, java.awt.Color border) {
        fill(
                new Ellipse(
                        at.x() + at.width() / 2,
                        at.y() + at.height() / 2,
                        at.width() / 2,
                        at.height() / 2),
                fill,
                border);
    }

    private void fill(Shape shape, java.awt.Color fill, java.awt.Color border) {
        shape.setFill(colour(fill));
        shape.setStroke(colour(border));
        add(shape);
    }

    @Override
    public void text(String text, Point2D at, Type type, String whole) {
        var shown = new Text(text);
        shown.getStyleClass().add("picture-text");
        var weight = type.bold() ? FontWeight.BOLD : FontWeight.NORMAL;
        shown.setFont(Font.font(Fonts.TEXT, weight, type.size()));
        // The window's style sheet names a font, which wins over one that is set.
        shown.setStyle(
                String.format(
                        Locale.ROOT,
                        "-fx-font: %s %.1fpx '%s'",
                        type.bold() ? "bold" : "normal",
                        type.size(),
                        Fonts.TEXT));
        shown.setFill(colour(type.colour()));
        shown.setTextOrigin(VPos.CENTER);
        shown.setY(at.getY());
        shown.setX(at.getX() - type.anchor() * shown.getLayoutBounds().getWidth());
        if (!text.equals(whole)) {
            Tooltip.install(shown, Buttons.tooltip(whole));
        }
        add(shown);
    }

    private void add(Node node) {
        pane.getChildren().add(node);
    }

    private static Color colour(java.awt.Color colour) {
        return Color.rgb(colour.getRed(), colour.getGreen(), colour.getBlue());
    }
}
