package dev.ironwright.samples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.diagrams.SequenceDiagram.PacketOutcome;
import dev.ironwright.diagrams.SequenceLayout;
import dev.ironwright.diagrams.SequenceLayout.ArrowLine;
import dev.ironwright.diagrams.SequenceLayout.Label;
import dev.ironwright.diagrams.SequenceLayout.LineTip;
import dev.ironwright.diagrams.SequenceLayout.RowLayout;

import java.awt.geom.Line2D;
import java.awt.geom.Point2D;
import java.awt.geom.Rectangle2D;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Asserts the properties that make a sequence diagram readable.
record DiagramGeometry(SequenceLayout layout) {

    /// The least distance in pixels between a line and a step that it does not belong to.
    private static final double CLEARANCE = 3.5;

    void assertReadable() {
        var labels = layout.rowLayouts().stream().flatMap(RowLayout::labels).toList();
        var wires =
                layout.rowLayouts().stream().flatMap(band -> band.arrowLines().stream()).toList();
        assertLabelsDisjoint(labels);
        for (var wire : wires) {
            assertAttached(wire);
            layout.rowLayouts().forEach(band -> assertNoOverlap(wire, band));
            wires.forEach(other -> assertDistinct(wire, other, wires));
        }
        assertLabelled(wires);
        assertCausal();
    }

    /// Asserts that each step is below its host's earlier steps and the senders of its packets.
    private void assertCausal() {
        var sequence = layout.visibleSequence().sequence();
        for (var step : sequence.rows()) {
            assertTrue(layout.titleOf(step.index()).isPresent());
            for (var earlier : sequence.rows().subList(0, step.index())) {
                if (earlier.laneIndex() == step.laneIndex()
                        || earlier.isGlobal()
                        || step.isGlobal()) {
                    assertTrue(layout.rowOf(earlier.index()) < layout.rowOf(step.index()));
                }
            }
        }
        for (var arrow : sequence.arrows()) {
            assertTrue(
                    arrow.sendRow() == arrow.endRow()
                            || layout.rowOf(arrow.sendRow()) < layout.rowOf(arrow.endRow()),
                    arrow::toString);
        }
    }

    private void assertLabelsDisjoint(List<Label> labels) {
        var page = new Rectangle2D.Double(0, 0, layout.width(), layout.height());
        for (int i = 0; i < labels.size(); i++) {
            var label = labels.get(i);
            assertTrue(page.contains(label.bounds()), () -> label + " is outside the diagram");
            for (var other : labels.subList(0, i)) {
                assertFalse(
                        label.bounds().intersects(other.bounds()),
                        () -> label + " covers " + other);
            }
        }
    }

    private void assertNoOverlap(ArrowLine wire, RowLayout band) {
        for (var caption : band.captions()) {
            assertFalse(
                    touches(wire, caption.label().bounds(), 2),
                    () -> caption.label() + " hides " + wire);
        }
        for (var note : band.notes()) {
            assertFalse(touches(wire, note.label().bounds(), 2), () -> note + " hides " + wire);
        }
        for (var title : band.titles()) {
            int row = title.row().index();
            boolean own =
                    band.steps().contains(title)
                            && (row == wire.arrow().sendRow() && wire.startTip() == LineTip.NONE
                                    || row == wire.arrow().endRow()
                                            && wire.endTip() == LineTip.HEAD);
            assertFalse(
                    touches(wire, title.label().bounds(), own ? -0.5 : CLEARANCE),
                    () -> wire + " touches " + title);
        }
    }

    /// Asserts that a message arrow starts at the box of its sending step and ends at the box
    /// of its receiving step. An end that has a special symbol, such as for a lost packet, is
    /// not checked.
    private void assertAttached(ArrowLine wire) {
        var arrow = wire.arrow();
        if (wire.startTip() == LineTip.NONE) {
            var box = layout.titleOf(arrow.sendRow()).orElseThrow().bounds();
            assertOnEdge(wire.points().getFirst(), box, box.getMaxY());
        }
        if (wire.endTip() == LineTip.HEAD && arrow.sendRow() < arrow.endRow()) {
            var box = layout.titleOf(arrow.endRow()).orElseThrow().bounds();
            var end = wire.points().getLast();
            if (end.getY() == box.getCenterY()) {
                assertTrue(end.getX() == box.getMinX() || end.getX() == box.getMaxX());
            } else {
                assertOnEdge(end, box, box.getMinY());
            }
        }
        assertEquals(arrow.outcome() == PacketOutcome.PENDING, wire.endTip() == LineTip.RING);
    }

    private static void assertOnEdge(Point2D point, Rectangle2D box, double edge) {
        assertEquals(edge, point.getY(), 1e-6);
        assertTrue(box.getMinX() < point.getX() && point.getX() < box.getMaxX(), box::toString);
    }

    /// Asserts that two message arrows do not overlap, unless they start or end at the same
    /// step, or are equal messages of one row whose copies all reach the same hosts and steps.
    private static void assertDistinct(ArrowLine one, ArrowLine other, List<ArrowLine> wires) {

        if (one.arrow().sendRow() == other.arrow().sendRow()
                || one.arrow().endRow() == other.arrow().endRow() && one.endTip() == LineTip.HEAD) {
            return;
        }
        for (var a : segments(one)) {
            for (var b : segments(other)) {
                var overlap =
                        expand(a.getBounds2D(), 1).createIntersection(expand(b.getBounds2D(), 1));
                assertFalse(
                        !overlap.isEmpty()
                                && Math.max(overlap.getWidth(), overlap.getHeight()) > 3
                                && !endsOfCopies(one, wires).equals(endsOfCopies(other, wires)),
                        () -> one + " runs along " + other);
            }
        }
    }

    /// Returns the labels, receivers and receiving steps of all copies of a line's message.
    private static Set<List<?>> endsOfCopies(ArrowLine wire, List<ArrowLine> wires) {
        return wires.stream()
                .filter(it -> it.arrow().sendRow() == wire.arrow().sendRow())
                .filter(it -> it.points().get(1).equals(wire.points().get(1)))
                .<List<?>>map(it ->
                        List.of(
                                it.arrow().shortLabel(),
                                it.arrow().receiverLane(),
                                it.arrow().endRow()))
                .collect(Collectors.toSet());
    }

    private void assertLabelled(List<ArrowLine> wires) {
        var captions =
                layout.rowLayouts().stream().flatMap(band -> band.captions().stream()).toList();
        for (var arrow : layout.visibleSequence().sequence().arrows()) {
            assertTrue(
                    wires.stream().anyMatch(wire -> wire.arrow().equals(arrow)), arrow::toString);
            var label =
                    captions.stream()
                            .filter(caption -> caption.arrows().contains(arrow))
                            .findFirst()
                            .orElseThrow()
                            .details();
            var details = label.lines().filter(it -> it.startsWith(arrow.label())).toList();
            assertFalse(details.isEmpty());
            assertTrue(
                    arrow.outcome() != PacketOutcome.PENDING
                            || details.stream().anyMatch(it -> it.endsWith("in flight")));
        }
    }

    /// Asserts that wrapping has lost nothing but spaces.
    void assertComplete() {
        for (var label : layout.rowLayouts().stream().flatMap(RowLayout::labels).toList()) {
            var labelText =
                    label.textRuns().stream()
                            .map(SequenceLayout.TextRun::text)
                            .collect(Collectors.joining());
            assertEquals(label.text().replace(" ", ""), labelText.replace(" ", ""));
        }
    }

    private static boolean touches(ArrowLine wire, Rectangle2D box, double distance) {
        var area = expand(box, distance);
        return segments(wire).stream().anyMatch(area::intersectsLine);
    }

    private static List<Line2D> segments(ArrowLine wire) {
        var points = wire.points();
        return IntStream.range(1, points.size())
                .<Line2D>mapToObj(i -> new Line2D.Double(points.get(i - 1), points.get(i)))
                .toList();
    }

    private static Rectangle2D expand(Rectangle2D box, double margin) {
        return new Rectangle2D.Double(
                box.getX() - margin,
                box.getY() - margin,
                box.getWidth() + 2 * margin,
                box.getHeight() + 2 * margin);
    }
}
