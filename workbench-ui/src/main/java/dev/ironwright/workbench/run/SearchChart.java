package dev.ironwright.workbench.run;

import dev.ironwright.reports.TextFormat;
import dev.ironwright.workbench.controls.ZoomAwareCanvas;
import dev.ironwright.workbench.run.SearchHistory.Sample;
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

    private final ZoomAwareCanvas canvas = new ZoomAwareCanvas();
    private final ObservableValue<Palette> palette;
    private List<Sample> samples = List.of();

    SearchChart(ObservableValue<Palette> palette) {
        this.palette = palette;
        getChildren().add(canvas);
        setMinSize(0, 0);
        palette.subscribe(_ -> paint());
    }

    void showSamples(List<Sample> newSamples) {
        samples = newSamples;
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
        graphics.setFill(colours.backgroundColour());
        graphics.fillRect(0, 0, canvas.logicalWidth(), canvas.logicalHeight());
        if (samples.isEmpty() || plotWidth() < 80 || plotHeight() < 40) {
            return;
        }
        double maxSeconds = Math.max(0.05, samples.getLast().elapsedSeconds());
        double stateAxisMax =
                AxisScale.roundedMaximum(
                        maxSampleValue(Sample::distinctStateCount, Sample::queuedStateCount));
        double depthAxisMax =
                AxisScale.roundedMaximum(maxSampleValue(Sample::depth, Sample::depth));
        drawGrid(graphics, colours, maxSeconds, stateAxisMax, depthAxisMax);
        drawArea(
                graphics,
                colours.roleColour(0),
                Sample::distinctStateCount,
                maxSeconds,
                stateAxisMax);
        if (samples.getLast().isExplicitSearch()) {
            drawArea(
                    graphics,
                    colours.roleColour(3),
                    Sample::queuedStateCount,
                    maxSeconds,
                    stateAxisMax);
            drawLine(graphics, colours.roleColour(2), Sample::depth, maxSeconds, depthAxisMax, 1.4);
        }
        drawLegend(graphics, colours);
    }

    private double maxSampleValue(
            ToDoubleFunction<Sample> firstSeries, ToDoubleFunction<Sample> secondSeries) {
        return samples.stream()
                .mapToDouble(sample ->
                        Math.max(
                                firstSeries.applyAsDouble(sample),
                                secondSeries.applyAsDouble(sample)))
                .max()
                .orElse(1);
    }

    private double plotWidth() {
        return canvas.logicalWidth() - LEFT_MARGIN - RIGHT_MARGIN;
    }

    private double plotHeight() {
        return canvas.logicalHeight() - TOP_MARGIN - BOTTOM_MARGIN;
    }

    private double toPixelX(double seconds, double axisMax) {
        return LEFT_MARGIN + plotWidth() * seconds / axisMax;
    }

    private double toPixelY(double value, double axisMax) {
        return TOP_MARGIN + plotHeight() * (1 - value / axisMax);
    }

    private void drawGrid(
            GraphicsContext graphics,
            Palette colours,
            double maxSeconds,
            double stateAxisMax,
            double depthAxisMax) {
        graphics.setFont(Fonts.regularFont(11));
        graphics.setTextBaseline(VPos.CENTER);
        graphics.setLineWidth(1);
        for (int i = 0; i <= 4; i++) {
            double gridLineY = Math.round(toPixelY(i, 4)) + 0.5;
            graphics.setStroke(
                    colours.blendWithBackground(colours.gridLineColour(), i == 0 ? 1 : 0.6));
            graphics.strokeLine(LEFT_MARGIN, gridLineY, LEFT_MARGIN + plotWidth(), gridLineY);
            graphics.setTextAlign(TextAlignment.RIGHT);
            graphics.setFill(colours.mutedTextColour());
            graphics.fillText(
                    AxisScale.formatTickLabel(stateAxisMax * i / 4), LEFT_MARGIN - 8, gridLineY);
            if (samples.getLast().isExplicitSearch()) {
                graphics.setTextAlign(TextAlignment.LEFT);
                graphics.setFill(colours.roleColour(2));
                graphics.fillText(
                        AxisScale.formatTickLabel(depthAxisMax * i / 4),
                        LEFT_MARGIN + plotWidth() + 8,
                        gridLineY);
            }
        }
        graphics.setFill(colours.mutedTextColour());
        graphics.setTextAlign(TextAlignment.CENTER);
        for (int i = 0; i <= 4; i++) {
            graphics.fillText(
                    String.format(
                            Locale.ROOT, maxSeconds < 4 ? "%.2f s" : "%.1f s", maxSeconds * i / 4),
                    toPixelX(i, 4),
                    canvas.logicalHeight() - BOTTOM_MARGIN / 2);
        }
    }

    private void drawArea(
            GraphicsContext graphics,
            Color colour,
            ToDoubleFunction<Sample> series,
            double maxSeconds,
            double axisMax) {
        graphics.beginPath();
        graphics.moveTo(toPixelX(0, maxSeconds), toPixelY(0, axisMax));
        samples.forEach(sample ->
                graphics.lineTo(
                        toPixelX(sample.elapsedSeconds(), maxSeconds),
                        toPixelY(series.applyAsDouble(sample), axisMax)));
        graphics.lineTo(
                toPixelX(samples.getLast().elapsedSeconds(), maxSeconds), toPixelY(0, axisMax));
        graphics.closePath();
        graphics.setFill(colour.deriveColor(0, 1, 1, 0.14));
        graphics.fill();
        drawLine(graphics, colour, series, maxSeconds, axisMax, 2);
    }

    private void drawLine(
            GraphicsContext graphics,
            Color colour,
            ToDoubleFunction<Sample> series,
            double maxSeconds,
            double axisMax,
            double lineWidth) {
        graphics.setStroke(colour);
        graphics.setLineWidth(lineWidth);
        graphics.beginPath();
        graphics.moveTo(toPixelX(0, maxSeconds), toPixelY(0, axisMax));
        samples.forEach(sample ->
                graphics.lineTo(
                        toPixelX(sample.elapsedSeconds(), maxSeconds),
                        toPixelY(series.applyAsDouble(sample), axisMax)));
        graphics.stroke();
    }

    private void drawLegend(GraphicsContext graphics, Palette colours) {
        var lastSample = samples.getLast();
        double legendX = LEFT_MARGIN;
        legendX =
                drawLegendEntry(
                        graphics,
                        colours,
                        legendX,
                        colours.roleColour(0),
                        "Distinct " + TextFormat.formatCount(lastSample.distinctStateCount()));
        if (lastSample.isExplicitSearch()) {
            legendX =
                    drawLegendEntry(
                            graphics,
                            colours,
                            legendX,
                            colours.roleColour(3),
                            "Queue " + TextFormat.formatCount(lastSample.queuedStateCount()));
            drawLegendEntry(
                    graphics,
                    colours,
                    legendX,
                    colours.roleColour(2),
                    "Depth " + lastSample.depth() + " (right scale)");
        }
    }

    private static double drawLegendEntry(
            GraphicsContext graphics, Palette colours, double legendX, Color colour, String text) {
        graphics.setFill(colour);
        graphics.fillRoundRect(legendX, TOP_MARGIN / 2 - 5, 10, 10, 4, 4);
        graphics.setFill(colours.textColour());
        graphics.setTextAlign(TextAlignment.LEFT);
        graphics.setFont(Fonts.regularFont(12));
        graphics.fillText(text, legendX + 16, TOP_MARGIN / 2);
        return legendX + 16 + 7.2 * text.length() + 24;
    }
}
