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
                pen.shape(head(arrow), colours.muted());
            }
        }
        diagram.names().forEach(name -> name(pen, name));
        for (var placed : diagram.shapes()) {
            if (placed.onArrow()) {
                background(pen, placed);
            }
            shape(pen, placed.shape(), placed.x(), placed.y(), colours.text());
        }
    }

    /// Fills the area behind a label, so that its arrow does not cross the text.
    private void background(Pen pen, Placed placed) {
        pen.box(
                new Pen.Bounds(
                        placed.x() - 3,
                        placed.y() - 1,
                        placed.shape().width() + 6,
                        placed.shape().height() + 2),
                colours.surface(),
                colours.surface());
    }

    private void name(Pen pen, Name name) {
        pen.text(
                name.name(),
                new Point2D.Double(name.x(), name.y()),
                new Pen.Type(MeasuredShape.TEXT, true, name.anchor(), colours.role(name.role())),
                name.name());
    }

    private void shape(Pen pen, MeasuredShape measured, double x, double y, Color textColour) {
        var shape = measured.shape();
        var shade = shape.colour().map(colours::of).orElse(colours.plain());
        var bounds = new Pen.Bounds(x, y, measured.width(), measured.height());
        boolean filled = shape.filled();
        switch (shape.form()) {
            case NOTHING -> {}
            case TEXT ->
                    text(
                            pen,
                            measured,
                            bounds,
                            shape.colour().isEmpty() ? textColour : shade.strong());
            case BOX -> {
                pen.box(bounds, filled ? shade.strong() : shade.pale(), shade.strong());
                text(pen, measured, bounds, filled ? shade.onStrong() : colours.text());
            }
            case CIRCLE -> {
                pen.oval(bounds, filled ? shade.strong() : shade.pale(), shade.strong());
                text(pen, measured, bounds, filled ? shade.onStrong() : colours.text());
            }
            case ROW, COLUMN -> {
                if (shape.colour().isPresent()) {
                    pen.box(bounds, filled ? shade.pale() : colours.surface(), shade.strong());
                }
                parts(pen, measured, bounds, textColour);
            }
        }
    }

    private void parts(Pen pen, MeasuredShape measured, Pen.Bounds bounds, Color textColour) {
        double frame = measured.shape().colour().isPresent() ? MeasuredShape.FRAME : 0;
        boolean isRow = measured.shape().form() == Form.ROW;
        boolean leftAligned = PictureLayout.isAtLeft(measured);
        double x = bounds.x() + frame;
        double y = bounds.y() + frame;
        for (var part : measured.parts()) {
            double xOffset = leftAligned ? 0 : (measured.width() - 2 * frame - part.width()) / 2;
            double yOffset = (measured.height() - 2 * frame - part.height()) / 2;
            shape(pen, part, isRow ? x : x + xOffset, isRow ? y + yOffset : y, textColour);
            x += isRow ? part.width() + MeasuredShape.GAP : 0;
            y += isRow ? 0 : part.height() + MeasuredShape.GAP;
        }
    }

    private static void text(Pen pen, MeasuredShape measured, Pen.Bounds bounds, Color colour) {
        var shape = measured.shape();
        var fullLines = shape.label().lines().toList();
        double y =
                bounds.y()
                        + bounds.height() / 2
                        - (measured.lines().size() - 1) * MeasuredShape.LINE / 2;
        for (int i = 0; i < measured.lines().size(); i++) {
            pen.text(
                    measured.lines().get(i),
                    new Point2D.Double(bounds.x() + bounds.width() / 2, y + i * MeasuredShape.LINE),
                    new Pen.Type(MeasuredShape.TEXT, isStrong(shape), 0.5, colour),
                    fullLines.get(i));
        }
    }

    private static boolean isStrong(Shape shape) {
        return shape.filled();
    }

    private static List<Point2D> head(List<Point2D> arrow) {
        var end = arrow.getLast();
        var before = arrow.get(Math.max(0, arrow.size() - 3));
        double angle = Math.atan2(end.getY() - before.getY(), end.getX() - before.getX());
        return List.of(end, arrowheadCorner(end, angle - 0.4), arrowheadCorner(end, angle + 0.4));
    }

    private static Point2D arrowheadCorner(Point2D end, double angle) {
        return new Point2D.Double(
                end.getX() - 9 * Math.cos(angle), end.getY() - 9 * Math.sin(angle));
    }
}
