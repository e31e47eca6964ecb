package dev.ironwright.invariants.report.diagram;

import dev.ironwright.invariants.report.diagram.Sequence.Row;
import dev.ironwright.invariants.report.diagram.SequenceLayout.Label;
import dev.ironwright.invariants.report.diagram.SequenceLayout.Run;

import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;

/// Wraps and positions a sequence diagram's text in the gaps between vertical lines.
record LabelPlacer(LaneGrid grid, int maxLines) {

    /// The font size of titles and labels.
    static final double SIZE = 11;

    private static final double LINE_HEIGHT = 14;
    private static final double PADDING = 4;
    private static final double TITLE_CLEARANCE = 8;
    private static final double LABEL_CLEARANCE = 5;
    private static final double REMARK_GAP = 8;

    /// Longer lines of text are hard to associate with their arrow.
    private static final double MAX_WIDTH = 560;

    /// A horizontal interval.
    record Span(double left, double right) {

        double width() {
            return right - left;
        }

        double centre() {
            return (left + right) / 2;
        }

        Span including(double x) {
            return new Span(Math.min(left, x), Math.max(right, x));
        }

        /// Returns the x coordinate closest to `preferredLeft` at which a box of the given
        /// width can start and still fit into this span.
        private double fit(double preferredLeft, double width) {
            return Math.max(left, Math.min(preferredLeft, right - width));
        }
    }

    /// Returns the interval that text may occupy.
    Span page() {
        return new Span(grid.gutter(), grid.width() - 2);
    }

    /// Places a step's title on its lifeline, or in the widest gap if it has none.
    ///
    /// @param verticalLineXs the positions of the vertical lines to avoid
    Label title(Row row, double top, Span availableSpan, Collection<Double> verticalLineXs) {
        var gaps = gaps(availableSpan, verticalLineXs, TITLE_CLEARANCE);
        if (row.lane() < 0) {
            double neededWidth = TextWidth.of(row.title(), SIZE) + 2 * PADDING;
            var gap =
                    gaps.stream()
                            .max(
                                    Comparator.comparingDouble(
                                            it -> Math.min(it.width(), neededWidth)))
                            .orElseThrow();
            return title(row.title(), top, gap, gap.left);
        }
        double x = grid.x(row.lane());
        var gap = gaps.stream().filter(it -> it.right >= x).findFirst().orElseThrow();
        double maxHalfWidth = grid.spacing() - TITLE_CLEARANCE;
        var span =
                new Span(
                        Math.max(gap.left, x - maxHalfWidth),
                        Math.min(gap.right, x + maxHalfWidth));
        return title(row.title(), top, span, x);
    }

    private Label title(String title, double top, Span span, double centre) {
        var text = wrap(title, span.width() - 2 * PADDING);
        double width = text.width() + 2 * PADDING;
        double left = span.fit(centre - width / 2, width);
        var runs = new ArrayList<Run>();
        for (var line : text.lines()) {
            double x = left + (width - TextWidth.of(line, SIZE)) / 2;
            runs.add(new Run(line, x, top + PADDING + (runs.size() + 0.5) * LINE_HEIGHT, false));
        }
        double height = runs.size() * LINE_HEIGHT + 2 * PADDING;
        return new Label(title, new Rectangle2D.Double(left, top, width, height), runs);
    }

    /// Places a message's label above its horizontal line, as close to the sender as it fits.
    ///
    /// @param remark the delivery status, or an empty string
    /// @param arrowSpan the extent of the horizontal line
    /// @param senderX the point of the line at which the message starts
    Label caption(
            String text,
            String remark,
            double top,
            Span arrowSpan,
            double senderX,
            Collection<Double> verticalLineXs) {
        Comparator<Label> byCost =
                Comparator.comparingDouble(label -> cost(label, arrowSpan, senderX));
        return gaps(page(), verticalLineXs, LABEL_CLEARANCE).stream()
                .filter(gap ->
                        gap.right > arrowSpan.left - grid.spacing() / 2
                                && gap.left < arrowSpan.right + grid.spacing() / 2)
                .map(gap -> caption(text, remark, top, gap, arrowSpan, senderX))
                .min(byCost)
                .orElseThrow();
    }

    /// Returns the cost of a label position. It favours few text lines, then a position above
    /// the arrow, then one near the sender.
    private static double cost(Label label, Span arrowSpan, double senderX) {
        var bounds = label.bounds();
        double overlap =
                Math.min(bounds.getMaxX(), arrowSpan.right)
                        - Math.max(bounds.getMinX(), arrowSpan.left);
        boolean isAboveArrow =
                overlap
                        >= Math.min(
                                2 * LINE_HEIGHT,
                                Math.min(arrowSpan.width(), bounds.getWidth()) / 2);
        double shownCharacters = label.runs().stream().mapToInt(run -> run.text().length()).sum();
        double truncationFactor = Math.max(1, label.text().length() / Math.max(1, shownCharacters));
        return bounds.getHeight() * truncationFactor * (isAboveArrow ? 1 : 3)
                + Math.min(LINE_HEIGHT / 2, Math.abs(bounds.getCenterX() - senderX) / 100);
    }

    private Label caption(
            String message, String remark, double top, Span gap, Span arrowSpan, double senderX) {
        var text = wrap(message, gap.width());
        var runs = new ArrayList<Run>();
        double y = top - LINE_HEIGHT / 2;
        for (var each : text.lines()) {
            y += LINE_HEIGHT;
            runs.add(new Run(each, 0, y, false));
        }
        double width = text.width();
        if (!remark.isEmpty()) {
            double x = TextWidth.of(text.lines().getLast(), SIZE) + REMARK_GAP;
            double end = x + TextWidth.of(remark, SIZE);
            if (end <= Math.min(gap.width(), MAX_WIDTH)) {
                runs.add(new Run(remark, x, y, true));
                width = Math.max(width, end);
            } else {
                var wrappedRemark = wrap(remark, gap.width());
                for (var each : wrappedRemark.lines()) {
                    y += LINE_HEIGHT;
                    runs.add(new Run(each, 0, y, true));
                }
                width = Math.max(width, wrappedRemark.width());
            }
        }
        boolean extendsRight =
                gap.right > senderX && (gap.left > senderX || arrowSpan.centre() >= senderX);
        double left = gap.fit(extendsRight ? senderX + 8 : senderX - 8 - width, width);
        return new Label(
                remark.isEmpty() ? message : message + " " + remark,
                new Rectangle2D.Double(left, top, width, y + LINE_HEIGHT / 2 - top),
                runs.stream()
                        .map(run -> new Run(run.text(), left + run.x(), run.y(), run.remark()))
                        .toList());
    }

    private WrappedText wrap(String text, double maxWidth) {
        return WrappedText.of(text, SIZE, Math.min(maxWidth, MAX_WIDTH), maxLines);
    }

    /// Returns the horizontal gaps between vertical lines that are wide enough for text, from
    /// left to right.
    private static List<Span> gaps(
            Span availableSpan, Collection<Double> verticalLineXs, double clearance) {
        var gaps = new ArrayList<Span>();
        double left = availableSpan.left;
        for (double x : new TreeSet<>(verticalLineXs)) {
            gaps.add(new Span(left, Math.min(availableSpan.right, x - clearance)));
            left = Math.max(left, x + clearance);
        }
        gaps.add(new Span(left, availableSpan.right));
        gaps.removeIf(gap -> gap.width() < 2 * SIZE);
        return gaps;
    }
}
