package dev.ironwright.diagrams;

import de.rototor.pdfbox.graphics2d.PdfBoxGraphics2D;
import de.rototor.pdfbox.graphics2d.PdfBoxGraphics2DFontTextDrawer;

import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.PDPageContentStream;
import org.apache.pdfbox.pdmodel.common.PDRectangle;
import org.apache.pdfbox.util.Matrix;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.stream.Stream;

/// Exports drawings as the pages of a PDF with an embedded font and searchable text. Characters
/// that the font lacks are drawn as outlines.
final class PdfExporter {

    /// A pixel in points.
    private static final float POINTS_PER_PIXEL = 0.75f;

    /// The longest side of a page that PDF viewers accept, in points.
    private static final float MAX_PAGE_SIDE_POINTS = 14_400;

    private PdfExporter() {}

    /// Returns the height of a page that has the proportions of A4 paper.
    static double pageHeight(double width) {
        return Math.max(width, 800) * Math.sqrt(2);
    }

    static ExportResult export(List<Drawing> pages) {
        try (var document = new PDDocument();
                var fontDrawer = createFontDrawer()) {
            document.setDocumentId(0L); // Makes the output reproducible.
            double height = pages.stream().mapToDouble(Drawing::height).max().orElseThrow();
            for (var page : pages) {
                addPage(document, page, (float) height, fontDrawer);
            }
            var pdfBytes = new ByteArrayOutputStream();
            document.save(pdfBytes);
            var missingGlyphs = new MissingGlyphCollector(pages);
            return new ExportResult(
                    List.of(pdfBytes.toByteArray()),
                    Stream.concat(
                                    missingGlyphs.undrawableWarnings().stream(),
                                    missingGlyphs.outlineWarnings().stream())
                            .toList());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void addPage(
            PDDocument document,
            Drawing drawing,
            float pageHeight,
            PdfBoxGraphics2DFontTextDrawer fontDrawer)
            throws IOException {
        float width = (float) drawing.width();
        float height = (float) drawing.height();
        float scale =
                Math.min(POINTS_PER_PIXEL, MAX_PAGE_SIDE_POINTS / Math.max(width, pageHeight));
        var page = new PDPage(new PDRectangle(width * scale, pageHeight * scale));
        document.addPage(page);
        var graphics = new PdfBoxGraphics2D(document, width, height);
        graphics.setFontTextDrawer(fontDrawer);
        drawing.draw(new GraphicsPen(graphics));
        graphics.dispose();
        try (var contentStream = new PDPageContentStream(document, page)) {
            contentStream.transform(
                    new Matrix(scale, 0, 0, scale, 0, (pageHeight - height) * scale));
            contentStream.drawForm(graphics.getXFormObject());
        }
    }

    private static PdfBoxGraphics2DFontTextDrawer createFontDrawer() throws IOException {
        var fontDrawer = new PdfBoxGraphics2DFontTextDrawer();
        try (var regularFontStream = PictureFonts.openFontResource(false);
                var boldFontStream = PictureFonts.openFontResource(true)) {
            fontDrawer.registerFont(regularFontStream);
            fontDrawer.registerFont(boldFontStream);
        }
        return fontDrawer;
    }
}
