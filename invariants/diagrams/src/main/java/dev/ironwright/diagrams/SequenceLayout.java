package dev.ironwright.diagrams;

import com.google.common.collect.Streams;

import dev.ironwright.diagrams.SequenceDiagram.Arrow;
import dev.ironwright.diagrams.SequenceDiagram.DiagramRow;

import java.awt.geom.Point2D;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The geometry of a sequence diagram, shared by the window and all image exports.
///
/// In a pane, independent steps share a row; see [StepRows]. An export has one step per row.
/// A label is next to its step if it fits there, and otherwise in a horizontal band below it.
/// It is wrapped to fit between the arrows that cross that band.
/// Text therefore never overlaps other text or an arrow.
/// Coordinates are in pixels, and `y` is 0 at the top of the first row, below the header.
public final class SequenceLayout {

    /// The height of the header, which holds the names of the hosts.
    public static final double HEADER_HEIGHT = 20;

    /// The font size of the names in the header.
    static final double HOST_NAME_FONT_SIZE = 12;

    private static final double FOOTER_HEIGHT = 32;
    private static final double BOTTOM_MARGIN = 8;

    /// The height of the host names that an export repeats below each fault.
    static final double REPEATED_NAMES_HEIGHT = 20;

    /// Evenly spaced positions for the lifelines.
    public record Columns(double firstX, double spacing) {}

    /// A line of text, positioned by its left edge and vertical centre.
    ///
    /// @param isStatusRemark whether it is a delivery status rather than text from the model
    public record TextRun(String text, double x, double y, boolean isStatusRemark) {}

    /// A block of wrapped text.
    ///
    /// @param text the complete text, of which the runs may omit the end
    public record Label(String text, Rectangle2D bounds, List<TextRun> textRuns) {}

    /// The title of a step, in a box on its lifeline unless it belongs to no host.
    ///
    /// @param details the complete messages that the step sends and receives, and their outcomes
    public record StepTitle(DiagramRow row, Label label, Supplier<String> details) {
        public Rectangle2D bounds() {
            return label.bounds();
        }
    }

    /// The label of one message, and the arrows of its copies.
    ///
    /// @param details the complete message and status, which the label may abbreviate
    public record MessageCaption(Label label, List<Arrow> arrows, String details) {}

    /// The symbol at an end of a line.
    public enum LineTip {
        NONE,
        HEAD,
        /// The packet is lost.
        CROSS,
        /// The packet is still in flight.
        RING,
        /// The destination refuses the packet.
        BAR,
        /// The packet comes from, or continues at, a point that the line does not reach.
        DOT
    }

    /// The line of an arrow, or of one end of a split arrow.
    public record ArrowLine(Arrow arrow, List<Point2D> points, LineTip startTip, LineTip endTip) {}

    /// A note on a fault or role change.
    public record PlacedNote(DiagramEvents.EventNote note, Label label) {}

    /// One row of the diagram.
    ///
    /// @param titles the steps in order, followed by the specification's step if there is one
    /// @param arrowLines the lines that end in this row
    public record RowLayout(
            double topY,
            double bottomY,
            List<StepTitle> titles,
            List<MessageCaption> captions,
            List<ArrowLine> arrowLines,
            List<PlacedNote> notes) {

        /// Returns the first step.
        public DiagramRow row() {
            return titles.getFirst().row();
        }

        /// Returns the titles of the trace's own steps.
        public List<StepTitle> steps() {
            boolean hasSpecification = titles.getLast().row().index() == row().index();
            return hasSpecification ? titles.subList(0, 1) : titles;
        }

        /// Returns the bounds of the first step's title.
        public Rectangle2D titleBounds() {
            return titles.getFirst().label().bounds();
        }

        public Stream<Label> labels() {
            return Streams.concat(
                    titles.stream().map(StepTitle::label),
                    captions.stream().map(MessageCaption::label),
                    notes.stream().map(PlacedNote::label));
        }
    }

    private final VisibleSequence visibleSequence;
    private final LaneGrid grid;
    private final boolean isExport;
    private final StepRows stepRows;
    private final List<RowLayout> rowLayouts;

    private SequenceLayout(
            VisibleSequence visibleSequence,
            double width,
            double laneSpacing,
            Optional<Columns> columns,
            boolean isExport) {
        this.isExport = isExport;
        this.visibleSequence = visibleSequence;
        var lanes = visibleSequence.sequence().lanes();
        double lastNameWidth =
                lanes.isEmpty()
                        ? 0
                        : TextWidth.inPixels(lanes.getLast().name(), HOST_NAME_FONT_SIZE);
        var evenGrid =
                LaneGrid.of(
                        lanes.size(),
                        gutterWidth(visibleSequence),
                        width,
                        laneSpacing,
                        lastNameWidth);
        grid = columns.flatMap(it -> evenGrid.alignedWith(it, width, laneSpacing)).orElse(evenGrid);
        stepRows =
                isExport
                        ? StepRows.unshared(visibleSequence.sequence())
                        : StepRows.shared(visibleSequence);
        rowLayouts =
                new SequenceRowLayouter(visibleSequence, stepRows, grid, isExport).layOutRows();
    }

    /// Lays out a diagram for a pane. The result is wider than the pane only if its text would
    /// otherwise be unreadable.
    public static SequenceLayout fittedToWidth(VisibleSequence visibleSequence, double width) {
        return fittedToWidth(visibleSequence, width, Optional.empty());
    }

    /// Lays out a diagram for a pane, with its lifelines at given positions if there is room.
    public static SequenceLayout fittedToWidth(
            VisibleSequence visibleSequence, double width, Optional<Columns> columns) {
        double laneSpacing = Math.clamp(maxTextWidth(visibleSequence.sequence()) / 5, 72, 96);
        return new SequenceLayout(visibleSequence, width, laneSpacing, columns, false);
    }

    /// Lays out a diagram at the width that suits its text.
    public static SequenceLayout atNaturalWidth(VisibleSequence visibleSequence) {
        return atNaturalWidth(visibleSequence, Double.POSITIVE_INFINITY);
    }

    /// Lays out a diagram for export, wrapping more text if that keeps it within a width.
    static SequenceLayout atNaturalWidth(VisibleSequence visibleSequence, double preferredWidth) {
        double laneSpacing = Math.clamp(maxTextWidth(visibleSequence.sequence()) + 40, 150, 250);
        int laneCount = Math.max(2, visibleSequence.sequence().lanes().size());
        laneSpacing =
                Math.clamp(
                        (preferredWidth - gutterWidth(visibleSequence)) / laneCount,
                        120,
                        laneSpacing);
        return new SequenceLayout(
                visibleSequence,
                Math.ceil(gutterWidth(visibleSequence) + laneCount * laneSpacing),
                laneSpacing - 1,
                Optional.empty(),
                true);
    }

    private static double maxTextWidth(SequenceDiagram sequence) {
        return Stream.concat(
                        sequence.rows().stream().map(DiagramRow::title),
                        sequence.arrows().stream().map(Arrow::shortLabel))
                .mapToDouble(text -> TextWidth.inPixels(text, LabelPlacer.FONT_SIZE))
                .max()
                .orElse(0);
    }

    private static double gutterWidth(VisibleSequence visibleSequence) {
        int digitCount =
                visibleSequence
                        .stepNumberText(visibleSequence.stepIndexByRow().length() - 1)
                        .length();
        return 20 + 7 * Math.max(2, digitCount);
    }

    public VisibleSequence visibleSequence() {
        return visibleSequence;
    }

    boolean repeatsNamesBelow(RowLayout row) {
        return isExport && row.notes().stream().anyMatch(it -> it.note().laneIndex() < 0);
    }

    public double lifelineX(int laneIndex) {
        return grid.lifelineX(laneIndex);
    }

    LaneGrid grid() {
        return grid;
    }

    public List<RowLayout> rowLayouts() {
        return rowLayouts;
    }

    /// Returns the index in [#rowLayouts] of the row that holds a visible step.
    public int rowOf(int step) {
        return stepRows.rowOf(step);
    }

    /// Returns the title of a visible step, or empty if there is no such step.
    public Optional<StepTitle> titleOf(int step) {
        return step < 0 || rowOf(step) >= rowLayouts.size()
                ? Optional.empty()
                : rowLayouts.get(rowOf(step)).titles().stream()
                        .filter(title -> title.row().index() == step)
                        .findFirst();
    }

    /// Returns the lower edge of the rows of a step and all its predecessors.
    double bottomAfter(int step) {
        int row = stepRows.lastRowUpTo(step);
        return row < rowLayouts.size() ? rowLayouts.get(row).bottomY() : height();
    }

    public double width() {
        return grid.width();
    }

    /// Returns the height without the header.
    public double height() {
        return (rowLayouts.isEmpty() ? 0 : rowLayouts.getLast().bottomY())
                + (visibleSequence.loopCaption().isPresent() ? FOOTER_HEIGHT : BOTTOM_MARGIN);
    }

    /// Returns the width of the column of state numbers.
    public double gutterWidth() {
        return grid.gutterWidth();
    }

    /// Returns the row that contains a coordinate, or the nearest row; -1 if there are no rows.
    public int nearestRowAt(double y) {
        int low = 0;
        int high = rowLayouts.size() - 1;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (rowLayouts.get(middle).bottomY() <= y) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return high;
    }

    /// Splits the diagram between rows into areas of at most the given height. A taller row gets
    /// a page of its own.
    List<Rectangle2D> pageAreas(double maxHeight) {
        var pageAreas = new ArrayList<Rectangle2D>();
        double topY = 0;
        for (var rowLayout : rowLayouts) {
            if (rowLayout.topY() > topY && rowLayout.bottomY() + FOOTER_HEIGHT - topY > maxHeight) {
                pageAreas.add(new Rectangle2D.Double(0, topY, width(), rowLayout.topY() - topY));
                topY = rowLayout.topY();
            }
        }
        pageAreas.add(new Rectangle2D.Double(0, topY, width(), height() - topY));
        return pageAreas;
    }
}
