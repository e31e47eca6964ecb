package dev.ironwright.diagrams;

import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.Shape;
import java.awt.geom.Ellipse2D;
import java.awt.geom.Line2D;
import java.awt.geom.Path2D;
import java.awt.geom.Point2D;
import java.awt.geom.RoundRectangle2D;
import java.util.List;

/// A [Pen] that draws on a [Graphics2D], for PNG and PDF output.
final class GraphicsPen implements Pen {

    private final Graphics2D graphics;

    GraphicsPen(Graphics2D graphics) {
        this.graphics = graphics;
    }

    @Override
    public void drawLine(
            Point2D startPoint,
            Point2D endPoint,
            double strokeWidth,
            boolean isDashed,
            Color colour) {
        var dashPattern = isDashed ? new float[] {5, 4} : null;
        graphics.setStroke(
                new BasicStroke(
                        (float) strokeWidth,
                        BasicStroke.CAP_BUTT,
                        BasicStroke.JOIN_MITER,
                        10,
                        dashPattern,
                        0));
        graphics.setColor(colour);
        graphics.draw(new Line2D.Double(startPoint, endPoint));
    }

    @Override
    public void drawPolyline(List<Point2D> points, double strokeWidth, Color colour) {
        graphics.setStroke(new BasicStroke((float) strokeWidth));
        graphics.setColor(colour);
        graphics.draw(polyline(points));
    }

    @Override
    public void fillPolygon(List<Point2D> corners, Color fillColour) {
        var path = polyline(corners);
        path.closePath();
        graphics.setColor(fillColour);
        graphics.fill(path);
    }

    private static Path2D polyline(List<Point2D> points) {
        var path = new Path2D.Double();
        path.moveTo(points.getFirst().getX(), points.getFirst().getY());
        points.stream().skip(1).forEach(point -> path.lineTo(point.getX(), point.getY()));
        return path;
    }

    @Override
    public void drawOval(Bounds bounds, Color fillColour, Color borderColour) {
        fillAndOutline(
                new Ellipse2D.Double(bounds.x(), bounds.y(), bounds.width(), bounds.height()),
                fillColour,
                borderColour);
    }

    private void fillAndOutline(Shape shape, Color fillColour, Color borderColour) {
        graphics.setColor(fillColour);
        graphics.fill(shape);
        graphics.setStroke(new BasicStroke(1));
        graphics.setColor(borderColour);
        graphics.draw(shape);
    }

    @Override
    public void drawRoundedBox(Bounds bounds, Color fillColour, Color borderColour) {
        fillAndOutline(
                new RoundRectangle2D.Double(
                        bounds.x(), bounds.y(), bounds.width(), bounds.height(), 8, 8),
                fillColour,
                borderColour);
    }

    @Override
    public void drawText(String text, Point2D position, TextStyle textStyle, String fullText) {
        var fontRuns =
                PictureFonts.splitIntoFontRuns(text, textStyle.isBold(), textStyle.fontSize());
        double x =
                position.getX()
                        - textStyle.horizontalAnchor()
                                * fontRuns.stream().mapToDouble(this::textWidth).sum();
        graphics.setColor(textStyle.colour());
        for (var fontRun : fontRuns) {
            graphics.setFont(fontRun.font());
            graphics.drawString(
                    fontRun.text(),
                    (float) x,
                    (float) (position.getY() + textStyle.fontSize() * 0.35));
            x += textWidth(fontRun);
        }
    }

    private double textWidth(PictureFonts.FontRun fontRun) {
        return graphics.getFontMetrics(fontRun.font())
                .getStringBounds(fontRun.text(), graphics)
                .getWidth();
    }
}
