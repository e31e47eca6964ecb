package dev.ironwright.workbench.picture;

import dev.ironwright.diagrams.Pen;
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
    public void drawLine(
            Point2D startPoint,
            Point2D endPoint,
            double strokeWidth,
            boolean isDashed,
            java.awt.Color colour) {
        var line = new Line(startPoint.getX(), startPoint.getY(), endPoint.getX(), endPoint.getY());
        line.setStroke(toFxColour(colour));
        line.setStrokeWidth(strokeWidth);
        if (isDashed) {
            line.getStrokeDashArray().setAll(5.0, 4.0);
        }
        addNode(line);
    }

    @Override
    public void drawPolyline(List<Point2D> points, double strokeWidth, java.awt.Color colour) {
        var polyline = new Polyline(toCoordinateArray(points));
        polyline.setStroke(toFxColour(colour));
        polyline.setStrokeWidth(strokeWidth);
        addNode(polyline);
    }

    @Override
    public void fillPolygon(List<Point2D> corners, java.awt.Color fillColour) {
        var polygon = new Polygon(toCoordinateArray(corners));
        polygon.setFill(toFxColour(fillColour));
        addNode(polygon);
    }

    private static double[] toCoordinateArray(List<Point2D> points) {
        return points.stream()
                .flatMap(point -> Stream.of(point.getX(), point.getY()))
                .mapToDouble(Double::doubleValue)
                .toArray();
    }

    @Override
    public void drawRoundedBox(
            Bounds bounds, java.awt.Color fillColour, java.awt.Color borderColour) {
        var rectangle = new Rectangle(bounds.x(), bounds.y(), bounds.width(), bounds.height());
        rectangle.setArcWidth(8);
        rectangle.setArcHeight(8);
        addFilledShape(rectangle, fillColour, borderColour);
    }

    @Override
    public void drawOval(Bounds bounds, java.awt.Color fillColour, java.awt.Color borderColour) {
        addFilledShape(
                new Ellipse(
                        bounds.x() + bounds.width() / 2,
                        bounds.y() + bounds.height() / 2,
                        bounds.width() / 2,
                        bounds.height() / 2),
                fillColour,
                borderColour);
    }

    private void addFilledShape(
            Shape shape, java.awt.Color fillColour, java.awt.Color borderColour) {
        shape.setFill(toFxColour(fillColour));
        shape.setStroke(toFxColour(borderColour));
        addNode(shape);
    }

    @Override
    public void drawText(String text, Point2D position, TextStyle textStyle, String fullText) {
        var textNode = new Text(text);
        textNode.getStyleClass().add("picture-text");
        var fontWeight = textStyle.isBold() ? FontWeight.BOLD : FontWeight.NORMAL;
        textNode.setFont(Font.font(Fonts.TEXT_FONT_FAMILY, fontWeight, textStyle.fontSize()));
        // The style sheet's font overrides setFont, so an inline style is needed too.
        textNode.setStyle(
                String.format(
                        Locale.ROOT,
                        "-fx-font: %s %.1fpx '%s'",
                        textStyle.isBold() ? "bold" : "normal",
                        textStyle.fontSize(),
                        Fonts.TEXT_FONT_FAMILY));
        textNode.setFill(toFxColour(textStyle.colour()));
        textNode.setTextOrigin(VPos.CENTER);
        textNode.setY(position.getY());
        textNode.setX(
                position.getX()
                        - textStyle.horizontalAnchor() * textNode.getLayoutBounds().getWidth());
        if (!text.equals(fullText)) {
            Tooltip.install(textNode, Buttons.createTooltip(fullText));
        }
        addNode(textNode);
    }

    private void addNode(Node node) {
        pane.getChildren().add(node);
    }

    private static Color toFxColour(java.awt.Color colour) {
        return Color.rgb(colour.getRed(), colour.getGreen(), colour.getBlue());
    }
}
