package dev.ironwright.workbench.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.workbench.fixtures.Relays;
import dev.ironwright.workbench.source.CompilationState;
import dev.ironwright.workbench.state.Page;
import dev.ironwright.workbench.theme.Theme;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Tests the start page's examples and buttons.
@Tag("integration")
class StartPageWindowTest {

    @Test
    void viewChangeExamplesOpenOnTheExplorePageWithTheLibraryHidden() {
        // Wide enough that the Explore page would otherwise keep the library.
        try (var window = new OpenWindow(Theme.LIGHT, 1700, 800)) {
            for (var spec : List.of("iron-rsl", "viewstamped-replication", "raft")) {
                window.until("the library", () -> window.shows(".library"));
                window.click("#example-" + spec);
                assertEquals(Page.EXPLORE, window.model().pageProperty().get());
                var explore = window.model().explore();
                window.until(
                        "an exploration of " + spec,
                        () ->
                                explore.configuredModel()
                                        .filter(it -> it.modelNameOrPath().equals(spec))
                                        .isPresent());
                assertFalse(Fx.call(() -> window.shows(".library")));
                Fx.run(() -> window.model().pageProperty().set(Page.START));
            }
            assertEquals(List.of(), window.notices().notices());
        }
    }

    @Test
    void smallExamplesOpenInTheEditor() {
        try (var window = new OpenWindow(Theme.LIGHT, 1097, 617)) {
            window.screenshot("start-page-small");
            for (var spec : List.of("lock", "two-phase-commit", "paxos")) {
                window.click("#example-" + spec);
                var source = window.model().source();
                window.await(
                        source.compilationStateProperty(),
                        CompilationState.Ready.class::isInstance);
                assertEquals(spec, source.modelNameOrPathProperty().get());
                assertEquals(Page.MODEL, window.model().pageProperty().get());
                assertTrue(Fx.call(() -> window.shows(".library")));
                window.click("#page-start");
            }
        }
    }

    @Test
    void openingAnExampleAsksBeforeDiscardingEdits(@TempDir Path folder) throws IOException {
        var file = Files.writeString(folder.resolve("Relay.java"), Relays.text());
        try (var window = new OpenWindow(Theme.DARK, 1280, 800)) {
            window.screenshot("start-page-dark");
            window.chooseFiles(file);
            window.click("#start-open");
            var source = window.model().source();
            window.await(
                    source.compilationStateProperty(), CompilationState.Ready.class::isInstance);
            Fx.run(() ->
                    source.displayedFileProperty()
                            .get()
                            .orElseThrow()
                            .textProperty()
                            .set("edited"));
            window.click("#page-start");
            window.click("#example-raft");
            window.click("#answer-cancel");
            assertEquals(Page.START, window.model().pageProperty().get());
            assertEquals("edited", window.text());
        }
    }
}
