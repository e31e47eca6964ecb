package dev.ironwright.diagrams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.diagrams.SequenceDiagram.Arrow;
import dev.ironwright.diagrams.SequenceDiagram.DiagramRow;
import dev.ironwright.diagrams.SequenceDiagram.Lane;
import dev.ironwright.diagrams.SequenceDiagram.PacketOutcome;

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
    private static SequenceDiagram pingPong(int steps, String message) {
        var rows = new ArrayList<>(List.of(new DiagramRow(0, -1, "Initial state")));
        var arrows = new ArrayList<Arrow>();
        for (int i = 1; i <= steps; i++) {
            rows.add(new DiagramRow(i, i % 2, "Hit(" + i + ")"));
            var fate = i < steps ? PacketOutcome.RECEIVED : PacketOutcome.PENDING;
            arrows.add(new Arrow(message, i % 2, i, 1 - i % 2, i + 1, fate));
        }
        return new SequenceDiagram(LANES, rows, arrows);
    }

    private static List<Drawing> pages(SequenceDiagram sequence, double height) {
        return SequenceDrawing.splitIntoPages(
                SequenceLayout.atNaturalWidth(VisibleSequence.of(sequence)), height);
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
        var export = PdfExporter.export(pages(pingPong(90, "Ball"), PdfExporter.pageHeight(400)));
        assertEquals(List.of(), export.warnings());
        try (var document = Loader.loadPDF(export.fileContents().getFirst())) {
            assertTrue(document.getNumberOfPages() > 2);
            var stripper = new PDFTextStripper();
            assertEquals(upTo(90), hits(stripper.getText(document)));
            for (int page = 1; page <= document.getNumberOfPages(); page++) {
                stripper.setStartPage(page);
                stripper.setEndPage(page);
                assertTrue(stripper.getText(document).contains("right0"));
            }
        }
    }

    @Test
    void multiPagePngExportWritesOneNumberedFilePerPage() {
        var export = PngExporter.export(pages(pingPong(30, "Ball"), 400));
        var file = Path.of("v1.2.png");
        assertEquals(
                List.of(file, Path.of("v1.2-2.png"), Path.of("v1.2-3.png")),
                List.copyOf(export.contentsByFile(file).keySet()));
        assertEquals("3 files, v1.2.png to v1.2-3.png", export.describeDestination(file));
    }

    @Test
    void textDiagramIsSplitWhenItExceedsRendererSizeLimit() {
        var content = VisibleSequence.of(pingPong(3000, "Ball"));
        var files = SequenceSourceExporter.toMermaid(content);
        assertEquals(upTo(3000), hits(String.join("", files)));
        for (var file : files) {
            assertTrue(file.length() < 50_000 && file.startsWith("sequenceDiagram\nparticipant"));
        }
        var plantUml = SequenceSourceExporter.toPlantUml(content);
        assertTrue(plantUml.startsWith("@startuml\nscale max 4000 width\n"));
        assertEquals(upTo(3000), hits(plantUml));
        assertTrue(plantUml.lines().filter("newpage"::equals).count() > 60);
    }

    @Test
    void everyExportFormatShowsInFlightPacketsAndTheRepeatingSteps() {
        var sequence = pingPong(3, "Ball").withLoopTo(OptionalInt.of(1));
        var content = VisibleSequence.of(sequence);
        for (var text :
                List.of(
                        SvgPen.renderSvg(pages(sequence, 1000).getFirst()),
                        SequenceSourceExporter.toMermaid(content).getFirst(),
                        SequenceSourceExporter.toPlantUml(content))) {
            assertTrue(text.contains("Ball · in flight"), text);
            assertTrue(text.contains("states 3 to 4 repeat forever"), text);
        }
    }

    @Test
    void longMessageArrowIsLabelledWithItsSendAndReceiveSteps() {
        var late = new Arrow("Late", 1, 1, 0, 40, PacketOutcome.RECEIVED);
        var sequence = new SequenceDiagram(LANES, pingPong(40, "Ball").rows(), List.of(late));
        var svg = SvgPen.renderSvg(pages(sequence, 1e6).getFirst());
        assertTrue(svg.contains("Late · received at state 41"), svg);
        assertTrue(svg.contains("Late · sent at state 2<"), svg);
    }

    @Test
    void leftmostAndRightmostHostNamesAreNotAbbreviatedWhenTheyFit() {
        var lanes =
                Stream.of("resourceManager0", "a", "b", "c", "specification")
                        .map(name -> new Lane(name, 0))
                        .toList();
        var sequence = new SequenceDiagram(lanes, pingPong(1, "Ball").rows(), List.of());
        var layout = SequenceLayout.fittedToWidth(VisibleSequence.of(sequence), 660);
        assertEquals(-1, SvgPen.renderSvg(SequenceDrawing.ofHeaderOnly(layout)).indexOf('…'));
    }

    @Test
    void missingGlyphsAreReported() {
        // No font has an unassigned code point, and the bundled font has no Hebrew.
        var pages = pages(pingPong(1, "é" + Character.toString(0x378) + "א"), 1000);
        var warnings = String.join("\n", PdfExporter.export(pages).warnings());
        assertTrue(warnings.contains("No installed font has"), warnings);
        assertTrue(warnings.contains("(U+0378)") && warnings.contains("(U+05D0)"), warnings);
        assertEquals(-1, warnings.indexOf('é'));
        assertTrue(PngExporter.export(pages).warnings().getFirst().contains("(U+0378)"));
    }

    @Test
    void labelWrappingDoesNotSplitArgumentsOrSurrogatePairs() {
        assertEquals(
                List.of("Promise(", "ballot=2,", "vote=None)"),
                WrappedText.wrap("Promise(ballot=2, vote=None)", 11, 72, 8).lines());
        assertEquals(
                List.of("MaybeEnter", "NewView"),
                WrappedText.wrap("MaybeEnterNewView", 11, 80, 8).lines());
        assertEquals(List.of("😀😀", "😀…"), WrappedText.wrap("😀".repeat(9), 11, 25, 2).lines());
    }
}
