package dev.ironwright.workbench.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.workbench.fixtures.Caches;
import dev.ironwright.workbench.theme.Theme;

import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Tests watches and comparisons on a small screen.
@Tag("extended")
class WatchWindowTest {
    @Test
    void watchesCanBeCorrectedAndLeaveTheStateInView() {
        try (var window = openTrace()) {
            for (var expression :
                    List.of("bounds.caches", "in.source", "store0.holders", "self.servd")) {
                window.clickInto("#watch");
                window.typeInto("#watch", expression);
                window.press(KeyCode.ENTER);
            }
            window.until("the error", () -> window.shows(".watch-problem"));
            window.screenshot("watch-error");
            assertFalse(Fx.call(() -> ((Label) window.node(".watch-problem")).isTextTruncated()));

            window.click(".watch-line:chosen .watch-edit");
            window.press(KeyCode.LEFT);
            window.typeInto("#watch", "e");
            window.press(KeyCode.ENTER);
            var expected = List.of("3", "cache0", "{cache0}", "1");
            window.until(
                    "the values",
                    () ->
                            expected.equals(
                                    window.all(".watch-value").stream()
                                            .map(it -> ((Label) it).getText())
                                            .toList()));
            window.screenshot("watches");
            Fx.run(() -> {
                var pane = Nodes.screenBounds(window.node(".watches").getParent());
                assertTrue(
                        Nodes.screenBounds(window.node(".watches")).getHeight()
                                < pane.getHeight() / 2);
                assertTrue(pane.contains(Nodes.screenBounds(window.node(".card-changed"))));
            });
        }
    }

    @Test
    void comparisonNamesTheHostsThatItExchanged() {
        try (var window = openTrace()) {
            var other = Caches.run("cache1 Miss", "store0 Serve", "cache1 Fill");
            Fx.run(() -> window.model().trace().compareWith(other));
            window.until("the difference", () -> window.shows("#divergence"));
            window.screenshot("comparison-renamed");
            assertEquals("Traces differ from state 4", window.text("#divergence"));
            assertEquals(
                    "Compared with cache0 as cache1, cache1 as cache0",
                    window.text("#renamed-hosts"));
        }
    }

    @Test
    void exportsLabelADuplicate(@TempDir Path folder) throws IOException {
        try (var window = openTrace()) {
            for (var extension : List.of("svg", "html", "mmd", "puml")) {
                var file = folder.resolve("run." + extension);
                window.chooseFiles(file);
                window.press(KeyCode.CONTROL, KeyCode.T);
                window.until("the export", () -> Files.exists(file));
                assertTrue(Files.readString(file).contains("Get received again"), extension);
            }
        }
    }

    private static OpenWindow openTrace() {
        var run = Caches.run("cache0 Miss", "store0 Serve", "store0 Serve");
        var window = new OpenWindow(Theme.LIGHT, 1366, 768);
        Fx.run(() -> {
            window.model().trace().showTraces(List.of(run));
            window.model().showLatestTrace();
            window.model().trace().selectLastState();
        });
        return window;
    }
}
