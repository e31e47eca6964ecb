package dev.ironwright.invariants.report.diagram;

import dev.ironwright.invariants.report.diagram.Sequence.Arrow;
import dev.ironwright.invariants.report.diagram.Sequence.Row;

import java.awt.geom.Point2D;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The geometry of a sequence diagram, shared by the window and all image exports.
///
/// Every step title and message label has a horizontal band of its own, and is wrapped to fit
/// between the arrows that cross that band. Text therefore never overlaps other text or an arrow.
/// Coordinates are in pixels, and `y` is 0 at the top of the first row, below the header.
public final class SequenceLayout {

    /// The height of the header, which holds the names of the hosts.
    public static final double HEADER = 34;

    /// The font size of the names in the header.
    static final double NAME_SIZE = 12;

    private static final double FOOTER_HEIGHT = 32;
    private static final int MAX_LABEL_LINES_ON_SCREEN = 8;
    private static final int MAX_LABEL_LINES_IN_EXPORT = 40;

    /// A line of text, positioned by its left edge and vertical centre.
    ///
    /// @param remark whether it is a delivery status rather than text from the model
    public record Run(String text, double x, double y, boolean remark) {}

    /// A block of wrapped text.
    ///
    /// @param text the complete text, of which the runs may omit the end
    public record Label(String text, Rectangle2D bounds, List<Run> runs) {}

    /// The title of a step, in a box on its lifeline unless it belongs to no host.
    public record Title(Row row, Label label) {}

    /// The label of one message, and the arrows of its copies.
    public record Caption(Label label, List<Arrow> arrows) {}

    /// The symbol at an end of a line.
    public enum Tip {
        NONE,
        HEAD,
        /// The packet is lost.
        CROSS,
        /// The packet is still in flight.
        RING,
        /// The packet comes from, or continues at, a point that the line does not reach.
        DOT
    }

    /// The line of an arrow, or of one end of a split arrow.
    public record Wire(Arrow arrow, List<Point2D> points, Tip start, Tip end) {}

    /// One row of the diagram.
    ///
    /// @param titles the step, followed by the specification's step if there is one
    /// @param wires the lines that end in this row
    public record Band(
            double top,
            double bottom,
            List<Title> titles,
            List<Caption> captions,
            List<Wire> wires) {

        public Row row() {
            return titles.getFirst().row();
        }

        /// Returns the bounds of the step's title.
        public Rectangle2D box() {
            return titles.getFirst().label().bounds();
        }

        public Stream<Label> labels() {
            return Stream.concat(
                    titles.stream().map(Title::label), captions.stream().map(Caption::label));
        }
    }

    private final VisibleSequence content;
    private final LaneGrid grid;
    private final List<Band> bands;

    private SequenceLayout(VisibleSequence content, double width, double spacing, int maxLines) {
        this.content = content;
        var lanes = content.sequence().lanes();
        double lastNameWidth =
                lanes.isEmpty() ? 0 : TextWidth.of(lanes.getLast().name(), NAME_SIZE);
        grid = LaneGrid.of(lanes.size(), gutter(content), width, spacing, lastNameWidth);
        bands = new BandBuilder(content, grid, maxLines).build();
    }

    /// Lays out a diagram for a pane. The result is wider than the pane only if its text would
    /// otherwise be unreadable.
    public static SequenceLayout fitting(VisibleSequence content, double width) {
        double spacing = Math.clamp(maxTextWidth(content.sequence()) / 5, 68, 104);
        return new SequenceLayout(content, width, spacing, MAX_LABEL_LINES_ON_SCREEN);
    }

    /// Lays out a diagram at the width that suits its text.
    public static SequenceLayout natural(VisibleSequence content) {
        return natural(content, Double.POSITIVE_INFINITY);
    }

    /// Lays out a diagram for export, wrapping more text if that keeps it within a width.
    static SequenceLayout natural(VisibleSequence content, double preferredWidth) {
        double spacing = Math.clamp(maxTextWidth(content.sequence()) + 40, 150, 250);
        int lanes = Math.max(2, content.sequence().lanes().size());
        spacing = Math.clamp((preferredWidth - gutter(content)) / lanes, 120, spacing);
        return new SequenceLayout(
                content,
                Math.ceil(gutter(content) + lanes * spacing),
                spacing - 1,
                MAX_LABEL_LINES_IN_EXPORT);
    }

    private static double maxTextWidth(Sequence sequence) {
        return Stream.concat(
                        sequence.rows().stream().map(Row::title),
                        sequence.arrows().stream().map(Arrow::label))
                .mapToDouble(text -> TextWidth.of(text, LabelPlacer.SIZE))
                .max()
                .orElse(0);
    }

    private static double gutter(VisibleSequence content) {
        int digits = content.number(content.steps().length() - 1).length();
        return 20 + 7 * Math.max(2, digits);
    }

    public VisibleSequence content() {
        return content;
    }

    LaneGrid grid() {
        return grid;
    }

    public List<Band> bands() {
        return bands;
    }

    public double width() {
        return grid.width();
    }

    /// Returns the height without the header.
    public double height() {
        return (bands.isEmpty() ? 0 : bands.getLast().bottom()) + FOOTER_HEIGHT;
    }

    /// Returns the width of the column of step numbers.
    public double gutter() {
        return grid.gutter();
    }

    /// Returns the row that contains a coordinate, or the nearest row; -1 if there are no rows.
    public int rowNear(double y) {
        int low = 0;
        int high = bands.size() - 1;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (bands.get(middle).bottom() <= y) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return high;
    }

    /// Splits the diagram between rows into areas of at most the given height. A taller row gets
    /// a page of its own.
    List<Rectangle2D> pages(double maxHeight) {
        var pages = new ArrayList<Rectangle2D>();
        double top = 0;
        for (var band : bands) {
            if (band.top() > top && band.bottom() + FOOTER_HEIGHT - top > maxHeight) {
                pages.add(new Rectangle2D.Double(0, top, width(), band.top() - top));
                top = band.top();
            }
        }
        pages.add(new Rectangle2D.Double(0, top, width(), height() - top));
        return pages;
    }
}
