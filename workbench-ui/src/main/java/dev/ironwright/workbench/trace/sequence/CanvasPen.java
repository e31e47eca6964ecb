package dev.ironwright.workbench.trace.sequence;

import dev.ironwright.diagrams.Pen;
import dev.ironwright.workbench.theme.Fonts;

import javafx.geometry.VPos;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.paint.Paint;
import javafx.scene.shape.StrokeLineCap;
import javafx.scene.text.TextAlignment;

import java.awt.Color;
import java.awt.geom.Point2D;
import java.util.List;

/// A [Pen] that draws on a JavaFX canvas.
record CanvasPen(GraphicsContext graphics) implements Pen {

    @Override
    public void drawLine(
            Point2D startPoint,
            Point2D endPoint,
            double strokeWidth,
            boolean isDashed,
            Color colour) {
        setStroke(colour, strokeWidth);
        if (isDashed) {
            graphics.setLineDashes(5, 4);
        }
        graphics.strokeLine(startPoint.getX(), startPoint.getY(), endPoint.getX(), endPoint.getY());
        graphics.setLineDashes();
    }

    @Override
    public void drawPolyline(List<Point2D> points, double strokeWidth, Color colour) {
        setStroke(colour, strokeWidth);
        graphics.strokePolyline(xCoordinates(points), yCoordinates(points), points.size());
    }

    @Override
    public void fillPolygon(List<Point2D> corners, Color fillColour) {
        graphics.setFill(toFxPaint(fillColour));
        graphics.fillPolygon(xCoordinates(corners), yCoordinates(corners), corners.size());
    }

    @Override
    public void drawRoundedBox(Bounds bounds, Color fillColour, Color borderColour) {
        graphics.setFill(toFxPaint(fillColour));
        graphics.fillRoundRect(bounds.x(), bounds.y(), bounds.width(), bounds.height(), 8, 8);
        setStroke(borderColour, 1);
        graphics.strokeRoundRect(bounds.x(), bounds.y(), bounds.width(), bounds.height(), 8, 8);
    }

    @Override
    public void drawOval(Bounds bounds, Color fillColour, Color borderColour) {
        graphics.setFill(toFxPaint(fillColour));
        graphics.fillOval(bounds.x(), bounds.y(), bounds.width(), bounds.height());
        setStroke(borderColour, 1);
        graphics.strokeOval(bounds.x(), bounds.y(), bounds.width(), bounds.height());
    }

    @Override
    public void drawText(String text, Point2D position, TextStyle textStyle, String fullText) {
        graphics.setFont(
                textStyle.isBold()
                        ? Fonts.semiBoldFont(textStyle.fontSize())
                        : Fonts.regularFont(textStyle.fontSize()));
        graphics.setFill(toFxPaint(textStyle.colour()));
        graphics.setTextBaseline(VPos.CENTER);
        graphics.setTextAlign(
                textStyle.horizontalAnchor() == 0
                        ? TextAlignment.LEFT
                        : textStyle.horizontalAnchor() == 1
                                ? TextAlignment.RIGHT
                                : TextAlignment.CENTER);
        graphics.fillText(text, position.getX(), position.getY());
    }

    private void setStroke(Color colour, double strokeWidth) {
        graphics.setStroke(toFxPaint(colour));
        graphics.setLineWidth(strokeWidth);
        graphics.setLineCap(StrokeLineCap.BUTT);
    }

    private static double[] xCoordinates(List<Point2D> points) {
        return points.stream().mapToDouble(Point2D::getX).toArray();
    }

    private static double[] yCoordinates(List<Point2D> points) {
        return points.stream().mapToDouble(Point2D::getY).toArray();
    }

    private static Paint toFxPaint(Color colour) {
        return javafx.scene.paint.Color.rgb(colour.getRed(), colour.getGreen(), colour.getBlue());
    }
}
