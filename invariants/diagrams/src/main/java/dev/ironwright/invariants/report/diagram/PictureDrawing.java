package dev.ironwright.invariants.report.diagram;

import dev.ironwright.invariants.report.diagram.PictureDiagram.Name;
import dev.ironwright.invariants.report.diagram.PictureDiagram.Placed;
import dev.ironwright.protocols.Shape;
import dev.ironwright.protocols.Shape.Form;

import java.awt.Color;
import java.awt.geom.Point2D;
import java.util.List;

/// Renders a laid-out picture of a state with a [Pen].
///
/// @param colours the light or dark palette
public record PictureDrawing(PictureDiagram diagram, PictureColours colours) implements Drawing {

    private static final double ARROW_WIDTH = 1.4;

    @Override
    public double width() {
        return diagram.width();
    }

    @Override
    public double height() {
        return diagram.height();
    }

    @Override
    public void on(Pen pen) {
        for (var arrow : diagram.arrows()) {
            if (arrow.size() > 1) {
                pen.path(arrow, ARROW_WIDTH, colours.muted());
                pen.shape(arrowhead(arrow), colours.muted());
            }
        }
        diagram.names().forEach(name -> drawHostName(pen, name));
        for (var placedShape : diagram.shapes()) {
            if (placedShape.onArrow()) {
                drawLabelBackground(pen, placedShape);
            }
            drawShape(pen, placedShape.shape(), placedShape.x(), placedShape.y(), colours.text());
        }
    }

    /// Fills the area behind a label, so that its arrow does not cross the text.
    private void drawLabelBackground(Pen pen, Placed placedShape) {
        pen.box(
                new Pen.Bounds(
                        placedShape.x() - 3,
                        placedShape.y() - 1,
                        placedShape.shape().width() + 6,
                        placedShape.shape().height() + 2),
                colours.surface(),
                colours.surface());
    }

    private void drawHostName(Pen pen, Name name) {
        pen.text(
                name.name(),
                new Point2D.Double(name.x(), name.y()),
                new Pen.Type(MeasuredShape.TEXT, true, name.anchor(), colours.role(name.role())),
                name.name());
    }

    private void drawShape(
            Pen pen, MeasuredShape measuredShape, double x, double y, Color textColour) {
        var shape = measuredShape.shape();
        var shade = shape.colour().map(colours::of).orElse(colours.plain());
        var bounds = new Pen.Bounds(x, y, measuredShape.width(), measuredShape.height());
        boolean filled = shape.filled();
        switch (shape.form()) {
            case NOTHING -> {}
            case TEXT ->
                    drawText(
                            pen,
                            measuredShape,
                            bounds,
                            shape.colour().isEmpty() ? textColour : shade.strong());
            case BOX -> {
                pen.box(bounds, filled ? shade.strong() : shade.pale(), shade.strong());
                drawText(pen, measuredShape, bounds, filled ? shade.onStrong() : colours.text());
            }
            case CIRCLE -> {
                pen.oval(bounds, filled ? shade.strong() : shade.pale(), shade.strong());
                drawText(pen, measuredShape, bounds, filled ? shade.onStrong() : colours.text());
            }
            case ROW, COLUMN -> {
                if (shape.colour().isPresent()) {
                    pen.box(bounds, filled ? shade.pale() : colours.surface(), shade.strong());
                }
                drawChildren(pen, measuredShape, bounds, textColour);
            }
        }
    }

    private void drawChildren(
            Pen pen, MeasuredShape measuredShape, Pen.Bounds bounds, Color textColour) {
        double frameWidth = measuredShape.shape().colour().isPresent() ? MeasuredShape.FRAME : 0;
        boolean isRow = measuredShape.shape().form() == Form.ROW;
        boolean leftAligned = PictureLayout.isLeftAligned(measuredShape);
        double x = bounds.x() + frameWidth;
        double y = bounds.y() + frameWidth;
        for (var child : measuredShape.parts()) {
            double xOffset =
                    leftAligned ? 0 : (measuredShape.width() - 2 * frameWidth - child.width()) / 2;
            double yOffset = (measuredShape.height() - 2 * frameWidth - child.height()) / 2;
            drawShape(pen, child, isRow ? x : x + xOffset, isRow ? y + yOffset : y, textColour);
            x += isRow ? child.width() + MeasuredShape.GAP : 0;
            y += isRow ? 0 : child.height() + MeasuredShape.GAP;
        }
    }

    private static void drawText(
            Pen pen, MeasuredShape measuredShape, Pen.Bounds bounds, Color colour) {
        var shape = measuredShape.shape();
        var fullLines = shape.label().lines().toList();
        double y =
                bounds.y()
                        + bounds.height() / 2
                        - (measuredShape.lines().size() - 1) * MeasuredShape.LINE / 2;
        for (int i = 0; i < measuredShape.lines().size(); i++) {
            pen.text(
                    measuredShape.lines().get(i),
                    new Point2D.Double(bounds.x() + bounds.width() / 2, y + i * MeasuredShape.LINE),
                    new Pen.Type(MeasuredShape.TEXT, isBold(shape), 0.5, colour),
                    fullLines.get(i));
        }
    }

    private static boolean isBold(Shape shape) {
        return shape.filled();
    }

    private static List<Point2D> arrowhead(List<Point2D> arrow) {
        var end = arrow.getLast();
        var previousPoint = arrow.get(Math.max(0, arrow.size() - 3));
        double angle =
                Math.atan2(end.getY() - previousPoint.getY(), end.getX() - previousPoint.getX());
        return List.of(end, arrowheadCorner(end, angle - 0.4), arrowheadCorner(end, angle + 0.4));
    }

    private static Point2D arrowheadCorner(Point2D end, double angle) {
        return new Point2D.Double(
                end.getX() - 9 * Math.cos(angle), end.getY() - 9 * Math.sin(angle));
    }
}
