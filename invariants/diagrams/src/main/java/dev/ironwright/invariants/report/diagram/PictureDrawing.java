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

    private static final double FIRM = 1.4;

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
                pen.path(arrow, FIRM, colours.muted());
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

    /// Text is not crossed by the arrow that it is about.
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

    private void shape(Pen pen, MeasuredShape sized, double x, double y, Color ink) {
        var shape = sized.shape();
        var shade = shape.colour().map(colours::of).orElse(colours.plain());
        var at = new Pen.Bounds(x, y, sized.width(), sized.height());
        boolean filled = shape.filled();
        switch (shape.form()) {
            case NOTHING -> {}
            case TEXT -> text(pen, sized, at, shape.colour().isEmpty() ? ink : shade.strong());
            case BOX -> {
                pen.box(at, filled ? shade.strong() : shade.pale(), shade.strong());
                text(pen, sized, at, filled ? shade.onStrong() : colours.text());
            }
            case CIRCLE -> {
                pen.oval(at, filled ? shade.strong() : shade.pale(), shade.strong());
                text(pen, sized, at, filled ? shade.onStrong() : colours.text());
            }
            case ROW, COLUMN -> {
                if (shape.colour().isPresent()) {
                    pen.box(at, filled ? shade.pale() : colours.surface(), shade.strong());
                }
                parts(pen, sized, at, ink);
            }
        }
    }

    private void parts(Pen pen, MeasuredShape sized, Pen.Bounds at, Color ink) {
        double frame = sized.shape().colour().isPresent() ? MeasuredShape.FRAME : 0;
        boolean across = sized.shape().form() == Form.ROW;
        boolean left = PictureLayout.isAtLeft(sized);
        double x = at.x() + frame;
        double y = at.y() + frame;
        for (var part : sized.parts()) {
            double aside = left ? 0 : (sized.width() - 2 * frame - part.width()) / 2;
            double below = (sized.height() - 2 * frame - part.height()) / 2;
            shape(pen, part, across ? x : x + aside, across ? y + below : y, ink);
            x += across ? part.width() + MeasuredShape.GAP : 0;
            y += across ? 0 : part.height() + MeasuredShape.GAP;
        }
    }

    private static void text(Pen pen, MeasuredShape sized, Pen.Bounds at, Color colour) {
        var shape = sized.shape();
        var whole = shape.label().lines().toList();
        double y = at.y() + at.height() / 2 - (sized.lines().size() - 1) * MeasuredShape.LINE / 2;
        for (int i = 0; i < sized.lines().size(); i++) {
            pen.text(
                    sized.lines().get(i),
                    new Point2D.Double(at.x() + at.width() / 2, y + i * MeasuredShape.LINE),
                    new Pen.Type(MeasuredShape.TEXT, isStrong(shape), 0.5, colour),
                    whole.get(i));
        }
    }

    private static boolean isStrong(Shape shape) {
        return shape.filled();
    }

    private static List<Point2D> head(List<Point2D> arrow) {
        var end = arrow.getLast();
        var before = arrow.get(Math.max(0, arrow.size() - 3));
        double angle = Math.atan2(end.getY() - before.getY(), end.getX() - before.getX());
        return List.of(end, aside(end, angle - 0.4), aside(end, angle + 0.4));
    }

    private static Point2D aside(Point2D end, double angle) {
        return new Point2D.Double(
                end.getX() - 9 * Math.cos(angle), end.getY() - 9 * Math.sin(angle));
    }
}
