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

    private static final int MOST_MESSAGES = 4;
    private static final double GAP = 8;

    private final Ruler ruler;
    private final List<Placed> shapes = new ArrayList<>();
    private final List<Name> names = new ArrayList<>();
    private final List<List<Point2D>> arrows = new ArrayList<>();

    /// What is drawn of each host, with its name.
    private final Map<HostId, Rectangle2D> hosts = new LinkedHashMap<>();

    private final List<Rectangle2D> taken = new ArrayList<>();
    private Rectangle2D room = new Rectangle2D.Double();

    SingleStateLayout(StatePicture state, Map<Subject, Rectangle2D> places, Ruler ruler) {
        this.ruler = ruler;
        places.values().forEach(this::reserve);
        for (var item : state.items()) {
            var place = places.get(item.subject());
            if (place != null && item.shape().form() != Shape.Form.NOTHING) {
                put(item, place);
            }
        }
        packets(state);
    }

    /// Where something is, or may be in another state.
    Rectangle2D room() {
        return room;
    }

    /// The picture, whose corner may be anywhere.
    PictureDiagram diagram() {
        return new PictureDiagram(0, 0, shapes, names, arrows);
    }

    private void reserve(Rectangle2D at) {
        room = room.isEmpty() ? at : room.createUnion(at);
    }

    private void put(Item item, Rectangle2D frame) {
        var shape = ruler.measure(PictureLayout.kind(item.subject()), item.shape());
        boolean left = PictureLayout.isAtLeft(shape);
        double anchor = left ? 0 : 0.5;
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
        taken.add(drawn);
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
        var router = new ArrowRouter(taken);
        double widest =
                messages.values().stream()
                        .mapToDouble(said -> ruler.measure("packet", together(said)).width())
                        .max()
                        .orElse(0);
        for (var packet : messages.keySet()) {
            arrows.add(
                    router.route(
                            placeOf(packet.source()),
                            placeOf(packet.destination()),
                            isListed(packet),
                            widest));
        }
        arrows.forEach(arrow -> arrow.forEach(at -> reserve(around(at))));
        var left = new ArrayList<Map.Entry<Subject.Packet, Shape>>();
        int number = 0;
        for (var sent : messages.entrySet()) {
            var said = together(sent.getValue());
            if (!say(said, router, arrows.get(number++))) {
                left.add(Map.entry(sent.getKey(), said));
            }
        }
        left.forEach(each -> list(each.getKey(), each.getValue()));
    }

    private Rectangle2D placeOf(HostId host) {
        return Objects.requireNonNull(hosts.get(host));
    }

    /// True between hosts of a role that stand one below the other, as lines of text do.
    private boolean isListed(Subject.Packet packet) {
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

    /// Writes on an arrow; false when it is too full there.
    private boolean say(Shape said, ArrowRouter router, List<Point2D> route) {
        var size = ruler.measure("packet", said);
        var at = router.label(route, size.width(), size.height());
        at.ifPresent(it -> put(size, it));
        return at.isPresent();
    }

    /// Writes below everything.
    private void list(Subject.Packet packet, Shape said) {
        var names = text("%s → %s ".formatted(packet.source(), packet.destination()));
        var size = ruler.measure("packet", compound(Shape.Form.ROW, List.of(names, said)));
        put(
                size,
                new Rectangle2D.Double(
                        room.getX(), room.getMaxY() + GAP, size.width(), size.height()));
    }

    private void put(MeasuredShape said, Rectangle2D at) {
        shapes.add(new Placed(said, at.getX(), at.getY(), true));
        reserve(at);
    }

    /// What one host has sent another, equal messages once.
    private static Shape together(Map<Shape, Integer> messages) {
        var all = new ArrayList<Shape>();
        messages.forEach((message, times) ->
                all.add(
                        times == 1
                                ? message
                                : compound(Shape.Form.ROW, List.of(message, text("×" + times)))));
        if (all.size() > MOST_MESSAGES) {
            int more = all.size() - MOST_MESSAGES + 1;
            all.subList(MOST_MESSAGES - 1, all.size()).clear();
            all.add(text("and %d more".formatted(more)));
        }
        return all.size() == 1 ? all.getFirst() : compound(Shape.Form.COLUMN, all);
    }

    private static Shape text(String text) {
        return Shape.of(Shape.Form.TEXT, text, List.of());
    }

    private static Shape compound(Shape.Form form, List<Shape> parts) {
        return Shape.of(form, "", parts);
    }
}
