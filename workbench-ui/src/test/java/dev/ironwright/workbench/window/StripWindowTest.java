package dev.ironwright.workbench.window;

import static dev.ironwright.workbench.window.ExploreWindowTest.current;
import static dev.ironwright.workbench.window.ExploreWindowTest.settle;
import static dev.ironwright.workbench.window.PartitionWindowTest.click;
import static dev.ironwright.workbench.window.ViewChangeWindowTest.assertShows;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.diagrams.Pen;
import dev.ironwright.workbench.theme.Theme;
import dev.ironwright.workbench.trace.sequence.StripView;

import javafx.scene.input.KeyCode;
import javafx.stage.Stage;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.awt.geom.Point2D;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/// Tests that the strip shows a whole failover, and moves through it.
@Tag("extended")
class StripWindowTest {
    private static final String STRIP = ".explore .strip";
    private static final String RUN = "#run-until-quiet";

    @TempDir private Path folder;

    @Test
    void failoverOfFiveReplicasIsVisibleWithoutScrolling() throws IOException {
        var scenario = folder.resolve("five.scenario");
        Files.writeString(scenario, "Failover\n\nmodel: iron-rsl\nset: replicas=5\n");
        try (var window = new OpenWindow(Theme.LIGHT, 1366, 768)) {
            window.open(scenario.toString());
            window.until("the strip", () -> window.shows(STRIP) && window.shows(".host-card"));
            settle(window);
            var request = "#host-client0 .action-SendRequest";
            click(window, request, RUN, "#host-replica0 .host-stop", request, RUN);
            for (int replica = 1; replica <= 3; replica++) {
                click(window, "#host-replica" + replica + " .host-timeout");
            }
            click(window, RUN);
            int lastIndex = current(window).depth();
            LaptopScreen.capture(window, "strip");
            assertTrue(lastIndex > 150 && lastIndex < 200, () -> lastIndex + " steps");
            assertShows(window, "replica1", "LEADER", "0: ✓", "1: ✓");
            assertShowsFailover(window);
            assertTrue(Fx.call(() -> strip(window).getHeight()) <= 85);

            window.click(STRIP);
            settle(window);
            int clickedIndex = current(window).depth();
            assertTrue(clickedIndex > lastIndex / 3 && clickedIndex < 2 * lastIndex / 3);
            window.press(KeyCode.HOME);
            settle(window);
            window.press(KeyCode.SHIFT, KeyCode.RIGHT);
            window.until(
                    "the first leader",
                    () -> strip(window).getAccessibleText().contains("replica0: LEADER view 1.0"));
            assertFalse(current(window).roleChanges().isEmpty());
            window.drag(STRIP, STRIP);
            settle(window);
            assertEquals(lastIndex, current(window).depth());

            click(window, RUN);
            Fx.run(() -> ((Stage) strip(window).getScene().getWindow()).setWidth(800));
            window.until("a narrow window", () -> strip(window).getScene().getWidth() <= 800);
            Fx.awaitPulses(5);
            window.screenshot("strip-narrow");
            for (var selector : List.of(".toolbar", "#show-code", ".slide-note", ".standing")) {
                var node = Fx.call(() -> window.node(selector));
                var bounds = Fx.call(() -> node.localToScene(node.getLayoutBounds()));
                assertTrue(
                        bounds.getMinX() >= 0 && bounds.getMaxX() <= 800, selector + " " + bounds);
            }
            assertShowsFailover(window);
        }
    }

    private static StripView strip(OpenWindow window) {
        return (StripView) window.node(STRIP);
    }

    private static void assertShowsFailover(OpenWindow window) {
        var rows = Fx.call(() -> textRowsOf(strip(window)));
        assertEquals(List.of("view 1.0", "view 1.1"), rows.get(0));
        assertTrue(
                String.join(" ", rows.get(1)).matches("replica0 .*LEADER.* stopped"),
                rows::toString);
        assertTrue(rows.get(2).getLast().startsWith("LEADER"), rows::toString);
        var bounds = Fx.call(() -> strip(window).localToScene(strip(window).getLayoutBounds()));
        var scene = Fx.call(() -> strip(window).getScene());
        assertTrue(
                bounds.getMinX() >= 0
                        && bounds.getMinX() + Fx.call(() -> strip(window).drawing().width())
                                <= Fx.call(scene::getWidth));
        assertTrue(bounds.getMaxY() <= Fx.call(scene::getHeight));
    }

    /// Returns the texts that the strip draws, row by row.
    private static List<List<String>> textRowsOf(StripView strip) {
        var rows = new TreeMap<Long, List<String>>();
        var pen =
                Proxy.newProxyInstance(
                        Pen.class.getClassLoader(),
                        new Class<?>[] {Pen.class},
                        (_, _, arguments) -> {
                            if (arguments[0] instanceof String text
                                    && arguments[1] instanceof Point2D position) {
                                rows.computeIfAbsent(
                                                (long) position.getY() / 12, _ -> new ArrayList<>())
                                        .add(text);
                            }
                            return null;
                        });
        strip.drawing().draw((Pen) pen);
        return List.copyOf(rows.values());
    }
}
