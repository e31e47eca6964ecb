package dev.ironwright.workbench.controls;

import static org.junit.jupiter.api.Assertions.assertEquals;

import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

import org.junit.jupiter.api.Test;

import java.util.List;

class PanesTest {

    @Test
    void initiallyHiddenNodeIsInsertedAtItsOriginalPositionWhenShown() {
        var nodes = new Region[] {new Region(), new Region(), new Region(), new Region()};
        Panes.setShown(nodes[0], false);
        Panes.setShown(nodes[2], false);
        var box = new VBox();
        Panes.addWhenShown(box, nodes);
        assertEquals(List.of(nodes[1], nodes[3]), box.getChildren());
        var other = new Region();
        box.getChildren().add(1, other);
        Panes.setShown(nodes[2], true);
        Panes.setShown(nodes[0], true);
        Panes.setShown(nodes[2], false);
        assertEquals(List.of(nodes[0], nodes[1], nodes[2], other, nodes[3]), box.getChildren());
    }
}
