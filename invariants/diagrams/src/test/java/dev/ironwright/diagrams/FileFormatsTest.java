package dev.ironwright.diagrams;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.invariants.Checker;
import dev.ironwright.protocols.*;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.reports.FileChecksum;
import dev.ironwright.reports.itf.TraceNote;
import dev.ironwright.reports.overview.TraceOverview;

import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.graphics.form.PDFormXObject;
import org.apache.pdfbox.text.PDFTextStripper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.w3c.dom.Document;

import java.io.ByteArrayInputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import javax.imageio.ImageIO;
import javax.xml.parsers.DocumentBuilderFactory;

/// Tests that text from a model is escaped correctly in every export format.
class FileFormatsTest {

    private static final String MARKUP_TEXT =
            "</script><b>&amp; {{steps}} end; # \"q\" **x** \\n é";

    /// A protocol in which one host sends text that is markup in every export format.
    static final class Telling implements Protocol<Telling.Bounds> {
        record Bounds(@Default("2") int hosts) {}

        record Host(String heard) {}

        record Words(String text) implements Message {}

        @Override
        public Setup setup(Bounds bounds) {
            return new Setup()
                    .hosts(Host.class, bounds.hosts, _ -> Outcome.to(new Host("")))
                    .over(Network.UNORDERED);
        }

        record Tell() implements HostAction<Host> {
            @Override
            public Outcome<Host> step(Host self, Local at) {
                if (at.index() > 0) return skip("listens");
                return to(self).send(at.role().getLast(), new Words(MARKUP_TEXT));
            }
        }

        record Hear() implements Receive<Host, Words> {
            @Override
            public Outcome<Host> step(Host self, Packet<Words> in, Local at) {
                return to(new Host(in.message().text()));
            }
        }

        record NothingHeard(At<Host> host) implements Invariant {
            @Override
            public boolean holds() {
                return host.state().heard.isEmpty();
            }
        }
    }

    private static ExportableTrace execution() {
        var instance = Model.of(Telling.class).within(Map.of(), Optional.empty());
        var trace =
                Checker.check(instance, Plan.DEFAULT, new Control(), Progress.Listener.SILENT)
                        .verdict()
                        .counterexample()
                        .orElseThrow();
        return ExportableTrace.of(
                "a & b", List.of(MARKUP_TEXT), new TraceOverview.Subject(instance, trace));
    }

    private static String text(String ending) {
        return new String(bytes(ending), UTF_8);
    }

    private static byte[] bytes(String ending) {
        return format("x." + ending).orElseThrow().exportSingleFile(execution());
    }

    private static Optional<FileFormat<ExportableTrace>> format(String name) {
        return FileFormats.TRACE_FORMATS.findForFile(Path.of(name));
    }

    private static Document xml(String text) throws Exception {
        return DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(new ByteArrayInputStream(text.getBytes(UTF_8)));
    }

    @Test
    void svgIsWellFormedAndContainsModelText() throws Exception {
        var drawing = xml(text("svg"));
        assertTrue(
                drawing.getDocumentElement().getTextContent().contains("{{steps}} end; # \"q\""));
    }

    @Test
    void htmlListsEachStepOnceAndEscapesModelText() {
        var page = text("html");
        assertEquals(3, page.split("<li data-x", -1).length - 1);
        assertEquals(3, page.split("<section hidden>", -1).length - 1);
        assertEquals(1, page.split("</script>", -1).length - 1);
        assertFalse(page.contains("<b>&amp;"));
        assertTrue(page.contains("{{steps}}"));
    }

    @Test
    void htmlShowsNotesAsEscapedParagraphs() {
        var annotated = execution().withNotes(List.of(new TraceNote(1, "<i>{{steps}}\n\nMore")));
        var page = new String(format("x.html").orElseThrow().exportSingleFile(annotated), UTF_8);
        assertTrue(
                page.contains(
                        "<p data-state=\"1\">&lt;i&gt;{{steps}}</p>\n"
                                + "<p data-state=\"1\">More</p>"));
    }

    @Test
    void pngHasTwiceTheWidthOfTheDrawing() throws Exception {
        var bytes = bytes("png");
        var picture = ImageIO.read(new ByteArrayInputStream(bytes));
        var drawing = SequenceDrawing.ofWholeDiagram(execution().layout());
        assertEquals(Math.ceil(2 * drawing.width()), picture.getWidth());
    }

    @Test
    void pdfEmbedsFontsAndSearchableText() throws Exception {
        var bytes = bytes("pdf");
        assertArrayEquals(bytes, bytes("pdf"));
        try (var document = Loader.loadPDF(bytes)) {
            var text = new PDFTextStripper().getText(document);
            assertTrue(text.contains("</script><b>&amp; {{steps}}"), text);
            var page = document.getPage(0).getResources();
            for (var name : page.getXObjectNames()) {
                var fonts = ((PDFormXObject) page.getXObject(name)).getResources();
                for (var font : fonts.getFontNames()) {
                    assertTrue(fonts.getFont(font).isEmbedded());
                }
            }
        }
    }

    @Test
    void mermaidAndPlantUmlEscapeModelText() {
        assertTrue(
                text("mmd")
                        .contains(
                                "p0->>p1: Words(text=#60;#47;script#62;#60;b#62;#38;amp#59;"
                                        + " #123;#123;steps#125;#125; #101;nd#59; #35; #34;q#34;"
                                        + " #42;#42;x#42;#42; #92;n é)\n"));
        assertTrue(text("puml").contains("<U+002A><U+002A>x<U+002A><U+002A> <U+005C>n é)\n"));
        assertTrue(text("puml").contains("é)\nrnote over p1 : 3 Hear\n"));
    }

    /// The expected texts were checked with PlantUML 1.2025.4 and Mermaid 11.
    @ParameterizedTest
    @CsvSource({
        "%date(), <U+0025>date(), #37;date()",
        "$$x$$, <U+0024><U+0024>x<U+0024><U+0024>, #36;#36;x#36;#36;",
        "End end, End end, #69;nd #101;nd",
        "wrap: x, wrap<U+003A> x, wrap#58; x",
        "..a=1.., <U+002E>.a=1.., #46;.a=1..",
        "a\\tb, a<U+005C><plain>t</plain>b, a#92;tb"
    })
    void mermaidAndPlantUmlDirectivesAreEscaped(String text, String plantUml, String mermaid) {
        assertEquals(plantUml, SequenceSourceExporter.escapePlantUml(text));
        assertEquals(mermaid, SequenceSourceExporter.escapeMermaid(text));
    }

    @ParameterizedTest
    @CsvSource({
        "a.html, HTML page",
        "A.HTM, HTML page",
        "é b.svg, SVG image",
        "x.png, PNG image",
        "x.pdf, PDF",
        "x.mmd, Mermaid",
        "x.puml, PlantUML"
    })
    void fileExtensionSelectsTheFormat(String name, String title) {
        assertEquals(Optional.of(title), format(name).map(FileFormat::displayName));
    }

    @Test
    void checksumDistinguishesUneditedFromEditedExport() {
        assertTrue(FileChecksum.hasValidChecksum(text("html")));
        assertFalse(FileChecksum.hasValidChecksum(text("svg").replace("Hear", "hear")));
        assertEquals(Optional.empty(), format("bug.itf.json"));
    }
}
