package dev.ironwright.invariants.report.diagram;

import dev.ironwright.invariants.report.diagram.HostPlacement.Framed;
import dev.ironwright.invariants.report.diagram.MeasuredShape.Ruler;
import dev.ironwright.invariants.report.picture.StatePicture;
import dev.ironwright.invariants.report.picture.StatePicture.Item;
import dev.ironwright.invariants.report.picture.StatePicture.Subject;
import dev.ironwright.protocols.Shape.Form;
import dev.ironwright.protocols.Shape.Place;

import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Lays out the pictures of a trace's states together, so that items keep their positions from
/// one state to the next.
final class PictureLayout {

    private static final double MARGIN = 16;
    private static final double NARROWEST = 26;
    private static final double WIDEST = 150;

    private final List<StatePicture> states;
    private final Ruler ruler = new Ruler();
    private final Map<Subject, Framed> frames = new LinkedHashMap<>();
    private double across = NARROWEST;
    private double down = NARROWEST;

    PictureLayout(List<StatePicture> states) {
        this.states = states;
        for (var state : states) {
            state.items().forEach(item -> ruler.see(kind(item.subject()), item.shape()));
        }
        for (var state : states) {
            state.items().forEach(this::frame);
        }
    }

    /// Takes the largest room that a subject needs, and leaves more between hosts where packets are drawn.
    private void frame(Item item) {
        var size = ruler.measure(kind(item.subject()), item.shape());
        if (item.subject() instanceof Subject.Packet) {
            across = Math.max(across, Math.min(WIDEST, size.width() + 50));
            down = Math.max(down, Math.min(WIDEST, size.height() + 84));
            return;
        }
        double width = size.width();
        double height = size.height();
        if (item.subject() instanceof Subject.Host(var id, var _)) {
            width = Math.max(width, nameWidth(id.toString()));
            height += PictureDiagram.NAME;
        }
        frames.merge(
                item.subject(),
                new Framed(item.subject(), width, height),
                (one, other) ->
                        new Framed(
                                one.subject(),
                                Math.max(one.width(), other.width()),
                                Math.max(one.height(), other.height())));
    }

    static double nameWidth(String name) {
        return 1.08 * TextWidth.of(name, MeasuredShape.TEXT);
    }

    static String kind(Subject subject) {
        return switch (subject) {
            case Subject.Host(var id, var _) -> id.role();
            case Subject.Packet _ -> "packet";
            case Subject.Value(var picture, var _) -> picture;
        };
    }

    /// True where text and entries begin at the left: what grows does not move.
    static boolean isAtLeft(MeasuredShape shape) {
        return shape.shape().form() == Form.ROW
                || shape.shape().form() == Form.COLUMN
                        && shape.parts().stream().anyMatch(PictureLayout::isAtLeft);
    }

    List<PictureDiagram> diagrams() {
        var places =
                new HostPlacement(
                                frames,
                                states.stream().map(PictureLayout::said).toList(),
                                across,
                                down)
                        .all();
        var drawn = new ArrayList<SingleStateLayout>();
        for (int i = 0; i < states.size(); i++) {
            drawn.add(new SingleStateLayout(states.get(i), places.get(i), ruler));
        }
        var room =
                drawn.stream()
                        .map(SingleStateLayout::room)
                        .reduce(Rectangle2D::createUnion)
                        .orElseGet(Rectangle2D.Double::new);
        return drawn.stream()
                .map(SingleStateLayout::diagram)
                .map(it ->
                        it.moved(
                                MARGIN - room.getX(),
                                MARGIN - room.getY(),
                                room.getWidth() + 2 * MARGIN,
                                room.getHeight() + 2 * MARGIN))
                .toList();
    }

    private static Map<Subject, Optional<Place>> said(StatePicture state) {
        var said = new LinkedHashMap<Subject, Optional<Place>>();
        state.items().forEach(item -> said.putIfAbsent(item.subject(), item.shape().place()));
        return said;
    }
}
