package dev.ironwright.workbench.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.workbench.run.RunState;
import dev.ironwright.workbench.state.Page;
import dev.ironwright.workbench.theme.Theme;

import javafx.scene.input.DroppedFile;
import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Tests exporting a trace, reopening it and comparing it with the saved copy.
@Tag("extended")
class TraceFilesWindowTest {

    @Test
    void exportedTraceReopensWithIdenticalSteps(@TempDir Path folder) throws Exception {
        var page = folder.resolve("a bug é.html");
        var stored = folder.resolve("bug.itf.json");
        var texts = List.of(folder.resolve("bug.puml"), folder.resolve("bug.mmd"));
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            window.open("lock:never-stops");
            window.press(KeyCode.F5);
            window.await(
                    window.model().searchRun().stateProperty(),
                    RunState.Finished.class::isInstance);
            window.awaitFocus(".explore:checked");
            window.chooseFiles(page, stored);
            window.press(KeyCode.CONTROL, KeyCode.T);
            window.until("the page", () -> Files.exists(page));
            window.chooseMore("Save the trace");
            window.until("the trace", () -> Files.exists(stored));
            window.screenshot("55-trace-saved");
            for (var text : texts) {
                window.chooseFiles(text);
                window.chooseMore("Save the trace");
                window.until(text.toString(), () -> Files.exists(text));
            }
            assertTrue(Files.readString(texts.getFirst()).startsWith("@startuml"));
            assertTrue(Files.readString(texts.getLast()).contains("sequenceDiagram"));
            int steps = window.model().trace().stepRowsProperty().get().size();
            assertTrue(Files.readString(page).contains("lock:never-stops"));

            Fx.run(() -> window.model().open("paxos"));
            window.until(
                    "paxos", () -> window.model().trace().displayedTraceProperty().get().isEmpty());
            Fx.run(() -> DroppedFile.on(window.node(".toolbar"), stored.toFile()));
            window.until(
                    "the trace",
                    () -> window.model().trace().stepRowsProperty().get().size() == steps);
            assertEquals(Page.EXPLORE, window.model().pageProperty().get());
            assertEquals(
                    "lock:never-stops", window.model().source().modelNameOrPathProperty().get());

            window.chooseFiles(stored);
            window.compareWith("stored trace");
            window.until("both", () -> window.shows("#divergence"));
            assertEquals("Identical steps", window.text("#divergence"));

            var diverged =
                    Files.writeString(
                            folder.resolve("diverged.itf.json"),
                            Files.readString(stored).replace("\"violated\"", "\"divergence\""));
            Fx.run(() -> DroppedFile.on(window.node(".toolbar"), diverged.toFile()));
            window.await(
                    window.model().trace().displayedTraceProperty(),
                    shown ->
                            shown.isPresent()
                                    && shown.get().title().startsWith("divergence")
                                    && shown.get().endsInFailure());
            window.screenshot("55-trace-diverged");
        }
    }
}
