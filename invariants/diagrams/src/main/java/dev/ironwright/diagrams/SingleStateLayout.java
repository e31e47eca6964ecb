package dev.ironwright.diagrams;

import dev.ironwright.diagrams.MeasuredShape.ShapeMeasurer;
import dev.ironwright.diagrams.PictureDiagram.HostLabel;
import dev.ironwright.diagrams.PictureDiagram.PlacedShape;
import dev.ironwright.diagrams.picture.StatePicture;
import dev.ironwright.diagrams.picture.StatePicture.DepictedSubject;
import dev.ironwright.diagrams.picture.StatePicture.PictureItem;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Shape;

import java.awt.geom.Point2D;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Lays out the picture of one state: positions hosts and variables in their assigned areas,
/// then routes the packet arrows.
final class SingleStateLayout {

    private static final int MAX_MESSAGES_PER_LABEL = 4;
    private static final double FOOTNOTE_GAP = 8;

    private final ShapeMeasurer shapeMeasurer;
    private final List<PlacedShape> shapes = new ArrayList<>();
    private final List<HostLabel> hostLabels = new ArrayList<>();
    private final List<List<Point2D>> arrowPolylines = new ArrayList<>();

    /// The bounds of each host, including its name.
    private final Map<HostId, Rectangle2D> boundsByHost = new LinkedHashMap<>();

    private final List<Rectangle2D> occupiedAreas = new ArrayList<>();
    private Rectangle2D overallBounds = new Rectangle2D.Double();

    SingleStateLayout(
            StatePicture statePicture,
            Map<DepictedSubject, Rectangle2D> areasBySubject,
            ShapeMeasurer shapeMeasurer) {
        this.shapeMeasurer = shapeMeasurer;
        areasBySubject.values().forEach(this::extendBoundsTo);
        for (var pictureItem : statePicture.items()) {
            var assignedArea = areasBySubject.get(pictureItem.subject());
            if (assignedArea != null && pictureItem.shape().form() != Shape.Form.NOTHING) {
                addShape(pictureItem, assignedArea);
            }
        }
        layOutPackets(statePicture);
    }

    /// Returns the area that is occupied in this state or reserved for another.
    Rectangle2D overallBounds() {
        return overallBounds;
    }

    /// Returns the picture, which is not yet translated to the origin.
    PictureDiagram diagram() {
        return new PictureDiagram(0, 0, shapes, hostLabels, arrowPolylines);
    }

    private void extendBoundsTo(Rectangle2D area) {
        overallBounds = overallBounds.isEmpty() ? area : overallBounds.createUnion(area);
    }

    private void addShape(PictureItem pictureItem, Rectangle2D assignedArea) {
        var shape =
                shapeMeasurer.measure(
                        PictureLayout.sizeKey(pictureItem.subject()), pictureItem.shape());
        boolean isLeftAligned = PictureLayout.isLeftAligned(shape);
        double horizontalAnchor = isLeftAligned ? 0 : 0.5;
        double x =
                assignedArea.getX() + horizontalAnchor * (assignedArea.getWidth() - shape.width());
        double y = assignedArea.getY();
        Rectangle2D drawnBounds = new Rectangle2D.Double(x, y, shape.width(), shape.height());
        if (pictureItem.subject() instanceof DepictedSubject.Host(var hostId, int roleIndex)) {
            double nameX = assignedArea.getX() + horizontalAnchor * assignedArea.getWidth();
            double nameWidth = PictureLayout.nameWidth(hostId.toString());
            hostLabels.add(
                    new HostLabel(
                            hostId.toString(),
                            roleIndex,
                            nameX,
                            y + PictureDiagram.NAME_HEIGHT / 2,
                            horizontalAnchor));
            y += PictureDiagram.NAME_HEIGHT;
            drawnBounds =
                    new Rectangle2D.Double(x, y, shape.width(), shape.height())
                            .createUnion(
                                    new Rectangle2D.Double(
                                            nameX - horizontalAnchor * nameWidth,
                                            assignedArea.getY(),
                                            nameWidth,
                                            PictureDiagram.NAME_HEIGHT));
            boundsByHost.put(hostId, drawnBounds);
        }
        shapes.add(new PlacedShape(shape, x, y, false));
        occupiedAreas.add(drawnBounds);
    }

    private void layOutPackets(StatePicture statePicture) {
        var messageCountsByRoute = new LinkedHashMap<DepictedSubject.Packet, Map<Shape, Integer>>();
        for (var pictureItem : statePicture.items()) {
            if (pictureItem.subject() instanceof DepictedSubject.Packet packet
                    && pictureItem.shape().form() != Shape.Form.NOTHING
                    && boundsByHost.containsKey(packet.source())
                    && boundsByHost.containsKey(packet.destination())) {
                messageCountsByRoute
                        .computeIfAbsent(packet, _ -> new LinkedHashMap<>())
                        .merge(pictureItem.shape(), 1, Integer::sum);
            }
        }
        var router = new ArrowRouter(occupiedAreas);
        double maxLabelWidth =
                messageCountsByRoute.values().stream()
                        .mapToDouble(routeLabel ->
                                shapeMeasurer.measure("packet", combinedLabel(routeLabel)).width())
                        .max()
                        .orElse(0);
        for (var packet : messageCountsByRoute.keySet()) {
            arrowPolylines.add(
                    router.routeArrow(
                            boundsOf(packet.source()),
                            boundsOf(packet.destination()),
                            isWithinColumn(packet),
                            maxLabelWidth));
        }
        arrowPolylines.forEach(
                arrow -> arrow.forEach(point -> extendBoundsTo(squareAround(point))));
        var unplacedLabels = new ArrayList<Map.Entry<DepictedSubject.Packet, Shape>>();
        int arrowIndex = 0;
        for (var routeMessages : messageCountsByRoute.entrySet()) {
            var routeLabel = combinedLabel(routeMessages.getValue());
            if (!tryPlaceLabel(routeLabel, router, arrowPolylines.get(arrowIndex++))) {
                unplacedLabels.add(Map.entry(routeMessages.getKey(), routeLabel));
            }
        }
        unplacedLabels.forEach(unplacedLabel ->
                listBelowPicture(unplacedLabel.getKey(), unplacedLabel.getValue()));
    }

    private Rectangle2D boundsOf(HostId host) {
        return Objects.requireNonNull(boundsByHost.get(host));
    }

    /// Returns whether a packet's sender and receiver have the same role and are drawn one
    /// above the other in a left-aligned column.
    private boolean isWithinColumn(DepictedSubject.Packet packet) {
        return packet.source().role().equals(packet.destination().role())
                && hostLabels.stream()
                                .filter(hostLabel -> hostLabel.horizontalAnchor() == 0)
                                .filter(hostLabel ->
                                        hostLabel.name().equals(packet.source().toString())
                                                || hostLabel
                                                        .name()
                                                        .equals(packet.destination().toString()))
                                .mapToDouble(HostLabel::x)
                                .distinct()
                                .count()
                        == 1;
    }

    private static Rectangle2D squareAround(Point2D centre) {
        return new Rectangle2D.Double(centre.getX() - 4, centre.getY() - 4, 8, 8);
    }

    /// Places a label on an arrow. Returns false if there is no room.
    private boolean tryPlaceLabel(Shape label, ArrowRouter router, List<Point2D> route) {
        var measuredLabel = shapeMeasurer.measure("packet", label);
        var bounds = router.placeLabel(route, measuredLabel.width(), measuredLabel.height());
        bounds.ifPresent(it -> addShape(measuredLabel, it));
        return bounds.isPresent();
    }

    /// Adds a line below the picture that lists the messages from one host to another. It is
    /// used when their label does not fit on the arrow.
    private void listBelowPicture(DepictedSubject.Packet packet, Shape label) {
        var endpointsLabel = textShape("%s → %s ".formatted(packet.source(), packet.destination()));
        var measuredLabel =
                shapeMeasurer.measure(
                        "packet", compoundShape(Shape.Form.ROW, List.of(endpointsLabel, label)));
        addShape(
                measuredLabel,
                new Rectangle2D.Double(
                        overallBounds.getX(),
                        overallBounds.getMaxY() + FOOTNOTE_GAP,
                        measuredLabel.width(),
                        measuredLabel.height()));
    }

    private void addShape(MeasuredShape label, Rectangle2D labelBounds) {
        shapes.add(new PlacedShape(label, labelBounds.getX(), labelBounds.getY(), true));
        extendBoundsTo(labelBounds);
    }

    /// Combines the messages from one host to another into one label, showing equal messages
    /// once with a count.
    private static Shape combinedLabel(Map<Shape, Integer> copyCountByMessage) {
        var messageShapes = new ArrayList<Shape>();
        copyCountByMessage.forEach((message, copyCount) ->
                messageShapes.add(
                        copyCount == 1
                                ? message
                                : compoundShape(
                                        Shape.Form.ROW,
                                        List.of(message, textShape("×" + copyCount)))));
        if (messageShapes.size() > MAX_MESSAGES_PER_LABEL) {
            int omittedCount = messageShapes.size() - MAX_MESSAGES_PER_LABEL + 1;
            messageShapes.subList(MAX_MESSAGES_PER_LABEL - 1, messageShapes.size()).clear();
            messageShapes.add(textShape("and %s more".formatted(omittedCount)));
        }
        return messageShapes.size() == 1
                ? messageShapes.getFirst()
                : compoundShape(Shape.Form.COLUMN, messageShapes);
    }

    private static Shape textShape(String text) {
        return Shape.of(Shape.Form.TEXT, text, List.of());
    }

    private static Shape compoundShape(Shape.Form form, List<Shape> children) {
        return Shape.of(form, "", children);
    }
}
