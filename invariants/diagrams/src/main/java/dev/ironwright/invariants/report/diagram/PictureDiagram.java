package dev.ironwright.invariants.report.diagram;

import dev.ironwright.invariants.report.picture.StatePicture;

import java.awt.geom.Point2D;
import java.util.List;

/// A picture of a state after layout, with coordinates for all shapes, names and arrows.
///
/// @param arrows the polylines of the packets, drawn behind the shapes
public record PictureDiagram(
        double width,
        double height,
        List<Placed> shapes,
        List<Name> names,
        List<List<Point2D>> arrows) {

    /// The height of a host's name above its shape.
    static final double NAME = 20;

    /// A shape and the coordinates of its top-left corner.
    ///
    /// @param onArrow whether the shape is the label of a packet's arrow
    record Placed(MeasuredShape shape, double x, double y, boolean onArrow) {}

    /// The positioned name label of a host.
    ///
    /// @param role the index of the host's role, which selects the colour
    /// @param anchor the horizontal alignment: 0 for left, 0.5 for centre
    record Name(String name, int role, double x, double y, double anchor) {}

    public PictureDiagram {
        shapes = List.copyOf(shapes);
        names = List.copyOf(names);
        arrows = List.copyOf(arrows);
    }

    /// Lays out the pictures of several states at one size, so that every item keeps its
    /// position.
    public static List<PictureDiagram> of(List<StatePicture> states) {
        return new PictureLayout(states).diagrams();
    }

    PictureDiagram moved(double x, double y, double newWidth, double newHeight) {
        return new PictureDiagram(
                newWidth,
                newHeight,
                shapes.stream()
                        .map(it -> new Placed(it.shape, it.x + x, it.y + y, it.onArrow))
                        .toList(),
                names.stream()
                        .map(it -> new Name(it.name, it.role, it.x + x, it.y + y, it.anchor))
                        .toList(),
                arrows.stream()
                        .map(arrow ->
                                arrow.stream()
                                        .<Point2D>map(at ->
                                                new Point2D.Double(at.getX() + x, at.getY() + y))
                                        .toList())
                        .toList());
    }
}
