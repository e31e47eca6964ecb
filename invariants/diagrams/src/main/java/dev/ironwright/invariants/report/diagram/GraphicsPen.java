package dev.ironwright.invariants.report.diagram;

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
    public void line(Point2D from, Point2D to, double width, boolean dashed, Color colour) {
        var dashes = dashed ? new float[] {5, 4} : null;
        graphics.setStroke(
                new BasicStroke(
                        (float) width,
                        BasicStroke.CAP_BUTT,
                        BasicStroke.JOIN_MITER,
                        10,
                        dashes,
                        0));
        graphics.setColor(colour);
        graphics.draw(new Line2D.Double(from, to));
    }

    @Override
    public void path(List<Point2D> points, double width, Color colour) {
        graphics.setStroke(new BasicStroke((float) width));
        graphics.setColor(colour);
        graphics.draw(polyline(points));
    }

    @Override
    public void shape(List<Point2D> corners, Color fill) {
        var path = polyline(corners);
        path.closePath();
        graphics.setColor(fill);
        graphics.fill(path);
    }

    private static Path2D polyline(List<Point2D> points) {
        var path = new Path2D.Double();
        path.moveTo(points.getFirst().getX(), points.getFirst().getY());
        points.stream().skip(1).forEach(each -> path.lineTo(each.getX(), each.getY()));
        return path;
    }

    @Override
    public void oval(Bounds bounds, Color fill, Color border) {
        fillAndOutline(
                new Ellipse2D.Double(bounds.x(), bounds.y(), bounds.width(), bounds.height()),
                fill,
                border);
    }

    private void fillAndOutline(Shape shape, Color fill, Color border) {
        graphics.setColor(fill);
        graphics.fill(shape);
        graphics.setStroke(new BasicStroke(1));
        graphics.setColor(border);
        graphics.draw(shape);
    }

    @Override
    public void box(Bounds bounds, Color fill, Color border) {
        fillAndOutline(
                new RoundRectangle2D.Double(
                        bounds.x(), bounds.y(), bounds.width(), bounds.height(), 8, 8),
                fill,
                border);
    }

    @Override
    public void text(String text, Point2D position, Type textStyle, String fullText) {
        var runs = PictureFonts.runs(text, textStyle.bold(), textStyle.size());
        double x =
                position.getX() - textStyle.anchor() * runs.stream().mapToDouble(this::width).sum();
        graphics.setColor(textStyle.colour());
        for (var run : runs) {
            graphics.setFont(run.font());
            graphics.drawString(
                    run.text(), (float) x, (float) (position.getY() + textStyle.size() * 0.35));
            x += width(run);
        }
    }

    private double width(PictureFonts.Run run) {
        return graphics.getFontMetrics(run.font()).getStringBounds(run.text(), graphics).getWidth();
    }
}
