package dev.ironwright.diagrams;

import dev.ironwright.diagrams.picture.StatePicture;

import java.awt.geom.Point2D;
import java.util.List;

/// A picture of a state after layout, with coordinates for all shapes, names and arrows.
///
/// @param arrowPolylines the polylines of the packets, drawn behind the shapes
public record PictureDiagram(
        double width,
        double height,
        List<PlacedShape> shapes,
        List<HostLabel> hostLabels,
        List<List<Point2D>> arrowPolylines) {

    /// The height of a host's name above its shape.
    static final double NAME_HEIGHT = 20;

    /// A shape and the coordinates of its top-left corner.
    ///
    /// @param isArrowLabel whether the shape is the label of a packet's arrow
    record PlacedShape(MeasuredShape shape, double x, double y, boolean isArrowLabel) {}

    /// The positioned name label of a host.
    ///
    /// @param roleIndex the index of the host's role, which selects the colour
    /// @param horizontalAnchor the horizontal alignment: 0 for left, 0.5 for centre
    record HostLabel(String name, int roleIndex, double x, double y, double horizontalAnchor) {}

    public PictureDiagram {
        shapes = List.copyOf(shapes);
        hostLabels = List.copyOf(hostLabels);
        arrowPolylines = List.copyOf(arrowPolylines);
    }

    /// Lays out the pictures of several states at one size, so that every item keeps its
    /// position.
    public static List<PictureDiagram> layOutAll(List<StatePicture> statePictures) {
        return new PictureLayout(statePictures).layOutDiagrams();
    }

    PictureDiagram translated(double offsetX, double offsetY, double newWidth, double newHeight) {
        return new PictureDiagram(
                newWidth,
                newHeight,
                shapes.stream()
                        .map(it ->
                                new PlacedShape(
                                        it.shape, it.x + offsetX, it.y + offsetY, it.isArrowLabel))
                        .toList(),
                hostLabels.stream()
                        .map(it ->
                                new HostLabel(
                                        it.name,
                                        it.roleIndex,
                                        it.x + offsetX,
                                        it.y + offsetY,
                                        it.horizontalAnchor))
                        .toList(),
                arrowPolylines.stream()
                        .map(arrow ->
                                arrow.stream()
                                        .<Point2D>map(point ->
                                                new Point2D.Double(
                                                        point.getX() + offsetX,
                                                        point.getY() + offsetY))
                                        .toList())
                        .toList());
    }
}
