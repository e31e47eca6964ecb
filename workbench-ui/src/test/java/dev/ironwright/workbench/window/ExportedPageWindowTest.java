package dev.ironwright.workbench.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.operations.status.ClaimVerdict;
import dev.ironwright.workbench.run.RunState;
import dev.ironwright.workbench.services.FileSettings;
import dev.ironwright.workbench.state.Page;
import dev.ironwright.workbench.theme.Theme;

import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// Tests that an exported page describes one version of the model.
@Tag("extended")
class ExportedPageWindowTest {

    private static final String MODEL =
            """
            import dev.ironwright.protocols.*;
            public class Door implements Protocol<Door.Bounds> {
                record Bounds(@Default("2") int guests) {}
                record Room(int count) {}
                public Setup setup(Bounds bounds) {
                    return new Setup().mayStop().hosts(Room.class, 1, _ -> Outcome.to(new Room(0)));
                }
                record Enter(Bounds bounds) implements HostAction<Room> {
                    public Outcome<Room> step(Room self, Local at) {
                        return self.count < bounds.guests ? to(new Room(self.count + 1)) : skip("is full");
                    }
                }
                record Fits(At<Room> room) implements Invariant {
                    public boolean holds() { return room.state().count != 2; }
                }
            }
            """;

    @TempDir private Path folder;

    @Test
    void resultsAreNeverShownWithTheTraceOfAnotherVersion() throws IOException {
        var source = Files.writeString(folder.resolve("Door.java"), MODEL);
        try (var window = new OpenWindow(Theme.LIGHT, 1366, 768)) {
            window.open(folder.toString());
            window.press(KeyCode.F5);
            var oldTrace =
                    window.await(
                                    window.model().trace().displayedTraceProperty(),
                                    Optional::isPresent)
                            .orElseThrow();
            assertTrue(export(window, "bug.html").contains(">violated<"));

            assertTrue(export(window, "bug.itf.json").contains("\"modelPath\":\".\""));

            Files.writeString(source, MODEL.replace("!= 2", ">= 0"));
            window.press(KeyCode.F5);
            awaitVerdict(window, ClaimVerdict.HOLDS);
            Fx.run(() -> window.model().pageProperty().set(Page.CLAIMS));
            var checked = export(window, "checked.html");
            assertTrue(checked.contains("This is not a proof."));
            assertFalse(checked.contains("count != 2") || checked.contains(">proved<"));

            window.click("#prove-claims");
            awaitVerdict(window, ClaimVerdict.PROVED);
            var proved = export(window, "proved.html");
            assertTrue(proved.contains(">proved<") && proved.contains("Trusted"));

            Fx.run(() -> window.model().openTrace(oldTrace));
            var old = export(window, "old.html");
            assertTrue(old.contains("count != 2") && old.contains(">violated<"));
            assertFalse(old.contains("Proved") || old.contains(">proved<"));

            Files.writeString(source, MODEL.replace("< bounds.guests", "< 1"));
            Fx.run(() -> window.model().open(folder.resolve("bug.itf.json").toString()));
            var prefix =
                    window.await(
                            window.model().trace().displayedTraceProperty(),
                            it ->
                                    it.isPresent()
                                            && it.get().title().endsWith("stopped before state 3"));
            assertTrue(prefix.orElseThrow().violationDetail().contains("is full"));
        }
    }

    @Test
    void exploredPageHasFaultsAndBranchesAndReopens() throws IOException {
        var scenario =
                Files.writeString(
                        folder.resolve("stop.scenario"),
                        """
                        Stop

                        model: Door.java
                        set: guests=1

                        room0: Enter
                        #@ stopped room0
                        #@ here
                        #@ branch 1
                        #> room0: Enter
                        #> #@ isolated room0
                        """);
        Files.writeString(folder.resolve("Door.java"), MODEL);
        try (var window = new OpenWindow(Theme.LIGHT, 1366, 768)) {
            window.open(scenario.toString());
            window.until("the strip", () -> window.shows(".explore .strip"));
            var page = export(window, "stop.html");
            assertTrue(
                    page.contains(">stopped</i>") && page.contains("room0 is isolated (2 states)"));
            assertFalse(page.contains("ironwright check") || page.contains("may be unreachable"));

            var explore = window.model().explore();
            var savedTree = Fx.call(explore::explorationTree);
            Fx.run(() -> window.model().open(folder.resolve("stop.html").toString()));
            window.until(
                    "the reopened page",
                    () ->
                            explore.explorationTree().isPresent()
                                    && !explore.explorationTree().equals(savedTree));
            var tree = Fx.call(explore::explorationTree).orElseThrow();
            assertEquals(3, Fx.call(tree::allNodes).size());
            assertEquals(1, Fx.call(tree::currentNode).interventions().stoppedHosts().size());
        }
    }

    @Test
    void restoredSearchKeepsItsVerdictOnThePage(@TempDir Path config) throws Exception {
        Files.writeString(
                folder.resolve("Door.java"),
                MODEL.replace("!= 2", ">= 0").replace(".mayStop()", ""));
        var settings = new FileSettings(config.resolve("settings"), Assertions::fail);
        try (var window = new OpenWindow(Theme.LIGHT, 1366, 768, settings)) {
            window.open(folder.toString());
            window.press(KeyCode.F5);
            window.await(
                    window.model().searchRun().stateProperty(),
                    RunState.Finished.class::isInstance);
            window.model().store().flush();
        }
        try (var window = new OpenWindow(Theme.LIGHT, 1366, 768, settings)) {
            window.open(folder.toString());
            window.await(
                    window.model().searchRun().stateProperty(),
                    RunState.Restored.class::isInstance);
            window.await(Fx.call(window.model().traceFiles()::canSaveTrace), it -> it);
            assertTrue(export(window, "restored.html").contains("door · Deadlock"));
        }
    }

    private static void awaitVerdict(OpenWindow window, ClaimVerdict verdict) {
        window.await(
                window.model().claims().rowsProperty(),
                rows -> rows.stream().anyMatch(it -> it.status().verdict() == verdict));
    }

    private String export(OpenWindow window, String fileName) throws IOException {
        var file = folder.resolve(fileName);
        window.chooseFiles(file);
        window.press(KeyCode.CONTROL, KeyCode.T);
        window.until(fileName, () -> Files.exists(file));
        var text = Files.readString(file);
        assertFalse(fileName.endsWith(".html") && text.contains(folder.toString()), text);
        return text;
    }
}
