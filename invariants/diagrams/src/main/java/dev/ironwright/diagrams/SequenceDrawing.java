package dev.ironwright.diagrams;

import static dev.ironwright.diagrams.SequenceLayout.HEADER_HEIGHT;
import static dev.ironwright.diagrams.SequenceLayout.HOST_NAME_FONT_SIZE;

import dev.ironwright.diagrams.SequenceDiagram.Arrow;
import dev.ironwright.diagrams.SequenceDiagram.PacketOutcome;
import dev.ironwright.diagrams.SequenceLayout.ArrowLine;
import dev.ironwright.diagrams.SequenceLayout.Label;
import dev.ironwright.diagrams.SequenceLayout.LineTip;
import dev.ironwright.diagrams.SequenceLayout.RowLayout;
import dev.ironwright.diagrams.SequenceLayout.StepTitle;
import dev.ironwright.protocols.Colour;

import java.awt.Color;
import java.awt.geom.Point2D;
import java.awt.geom.Rectangle2D;
import java.util.Comparator;
import java.util.List;

/// Renders an area of a sequence diagram, for the window or for a page of an export. The host
/// names and state numbers are drawn at the edges of every area.
///
/// @param visibleArea the visible rectangle, in the layout's coordinates
/// @param selectedRow the highlighted step, as an index of the visible steps, or -1
/// @param firstDivergingRow the first row that differs from another trace, or -1
public record SequenceDrawing(
        SequenceLayout layout,
        PictureColours colours,
        Rectangle2D visibleArea,
        int selectedRow,
        int firstDivergingRow)
        implements Drawing {

    /// Returns the whole diagram as one drawing.
    static Drawing ofWholeDiagram(SequenceLayout layout) {
        return splitIntoPages(layout, Double.POSITIVE_INFINITY).getFirst();
    }

    /// Returns a drawing of only the host names.
    static Drawing ofHeaderOnly(SequenceLayout layout) {
        var visibleArea = new Rectangle2D.Double(0, 0, layout.width(), 0);
        return new SequenceDrawing(layout, PictureColours.LIGHT, visibleArea, -1, -1);
    }

    static List<Drawing> splitIntoPages(SequenceLayout layout, double maxHeight) {
        return layout.pageAreas(maxHeight - HEADER_HEIGHT).stream()
                .<Drawing>map(visibleArea ->
                        new SequenceDrawing(layout, PictureColours.LIGHT, visibleArea, -1, -1))
                .toList();
    }

    @Override
    public double width() {
        return visibleArea.getWidth();
    }

    @Override
    public double height() {
        return HEADER_HEIGHT + visibleArea.getHeight();
    }

    @Override
    public void draw(Pen pen) {
        fillRectangle(pen, new Pen.Bounds(0, 0, width(), height()), colours.backgroundColour());
        int firstRow = Math.max(0, layout.nearestRowAt(visibleArea.getY()));
        int endRow =
                visibleArea.isEmpty() ? 0 : layout.nearestRowAt(visibleArea.getMaxY() - 0.01) + 1;
        var visibleRows = layout.rowLayouts().subList(firstRow, Math.max(firstRow, endRow));
        visibleRows.forEach(rowLayout -> drawRowBackground(pen, rowLayout, width()));
        var eventPainter = new EventPainter(pen, layout, colours, visibleArea);
        eventPainter.shadeLifelines(visibleArea);
        eventPainter.drawCuts();
        drawLifelines(pen);
        visibleRows.forEach(eventPainter::drawNotes);
        drawDivergenceLine(pen);
        visibleRows.forEach(rowLayout -> drawCaptions(pen, rowLayout, eventPainter));
        // A line belongs to the row in which it ends, which may be below the area.
        int arrowRowsEnd =
                Math.min(
                        layout.rowLayouts().size(),
                        firstRow + visibleRows.size() + PacketRoutes.MAX_ARROW_ROW_SPAN);
        drawArrows(pen, layout.rowLayouts().subList(firstRow, arrowRowsEnd));
        visibleRows.forEach(
                rowLayout -> rowLayout.titles().forEach(title -> drawTitle(pen, title)));
        drawStepNumbers(pen, visibleRows);
        drawLoopMarker(pen);
        visibleRows.stream()
                .filter(layout::repeatsNamesBelow)
                .forEach(row ->
                        drawHostNames(
                                pen,
                                toScreenY(row.bottomY()),
                                SequenceLayout.REPEATED_NAMES_HEIGHT));
        drawHostNames(pen, HEADER_HEIGHT, HEADER_HEIGHT);
    }

    private SequenceDiagram sequence() {
        return layout.visibleSequence().sequence();
    }

    private boolean isErrorRow(int rowIndex) {
        return layout.visibleSequence().endsInError() && rowIndex == sequence().rows().size() - 1;
    }

    private boolean isSelected(Arrow arrow) {
        return arrow.sendRow() == selectedRow || arrow.endRow() == selectedRow;
    }

    private Color errorColour() {
        return colours.shadeOf(Colour.RED).strongColour();
    }

    private Color accentColour() {
        return colours.shadeOf(Colour.BLUE).strongColour();
    }

    private Color roleColour(int laneIndex) {
        return colours.roleColour(sequence().lanes().get(laneIndex).roleIndex());
    }

    /// Returns the step that represents a row: the selected one if it is there, or else the first.
    private int leadingStep(RowLayout row) {
        int firstStep = row.row().index();
        return selectedRow >= 0 && layout.rowOf(selectedRow) == layout.rowOf(firstStep)
                ? selectedRow
                : firstStep;
    }

    private Color rowBackgroundColour(int rowIndex) {
        if (isErrorRow(rowIndex)) {
            return colours.tint(errorColour(), rowIndex == selectedRow ? 0.16 : 0.1);
        }
        if (rowIndex == selectedRow) {
            return colours.tint(accentColour(), 0.13);
        }
        return rowIndex > sequence().loopStartRow().orElse(rowIndex)
                ? colours.tint(errorColour(), 0.06)
                : colours.backgroundColour();
    }

    private void drawRowBackground(Pen pen, RowLayout rowLayout, double width) {
        var colour = rowBackgroundColour(leadingStep(rowLayout));
        if (!colour.equals(colours.backgroundColour())) {
            fillRectangle(
                    pen,
                    new Pen.Bounds(
                            0,
                            toScreenY(rowLayout.topY()),
                            width,
                            rowLayout.bottomY() - rowLayout.topY()),
                    colour);
        }
    }

    private void drawLifelines(Pen pen) {
        for (int laneIndex = 0; laneIndex < sequence().lanes().size(); laneIndex++) {
            double lifelineX = toScreenX(layout.grid().lifelineX(laneIndex));
            if (lifelineX >= 0 && lifelineX <= width()) {
                var colour = colours.tint(roleColour(laneIndex), 0.25);
                pen.drawLine(
                        point(lifelineX, HEADER_HEIGHT),
                        point(lifelineX, height()),
                        1,
                        false,
                        colour);
            }
        }
    }

    private void drawDivergenceLine(Pen pen) {
        if (firstDivergingRow >= 0 && firstDivergingRow < sequence().rows().size()) {
            double lineY =
                    toScreenY(layout.rowLayouts().get(layout.rowOf(firstDivergingRow)).topY());
            pen.drawLine(
                    point(0, lineY),
                    point(width(), lineY),
                    2,
                    true,
                    colours.shadeOf(Colour.ORANGE).strongColour());
        }
    }

    private void drawCaptions(Pen pen, RowLayout rowLayout, EventPainter eventPainter) {
        for (var caption : rowLayout.captions()) {
            fillRectangle(
                    pen,
                    screenBoundsOf(caption.label()),
                    rowBackgroundColour(leadingStep(rowLayout)));
            // The margin covers the antialiased edge of the label's background.
            var labelBounds = caption.label().bounds();
            eventPainter.shadeLifelines(
                    new Rectangle2D.Double(
                            labelBounds.getX() - 1,
                            labelBounds.getY() - 1,
                            labelBounds.getWidth() + 2,
                            labelBounds.getHeight() + 2));
            boolean isEmphasized =
                    selectedRow < 0 || caption.arrows().stream().anyMatch(this::isSelected);
            drawLabel(
                    pen,
                    new Label(caption.details(), labelBounds, caption.label().textRuns()),
                    isEmphasized ? colours.textColour() : colours.mutedColour());
        }
    }

    /// Draws the packet arrows. Solid arrows are drawn on top of dashed ones, and those of the
    /// selected step on top of all others.
    private void drawArrows(Pen pen, List<RowLayout> visibleRows) {
        var arrowLines =
                visibleRows.stream()
                        .flatMap(rowLayout -> rowLayout.arrowLines().stream())
                        .filter(arrowLine ->
                                arrowLine.points().getFirst().getY() < visibleArea.getMaxY())
                        .sorted(
                                Comparator.comparing((ArrowLine arrowLine) ->
                                                isSelected(arrowLine.arrow()))
                                        .thenComparing(arrowLine -> !isDashed(arrowLine)))
                        .toList();
        for (var arrowLine : arrowLines) {
            var points =
                    arrowLine.points().stream()
                            .map(it -> point(toScreenX(it.getX()), toScreenY(it.getY())))
                            .toList();
            boolean isEmphasized = isSelected(arrowLine.arrow());
            var colour =
                    arrowLine.arrow().outcome() == PacketOutcome.DROPPED
                                    || arrowLine.arrow().outcome() == PacketOutcome.DISCARDED
                            ? errorColour()
                            : isEmphasized ? accentColour() : colours.mutedColour();
            var linePainter =
                    new ArrowLinePainter(
                            pen, colour, colours.backgroundColour(), isEmphasized ? 1.8 : 1.3);
            linePainter.drawLine(points, isDashed(arrowLine));
            linePainter.drawTip(arrowLine.startTip(), points.get(1), points.getFirst());
            linePainter.drawTip(
                    arrowLine.endTip(), points.get(points.size() - 2), points.getLast());
        }
    }

    private static boolean isDashed(ArrowLine arrowLine) {
        return arrowLine.arrow().outcome().hasNoEndStep()
                || arrowLine.arrow().outcome() == PacketOutcome.DROPPED;
    }

    private void drawTitle(Pen pen, StepTitle title) {
        int rowIndex = title.row().index();
        if (title.row().laneIndex() < 0) {
            fillRectangle(pen, screenBoundsOf(title.label()), rowBackgroundColour(rowIndex));
            drawLabel(pen, title.label(), colours.mutedColour());
            return;
        }
        var colour = isErrorRow(rowIndex) ? errorColour() : roleColour(title.row().laneIndex());
        pen.drawRoundedBox(
                screenBoundsOf(title.label()),
                colours.tint(colour, rowIndex == selectedRow ? 1 : 0.14),
                colours.tint(colour, rowIndex == selectedRow ? 1 : 0.7));
        var bounds = title.label().bounds();
        var textColour =
                rowIndex == selectedRow ? colours.backgroundColour() : colours.textColour();
        var textStyle = new Pen.TextStyle(LabelPlacer.FONT_SIZE, false, 0.5, textColour);
        for (var textRun : title.label().textRuns()) {
            var position = point(toScreenX(bounds.getCenterX()), toScreenY(textRun.y()));
            pen.drawText(textRun.text(), position, textStyle, title.label().text());
        }
    }

    private void drawLabel(Pen pen, Label label, Color colour) {
        for (var textRun : label.textRuns()) {
            var textColour =
                    textRun.isStatusRemark()
                            ? colours.shadeOf(Colour.ORANGE).strongColour()
                            : colour;
            var textStyle = new Pen.TextStyle(LabelPlacer.FONT_SIZE, false, 0, textColour);
            pen.drawText(
                    textRun.text(),
                    point(toScreenX(textRun.x()), toScreenY(textRun.y())),
                    textStyle,
                    label.text());
        }
    }

    private void drawStepNumbers(Pen pen, List<RowLayout> visibleRows) {
        double gutterWidth = layout.gutterWidth();
        if (visibleArea.getX() > 0) {
            fillRectangle(
                    pen,
                    new Pen.Bounds(0, 0, gutterWidth - 2, height()),
                    colours.backgroundColour());
            visibleRows.forEach(rowLayout -> drawRowBackground(pen, rowLayout, gutterWidth - 2));
        }
        for (var rowLayout : visibleRows) {
            int rowIndex = leadingStep(rowLayout);
            var colour =
                    isErrorRow(rowIndex)
                            ? errorColour()
                            : rowIndex == selectedRow ? accentColour() : colours.mutedColour();
            if (rowIndex == selectedRow) {
                fillRectangle(
                        pen,
                        new Pen.Bounds(
                                0,
                                toScreenY(rowLayout.topY()),
                                3,
                                rowLayout.bottomY() - rowLayout.topY()),
                        colour);
            }
            boolean standsForOthers = rowIndex != selectedRow && rowLayout.steps().size() > 1;
            var stepNumberText =
                    layout.visibleSequence().stepNumberText(rowIndex)
                            + (standsForOthers ? "+" : "");
            var textStyle =
                    new Pen.TextStyle(
                            LabelPlacer.FONT_SIZE,
                            rowIndex == selectedRow || isErrorRow(rowIndex),
                            1,
                            colour);
            pen.drawText(
                    stepNumberText,
                    point(
                            gutterWidth - (standsForOthers ? -1 : 6),
                            toScreenY(rowLayout.titleBounds().getCenterY())),
                    textStyle,
                    stepNumberText);
        }
    }

    /// Marks the cycle of an infinite trace with an arrow next to the state numbers and a caption.
    private void drawLoopMarker(Pen pen) {
        var caption = layout.visibleSequence().loopCaption();
        if (caption.isEmpty()) {
            return;
        }
        double bottomY = toScreenY(layout.rowLayouts().getLast().bottomY());
        int firstRow = layout.rowOf(sequence().loopStartRow().orElseThrow() + 1);
        if (firstRow < layout.rowLayouts().size()) {
            double loopTopY = toScreenY(layout.rowLayouts().get(firstRow).topY()) + 5;
            var loopArrow =
                    new ArrowLinePainter(pen, errorColour(), colours.backgroundColour(), 1.5);
            var arrowTip = point(19, loopTopY);
            loopArrow.drawLine(
                    List.of(
                            point(16, bottomY - 3),
                            point(7, bottomY - 3),
                            point(7, loopTopY),
                            arrowTip),
                    false);
            loopArrow.drawTip(LineTip.HEAD, point(7, loopTopY), arrowTip);
        }
        if (bottomY < height()) {
            double width = TextWidth.inPixels(caption.get(), LabelPlacer.FONT_SIZE) * 1.06 + 12;
            pen.drawRoundedBox(
                    new Pen.Bounds(6, bottomY + 5, width, 18), errorColour(), errorColour());
            var textStyle =
                    new Pen.TextStyle(LabelPlacer.FONT_SIZE, true, 0.5, colours.backgroundColour());
            pen.drawText(
                    caption.get(), point(6 + width / 2, bottomY + 14), textStyle, caption.get());
        }
    }

    private void drawHostNames(Pen pen, double bottomY, double height) {
        fillRectangle(
                pen,
                new Pen.Bounds(0, bottomY - height, width(), height),
                colours.tint(colours.mutedColour(), 0.06));
        var separatorColour = colours.tint(colours.mutedColour(), 0.3);
        pen.drawLine(
                point(0, bottomY - 0.5), point(width(), bottomY - 0.5), 1, false, separatorColour);
        var grid = layout.grid();
        for (int laneIndex = 0; laneIndex < grid.laneCount(); laneIndex++) {
            double lifelineX = toScreenX(grid.lifelineX(laneIndex));
            if (lifelineX > -grid.laneSpacing() && lifelineX < width() + grid.laneSpacing()) {
                var hostName = sequence().lanes().get(laneIndex).name();
                double distanceToEdge =
                        Math.min(
                                grid.lifelineX(laneIndex),
                                grid.width() - grid.lifelineX(laneIndex));
                double maxWidth = Math.min(grid.laneSpacing(), 2 * distanceToEdge + 8);
                var textStyle =
                        new Pen.TextStyle(HOST_NAME_FONT_SIZE, true, 0.5, roleColour(laneIndex));
                pen.drawText(
                        abbreviateHostName(hostName, maxWidth - 4),
                        point(lifelineX, bottomY - 0.5 * height),
                        textStyle,
                        hostName);
            }
        }
    }

    /// Truncates a host name such as `replica2` to fit in `maxWidth`, keeping its trailing
    /// digits.
    private static String abbreviateHostName(String hostName, double maxWidth) {
        var roleName = hostName.replaceFirst("\\d+$", "");
        var hostNumber = hostName.substring(roleName.length());
        double roleWidth = maxWidth - TextWidth.inPixels(hostNumber, HOST_NAME_FONT_SIZE);
        return WrappedText.wrap(roleName, HOST_NAME_FONT_SIZE, roleWidth, 1).lines().getFirst()
                + hostNumber;
    }

    private Pen.Bounds screenBoundsOf(Label label) {
        var bounds = label.bounds();
        return new Pen.Bounds(
                toScreenX(bounds.getX()),
                toScreenY(bounds.getY()),
                bounds.getWidth(),
                bounds.getHeight());
    }

    static void fillRectangle(Pen pen, Pen.Bounds rectangle, Color colour) {
        double rightX = rectangle.x() + rectangle.width();
        double bottomY = rectangle.y() + rectangle.height();
        pen.fillPolygon(
                List.of(
                        point(rectangle.x(), rectangle.y()),
                        point(rightX, rectangle.y()),
                        point(rightX, bottomY),
                        point(rectangle.x(), bottomY)),
                colour);
    }

    private double toScreenX(double layoutCoordinate) {
        return layoutCoordinate - visibleArea.getX();
    }

    private double toScreenY(double layoutCoordinate) {
        return layoutCoordinate - visibleArea.getY() + HEADER_HEIGHT;
    }

    private static Point2D point(double x, double y) {
        return new Point2D.Double(x, y);
    }
}
