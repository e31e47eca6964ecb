package dev.ironwright.workbench.trace.sequence;

import static dev.ironwright.diagrams.SequenceLayout.HEADER_HEIGHT;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.diagrams.SequenceDiagram;
import dev.ironwright.diagrams.SequenceDiagram.Arrow;
import dev.ironwright.diagrams.SequenceDiagram.DiagramRow;
import dev.ironwright.diagrams.SequenceDiagram.Lane;
import dev.ironwright.diagrams.SequenceDiagram.PacketOutcome;
import dev.ironwright.diagrams.VisibleSequence;

import org.junit.jupiter.api.Test;

import java.awt.geom.Rectangle2D;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

class ViewportTest {

    private static Viewport viewport(int lanes, int rows) {
        var sequence =
                new SequenceDiagram(
                        IntStream.range(0, lanes).mapToObj(i -> new Lane("host" + i, 0)).toList(),
                        IntStream.range(0, rows)
                                .mapToObj(i -> new DiagramRow(i, i % lanes, "Step"))
                                .toList(),
                        IntStream.range(1, rows)
                                .mapToObj(i ->
                                        new Arrow(
                                                "Pass" + i,
                                                (i - 1) % lanes,
                                                i - 1,
                                                i % lanes,
                                                i,
                                                PacketOutcome.RECEIVED))
                                .toList());
        return Viewport.empty().withContent(VisibleSequence.of(sequence), 600, 400);
    }

    private static Rectangle2D box(Viewport viewport, int row) {
        return viewport.layout().rowLayouts().get(row).titleBounds();
    }

    @Test
    void clickMapsToItsRowAtAnyZoom() {
        for (double zoom : new double[] {0.5, 1, 2}) {
            var viewport = viewport(3, 100).withZoom(zoom).scrolledToStep(50);
            double y = (box(viewport, 50).getCenterY() - viewport.scrollY() + HEADER_HEIGHT) * zoom;
            assertEquals(50, viewport.stepAt(0, y));
            assertEquals(-1, viewport.stepAt(0, HEADER_HEIGHT * zoom - 1));
        }
        assertEquals(-1, viewport(3, 2).stepAt(0, 390));
        assertEquals(-1, Viewport.empty().stepAt(0, 100));
    }

    @Test
    void eachStepOfASharedRowIsSelectedByAClickOnIt() {
        var lanes = IntStream.range(0, 4).mapToObj(i -> new Lane("host" + i, 0)).toList();
        var rows = IntStream.range(0, 4).mapToObj(i -> new DiagramRow(i, 3 - i, "Step")).toList();
        var sequence = VisibleSequence.of(new SequenceDiagram(lanes, rows, List.of()));
        var viewport = Viewport.empty().withContent(sequence, 600, 400);

        assertEquals(1, viewport.layout().rowLayouts().size());
        for (int step = 0; step < rows.size(); step++) {
            var title = viewport.layout().titleOf(step).orElseThrow().bounds();
            assertEquals(
                    step, viewport.stepAt(title.getMinX(), title.getCenterY() + HEADER_HEIGHT));
        }
    }

    @Test
    void hoveringOverAMessageReturnsItsLabel() {
        var viewport = viewport(3, 5);
        var label = viewport.layout().rowLayouts().get(1).captions().getFirst().label().bounds();
        assertEquals(
                Optional.of("Pass2"),
                viewport.captionAt(label.getCenterX(), label.getCenterY() + HEADER_HEIGHT));
    }

    @Test
    void selectedStepIsScrolledIntoView() {
        var scrolled = viewport(40, 10_000).scrolledToStep(9030);
        assertTrue(scrolled.visibleArea().contains(box(scrolled, 9030)));
        assertEquals(scrolled, scrolled.scrolledToStep(9030));
        assertEquals(0, scrolled.scrolledToStep(0).scrollY());
        assertEquals(0, scrolled.scrolledToStep(0).scrollX());
    }

    @Test
    void scrollingIsClampedToTheDiagram() {
        var viewport = viewport(3, 100);
        assertEquals(0, viewport.scrolledTo(-50, -50).scrollY());
        assertEquals(viewport.maxScrollY(), viewport.scrolledTo(0, 1e9).scrollY());
        assertEquals(0, viewport.maxScrollX(), 1e-6);
        assertTrue(viewport(40, 2).maxScrollX() > 1000);
    }

    @Test
    void zoomToFitShowsAShortTraceWithoutScrolling() {
        assertEquals(0, viewport(3, 12).zoomedToFit().maxScrollY());
        assertEquals(1, viewport(3, 2).zoomedToFit().zoomFactor());
    }
}
