package dev.ironwright.diagrams;

import dev.ironwright.diagrams.Pen.TextStyle;
import dev.ironwright.diagrams.picture.LogTable;
import dev.ironwright.diagrams.picture.Strip;
import dev.ironwright.protocols.Colour;
import dev.ironwright.reports.intervention.HostStatus;

import java.awt.Color;
import java.awt.geom.Point2D;
import java.util.List;
import java.util.stream.Stream;

/// Draws a [Strip] at a given width: the hosts' names on the left, the views on top, and one row
/// of segments for each host. Every state has the same width.
public final class StripDrawing implements Drawing {
    static final double FONT_SIZE = 9.5;
    static final double HEADER_HEIGHT = 12;
    static final double MARGIN = 6;

    private static final double ROWS_HEIGHT = 72;
    private static final double MIN_LABELLED_ROW_HEIGHT = 12;
    private static final double MAX_ROW_HEIGHT = 15;
    private static final double MAX_NAME_WIDTH = 110;
    private static final double CUT_LINE_HEIGHT = 2;

    private final Strip strip;
    private final double width;
    private final PictureColours colours;
    private final double left;

    public StripDrawing(Strip strip, double width, PictureColours colours) {
        this.strip = strip;
        this.width = width;
        this.colours = colours;
        double nameWidth =
                strip.lanes().stream()
                        .mapToDouble(it -> TextWidth.inPixels(it.host().toString(), FONT_SIZE))
                        .max()
                        .orElse(0);
        left = 2 * MARGIN + Math.ceil(Math.min(nameWidth, MAX_NAME_WIDTH));
    }

    @Override
    public double width() {
        return width;
    }

    @Override
    public double height() {
        return topOf(strip.lanes().size()) + 1;
    }

    double rowHeight() {
        int count = Math.max(1, strip.lanes().size());
        return isLabelled()
                ? Math.clamp(
                        Math.floor(ROWS_HEIGHT / count), MIN_LABELLED_ROW_HEIGHT, MAX_ROW_HEIGHT)
                : Math.max(2, Math.floor(LogTable.MAX_HOSTS * MIN_LABELLED_ROW_HEIGHT / count));
    }

    private boolean isLabelled() {
        return strip.lanes().size() <= LogTable.MAX_HOSTS;
    }

    double topOf(int laneIndex) {
        return HEADER_HEIGHT + laneIndex * rowHeight();
    }

    /// Returns the left edge of a state, which is the right edge of the previous one.
    public double leftOf(int stateIndex) {
        return left + stateIndex * stateWidth();
    }

    private double stateWidth() {
        return Math.max(1, width - left - MARGIN) / Math.max(1, strip.stateCount());
    }

    /// Returns the state that is nearest to a position.
    public int stateAt(double x) {
        long index = (long) Math.floor((x - left) / stateWidth());
        return Math.clamp(index, 0, Math.max(0, strip.stateCount() - 1));
    }

    /// Returns the row that is nearest to a position.
    public int laneAt(double y) {
        long index = (long) Math.floor((y - HEADER_HEIGHT) / rowHeight());
        return Math.clamp(index, 0, Math.max(0, strip.lanes().size() - 1));
    }

    @Override
    public void draw(Pen pen) {
        for (int i = 0; i < strip.lanes().size(); i++) {
            drawLane(pen, strip.lanes().get(i), topOf(i));
        }
        drawViews(pen);
    }

    private void drawLane(Pen pen, Strip.Lane lane, double top) {
        var name = lane.host().toString();
        if (isLabelled()) {
            pen.drawText(
                    shorten(name, left - 2 * MARGIN),
                    new Point2D.Double(left - MARGIN, top + rowHeight() / 2),
                    new TextStyle(FONT_SIZE, false, 1, colours.textColour()),
                    name);
        }
        double drawnUntil = 0;
        for (var segment : lane.segments()) {
            double start = Math.floor(leftOf(segment.start()));
            double end = Math.max(start + 1, Math.floor(leftOf(segment.end())));
            // Of several segments in one pixel, a leader or a fault matters most.
            if (end > drawnUntil || segment.role().isHighlighted() || segment.fault().isPresent()) {
                drawSegment(pen, segment, start, end > start + 3 ? end - 1 : end, top);
                drawnUntil = end;
            }
        }
        drawSteps(pen, lane, top);
    }

    private void drawSegment(Pen pen, Strip.Segment segment, double start, double end, double top) {
        var role = segment.role();
        var faultKind = segment.fault().map(HostStatus.Label::kind).orElse(null);
        boolean isDown = faultKind == HostStatus.Kind.DOWN;
        var shade = colours.shadeOf(isDown ? HostStatus.Kind.DOWN.colour() : role.colour());
        boolean isStrong = isDown || role.isHighlighted();
        double opacity = role.colour() == Colour.GRAY ? 0.14 : 0.32;
        double bottom = top + rowHeight() - 1;
        fill(
                pen,
                new Pen.Bounds(start, top, end - start, bottom - top),
                isStrong ? shade.strongColour() : colours.tint(shade.strongColour(), opacity));
        if (faultKind == HostStatus.Kind.CUT) {
            fill(
                    pen,
                    new Pen.Bounds(
                            start, bottom + 1 - CUT_LINE_HEIGHT, end - start, CUT_LINE_HEIGHT),
                    colours.shadeOf(HostStatus.Kind.CUT.colour()).strongColour());
        }
        var labels =
                isDown
                        ? Stream.of(segment.fault().orElseThrow().text())
                        : Stream.of(
                                segment.text(), role.text(), role.name(), initials(role.name()));
        var colour = isStrong ? shade.textOnStrongColour() : colours.textColour();
        labels.filter(it -> isLabelled() && !it.isEmpty())
                .filter(it -> TextWidth.inPixels(it, FONT_SIZE) + 3 <= end - start)
                .findFirst()
                .ifPresent(it ->
                        pen.drawText(
                                it,
                                new Point2D.Double(start + 3, (top + bottom) / 2),
                                new TextStyle(FONT_SIZE, isStrong, 0, colour),
                                segment.text()));
    }

    private static String initials(String name) {
        return name.replaceAll("(\\p{L})\\p{L}*[ _-]?", "$1");
    }

    /// Marks the steps of a host that has no role or view to show.
    private void drawSteps(Pen pen, Strip.Lane lane, double top) {
        if (lane.segments().stream().anyMatch(it -> !it.role().text().isEmpty())) {
            return;
        }
        double previous = 0;
        for (int stateIndex : lane.steps()) {
            double x = Math.floor(leftOf(stateIndex) + stateWidth() / 2);
            if (x > previous + 2) {
                var mark = new Pen.Bounds(x - 1, top + rowHeight() / 4, 2, rowHeight() / 2);
                fill(pen, mark, colours.mutedColour());
                previous = x;
            }
        }
    }

    private void drawViews(Pen pen) {
        var starts = strip.viewStarts();
        double previous = 0;
        for (int i = 0; i < starts.size(); i++) {
            var role = starts.get(i).role();
            double x = Math.floor(leftOf(starts.get(i).start()));
            double end = i + 1 < starts.size() ? leftOf(starts.get(i + 1).start()) : width;
            if (x > previous + 2) {
                fill(pen, new Pen.Bounds(x, 2, 1, HEADER_HEIGHT - 2), colours.textColour());
                previous = x;
            }
            Stream.of(role.view(), role.viewNumber())
                    .filter(it -> TextWidth.inPixels(it, FONT_SIZE) + 4 <= end - x)
                    .findFirst()
                    .ifPresent(it ->
                            pen.drawText(
                                    it,
                                    new Point2D.Double(x + 4, HEADER_HEIGHT / 2),
                                    new TextStyle(FONT_SIZE, true, 0, colours.textColour()),
                                    role.view()));
        }
    }

    /// Returns as much of a text as fits into a width.
    static String shorten(String text, double maxWidth) {
        var line = text.replaceAll("\\s+", " ");
        if (TextWidth.inPixels(line, FONT_SIZE) <= maxWidth) {
            return line;
        }
        var shortened = new StringBuilder();
        for (int codePoint : line.codePoints().toArray()) {
            var longer = shortened + Character.toString(codePoint) + "…";
            if (TextWidth.inPixels(longer, FONT_SIZE) > maxWidth) {
                break;
            }
            shortened.appendCodePoint(codePoint);
        }
        return shortened + "…";
    }

    static void fill(Pen pen, Pen.Bounds box, Color colour) {
        double right = box.x() + box.width();
        double bottom = box.y() + box.height();
        pen.fillPolygon(
                List.of(
                        new Point2D.Double(box.x(), box.y()),
                        new Point2D.Double(right, box.y()),
                        new Point2D.Double(right, bottom),
                        new Point2D.Double(box.x(), bottom)),
                colour);
    }
}
