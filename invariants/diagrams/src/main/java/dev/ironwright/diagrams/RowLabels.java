package dev.ironwright.diagrams;

import dev.ironwright.diagrams.LabelPlacer.HorizontalSpan;
import dev.ironwright.diagrams.SequenceLayout.Label;

import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Finds room for the labels of one row: next to the titles of its steps, or in bands below them.
final class RowLabels {
    /// The point at which a labelled line starts, and the extent of that line.
    record Anchor(int laneIndex, HorizontalSpan span) {}

    private final LabelPlacer placer;

    /// The title on each lane, together with the labels that are already next to it.
    private final Map<Integer, Rectangle2D> titleAreas = new HashMap<>();

    private final List<Rectangle2D> bandLabels = new ArrayList<>();
    private double bandTopY;
    private double bottomY;

    RowLabels(LabelPlacer placer) {
        this.placer = placer;
    }

    void addTitle(int laneIndex, Rectangle2D area) {
        titleAreas.put(laneIndex, area);
    }

    /// Places a label on one line next to the title at one of the anchors, if it fits there.
    Optional<Label> placeNextToTitle(
            String text, String remark, List<Anchor> anchors, Collection<Double> lineXs) {
        for (var anchor : anchors) {
            var own = titleAreas.get(anchor.laneIndex);
            if (own == null) {
                continue;
            }
            var label = placer.placeNextTo(own, text, remark, anchor.span, gapAround(own), lineXs);
            if (label.isPresent()) {
                titleAreas.put(anchor.laneIndex, own.createUnion(label.get().bounds()));
                return label;
            }
        }
        return Optional.empty();
    }

    private HorizontalSpan gapAround(Rectangle2D own) {
        double left = placer.pageSpan().left();
        double right = placer.pageSpan().right();
        for (var other : titleAreas.values()) {
            if (other.getMaxX() <= own.getMinX()) {
                left = Math.max(left, other.getMaxX() + LabelPlacer.LABEL_GAP);
            } else if (other.getMinX() >= own.getMaxX()) {
                right = Math.min(right, other.getMinX() - LabelPlacer.LABEL_GAP);
            }
        }
        return new HorizontalSpan(left, right);
    }

    /// Starts a band at the given height, which stays empty until a label is placed in it.
    void startBand(double topY) {
        bandLabels.clear();
        bandTopY = topY;
        bottomY = topY;
    }

    /// Places a label in the current band, or in a new one if it would wrap much more there.
    Label placeInBand(String text, String remark, List<Anchor> anchors, Collection<Double> lineXs) {
        var below = place(text, remark, anchors, bottomY, placer.freeSpans(lineXs, List.of()));
        var label = below.orElseThrow();
        if (!bandLabels.isEmpty()) {
            double maxHeight = label.bounds().getHeight() + LabelPlacer.LINE_HEIGHT;
            var beside =
                    place(text, remark, anchors, bandTopY, placer.freeSpans(lineXs, bandLabels))
                            .filter(it -> it.bounds().getHeight() <= maxHeight)
                            .filter(it -> shownLength(it) >= shownLength(below.get()));
            if (beside.isEmpty()) {
                startBand(bottomY);
            }
            label = beside.orElse(label);
        }
        bandLabels.add(label.bounds());
        bottomY = Math.max(bottomY, label.bounds().getMaxY() + 1);
        return label;
    }

    private static int shownLength(Label label) {
        return label.textRuns().stream().mapToInt(it -> it.text().strip().length() + 1).sum();
    }

    private Optional<Label> place(
            String text,
            String remark,
            List<Anchor> anchors,
            double topY,
            List<HorizontalSpan> freeSpans) {
        return anchors.stream()
                .flatMap(it ->
                        placer
                                .placeCaption(
                                        text,
                                        remark,
                                        topY,
                                        it.span,
                                        placer.grid().lifelineX(it.laneIndex),
                                        freeSpans)
                                .stream())
                .min(Comparator.comparingDouble(it -> it.bounds().getHeight()));
    }

    /// Returns the lower edge of the bands.
    double bottomY() {
        return bottomY;
    }
}
