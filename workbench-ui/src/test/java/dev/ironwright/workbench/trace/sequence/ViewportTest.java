package dev.ironwright.workbench.trace.sequence;

import static dev.ironwright.invariants.report.diagram.SequenceLayout.HEADER;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.invariants.report.diagram.Sequence;
import dev.ironwright.invariants.report.diagram.Sequence.Arrow;
import dev.ironwright.invariants.report.diagram.Sequence.Fate;
import dev.ironwright.invariants.report.diagram.Sequence.Lane;
import dev.ironwright.invariants.report.diagram.Sequence.Row;
import dev.ironwright.invariants.report.diagram.VisibleSequence;

import org.junit.jupiter.api.Test;

import java.awt.geom.Rectangle2D;
import java.util.Optional;
import java.util.stream.IntStream;

class ViewportTest {

    private static Viewport viewport(int lanes, int rows) {
        var sequence =
                new Sequence(
                        IntStream.range(0, lanes).mapToObj(i -> new Lane("host" + i, 0)).toList(),
                        IntStream.range(0, rows)
                                .mapToObj(i -> new Row(i, i % lanes, "Step"))
                                .toList(),
                        IntStream.range(1, rows)
                                .mapToObj(i ->
                                        new Arrow(
                                                "Pass" + i,
                                                (i - 1) % lanes,
                                                i - 1,
                                                i % lanes,
                                                i,
                                                Fate.RECEIVED))
                                .toList());
        return Viewport.empty().withContent(VisibleSequence.of(sequence), 600, 400);
    }

    private static Rectangle2D box(Viewport viewport, int row) {
        return viewport.layout().bands().get(row).box();
    }

    @Test
    void clickMapsToTheCorrectRowAtAnyZoom() {
        for (double zoom : new double[] {0.5, 1, 2}) {
            var viewport = viewport(3, 100).withZoom(zoom).scrolledToRow(50);
            double y = (box(viewport, 50).getCenterY() - viewport.y() + HEADER) * zoom;
            assertEquals(50, viewport.rowAt(y));
            assertEquals(-1, viewport.rowAt(HEADER * zoom - 1));
        }
        assertEquals(-1, viewport(3, 2).rowAt(390));
        assertEquals(-1, Viewport.empty().rowAt(100));
    }

    @Test
    void hoveringOverAMessageReturnsItsLabel() {
        var viewport = viewport(3, 5);
        var label = viewport.layout().bands().get(1).captions().getFirst().label().bounds();
        assertEquals(
                Optional.of("Pass2"),
                viewport.captionAt(label.getCenterX(), label.getCenterY() + HEADER));
    }

    @Test
    void selectedStepIsScrolledIntoView() {
        var scrolled = viewport(40, 10_000).scrolledToRow(9030);
        assertTrue(scrolled.area().contains(box(scrolled, 9030)));
        assertEquals(scrolled, scrolled.scrolledToRow(9030));
        assertEquals(0, scrolled.scrolledToRow(0).y());
        assertEquals(0, scrolled.scrolledToRow(0).x());
    }

    @Test
    void scrollingIsClampedToTheDiagram() {
        var viewport = viewport(3, 100);
        assertEquals(0, viewport.scrolledTo(-50, -50).y());
        assertEquals(viewport.maxY(), viewport.scrolledTo(0, 1e9).y());
        assertEquals(0, viewport.maxX(), 1e-6);
        assertTrue(viewport(40, 2).maxX() > 1000);
    }

    @Test
    void zoomToFitShowsAShortTraceWithoutScrolling() {
        assertEquals(0, viewport(3, 12).zoomedToFit().maxY());
        assertEquals(1, viewport(3, 2).zoomedToFit().zoom());
    }
}
