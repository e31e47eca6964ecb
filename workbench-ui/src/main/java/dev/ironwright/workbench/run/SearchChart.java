package dev.ironwright.workbench.run;

import dev.ironwright.invariants.report.Words;
import dev.ironwright.workbench.controls.SharpCanvas;
import dev.ironwright.workbench.run.SearchHistory.Point;
import dev.ironwright.workbench.theme.Fonts;
import dev.ironwright.workbench.theme.Palette;

import javafx.beans.value.ObservableValue;
import javafx.geometry.VPos;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.layout.Region;
import javafx.scene.paint.Color;
import javafx.scene.text.TextAlignment;

import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/// Plots a search over time: distinct states and queue size on the left axis, depth on the
/// right.
final class SearchChart extends Region {

    private static final double LEFT_MARGIN = 64;
    private static final double RIGHT_MARGIN = 48;
    private static final double TOP_MARGIN = 40;
    private static final double BOTTOM_MARGIN = 30;

    private final SharpCanvas canvas = new SharpCanvas();
    private final ObservableValue<Palette> palette;
    private List<Point> points = List.of();

    SearchChart(ObservableValue<Palette> palette) {
        this.palette = palette;
        getChildren().add(canvas);
        setMinSize(0, 0);
        palette.subscribe(_ -> paint());
    }

    void show(List<Point> history) {
        points = history;
        paint();
    }

    @Override
    protected void layoutChildren() {
        canvas.setLogicalSize(getWidth(), getHeight());
        paint();
    }

    private void paint() {
        var colours = palette.getValue();
        var graphics = canvas.graphics();
        graphics.setFill(colours.surface());
        graphics.fillRect(0, 0, canvas.logicalWidth(), canvas.logicalHeight());
        if (points.isEmpty() || plotWidth() < 80 || plotHeight() < 40) {
            return;
        }
        double time = Math.max(0.05, points.getLast().seconds());
        double states = AxisScale.roundedMaximum(maximum(Point::distinct, Point::queued));
        double depth = AxisScale.roundedMaximum(maximum(Point::depth, Point::depth));
        drawGrid(graphics, colours, time, states, depth);
        drawArea(graphics, colours.lane(0), Point::distinct, time, states);
        if (points.getLast().explicit()) {
            drawArea(graphics, colours.lane(3), Point::queued, time, states);
            drawLine(graphics, colours.lane(2), Point::depth, time, depth, 1.4);
        }
        drawLegend(graphics, colours);
    }

    private double maximum(ToDoubleFunction<Point> first, ToDoubleFunction<Point> second) {
        return points.stream()
                .mapToDouble(p -> Math.max(first.applyAsDouble(p), second.applyAsDouble(p)))
                .max()
                .orElse(1);
    }

    private double plotWidth() {
        return canvas.logicalWidth() - LEFT_MARGIN - RIGHT_MARGIN;
    }

    private double plotHeight() {
        return canvas.logicalHeight() - TOP_MARGIN - BOTTOM_MARGIN;
    }

    private double x(double seconds, double maximum) {
        return LEFT_MARGIN + plotWidth() * seconds / maximum;
    }

    private double y(double value, double maximum) {
        return TOP_MARGIN + plotHeight() * (1 - value / maximum);
    }

    private void drawGrid(
            GraphicsContext graphics, Palette colours, double time, double states, double depth) {
        graphics.setFont(Fonts.text(11));
        graphics.setTextBaseline(VPos.CENTER);
        graphics.setLineWidth(1);
        for (int i = 0; i <= 4; i++) {
            double y = Math.round(y(i, 4)) + 0.5;
            graphics.setStroke(colours.blend(colours.line(), i == 0 ? 1 : 0.6));
            graphics.strokeLine(LEFT_MARGIN, y, LEFT_MARGIN + plotWidth(), y);
            graphics.setTextAlign(TextAlignment.RIGHT);
            graphics.setFill(colours.muted());
            graphics.fillText(AxisScale.label(states * i / 4), LEFT_MARGIN - 8, y);
            if (points.getLast().explicit()) {
                graphics.setTextAlign(TextAlignment.LEFT);
                graphics.setFill(colours.lane(2));
                graphics.fillText(AxisScale.label(depth * i / 4), LEFT_MARGIN + plotWidth() + 8, y);
            }
        }
        graphics.setFill(colours.muted());
        graphics.setTextAlign(TextAlignment.CENTER);
        for (int i = 0; i <= 4; i++) {
            graphics.fillText(
                    String.format(Locale.ROOT, time < 4 ? "%.2f s" : "%.1f s", time * i / 4),
                    x(i, 4),
                    canvas.logicalHeight() - BOTTOM_MARGIN / 2);
        }
    }

    private void drawArea(
            GraphicsContext graphics,
            Color colour,
            ToDoubleFunction<Point> value,
            double time,
            double maximum) {
        graphics.beginPath();
        graphics.moveTo(x(0, time), y(0, maximum));
        points.forEach(
                p -> graphics.lineTo(x(p.seconds(), time), y(value.applyAsDouble(p), maximum)));
        graphics.lineTo(x(points.getLast().seconds(), time), y(0, maximum));
        graphics.closePath();
        graphics.setFill(colour.deriveColor(0, 1, 1, 0.14));
        graphics.fill();
        drawLine(graphics, colour, value, time, maximum, 2);
    }

    private void drawLine(
            GraphicsContext graphics,
            Color colour,
            ToDoubleFunction<Point> value,
            double time,
            double maximum,
            double width) {
        graphics.setStroke(colour);
        graphics.setLineWidth(width);
        graphics.beginPath();
        graphics.moveTo(x(0, time), y(0, maximum));
        points.forEach(
                p -> graphics.lineTo(x(p.seconds(), time), y(value.applyAsDouble(p), maximum)));
        graphics.stroke();
    }

    private void drawLegend(GraphicsContext graphics, Palette colours) {
        var last = points.getLast();
        double x = LEFT_MARGIN;
        x =
                drawLegendEntry(
                        graphics,
                        colours,
                        x,
                        colours.lane(0),
                        "Distinct " + Words.count(last.distinct()));
        if (last.explicit()) {
            x =
                    drawLegendEntry(
                            graphics,
                            colours,
                            x,
                            colours.lane(3),
                            "Queue " + Words.count(last.queued()));
            drawLegendEntry(
                    graphics,
                    colours,
                    x,
                    colours.lane(2),
                    "Depth " + last.depth() + " (right scale)");
        }
    }

    private static double drawLegendEntry(
            GraphicsContext graphics, Palette colours, double x, Color colour, String text) {
        graphics.setFill(colour);
        graphics.fillRoundRect(x, TOP_MARGIN / 2 - 5, 10, 10, 4, 4);
        graphics.setFill(colours.text());
        graphics.setTextAlign(TextAlignment.LEFT);
        graphics.setFont(Fonts.text(12));
        graphics.fillText(text, x + 16, TOP_MARGIN / 2);
        return x + 16 + 7.2 * text.length() + 24;
    }
}
