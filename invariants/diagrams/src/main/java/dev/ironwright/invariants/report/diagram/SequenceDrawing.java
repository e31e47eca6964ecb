package dev.ironwright.invariants.report.diagram;

import static dev.ironwright.invariants.report.diagram.SequenceLayout.HEADER;
import static dev.ironwright.invariants.report.diagram.SequenceLayout.NAME_SIZE;

import dev.ironwright.invariants.report.diagram.Sequence.Arrow;
import dev.ironwright.invariants.report.diagram.Sequence.Fate;
import dev.ironwright.invariants.report.diagram.SequenceLayout.Band;
import dev.ironwright.invariants.report.diagram.SequenceLayout.Label;
import dev.ironwright.invariants.report.diagram.SequenceLayout.Tip;
import dev.ironwright.invariants.report.diagram.SequenceLayout.Title;
import dev.ironwright.invariants.report.diagram.SequenceLayout.Wire;
import dev.ironwright.protocols.Colour;

import java.awt.Color;
import java.awt.geom.Point2D;
import java.awt.geom.Rectangle2D;
import java.util.Comparator;
import java.util.List;

/// Renders an area of a sequence diagram, for the window or for a page of an export. The host
/// names and step numbers are drawn at the edges of every area.
///
/// @param area the visible rectangle, in the layout's coordinates
/// @param selected the highlighted row, or -1
/// @param divergence the first row that differs from another trace, or -1
public record SequenceDrawing(
        SequenceLayout layout,
        PictureColours colours,
        Rectangle2D area,
        int selected,
        int divergence)
        implements Drawing {

    /// Returns the whole diagram as one drawing.
    static Drawing whole(SequenceLayout layout) {
        return pages(layout, Double.POSITIVE_INFINITY).getFirst();
    }

    /// Returns a drawing of only the host names.
    static Drawing header(SequenceLayout layout) {
        var area = new Rectangle2D.Double(0, 0, layout.width(), 0);
        return new SequenceDrawing(layout, PictureColours.LIGHT, area, -1, -1);
    }

    static List<Drawing> pages(SequenceLayout layout, double maxHeight) {
        return layout.pages(maxHeight - HEADER).stream()
                .<Drawing>map(
                        area -> new SequenceDrawing(layout, PictureColours.LIGHT, area, -1, -1))
                .toList();
    }

    @Override
    public double width() {
        return area.getWidth();
    }

    @Override
    public double height() {
        return HEADER + area.getHeight();
    }

    @Override
    public void on(Pen pen) {
        fill(pen, new Pen.Bounds(0, 0, width(), height()), colours.surface());
        int firstRow = Math.max(0, layout.rowNear(area.getY()));
        int end = area.isEmpty() ? 0 : layout.rowNear(area.getMaxY() - 0.01) + 1;
        var bands = layout.bands().subList(firstRow, Math.max(firstRow, end));
        bands.forEach(band -> drawRowBackground(pen, band, width()));
        drawLifelines(pen);
        drawDivergenceLine(pen);
        bands.forEach(band -> drawCaptions(pen, band));
        // A line belongs to the row in which it ends, which may be below the area.
        int arrowRowsEnd =
                Math.min(layout.bands().size(), firstRow + bands.size() + PacketRoutes.MAX_SPAN);
        drawArrows(pen, layout.bands().subList(firstRow, arrowRowsEnd));
        bands.forEach(band -> band.titles().forEach(title -> drawTitle(pen, title)));
        drawStepNumbers(pen, bands);
        drawLoopMarker(pen);
        drawHostNames(pen);
    }

    private Sequence sequence() {
        return layout.content().sequence();
    }

    private boolean isFailing(int row) {
        return layout.content().failing() && row == layout.bands().size() - 1;
    }

    private boolean isSelected(Arrow arrow) {
        return arrow.sentAt() == selected || arrow.endsAt() == selected;
    }

    private Color errorColour() {
        return colours.of(Colour.RED).strong();
    }

    private Color accentColour() {
        return colours.of(Colour.BLUE).strong();
    }

    private Color roleColour(int lane) {
        return colours.role(sequence().lanes().get(lane).role());
    }

    private Color background(int row) {
        if (isFailing(row)) {
            return colours.tint(errorColour(), row == selected ? 0.16 : 0.1);
        }
        if (row == selected) {
            return colours.tint(accentColour(), 0.13);
        }
        return row > sequence().loop().orElse(row)
                ? colours.tint(errorColour(), 0.06)
                : colours.surface();
    }

    private void drawRowBackground(Pen pen, Band band, double width) {
        var colour = background(band.row().index());
        if (!colour.equals(colours.surface())) {
            fill(pen, new Pen.Bounds(0, y(band.top()), width, band.bottom() - band.top()), colour);
        }
    }

    private void drawLifelines(Pen pen) {
        for (int lane = 0; lane < sequence().lanes().size(); lane++) {
            double x = x(layout.grid().x(lane));
            if (x >= 0 && x <= width()) {
                var colour = colours.tint(roleColour(lane), 0.25);
                pen.line(point(x, HEADER), point(x, height()), 1, false, colour);
            }
        }
    }

    private void drawDivergenceLine(Pen pen) {
        if (divergence >= 0 && divergence < layout.bands().size()) {
            double y = y(layout.bands().get(divergence).top());
            pen.line(point(0, y), point(width(), y), 2, true, colours.of(Colour.ORANGE).strong());
        }
    }

    private void drawCaptions(Pen pen, Band band) {
        for (var caption : band.captions()) {
            fill(pen, bounds(caption.label()), background(band.row().index()));
            boolean isEmphasized =
                    selected < 0 || caption.arrows().stream().anyMatch(this::isSelected);
            drawLabel(pen, caption.label(), isEmphasized ? colours.text() : colours.muted());
        }
    }

    /// Draws the packet arrows. Solid arrows are drawn on top of dashed ones, and those of the
    /// selected step on top of all others.
    private void drawArrows(Pen pen, List<Band> bands) {
        var wires =
                bands.stream()
                        .flatMap(band -> band.wires().stream())
                        .filter(wire -> wire.points().getFirst().getY() < area.getMaxY())
                        .sorted(
                                Comparator.comparing((Wire wire) -> isSelected(wire.arrow()))
                                        .thenComparing(wire -> !isDashed(wire)))
                        .toList();
        for (var wire : wires) {
            var points =
                    wire.points().stream().map(it -> point(x(it.getX()), y(it.getY()))).toList();
            boolean isEmphasized = isSelected(wire.arrow());
            var colour =
                    wire.arrow().fate() == Fate.DROPPED
                            ? errorColour()
                            : isEmphasized ? accentColour() : colours.muted();
            var drawing = new WireDrawing(pen, colour, colours.surface(), isEmphasized ? 1.8 : 1.3);
            drawing.line(points, isDashed(wire));
            drawing.tip(wire.start(), points.get(1), points.getFirst());
            drawing.tip(wire.end(), points.get(points.size() - 2), points.getLast());
        }
    }

    private static boolean isDashed(Wire wire) {
        return wire.arrow().fate() == Fate.PENDING || wire.arrow().fate() == Fate.DROPPED;
    }

    private void drawTitle(Pen pen, Title title) {
        int row = title.row().index();
        if (title.row().lane() < 0) {
            fill(pen, bounds(title.label()), background(row));
            drawLabel(pen, title.label(), colours.muted());
            return;
        }
        var colour = isFailing(row) ? errorColour() : roleColour(title.row().lane());
        pen.box(
                bounds(title.label()),
                colours.tint(colour, row == selected ? 0.28 : 0.14),
                colours.tint(colour, row == selected ? 1 : 0.7));
        var bounds = title.label().bounds();
        var textStyle = new Pen.Type(LabelPlacer.SIZE, false, 0.5, colours.text());
        for (var run : title.label().runs()) {
            var position = point(x(bounds.getCenterX()), y(run.y()));
            pen.text(run.text(), position, textStyle, title.label().text());
        }
    }

    private void drawLabel(Pen pen, Label label, Color colour) {
        for (var run : label.runs()) {
            var textColour = run.remark() ? colours.of(Colour.ORANGE).strong() : colour;
            var textStyle = new Pen.Type(LabelPlacer.SIZE, false, 0, textColour);
            pen.text(run.text(), point(x(run.x()), y(run.y())), textStyle, label.text());
        }
    }

    private void drawStepNumbers(Pen pen, List<Band> bands) {
        double gutterWidth = layout.gutter();
        if (area.getX() > 0) {
            fill(pen, new Pen.Bounds(0, 0, gutterWidth - 2, height()), colours.surface());
            bands.forEach(band -> drawRowBackground(pen, band, gutterWidth - 2));
        }
        for (var band : bands) {
            int row = band.row().index();
            var colour =
                    isFailing(row)
                            ? errorColour()
                            : row == selected ? accentColour() : colours.muted();
            if (row == selected) {
                fill(pen, new Pen.Bounds(0, y(band.top()), 3, band.bottom() - band.top()), colour);
            }
            var number = layout.content().number(row);
            var textStyle =
                    new Pen.Type(LabelPlacer.SIZE, row == selected || isFailing(row), 1, colour);
            pen.text(number, point(gutterWidth - 6, y(band.box().getCenterY())), textStyle, number);
        }
    }

    /// Marks the cycle of an infinite trace with an arrow next to the step numbers and a caption.
    private void drawLoopMarker(Pen pen) {
        var caption = layout.content().loopCaption();
        if (caption.isEmpty()) {
            return;
        }
        double bottom = y(layout.bands().getLast().bottom());
        int firstRow = sequence().loop().orElseThrow() + 1;
        if (firstRow < layout.bands().size()) {
            double top = y(layout.bands().get(firstRow).top()) + 5;
            var loopArrow = new WireDrawing(pen, errorColour(), colours.surface(), 1.5);
            var end = point(19, top);
            loopArrow.line(
                    List.of(point(16, bottom - 3), point(7, bottom - 3), point(7, top), end),
                    false);
            loopArrow.tip(Tip.HEAD, point(7, top), end);
        }
        if (bottom < height()) {
            double width = TextWidth.of(caption.get(), LabelPlacer.SIZE) * 1.06 + 12;
            pen.box(new Pen.Bounds(6, bottom + 5, width, 18), errorColour(), errorColour());
            var textStyle = new Pen.Type(LabelPlacer.SIZE, true, 0.5, colours.surface());
            pen.text(caption.get(), point(6 + width / 2, bottom + 14), textStyle, caption.get());
        }
    }

    private void drawHostNames(Pen pen) {
        fill(pen, new Pen.Bounds(0, 0, width(), HEADER), colours.tint(colours.muted(), 0.06));
        var separatorColour = colours.tint(colours.muted(), 0.3);
        pen.line(point(0, HEADER - 0.5), point(width(), HEADER - 0.5), 1, false, separatorColour);
        var grid = layout.grid();
        for (int lane = 0; lane < grid.lanes(); lane++) {
            double x = x(grid.x(lane));
            if (x > -grid.spacing() && x < width() + grid.spacing()) {
                var name = sequence().lanes().get(lane).name();
                double distanceToEdge = Math.min(grid.x(lane), grid.width() - grid.x(lane));
                double maxWidth = Math.min(grid.spacing(), 2 * distanceToEdge + 8);
                var textStyle = new Pen.Type(NAME_SIZE, true, 0.5, roleColour(lane));
                pen.text(abbreviated(name, maxWidth - 4), point(x, HEADER / 2), textStyle, name);
            }
        }
    }

    /// Shortens a host's name, keeping the number that distinguishes it from others of its role.
    private static String abbreviated(String name, double maxWidth) {
        var role = name.replaceFirst("\\d+$", "");
        var number = name.substring(role.length());
        double roleWidth = maxWidth - TextWidth.of(number, NAME_SIZE);
        return WrappedText.of(role, NAME_SIZE, roleWidth, 1).lines().getFirst() + number;
    }

    private Pen.Bounds bounds(Label label) {
        var bounds = label.bounds();
        return new Pen.Bounds(
                x(bounds.getX()), y(bounds.getY()), bounds.getWidth(), bounds.getHeight());
    }

    private static void fill(Pen pen, Pen.Bounds at, Color colour) {
        double right = at.x() + at.width();
        double bottom = at.y() + at.height();
        pen.shape(
                List.of(
                        point(at.x(), at.y()),
                        point(right, at.y()),
                        point(right, bottom),
                        point(at.x(), bottom)),
                colour);
    }

    private double x(double layoutCoordinate) {
        return layoutCoordinate - area.getX();
    }

    private double y(double layoutCoordinate) {
        return layoutCoordinate - area.getY() + HEADER;
    }

    private static Point2D point(double x, double y) {
        return new Point2D.Double(x, y);
    }
}
