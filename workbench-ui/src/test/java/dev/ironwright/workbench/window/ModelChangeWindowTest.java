package dev.ironwright.workbench.window;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.workbench.state.Page;
import dev.ironwright.workbench.theme.Theme;
import dev.ironwright.workbench.trace.sequence.SequenceDiagramView;

import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.Set;

/// Checks that the Explore page's watches and filters belong to one model.
@Tag("extended")
class ModelChangeWindowTest {

    private record Filters(int watches, Set<String> hidden, String whyNot, boolean changesOnly) {}

    @Test
    void watchesAndFiltersAreKeptOnRerunAndClearedWhenTheModelChanges() {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            var trace = window.model().trace();
            window.open("lock:never-stops");
            check(window);
            window.clickInto("#watch");
            window.typeInto("#watch", "network.size()");
            window.press(KeyCode.ENTER);
            Fx.run(() -> {
                diagram(window).hiddenHosts().add("host1");
                window.model().explore().actionList().filterTextProperty().set("grant");
                trace.showChangesOnlyProperty().set(true);
            });
            check(window);
            assertEquals(new Filters(1, Set.of("host1"), "grant", true), filters(window));

            window.open("die-hard");
            check(window);
            assertEquals(new Filters(0, Set.of(), "", false), filters(window));
        }
    }

    private static void check(OpenWindow window) {
        Fx.run(() -> window.model().pageProperty().set(Page.MODEL));
        window.press(KeyCode.F5);
        window.await(window.model().pageProperty(), Page.EXPLORE::equals);
        window.awaitFocus(".explore:checked");
    }

    private static SequenceDiagramView diagram(OpenWindow window) {
        return (SequenceDiagramView) window.node(".sequence");
    }

    private static Filters filters(OpenWindow window) {
        var trace = window.model().trace();
        return Fx.call(() ->
                new Filters(
                        window.all(".watch-line").size(),
                        Set.copyOf(diagram(window).hiddenHosts()),
                        window.model().explore().actionList().filterTextProperty().get(),
                        trace.showChangesOnlyProperty().get()));
    }
}
