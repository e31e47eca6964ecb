package dev.ironwright.diagrams;

import dev.ironwright.diagrams.DiagramEvents.LifelineSection;
import dev.ironwright.protocols.Colour;
import dev.ironwright.reports.intervention.HostStatus;

import java.awt.Color;
import java.awt.geom.Point2D;
import java.awt.geom.Rectangle2D;
import java.util.List;

/// Draws the faults and role changes in an area of a sequence diagram.
///
/// @param visibleArea the visible rectangle, in the layout's coordinates
record EventPainter(
        Pen pen, SequenceLayout layout, PictureColours colours, Rectangle2D visibleArea) {
    private static final double SECTION_WIDTH = 26;
    private static final double CONDITION_FONT_SIZE = 9;

    /// Shades the parts of the lifelines that are within an area of the layout.
    void shadeLifelines(Rectangle2D layoutArea) {
        for (var section : sections()) {
            double topY = bottomOfRow(section.startRow());
            var shadedArea =
                    new Rectangle2D.Double(
                                    layout.grid().lifelineX(section.laneIndex())
                                            - SECTION_WIDTH / 2,
                                    topY,
                                    SECTION_WIDTH,
                                    bottomOfRow(section.endRow()) - topY)
                            .createIntersection(layoutArea);
            if (!shadedArea.isEmpty()) {
                SequenceDrawing.fillRectangle(
                        pen,
                        new Pen.Bounds(
                                shadedArea.getX() - visibleArea.getX(),
                                toScreenY(shadedArea.getY()),
                                shadedArea.getWidth(),
                                shadedArea.getHeight()),
                        colours.tint(colourOf(section), 0.18));
            }
        }
    }

    /// Names, in the header, the faults that continue from above the visible area.
    void labelHostConditions() {
        for (var section : sections()) {
            if (bottomOfRow(section.startRow()) <= visibleArea.getY()
                    && visibleArea.getY() < bottomOfRow(section.endRow())) {
                var text = section.condition().text();
                pen.drawText(
                        text,
                        new Point2D.Double(
                                lifelineScreenX(section), SequenceLayout.HEADER_HEIGHT - 5),
                        new Pen.TextStyle(CONDITION_FONT_SIZE, true, 0.5, colourOf(section)),
                        text);
            }
        }
    }

    void drawNotes(SequenceLayout.RowLayout rowLayout) {
        for (var placedNote : rowLayout.notes()) {
            var bounds = placedNote.label().bounds();
            var shade =
                    colours.shadeOf(
                            switch (placedNote.note().kind()) {
                                case FAULT -> HostStatus.Kind.CUT.colour();
                                case DOWN -> HostStatus.Kind.DOWN.colour();
                                case RECOVERY -> Colour.GREEN;
                                case REDELIVERY -> Colour.TEAL;
                                case ROLE_CHANGE -> Colour.PURPLE;
                            });
            double topY = toScreenY(bounds.getY());
            if (placedNote.note().laneIndex() < 0) {
                SequenceDrawing.fillRectangle(
                        pen,
                        new Pen.Bounds(0, topY, visibleArea.getWidth(), bounds.getHeight()),
                        shade.paleColour());
            } else {
                pen.drawRoundedBox(
                        new Pen.Bounds(
                                bounds.getX() - visibleArea.getX() - 3,
                                topY - 2,
                                bounds.getWidth() + 6,
                                bounds.getHeight() + 4),
                        shade.paleColour(),
                        shade.paleColour());
            }
            for (var textRun : placedNote.label().textRuns()) {
                pen.drawText(
                        textRun.text(),
                        new Point2D.Double(
                                textRun.x() - visibleArea.getX(), toScreenY(textRun.y())),
                        new Pen.TextStyle(LabelPlacer.FONT_SIZE, false, 0, shade.strongColour()),
                        placedNote.label().text());
            }
        }
    }

    private List<LifelineSection> sections() {
        return layout.visibleSequence().sequence().events().sections();
    }

    private Color colourOf(LifelineSection section) {
        return colours.shadeOf(section.condition().kind().colour()).strongColour();
    }

    private double bottomOfRow(int rowIndex) {
        return rowIndex < layout.rowLayouts().size()
                ? layout.rowLayouts().get(rowIndex).bottomY()
                : layout.height();
    }

    private double lifelineScreenX(LifelineSection section) {
        return layout.grid().lifelineX(section.laneIndex()) - visibleArea.getX();
    }

    private double toScreenY(double layoutY) {
        return layoutY - visibleArea.getY() + SequenceLayout.HEADER_HEIGHT;
    }
}
