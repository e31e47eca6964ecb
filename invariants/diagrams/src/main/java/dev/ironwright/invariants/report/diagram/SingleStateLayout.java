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

    private static final int MAX_MESSAGES = 4;
    private static final double GAP = 8;

    private final Ruler ruler;
    private final List<Placed> shapes = new ArrayList<>();
    private final List<Name> names = new ArrayList<>();
    private final List<List<Point2D>> arrows = new ArrayList<>();

    /// The bounds of each host, including its name.
    private final Map<HostId, Rectangle2D> hosts = new LinkedHashMap<>();

    private final List<Rectangle2D> occupied = new ArrayList<>();
    private Rectangle2D extent = new Rectangle2D.Double();

    SingleStateLayout(StatePicture state, Map<Subject, Rectangle2D> places, Ruler ruler) {
        this.ruler = ruler;
        places.values().forEach(this::reserve);
        for (var item : state.items()) {
            var frame = places.get(item.subject());
            if (frame != null && item.shape().form() != Shape.Form.NOTHING) {
                put(item, frame);
            }
        }
        packets(state);
    }

    /// Returns the area that is occupied in this state or reserved for another.
    Rectangle2D room() {
        return extent;
    }

    /// Returns the picture, which is not yet translated to the origin.
    PictureDiagram diagram() {
        return new PictureDiagram(0, 0, shapes, names, arrows);
    }

    private void reserve(Rectangle2D at) {
        extent = extent.isEmpty() ? at : extent.createUnion(at);
    }

    private void put(Item item, Rectangle2D frame) {
        var shape = ruler.measure(PictureLayout.kind(item.subject()), item.shape());
        boolean leftAligned = PictureLayout.isAtLeft(shape);
        double anchor = leftAligned ? 0 : 0.5;
        double x = frame.getX() + anchor * (frame.getWidth() - shape.width());
        double y = frame.getY();
        Rectangle2D drawn = new Rectangle2D.Double(x, y, shape.width(), shape.height());
        if (item.subject() instanceof Subject.Host(var id, int role)) {
            double middle = frame.getX() + anchor * frame.getWidth();
            double width = PictureLayout.nameWidth(id.toString());
            names.add(new Name(id.toString(), role, middle, y + PictureDiagram.NAME / 2, anchor));
            y += PictureDiagram.NAME;
            drawn =
                    new Rectangle2D.Double(x, y, shape.width(), shape.height())
                            .createUnion(
                                    new Rectangle2D.Double(
                                            middle - anchor * width,
                                            frame.getY(),
                                            width,
                                            PictureDiagram.NAME));
            hosts.put(id, drawn);
        }
        shapes.add(new Placed(shape, x, y, false));
        occupied.add(drawn);
    }

    private void packets(StatePicture state) {
        var messages = new LinkedHashMap<Subject.Packet, Map<Shape, Integer>>();
        for (var item : state.items()) {
            if (item.subject() instanceof Subject.Packet packet
                    && item.shape().form() != Shape.Form.NOTHING
                    && hosts.containsKey(packet.source())
                    && hosts.containsKey(packet.destination())) {
                messages.computeIfAbsent(packet, _ -> new LinkedHashMap<>())
                        .merge(item.shape(), 1, Integer::sum);
            }
        }
        var router = new ArrowRouter(occupied);
        double widest =
                messages.values().stream()
                        .mapToDouble(label -> ruler.measure("packet", combine(label)).width())
                        .max()
                        .orElse(0);
        for (var packet : messages.keySet()) {
            arrows.add(
                    router.route(
                            boundsOf(packet.source()),
                            boundsOf(packet.destination()),
                            isWithinColumn(packet),
                            widest));
        }
        arrows.forEach(arrow -> arrow.forEach(at -> reserve(around(at))));
        var unplaced = new ArrayList<Map.Entry<Subject.Packet, Shape>>();
        int number = 0;
        for (var sent : messages.entrySet()) {
            var label = combine(sent.getValue());
            if (!placeLabel(label, router, arrows.get(number++))) {
                unplaced.add(Map.entry(sent.getKey(), label));
            }
        }
        unplaced.forEach(each -> listBelow(each.getKey(), each.getValue()));
    }

    private Rectangle2D boundsOf(HostId host) {
        return Objects.requireNonNull(hosts.get(host));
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

    private static Rectangle2D around(Point2D at) {
        return new Rectangle2D.Double(at.getX() - 4, at.getY() - 4, 8, 8);
    }

    /// Places a label on an arrow, and returns false if there is no room.
    private boolean placeLabel(Shape label, ArrowRouter router, List<Point2D> route) {
        var size = ruler.measure("packet", label);
        var bounds = router.label(route, size.width(), size.height());
        bounds.ifPresent(it -> put(size, it));
        return bounds.isPresent();
    }

    /// Lists the messages between two hosts below the picture.
    private void listBelow(Subject.Packet packet, Shape label) {
        var names = text("%s → %s ".formatted(packet.source(), packet.destination()));
        var size = ruler.measure("packet", compound(Shape.Form.ROW, List.of(names, label)));
        put(
                size,
                new Rectangle2D.Double(
                        extent.getX(), extent.getMaxY() + GAP, size.width(), size.height()));
    }

    private void put(MeasuredShape label, Rectangle2D at) {
        shapes.add(new Placed(label, at.getX(), at.getY(), true));
        reserve(at);
    }

    /// Combines the messages from one host to another into one label, showing equal messages
    /// once with a count.
    private static Shape combine(Map<Shape, Integer> messages) {
        var entries = new ArrayList<Shape>();
        messages.forEach((message, times) ->
                entries.add(
                        times == 1
                                ? message
                                : compound(Shape.Form.ROW, List.of(message, text("×" + times)))));
        if (entries.size() > MAX_MESSAGES) {
            int omitted = entries.size() - MAX_MESSAGES + 1;
            entries.subList(MAX_MESSAGES - 1, entries.size()).clear();
            entries.add(text("and %d more".formatted(omitted)));
        }
        return entries.size() == 1 ? entries.getFirst() : compound(Shape.Form.COLUMN, entries);
    }

    private static Shape text(String text) {
        return Shape.of(Shape.Form.TEXT, text, List.of());
    }

    private static Shape compound(Shape.Form form, List<Shape> parts) {
        return Shape.of(form, "", parts);
    }
}
