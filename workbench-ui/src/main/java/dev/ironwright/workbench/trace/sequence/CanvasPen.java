package dev.ironwright.workbench.trace.sequence;

import dev.ironwright.invariants.report.diagram.Pen;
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
record CanvasPen(GraphicsContext g) implements Pen {

    @Override
    public void line(Point2D from, Point2D to, double width, boolean dashed, Color colour) {
        stroke(colour, width);
        if (dashed) {
            g.setLineDashes(5, 4);
        }
        g.strokeLine(from.getX(), from.getY(), to.getX(), to.getY());
        g.setLineDashes();
    }

    @Override
    public void path(List<Point2D> points, double width, Color colour) {
        stroke(colour, width);
        g.strokePolyline(xs(points), ys(points), points.size());
    }

    @Override
    public void shape(List<Point2D> corners, Color fill) {
        g.setFill(paint(fill));
        g.fillPolygon(xs(corners), ys(corners), corners.size());
    }

    @Override
    public void box(Bounds position, Color fill, Color border) {
        g.setFill(paint(fill));
        g.fillRoundRect(position.x(), position.y(), position.width(), position.height(), 8, 8);
        stroke(border, 1);
        g.strokeRoundRect(position.x(), position.y(), position.width(), position.height(), 8, 8);
    }

    @Override
    public void oval(Bounds position, Color fill, Color border) {
        g.setFill(paint(fill));
        g.fillOval(position.x(), position.y(), position.width(), position.height());
        stroke(border, 1);
        g.strokeOval(position.x(), position.y(), position.width(), position.height());
    }

    @Override
    public void text(String text, Point2D position, Type type, String fullText) {
        g.setFont(type.bold() ? Fonts.strong(type.size()) : Fonts.text(type.size()));
        g.setFill(paint(type.colour()));
        g.setTextBaseline(VPos.CENTER);
        g.setTextAlign(
                type.anchor() == 0
                        ? TextAlignment.LEFT
                        : type.anchor() == 1 ? TextAlignment.RIGHT : TextAlignment.CENTER);
        g.fillText(text, position.getX(), position.getY());
    }

    private void stroke(Color colour, double width) {
        g.setStroke(paint(colour));
        g.setLineWidth(width);
        g.setLineCap(StrokeLineCap.BUTT);
    }

    private static double[] xs(List<Point2D> points) {
        return points.stream().mapToDouble(Point2D::getX).toArray();
    }

    private static double[] ys(List<Point2D> points) {
        return points.stream().mapToDouble(Point2D::getY).toArray();
    }

    private static Paint paint(Color colour) {
        return javafx.scene.paint.Color.rgb(colour.getRed(), colour.getGreen(), colour.getBlue());
    }
}
