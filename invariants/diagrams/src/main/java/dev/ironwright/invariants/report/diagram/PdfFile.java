package dev.ironwright.invariants.report.diagram;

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

/// Exports a drawing as a single-page PDF with an embedded font and searchable text. Characters
/// that the font lacks are drawn as outlines.
final class PdfFile {

    /// A pixel in points.
    private static final float POINT = 0.75f;

    private PdfFile() {}

    static byte[] of(Drawing drawing) {
        float width = (float) drawing.width();
        float height = (float) drawing.height();
        try (var document = new PDDocument()) {
            // Equal drawings are equal files.
            document.setDocumentId(0L);
            var page = new PDPage(new PDRectangle(width * POINT, height * POINT));
            document.addPage(page);
            var g = new PdfBoxGraphics2D(document, width, height);
            g.setFontTextDrawer(fonts());
            drawing.on(new GraphicsPen(g));
            g.dispose();
            try (var content = new PDPageContentStream(document, page)) {
                content.transform(Matrix.getScaleInstance(POINT, POINT));
                content.drawForm(g.getXFormObject());
            }
            var bytes = new ByteArrayOutputStream();
            document.save(bytes);
            return bytes.toByteArray();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static PdfBoxGraphics2DFontTextDrawer fonts() throws IOException {
        var fonts = new PdfBoxGraphics2DFontTextDrawer();
        try (var regular = PictureFonts.file(false);
                var bold = PictureFonts.file(true)) {
            fonts.registerFont(regular);
            fonts.registerFont(bold);
        }
        return fonts;
    }
}
