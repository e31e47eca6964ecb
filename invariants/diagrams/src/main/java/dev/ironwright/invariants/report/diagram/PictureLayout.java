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
    private static final double MIN_GAP = 26;
    private static final double MAX_GAP = 150;

    private final List<StatePicture> states;
    private final Ruler ruler = new Ruler();
    private final Map<Subject, Framed> frames = new LinkedHashMap<>();
    private double horizontalGap = MIN_GAP;
    private double verticalGap = MIN_GAP;

    PictureLayout(List<StatePicture> states) {
        this.states = states;
        for (var state : states) {
            state.items().forEach(item -> ruler.register(sizeKey(item.subject()), item.shape()));
        }
        for (var state : states) {
            state.items().forEach(this::reserveRoomFor);
        }
    }

    /// Reserves room for an item of the picture. For a host or variable, enlarges its frame.
    /// For a packet, widens the gaps between the hosts so that its label fits.
    private void reserveRoomFor(Item item) {
        var size = ruler.measure(sizeKey(item.subject()), item.shape());
        if (item.subject() instanceof Subject.Packet) {
            horizontalGap = Math.max(horizontalGap, Math.min(MAX_GAP, size.width() + 50));
            verticalGap = Math.max(verticalGap, Math.min(MAX_GAP, size.height() + 84));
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

    static String sizeKey(Subject subject) {
        return switch (subject) {
            case Subject.Host(var id, var _) -> id.role();
            case Subject.Packet _ -> "packet";
            case Subject.Value(var picture, var _) -> picture;
        };
    }

    /// Returns whether a shape is left-aligned, so that its entries stay in place as it
    /// grows.
    static boolean isLeftAligned(MeasuredShape shape) {
        return shape.shape().form() == Form.ROW
                || shape.shape().form() == Form.COLUMN
                        && shape.parts().stream().anyMatch(PictureLayout::isLeftAligned);
    }

    List<PictureDiagram> diagrams() {
        var boundsByState =
                new HostPlacement(
                                frames,
                                states.stream().map(PictureLayout::requestedPositions).toList(),
                                horizontalGap,
                                verticalGap)
                        .all();
        var layouts = new ArrayList<SingleStateLayout>();
        for (int i = 0; i < states.size(); i++) {
            layouts.add(new SingleStateLayout(states.get(i), boundsByState.get(i), ruler));
        }
        var extent =
                layouts.stream()
                        .map(SingleStateLayout::extent)
                        .reduce(Rectangle2D::createUnion)
                        .orElseGet(Rectangle2D.Double::new);
        return layouts.stream()
                .map(SingleStateLayout::diagram)
                .map(it ->
                        it.moved(
                                MARGIN - extent.getX(),
                                MARGIN - extent.getY(),
                                extent.getWidth() + 2 * MARGIN,
                                extent.getHeight() + 2 * MARGIN))
                .toList();
    }

    private static Map<Subject, Optional<Place>> requestedPositions(StatePicture state) {
        var positionsBySubject = new LinkedHashMap<Subject, Optional<Place>>();
        state.items()
                .forEach(item ->
                        positionsBySubject.putIfAbsent(item.subject(), item.shape().place()));
        return positionsBySubject;
    }
}
