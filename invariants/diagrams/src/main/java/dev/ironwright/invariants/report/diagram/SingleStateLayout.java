package dev.ironwright.invariants.report.diagram;

import dev.ironwright.invariants.report.diagram.MeasuredShape.Ruler;
import dev.ironwright.invariants.report.diagram.PictureDiagram.Name;
import dev.ironwright.invariants.report.diagram.PictureDiagram.Placed;
import dev.ironwright.invariants.report.picture.StatePicture;
import dev.ironwright.invariants.report.picture.StatePicture.Item;
import dev.ironwright.invariants.report.picture.StatePicture.Subject;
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
    private static final double GAP = 8;

    private final Ruler ruler;
    private final List<Placed> shapes = new ArrayList<>();
    private final List<Name> names = new ArrayList<>();
    private final List<List<Point2D>> arrows = new ArrayList<>();

    /// The bounds of each host, including its name.
    private final Map<HostId, Rectangle2D> boundsByHost = new LinkedHashMap<>();

    private final List<Rectangle2D> occupiedAreas = new ArrayList<>();
    private Rectangle2D extent = new Rectangle2D.Double();

    SingleStateLayout(StatePicture state, Map<Subject, Rectangle2D> framesBySubject, Ruler ruler) {
        this.ruler = ruler;
        framesBySubject.values().forEach(this::reserve);
        for (var item : state.items()) {
            var frame = framesBySubject.get(item.subject());
            if (frame != null && item.shape().form() != Shape.Form.NOTHING) {
                addShape(item, frame);
            }
        }
        layOutPackets(state);
    }

    /// Returns the area that is occupied in this state or reserved for another.
    Rectangle2D extent() {
        return extent;
    }

    /// Returns the picture, which is not yet translated to the origin.
    PictureDiagram diagram() {
        return new PictureDiagram(0, 0, shapes, names, arrows);
    }

    private void reserve(Rectangle2D at) {
        extent = extent.isEmpty() ? at : extent.createUnion(at);
    }

    private void addShape(Item item, Rectangle2D frame) {
        var shape = ruler.measure(PictureLayout.sizeKey(item.subject()), item.shape());
        boolean leftAligned = PictureLayout.isLeftAligned(shape);
        double anchor = leftAligned ? 0 : 0.5;
        double x = frame.getX() + anchor * (frame.getWidth() - shape.width());
        double y = frame.getY();
        Rectangle2D drawnBounds = new Rectangle2D.Double(x, y, shape.width(), shape.height());
        if (item.subject() instanceof Subject.Host(var id, int role)) {
            double nameX = frame.getX() + anchor * frame.getWidth();
            double width = PictureLayout.nameWidth(id.toString());
            names.add(new Name(id.toString(), role, nameX, y + PictureDiagram.NAME / 2, anchor));
            y += PictureDiagram.NAME;
            drawnBounds =
                    new Rectangle2D.Double(x, y, shape.width(), shape.height())
                            .createUnion(
                                    new Rectangle2D.Double(
                                            nameX - anchor * width,
                                            frame.getY(),
                                            width,
                                            PictureDiagram.NAME));
            boundsByHost.put(id, drawnBounds);
        }
        shapes.add(new Placed(shape, x, y, false));
        occupiedAreas.add(drawnBounds);
    }

    private void layOutPackets(StatePicture state) {
        var messages = new LinkedHashMap<Subject.Packet, Map<Shape, Integer>>();
        for (var item : state.items()) {
            if (item.subject() instanceof Subject.Packet packet
                    && item.shape().form() != Shape.Form.NOTHING
                    && boundsByHost.containsKey(packet.source())
                    && boundsByHost.containsKey(packet.destination())) {
                messages.computeIfAbsent(packet, _ -> new LinkedHashMap<>())
                        .merge(item.shape(), 1, Integer::sum);
            }
        }
        var router = new ArrowRouter(occupiedAreas);
        double maxLabelWidth =
                messages.values().stream()
                        .mapToDouble(label -> ruler.measure("packet", combinedLabel(label)).width())
                        .max()
                        .orElse(0);
        for (var packet : messages.keySet()) {
            arrows.add(
                    router.route(
                            boundsOf(packet.source()),
                            boundsOf(packet.destination()),
                            isWithinColumn(packet),
                            maxLabelWidth));
        }
        arrows.forEach(arrow -> arrow.forEach(at -> reserve(squareAround(at))));
        var unplacedLabels = new ArrayList<Map.Entry<Subject.Packet, Shape>>();
        int arrowIndex = 0;
        for (var routeMessages : messages.entrySet()) {
            var label = combinedLabel(routeMessages.getValue());
            if (!placeLabel(label, router, arrows.get(arrowIndex++))) {
                unplacedLabels.add(Map.entry(routeMessages.getKey(), label));
            }
        }
        unplacedLabels.forEach(each -> listBelowPicture(each.getKey(), each.getValue()));
    }

    private Rectangle2D boundsOf(HostId host) {
        return Objects.requireNonNull(boundsByHost.get(host));
    }

    /// Returns whether a packet travels between hosts of one role that are stacked in a
    /// left-aligned column.
    private boolean isWithinColumn(Subject.Packet packet) {
        return packet.source().role().equals(packet.destination().role())
                && names.stream()
                                .filter(name -> name.anchor() == 0)
                                .filter(name ->
                                        name.name().equals(packet.source().toString())
                                                || name.name()
                                                        .equals(packet.destination().toString()))
                                .mapToDouble(Name::x)
                                .distinct()
                                .count()
                        == 1;
    }

    private static Rectangle2D squareAround(Point2D at) {
        return new Rectangle2D.Double(at.getX() - 4, at.getY() - 4, 8, 8);
    }

    /// Places a label on an arrow. Returns false if there is no room.
    private boolean placeLabel(Shape label, ArrowRouter router, List<Point2D> route) {
        var size = ruler.measure("packet", label);
        var bounds = router.label(route, size.width(), size.height());
        bounds.ifPresent(it -> addShape(size, it));
        return bounds.isPresent();
    }

    /// Adds a line below the picture that lists the messages from one host to another. It is
    /// used when their label does not fit on the arrow.
    private void listBelowPicture(Subject.Packet packet, Shape label) {
        var names = text("%s → %s ".formatted(packet.source(), packet.destination()));
        var size = ruler.measure("packet", compoundShape(Shape.Form.ROW, List.of(names, label)));
        addShape(
                size,
                new Rectangle2D.Double(
                        extent.getX(), extent.getMaxY() + GAP, size.width(), size.height()));
    }

    private void addShape(MeasuredShape label, Rectangle2D at) {
        shapes.add(new Placed(label, at.getX(), at.getY(), true));
        reserve(at);
    }

    /// Combines the messages from one host to another into one label, showing equal messages
    /// once with a count.
    private static Shape combinedLabel(Map<Shape, Integer> messages) {
        var entries = new ArrayList<Shape>();
        messages.forEach((message, copyCount) ->
                entries.add(
                        copyCount == 1
                                ? message
                                : compoundShape(
                                        Shape.Form.ROW, List.of(message, text("×" + copyCount)))));
        if (entries.size() > MAX_MESSAGES_PER_LABEL) {
            int omittedCount = entries.size() - MAX_MESSAGES_PER_LABEL + 1;
            entries.subList(MAX_MESSAGES_PER_LABEL - 1, entries.size()).clear();
            entries.add(text("and %d more".formatted(omittedCount)));
        }
        return entries.size() == 1 ? entries.getFirst() : compoundShape(Shape.Form.COLUMN, entries);
    }

    private static Shape text(String text) {
        return Shape.of(Shape.Form.TEXT, text, List.of());
    }

    private static Shape compoundShape(Shape.Form form, List<Shape> parts) {
        return Shape.of(form, "", parts);
    }
}
