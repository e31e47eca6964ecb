package dev.ironwright.invariants.report.diagram;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.invariants.report.diagram.Sequence.Arrow;
import dev.ironwright.invariants.report.diagram.Sequence.Fate;
import dev.ironwright.invariants.report.diagram.Sequence.Lane;
import dev.ironwright.invariants.report.diagram.Sequence.Row;

import org.apache.pdfbox.Loader;
import org.apache.pdfbox.text.PDFTextStripper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Tests pagination, warnings and the content of exported sequence diagrams.
class SequenceExportTest {

    private static final List<Lane> LANES = List.of(new Lane("left0", 0), new Lane("right0", 1));

    /// Returns a diagram in which two hosts alternately send a message. The last message
    /// stays in flight.
    private static Sequence pingPong(int steps, String message) {
        var rows = new ArrayList<>(List.of(new Row(0, -1, "Initial state")));
        var arrows = new ArrayList<Arrow>();
        for (int i = 1; i <= steps; i++) {
            rows.add(new Row(i, i % 2, "Hit(" + i + ")"));
            var fate = i < steps ? Fate.RECEIVED : Fate.PENDING;
            arrows.add(new Arrow(message, i % 2, i, 1 - i % 2, i + 1, fate));
        }
        return new Sequence(LANES, rows, arrows);
    }

    private static List<Drawing> pages(Sequence sequence, double height) {
        return SequenceDrawing.pages(SequenceLayout.natural(VisibleSequence.of(sequence)), height);
    }

    private static List<Integer> hits(String text) {
        var steps = Pattern.compile("Hit\\((\\d+)\\)").matcher(text).results();
        return steps.map(step -> Integer.valueOf(step.group(1))).toList();
    }

    private static List<Integer> upTo(int last) {
        return IntStream.rangeClosed(1, last).boxed().toList();
    }

    @Tag("integration")
    @Test
    void pdfHasEveryStepOnceAndTheHostsOnEveryPage() throws IOException {
        var export = PdfFile.of(pages(pingPong(60, "Ball"), PdfFile.pageHeight(400)));
        assertEquals(List.of(), export.warnings());
        try (var document = Loader.loadPDF(export.contents().getFirst())) {
            assertTrue(document.getNumberOfPages() > 2);
            var stripper = new PDFTextStripper();
            assertEquals(upTo(60), hits(stripper.getText(document)));
            for (int page = 1; page <= document.getNumberOfPages(); page++) {
                stripper.setStartPage(page);
                stripper.setEndPage(page);
                assertTrue(stripper.getText(document).contains("right0"));
            }
        }
    }

    @Test
    void multiPagePngExportWritesOneNumberedFilePerPage() {
        var export = PngFile.of(pages(pingPong(12, "Ball"), 400));
        var file = Path.of("v1.2.png");
        assertEquals(
                List.of(file, Path.of("v1.2-2.png"), Path.of("v1.2-3.png")),
                List.copyOf(export.files(file).keySet()));
        assertEquals("3 files, v1.2.png to v1.2-3.png", export.destination(file));
    }

    @Test
    void textDiagramIsSplitWhenItExceedsRendererSizeLimit() {
        var content = VisibleSequence.of(pingPong(3000, "Ball"));
        var files = DiagramText.mermaid(content);
        assertEquals(upTo(3000), hits(String.join("", files)));
        for (var file : files) {
            assertTrue(file.length() < 50_000 && file.startsWith("sequenceDiagram\nparticipant"));
        }
        var plantUml = DiagramText.plantUml(content);
        assertEquals(upTo(3000), hits(plantUml));
        assertTrue(plantUml.lines().filter("newpage"::equals).count() > 60);
    }

    @Test
    void everyFormatShowsPendingPacketsAndLoops() {
        var sequence = pingPong(3, "Ball").looping(OptionalInt.of(1));
        var content = VisibleSequence.of(sequence);
        for (var text :
                List.of(
                        SvgPen.svg(pages(sequence, 1000).getFirst()),
                        DiagramText.mermaid(content).getFirst(),
                        DiagramText.plantUml(content))) {
            assertTrue(text.contains("Ball · in flight"), text);
            assertTrue(text.contains("steps 3 to 4 repeat forever"), text);
        }
    }

    @Test
    void longMessageArrowIsLabelledWithItsSendAndReceiveSteps() {
        var late = new Arrow("Late", 1, 1, 0, 40, Fate.RECEIVED);
        var sequence = new Sequence(LANES, pingPong(40, "Ball").rows(), List.of(late));
        var svg = SvgPen.svg(pages(sequence, 1e6).getFirst());
        assertTrue(svg.contains("Late · received in step 41"), svg);
        assertTrue(svg.contains("Late · sent in step 2<"), svg);
    }

    @Test
    void leftmostAndRightmostHostNamesAreNotAbbreviatedWhenTheyFit() {
        var lanes =
                Stream.of("resourceManager0", "a", "b", "c", "specification")
                        .map(name -> new Lane(name, 0))
                        .toList();
        var sequence = new Sequence(lanes, pingPong(1, "Ball").rows(), List.of());
        var layout = SequenceLayout.fitting(VisibleSequence.of(sequence), 660);
        assertEquals(-1, SvgPen.svg(SequenceDrawing.header(layout)).indexOf('…'));
    }

    @Test
    void missingGlyphsAreReported() {
        // No font has an unassigned code point, and the bundled font has no Hebrew.
        var pages = pages(pingPong(1, "é" + Character.toString(0x378) + "א"), 1000);
        var warnings = String.join("\n", PdfFile.of(pages).warnings());
        assertTrue(warnings.contains("No installed font has"), warnings);
        assertTrue(warnings.contains("(U+0378)") && warnings.contains("(U+05D0)"), warnings);
        assertEquals(-1, warnings.indexOf('é'));
        assertTrue(PngFile.of(pages).warnings().getFirst().contains("(U+0378)"));
    }

    @Test
    void labelWrappingDoesNotSplitArgumentsOrSurrogatePairs() {
        assertEquals(
                List.of("Promise(", "ballot=2,", "vote=None)"),
                WrappedText.of("Promise(ballot=2, vote=None)", 11, 72, 8).lines());
        assertEquals(
                List.of("MaybeEnter", "NewView"),
                WrappedText.of("MaybeEnterNewView", 11, 80, 8).lines());
        assertEquals(List.of("😀😀", "😀…"), WrappedText.of("😀".repeat(9), 11, 25, 2).lines());
    }
}
