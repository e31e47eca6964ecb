package dev.ironwright.diagrams;

import static dev.ironwright.diagrams.StripDrawing.FONT_SIZE;
import static dev.ironwright.diagrams.StripDrawing.HEADER_HEIGHT;
import static dev.ironwright.diagrams.StripDrawing.MARGIN;

import dev.ironwright.diagrams.Pen.TextStyle;
import dev.ironwright.diagrams.picture.LogTable;
import dev.ironwright.diagrams.picture.Strip;
import dev.ironwright.protocols.Colour;

import java.awt.Color;
import java.awt.geom.Point2D;
import java.util.HashMap;
import java.util.TreeMap;

/// Draws a [LogTable] whose rows continue those of a strip, with one column for each index. If the
/// columns do not fit, the first ones are omitted.
public final class LogTableDrawing implements Drawing {
    private static final double TITLE_WIDTH = 34;
    private static final double MIN_COLUMN_WIDTH = 22;
    private static final double MAX_COLUMN_WIDTH = 110;
    private static final double PADDING = 8;

    private final LogTable table;
    private final Strip strip;
    private final StripDrawing rows;
    private final PictureColours colours;
    private final TreeMap<Long, Double> columnWidths = new TreeMap<>();
    private final boolean omitsColumns;

    public LogTableDrawing(LogTable table, Strip strip, double maxWidth, PictureColours colours) {
        this.table = table;
        this.strip = strip;
        this.colours = colours;
        rows = new StripDrawing(strip, 0, colours);
        var widths = new HashMap<Long, Double>();
        for (var log : table.logs().values()) {
            for (var entry : log) {
                double textWidth =
                        Math.max(
                                TextWidth.inPixels(entry.text(), FONT_SIZE),
                                TextWidth.inPixels(String.valueOf(entry.index()), FONT_SIZE));
                double width =
                        Math.clamp(
                                Math.ceil(textWidth + PADDING), MIN_COLUMN_WIDTH, MAX_COLUMN_WIDTH);
                widths.merge(entry.index(), width, Math::max);
            }
        }
        double room = maxWidth - TITLE_WIDTH - MARGIN;
        for (long index : table.indexes().reversed()) {
            double width = widths.getOrDefault(index, 0.0);
            room -= width;
            if (room < 0 && !columnWidths.isEmpty()) {
                break;
            }
            columnWidths.put(index, width);
        }
        omitsColumns = columnWidths.size() < widths.size();
    }

    @Override
    public double width() {
        return table.logs().isEmpty()
                ? 0
                : TITLE_WIDTH + columnWidths.values().stream().mapToDouble(it -> it).sum() + MARGIN;
    }

    @Override
    public double height() {
        return rows.height();
    }

    @Override
    public void draw(Pen pen) {
        if (table.logs().isEmpty()) {
            return;
        }
        drawText(pen, "log", TITLE_WIDTH / 2, HEADER_HEIGHT / 2, colours.textColour(), true);
        var lefts = new HashMap<Long, Double>();
        double x = TITLE_WIDTH;
        for (var column : columnWidths.entrySet()) {
            lefts.put(column.getKey(), x);
            var heading = column.getKey().toString();
            double centre = x + column.getValue() / 2;
            drawText(pen, heading, centre, HEADER_HEIGHT / 2, colours.textColour(), true);
            x += column.getValue();
        }
        for (int i = 0; i < strip.lanes().size(); i++) {
            var log = table.logs().get(strip.lanes().get(i).host());
            if (log == null) {
                continue;
            }
            double top = rows.topOf(i);
            var remark = log.isEmpty() ? "empty" : omitsColumns ? "…" : "";
            double middle = top + (rows.rowHeight() - 1) / 2;
            drawText(pen, remark, TITLE_WIDTH / 2, middle, colours.mutedColour(), false);
            for (var entry : log) {
                var left = lefts.get(entry.index());
                if (left != null) {
                    drawEntry(pen, entry, left, top);
                }
            }
        }
    }

    private void drawEntry(Pen pen, LogTable.Entry entry, double left, double top) {
        double width = columnWidths.getOrDefault(entry.index(), 0.0) - 1;
        double height = rows.rowHeight() - 1;
        var shade = colours.shadeOf(entry.shape().colour().orElse(Colour.GRAY));
        boolean isStrong = entry.shape().filled();
        StripDrawing.fill(
                pen,
                new Pen.Bounds(left, top, width, height),
                isStrong ? shade.strongColour() : colours.tint(shade.strongColour(), 0.25));
        drawText(
                pen,
                StripDrawing.shorten(entry.text(), width - 2),
                left + width / 2,
                top + height / 2,
                isStrong ? shade.textOnStrongColour() : colours.textColour(),
                isStrong);
    }

    private static void drawText(
            Pen pen, String text, double x, double y, Color colour, boolean isBold) {
        pen.drawText(
                text,
                new Point2D.Double(x, y),
                new TextStyle(FONT_SIZE, isBold, 0.5, colour),
                text);
    }
}
