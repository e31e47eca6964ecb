package dev.ironwright.diagrams;

import dev.ironwright.diagrams.SequenceDiagram.DiagramRow;
import dev.ironwright.diagrams.SequenceLayout.Label;
import dev.ironwright.diagrams.SequenceLayout.TextRun;

import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Wraps and positions a sequence diagram's text in the gaps between vertical lines.
record LabelPlacer(LaneGrid grid, int maxLines) {

    /// The font size of titles and labels.
    static final double FONT_SIZE = 11;

    static final double LINE_HEIGHT = 13;

    /// The least distance between two texts on one line.
    static final double LABEL_GAP = 7;

    private static final double PADDING = 4;
    private static final double VERTICAL_PADDING = 1;
    private static final double TITLE_CLEARANCE = 5;
    private static final double LABEL_CLEARANCE = 5;
    private static final double REMARK_GAP = 3;

    /// Longer lines of text are hard to associate with their arrow.
    private static final double MAX_TEXT_WIDTH = 560;

    /// A horizontal interval.
    record HorizontalSpan(double left, double right) {

        double width() {
            return right - left;
        }

        double centre() {
            return (left + right) / 2;
        }

        HorizontalSpan extendedTo(double x) {
            return new HorizontalSpan(Math.min(left, x), Math.max(right, x));
        }

        boolean isNear(HorizontalSpan other, double distance) {
            return left < other.right + distance && other.left < right + distance;
        }

        /// Returns the x coordinate closest to `preferredLeft` at which a box of the given
        /// width can start and still fit into this span.
        private double fittedLeftX(double preferredLeft, double width) {
            return Math.max(left, Math.min(preferredLeft, right - width));
        }
    }

    /// Returns the interval that text may occupy.
    HorizontalSpan pageSpan() {
        return new HorizontalSpan(grid.gutterWidth(), grid.width() - 2);
    }

    /// Places a step's title on its lifeline, or in the widest gap if it has none.
    ///
    /// @param verticalLineXs the positions of the vertical lines to avoid
    Label placeTitle(
            DiagramRow row,
            double topY,
            HorizontalSpan availableSpan,
            Collection<Double> verticalLineXs) {
        var freeSpans = freeSpans(availableSpan, verticalLineXs, TITLE_CLEARANCE);
        if (row.laneIndex() < 0) {
            double neededWidth = TextWidth.inPixels(row.title(), FONT_SIZE) + 2 * PADDING;
            var freeSpan =
                    freeSpans.stream()
                            .max(
                                    Comparator.comparingDouble(
                                            it -> Math.min(it.width(), neededWidth)))
                            .orElseThrow();
            return placeTitle(row.title(), topY, freeSpan, freeSpan.left);
        }
        double x = grid.lifelineX(row.laneIndex());
        var freeSpan = freeSpans.stream().filter(it -> it.right >= x).findFirst().orElseThrow();
        double maxHalfWidth = grid.laneSpacing() - LABEL_GAP;
        var span =
                new HorizontalSpan(
                        Math.max(freeSpan.left, x - maxHalfWidth),
                        Math.min(freeSpan.right, x + maxHalfWidth));
        return placeTitle(row.title(), topY, span, x);
    }

    private Label placeTitle(String title, double topY, HorizontalSpan span, double centreX) {
        var wrappedText = wrap(title, span.width() - 2 * PADDING);
        double width = wrappedText.width() + 2 * PADDING;
        double leftX = span.fittedLeftX(centreX - width / 2, width);
        var textRuns = new ArrayList<TextRun>();
        for (var line : wrappedText.lines()) {
            double x = leftX + (width - TextWidth.inPixels(line, FONT_SIZE)) / 2;
            textRuns.add(
                    new TextRun(
                            line,
                            x,
                            topY + VERTICAL_PADDING + (textRuns.size() + 0.5) * LINE_HEIGHT,
                            false));
        }
        double height = textRuns.size() * LINE_HEIGHT + 2 * VERTICAL_PADDING;
        return new Label(title, new Rectangle2D.Double(leftX, topY, width, height), textRuns);
    }

    /// Places a message's label above its horizontal line, as close to the sender as it fits.
    ///
    /// @param statusRemark the delivery status, or an empty string
    /// @param arrowSpan the extent of the horizontal line
    /// @param senderX the point of the line at which the message starts
    /// @return empty if no free span is near the line
    Optional<Label> placeCaption(
            String text,
            String statusRemark,
            double topY,
            HorizontalSpan arrowSpan,
            double senderX,
            List<HorizontalSpan> freeSpans) {
        return freeSpans.stream()
                .filter(freeSpan -> freeSpan.isNear(arrowSpan, grid.laneSpacing() / 2))
                .map(freeSpan ->
                        wrapCaption(text, statusRemark, topY, freeSpan, arrowSpan, senderX))
                .min(Comparator.comparingDouble(label -> placementCost(label, arrowSpan, senderX)));
    }

    /// Places a label on one line to the left or right of a step's title, if it fits there.
    ///
    /// @param occupied the title, together with any label that is already next to it
    /// @param arrowSpan the extent of the line that the label must be above or adjacent to
    /// @param gap the interval around the title that other titles and their labels leave free
    Optional<Label> placeNextTo(
            Rectangle2D occupied,
            String text,
            String remark,
            HorizontalSpan arrowSpan,
            HorizontalSpan gap,
            Collection<Double> verticalLineXs) {
        var left = new HorizontalSpan(gap.left, occupied.getMinX() - LABEL_GAP);
        var right = new HorizontalSpan(occupied.getMaxX() + LABEL_GAP, gap.right);
        var title = new HorizontalSpan(occupied.getMinX(), occupied.getMaxX());
        double x = occupied.getCenterX();
        double topY = occupied.getMaxY() - LINE_HEIGHT - VERTICAL_PADDING;
        double width = TextWidth.inPixels(text, FONT_SIZE);
        return Stream.of(right, left)
                .flatMap(side -> freeSpans(side, verticalLineXs, LABEL_CLEARANCE).stream())
                .filter(span -> span.width() >= width)
                .filter(span ->
                        span.isNear(arrowSpan, -2 * LINE_HEIGHT) || span.isNear(title, LINE_HEIGHT))
                .map(span -> wrapCaption(text, remark, topY, span, arrowSpan, x))
                .filter(label -> label.bounds().getHeight() < 2 * LINE_HEIGHT)
                .min(Comparator.comparingDouble(label -> placementCost(label, arrowSpan, x)));
    }

    /// Returns the intervals of a band that vertical lines and other labels leave free.
    List<HorizontalSpan> freeSpans(Collection<Double> verticalLineXs, List<Rectangle2D> labels) {
        var spans = new ArrayList<HorizontalSpan>();
        double left = pageSpan().left;
        for (var label :
                labels.stream().sorted(Comparator.comparingDouble(Rectangle2D::getX)).toList()) {
            var gap = new HorizontalSpan(left, label.getMinX() - LABEL_GAP);
            spans.addAll(freeSpans(gap, verticalLineXs, LABEL_CLEARANCE));
            left = label.getMaxX() + LABEL_GAP;
        }
        var rest = new HorizontalSpan(left, pageSpan().right);
        spans.addAll(freeSpans(rest, verticalLineXs, LABEL_CLEARANCE));
        return spans;
    }

    /// Returns the cost of a label position. It favours few text lines, then a position above
    /// the arrow, then one near the sender.
    private static double placementCost(Label label, HorizontalSpan arrowSpan, double senderX) {
        var bounds = label.bounds();
        double overlapWidth =
                Math.min(bounds.getMaxX(), arrowSpan.right)
                        - Math.max(bounds.getMinX(), arrowSpan.left);
        boolean isAboveArrow =
                overlapWidth
                        >= Math.min(
                                2 * LINE_HEIGHT,
                                Math.min(arrowSpan.width(), bounds.getWidth()) / 2);
        double shownCharacterCount =
                label.textRuns().stream().mapToInt(textRun -> textRun.text().length()).sum();
        double truncationFactor =
                Math.max(1, label.text().length() / Math.max(1, shownCharacterCount));
        return bounds.getHeight() * truncationFactor * (isAboveArrow ? 1 : 3)
                + Math.min(LINE_HEIGHT / 2, Math.abs(bounds.getCenterX() - senderX) / 100);
    }

    private Label wrapCaption(
            String messageLabel,
            String statusRemark,
            double topY,
            HorizontalSpan freeSpan,
            HorizontalSpan arrowSpan,
            double senderX) {
        var wrappedText = wrap(messageLabel, freeSpan.width());
        var textRuns = new ArrayList<TextRun>();
        double y = topY - LINE_HEIGHT / 2;
        for (var line : wrappedText.lines()) {
            y += LINE_HEIGHT;
            textRuns.add(new TextRun(line, 0, y, false));
        }
        double width = wrappedText.width();
        if (!statusRemark.isEmpty()) {
            double x = TextWidth.inPixels(wrappedText.lines().getLast(), FONT_SIZE) + REMARK_GAP;
            double remarkEndX = x + TextWidth.inPixels(statusRemark, FONT_SIZE);
            if (remarkEndX <= Math.min(freeSpan.width(), MAX_TEXT_WIDTH)) {
                textRuns.add(new TextRun(statusRemark, x, y, true));
                width = Math.max(width, remarkEndX);
            } else {
                var wrappedRemark = wrap(statusRemark, freeSpan.width());
                for (var line : wrappedRemark.lines()) {
                    y += LINE_HEIGHT;
                    textRuns.add(new TextRun(line, 0, y, true));
                }
                width = Math.max(width, wrappedRemark.width());
            }
        }
        boolean extendsRight =
                freeSpan.right > senderX
                        && (freeSpan.left > senderX || arrowSpan.centre() >= senderX);
        double leftX =
                freeSpan.fittedLeftX(extendsRight ? senderX + 8 : senderX - 8 - width, width);
        return new Label(
                statusRemark.isEmpty() ? messageLabel : messageLabel + " " + statusRemark,
                new Rectangle2D.Double(leftX, topY, width, y + LINE_HEIGHT / 2 - topY),
                textRuns.stream()
                        .map(textRun ->
                                new TextRun(
                                        textRun.text(),
                                        leftX + textRun.x(),
                                        textRun.y(),
                                        textRun.isStatusRemark()))
                        .toList());
    }

    private WrappedText wrap(String text, double maxWidth) {
        return WrappedText.wrap(text, FONT_SIZE, Math.min(maxWidth, MAX_TEXT_WIDTH), maxLines);
    }

    /// Returns the horizontal gaps between vertical lines that are wide enough for text, from
    /// left to right.
    private static List<HorizontalSpan> freeSpans(
            HorizontalSpan availableSpan, Collection<Double> verticalLineXs, double clearance) {
        var freeSpans = new ArrayList<HorizontalSpan>();
        double spanLeftX = availableSpan.left;
        for (double x : new TreeSet<>(verticalLineXs)) {
            freeSpans.add(
                    new HorizontalSpan(spanLeftX, Math.min(availableSpan.right, x - clearance)));
            spanLeftX = Math.max(spanLeftX, x + clearance);
        }
        freeSpans.add(new HorizontalSpan(spanLeftX, availableSpan.right));
        freeSpans.removeIf(freeSpan -> freeSpan.width() < 2 * FONT_SIZE);
        return freeSpans;
    }
}
