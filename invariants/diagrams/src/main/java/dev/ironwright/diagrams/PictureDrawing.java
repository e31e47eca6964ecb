package dev.ironwright.diagrams;

import dev.ironwright.diagrams.PictureDiagram.HostLabel;
import dev.ironwright.diagrams.PictureDiagram.PlacedShape;
import dev.ironwright.protocols.Shape;
import dev.ironwright.protocols.Shape.Form;

import java.awt.Color;
import java.awt.geom.Point2D;
import java.util.List;

/// Renders a laid-out picture of a state with a [Pen].
///
/// @param colours the light or dark palette
public record PictureDrawing(PictureDiagram diagram, PictureColours colours) implements Drawing {

    private static final double ARROW_STROKE_WIDTH = 1.4;

    @Override
    public double width() {
        return diagram.width();
    }

    @Override
    public double height() {
        return diagram.height();
    }

    @Override
    public void draw(Pen pen) {
        for (var arrowPoints : diagram.arrowPolylines()) {
            if (arrowPoints.size() > 1) {
                pen.drawPolyline(arrowPoints, ARROW_STROKE_WIDTH, colours.mutedColour());
                pen.fillPolygon(arrowheadCorners(arrowPoints), colours.mutedColour());
            }
        }
        diagram.hostLabels().forEach(hostLabel -> drawHostName(pen, hostLabel));
        for (var placedShape : diagram.shapes()) {
            if (placedShape.isArrowLabel()) {
                drawLabelBackground(pen, placedShape);
            }
            drawShape(
                    pen,
                    placedShape.shape(),
                    placedShape.x(),
                    placedShape.y(),
                    colours.textColour());
        }
    }

    /// Fills the area behind a label, so that its arrow does not cross the text.
    private void drawLabelBackground(Pen pen, PlacedShape placedShape) {
        pen.drawRoundedBox(
                new Pen.Bounds(
                        placedShape.x() - 3,
                        placedShape.y() - 1,
                        placedShape.shape().width() + 6,
                        placedShape.shape().height() + 2),
                colours.backgroundColour(),
                colours.backgroundColour());
    }

    private void drawHostName(Pen pen, HostLabel hostLabel) {
        pen.drawText(
                hostLabel.name(),
                new Point2D.Double(hostLabel.x(), hostLabel.y()),
                new Pen.TextStyle(
                        MeasuredShape.FONT_SIZE,
                        true,
                        hostLabel.horizontalAnchor(),
                        colours.roleColour(hostLabel.roleIndex())),
                hostLabel.name());
    }

    private void drawShape(
            Pen pen, MeasuredShape measuredShape, double x, double y, Color textColour) {
        var shape = measuredShape.shape();
        var shade = shape.colour().map(colours::shadeOf).orElse(colours.defaultShade());
        var bounds = new Pen.Bounds(x, y, measuredShape.width(), measuredShape.height());
        boolean isFilled = shape.filled();
        switch (shape.form()) {
            case NOTHING -> {}
            case TEXT ->
                    drawText(
                            pen,
                            measuredShape,
                            bounds,
                            shape.colour().isEmpty() ? textColour : shade.strongColour());
            case BOX -> {
                pen.drawRoundedBox(
                        bounds,
                        isFilled ? shade.strongColour() : shade.paleColour(),
                        shade.strongColour());
                drawText(
                        pen,
                        measuredShape,
                        bounds,
                        isFilled ? shade.textOnStrongColour() : colours.textColour());
            }
            case CIRCLE -> {
                pen.drawOval(
                        bounds,
                        isFilled ? shade.strongColour() : shade.paleColour(),
                        shade.strongColour());
                drawText(
                        pen,
                        measuredShape,
                        bounds,
                        isFilled ? shade.textOnStrongColour() : colours.textColour());
            }
            case ROW, COLUMN -> {
                if (shape.colour().isPresent()) {
                    pen.drawRoundedBox(
                            bounds,
                            isFilled ? shade.paleColour() : colours.backgroundColour(),
                            shade.strongColour());
                }
                drawChildren(pen, measuredShape, bounds, textColour);
            }
        }
    }

    private void drawChildren(
            Pen pen, MeasuredShape measuredShape, Pen.Bounds bounds, Color textColour) {
        double frameWidth =
                measuredShape.shape().colour().isPresent() ? MeasuredShape.FRAME_PADDING : 0;
        boolean isRow = measuredShape.shape().form() == Form.ROW;
        boolean isLeftAligned = PictureLayout.isLeftAligned(measuredShape);
        double x = bounds.x() + frameWidth;
        double y = bounds.y() + frameWidth;
        for (var child : measuredShape.children()) {
            double xOffset =
                    isLeftAligned
                            ? 0
                            : (measuredShape.width() - 2 * frameWidth - child.width()) / 2;
            double yOffset = (measuredShape.height() - 2 * frameWidth - child.height()) / 2;
            drawShape(pen, child, isRow ? x : x + xOffset, isRow ? y + yOffset : y, textColour);
            x += isRow ? child.width() + MeasuredShape.CHILD_GAP : 0;
            y += isRow ? 0 : child.height() + MeasuredShape.CHILD_GAP;
        }
    }

    private static void drawText(
            Pen pen, MeasuredShape measuredShape, Pen.Bounds bounds, Color colour) {
        var shape = measuredShape.shape();
        var fullLines = shape.label().lines().toList();
        double y =
                bounds.y()
                        + bounds.height() / 2
                        - (measuredShape.labelLines().size() - 1) * MeasuredShape.LINE_HEIGHT / 2;
        for (int i = 0; i < measuredShape.labelLines().size(); i++) {
            pen.drawText(
                    measuredShape.labelLines().get(i),
                    new Point2D.Double(
                            bounds.x() + bounds.width() / 2, y + i * MeasuredShape.LINE_HEIGHT),
                    new Pen.TextStyle(MeasuredShape.FONT_SIZE, isBold(shape), 0.5, colour),
                    fullLines.get(i));
        }
    }

    private static boolean isBold(Shape shape) {
        return shape.filled();
    }

    private static List<Point2D> arrowheadCorners(List<Point2D> arrowPoints) {
        var arrowTip = arrowPoints.getLast();
        var previousPoint = arrowPoints.get(Math.max(0, arrowPoints.size() - 3));
        double angle =
                Math.atan2(
                        arrowTip.getY() - previousPoint.getY(),
                        arrowTip.getX() - previousPoint.getX());
        return List.of(
                arrowTip,
                arrowheadCorner(arrowTip, angle - 0.4),
                arrowheadCorner(arrowTip, angle + 0.4));
    }

    private static Point2D arrowheadCorner(Point2D arrowTip, double angle) {
        return new Point2D.Double(
                arrowTip.getX() - 9 * Math.cos(angle), arrowTip.getY() - 9 * Math.sin(angle));
    }
}
