package dev.ironwright.diagrams;

import java.awt.Color;
import java.awt.RenderingHints;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

import javax.imageio.ImageIO;

/// Exports a drawing as a PNG image.
final class PngExporter {

    /// Some viewers cannot open larger images.
    private static final double MAX_PIXELS = 60e6;

    /// The height of a page, which keeps an image below the common limit of 16,384 pixels.
    private static final double MAX_PAGE_HEIGHT = 8000;

    private PngExporter() {}

    /// Returns the height up to which a drawing of this width keeps its full resolution.
    static double pageHeight(double width) {
        return Math.clamp(MAX_PIXELS / 4 / width, 1000, MAX_PAGE_HEIGHT);
    }

    /// Exports each page as a file.
    static ExportResult export(List<Drawing> pages) {
        return new ExportResult(
                pages.stream().map(PngExporter::renderPng).toList(),
                new MissingGlyphCollector(pages).undrawableWarnings());
    }

    /// Renders a drawing as a PNG on white, at up to twice its size so that it stays sharp on
    /// a projector.
    private static byte[] renderPng(Drawing drawing) {
        double width = drawing.width();
        double height = drawing.height();
        double scale = Math.min(2, Math.sqrt(MAX_PIXELS / (width * height)));
        var image =
                new BufferedImage(
                        (int) Math.ceil(width * scale),
                        (int) Math.ceil(height * scale),
                        BufferedImage.TYPE_INT_RGB);
        var graphics = image.createGraphics();
        graphics.setRenderingHint(
                RenderingHints.KEY_ANTIALIASING, RenderingHints.VALUE_ANTIALIAS_ON);
        graphics.setRenderingHint(
                RenderingHints.KEY_TEXT_ANTIALIASING, RenderingHints.VALUE_TEXT_ANTIALIAS_ON);
        graphics.setRenderingHint(
                RenderingHints.KEY_FRACTIONALMETRICS, RenderingHints.VALUE_FRACTIONALMETRICS_ON);
        graphics.setRenderingHint(
                RenderingHints.KEY_STROKE_CONTROL, RenderingHints.VALUE_STROKE_PURE);
        graphics.setColor(Color.WHITE);
        graphics.fillRect(0, 0, image.getWidth(), image.getHeight());
        graphics.scale(scale, scale);
        drawing.draw(new GraphicsPen(graphics));
        graphics.dispose();
        var pngBytes = new ByteArrayOutputStream();
        try {
            ImageIO.write(image, "png", pngBytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return pngBytes.toByteArray();
    }
}
