package dev.ironwright.workbench.trace.sequence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import javafx.geometry.Point2D;

import org.junit.jupiter.api.Test;

class LabelPlacementTest {

    private static final LabelPlacement.Line LINE = new LabelPlacement.Line(0, 0, 1000, 100);

    private final LabelPlacement labelling = new LabelPlacement();

    @Test
    void aLabelStandsInTheMiddleUnlessSomethingIsThere() {
        assertEquals(500, place().getX());
        var second = place();
        assertNotEquals(500, second.getX());
        assertEquals(LINE.down(second.getX() / 1000), second.getY(), 1e-9);
    }

    @Test
    void boxesKeepLabelsAway() {
        labelling.occupy(450, 30, 100, 40);
        assertEquals(380, place().getX());
    }

    @Test
    void aLabelStaysInsideTheDrawing() {
        assertEquals(200, labelling.place(LINE, 80, 16, 40, 200).getX());
    }

    @Test
    void whereThereIsNoRoomALabelIsCrowded() {
        assertFalse(labelling.isCrowded(new Point2D(500, 50), 80, 16));
        labelling.occupy(0, 0, 1000, 100);
        assertTrue(labelling.isCrowded(new Point2D(500, 50), 80, 16));
    }

    private Point2D place() {
        var middle = labelling.place(LINE, 80, 16, 40, 960);
        labelling.occupy(middle, 80, 16);
        return middle;
    }

    @Test
    void labelsOfPacketsStandBetweenTheRows() {
        var geometry = Geometry.empty().of(3, 10).sized(900, 700);
        var line = new LabelPlacement.Line(100, geometry.y(1) + 12, 500, geometry.y(4) - 12);
        var places = geometry.between(line);
        assertEquals(3, places.length);
        for (var place : places) {
            double row = (line.down(place) - geometry.y(0)) / geometry.rowHeight();
            assertEquals(0.5, row - Math.floor(row), 1e-9);
        }
        assertEquals(0.5, places[0], 1e-9);
    }
}
