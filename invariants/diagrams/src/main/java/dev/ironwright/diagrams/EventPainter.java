package dev.ironwright.diagrams;

import dev.ironwright.diagrams.DiagramEvents.LifelineSection;
import dev.ironwright.protocols.Colour;
import dev.ironwright.reports.intervention.HostStatus;
import dev.ironwright.reports.intervention.NetworkCuts;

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

    /// Shades the lifelines of hosts that are down, within an area of the layout.
    void shadeLifelines(Rectangle2D layoutArea) {
        for (var section : sections()) {
            double topY = layout.bottomAfter(section.startRow());
            var shadedArea =
                    new Rectangle2D.Double(
                                    layout.grid().lifelineX(section.laneIndex())
                                            - SECTION_WIDTH / 2,
                                    topY,
                                    SECTION_WIDTH,
                                    layout.bottomAfter(section.endRow()) - topY)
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

    /// Draws the lines between the groups of a partition, and next to the ends of cut links.
    void drawCuts() {
        var grid = layout.grid();
        var colour = colours.shadeOf(HostStatus.Kind.CUT.colour()).strongColour();
        for (var section : layout.visibleSequence().sequence().events().cuts()) {
            double topY = Math.max(layout.bottomAfter(section.startRow()), visibleArea.getY());
            double bottomY = Math.min(layout.bottomAfter(section.endRow()), visibleArea.getMaxY());
            for (var line : topY < bottomY ? section.cuts().lines() : List.<NetworkCuts.Line>of()) {
                double distance = grid.laneSpacing() * (line.isPartition() ? 0.5 : 0.4);
                double x =
                        grid.lifelineX(line.host()) + line.side() * distance - visibleArea.getX();
                pen.drawLine(
                        new Point2D.Double(x, toScreenY(topY)),
                        new Point2D.Double(x, toScreenY(bottomY)),
                        line.isPartition() ? 2 : 1.5,
                        !line.isPartition(),
                        colour);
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
                                bounds.getX() - visibleArea.getX() - 2,
                                topY,
                                bounds.getWidth() + 4,
                                bounds.getHeight()),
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

    private double toScreenY(double layoutY) {
        return layoutY - visibleArea.getY() + SequenceLayout.HEADER_HEIGHT;
    }
}
