package dev.ironwright.diagrams;

import dev.ironwright.diagrams.HostPlacement.SizedSubject;
import dev.ironwright.diagrams.MeasuredShape.ShapeMeasurer;
import dev.ironwright.diagrams.picture.StatePicture;
import dev.ironwright.diagrams.picture.StatePicture.DepictedSubject;
import dev.ironwright.diagrams.picture.StatePicture.PictureItem;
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

    private final List<StatePicture> statePictures;
    private final ShapeMeasurer shapeMeasurer = new ShapeMeasurer();
    private final Map<DepictedSubject, SizedSubject> sizedSubjects = new LinkedHashMap<>();
    private double horizontalGap = MIN_GAP;
    private double verticalGap = MIN_GAP;

    PictureLayout(List<StatePicture> statePictures) {
        this.statePictures = statePictures;
        for (var statePicture : statePictures) {
            statePicture
                    .items()
                    .forEach(pictureItem ->
                            shapeMeasurer.recordBoxSizes(
                                    sizeKey(pictureItem.subject()), pictureItem.shape()));
        }
        for (var statePicture : statePictures) {
            statePicture.items().forEach(this::reserveRoomFor);
        }
    }

    /// Reserves room for an item of the picture. For a host or variable, enlarges its frame.
    /// For a packet, widens the gaps between the hosts so that its label fits.
    private void reserveRoomFor(PictureItem pictureItem) {
        var measuredShape =
                shapeMeasurer.measure(sizeKey(pictureItem.subject()), pictureItem.shape());
        if (pictureItem.subject() instanceof DepictedSubject.Packet) {
            horizontalGap = Math.max(horizontalGap, Math.min(MAX_GAP, measuredShape.width() + 50));
            verticalGap = Math.max(verticalGap, Math.min(MAX_GAP, measuredShape.height() + 84));
            return;
        }
        double width = measuredShape.width();
        double height = measuredShape.height();
        if (pictureItem.subject() instanceof DepictedSubject.Host(var hostId, var _)) {
            width = Math.max(width, nameWidth(hostId.toString()));
            height += PictureDiagram.NAME_HEIGHT;
        }
        sizedSubjects.merge(
                pictureItem.subject(),
                new SizedSubject(pictureItem.subject(), width, height),
                (existingSize, newSize) ->
                        new SizedSubject(
                                existingSize.subject(),
                                Math.max(existingSize.width(), newSize.width()),
                                Math.max(existingSize.height(), newSize.height())));
    }

    static double nameWidth(String name) {
        return 1.08 * TextWidth.inPixels(name, MeasuredShape.FONT_SIZE);
    }

    static String sizeKey(DepictedSubject subject) {
        return switch (subject) {
            case DepictedSubject.Host(var hostId, var _) -> hostId.role();
            case DepictedSubject.Packet _ -> "packet";
            case DepictedSubject.OtherValue(var pictureName, var _) -> pictureName;
        };
    }

    /// Returns whether a shape is left-aligned, so that its entries stay in place as it
    /// grows.
    static boolean isLeftAligned(MeasuredShape shape) {
        return shape.shape().form() == Form.ROW
                || shape.shape().form() == Form.COLUMN
                        && shape.children().stream().anyMatch(PictureLayout::isLeftAligned);
    }

    List<PictureDiagram> layOutDiagrams() {
        var boundsByState =
                new HostPlacement(
                                sizedSubjects,
                                statePictures.stream()
                                        .map(PictureLayout::requestedPositions)
                                        .toList(),
                                horizontalGap,
                                verticalGap)
                        .computeBoundsByState();
        var layouts = new ArrayList<SingleStateLayout>();
        for (int i = 0; i < statePictures.size(); i++) {
            layouts.add(
                    new SingleStateLayout(
                            statePictures.get(i), boundsByState.get(i), shapeMeasurer));
        }
        var combinedBounds =
                layouts.stream()
                        .map(SingleStateLayout::overallBounds)
                        .reduce(Rectangle2D::createUnion)
                        .orElseGet(Rectangle2D.Double::new);
        return layouts.stream()
                .map(SingleStateLayout::diagram)
                .map(it ->
                        it.translated(
                                MARGIN - combinedBounds.getX(),
                                MARGIN - combinedBounds.getY(),
                                combinedBounds.getWidth() + 2 * MARGIN,
                                combinedBounds.getHeight() + 2 * MARGIN))
                .toList();
    }

    private static Map<DepictedSubject, Optional<Place>> requestedPositions(
            StatePicture statePicture) {
        var positionsBySubject = new LinkedHashMap<DepictedSubject, Optional<Place>>();
        statePicture
                .items()
                .forEach(pictureItem ->
                        positionsBySubject.putIfAbsent(
                                pictureItem.subject(), pictureItem.shape().place()));
        return positionsBySubject;
    }
}
