package dev.ironwright.workbench.window;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.diagrams.SequenceDiagram;
import dev.ironwright.workbench.trace.ControlledTraceViewModel;
import dev.ironwright.workbench.trace.ControlledTraceViewModel.TraceContent;
import dev.ironwright.workbench.trace.detail.StateView;
import dev.ironwright.workbench.trace.model.FieldDiff;
import dev.ironwright.workbench.trace.model.StateCard;

import javafx.scene.Scene;
import javafx.scene.control.Hyperlink;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// Checks that unchanged elements of a long list are collapsed and can be expanded.
class LongValueTest {

    record Server(List<Integer> log) {}

    @Test
    void unchangedListElementsAreCollapsedUntilExpanded() {
        Fx.start();
        var fields = FieldDiff.compareStates(Optional.of(server(100)), server(101));
        var path = new ControlledTraceViewModel(_ -> {});
        var cards = List.of(new StateCard("server0", 0, fields));
        Fx.run(() -> {
            path.show(new TraceContent(List.of(), SequenceDiagram.EMPTY, cards, List.of()), 0);
            var view = new StateView(path);
            new Scene(view).getRoot().applyCss();
            var more = (Hyperlink) view.lookup(".field-more");
            assertEquals("90 more", more.getText());
            assertEquals(12, view.lookupAll(".field").size());
            assertEquals(1, view.lookupAll(".field-added").size());
            more.fire();
            assertEquals(102, view.lookupAll(".field").size());
        });
    }

    private static Server server(int entries) {
        return new Server(IntStream.range(0, entries).boxed().toList());
    }
}
