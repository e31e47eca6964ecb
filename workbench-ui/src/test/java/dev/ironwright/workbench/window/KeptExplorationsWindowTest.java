package dev.ironwright.workbench.window;

import static dev.ironwright.workbench.window.ExploreWindowTest.current;
import static dev.ironwright.workbench.window.ExploreWindowTest.explore;
import static dev.ironwright.workbench.window.ExploreWindowTest.openScenario;
import static dev.ironwright.workbench.window.ExploreWindowTest.settle;
import static dev.ironwright.workbench.window.ExploreWindowTest.takeFourSteps;
import static dev.ironwright.workbench.window.ExploreWindowTest.tree;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.workbench.source.CompilationState;
import dev.ironwright.workbench.theme.Theme;

import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Checks that explorations survive opening a scenario, changing bounds and undoing removals.
@Tag("integration")
class KeptExplorationsWindowTest {

    @Test
    void previousExplorationCanBeRestoredAfterOpeningAScenario() {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            explore(window, "paxos");
            takeFourSteps(window);
            var original = tree(window);
            var position = current(window);
            openScenario(window, "paxos/duelling-proposers");
            assertNotSame(original, tree(window));
            window.screenshot("60-exploration-kept");
            window.click("#back-to-exploration");
            settle(window);
            assertSame(position, current(window));
            window.press(KeyCode.CONTROL, KeyCode.Z);
            settle(window);
            assertEquals(0, current(window).depth(), "the scenario again");
            var title = window.model().explore().scenario().titleProperty().get();
            assertEquals("Duelling proposers", title);
            window.press(KeyCode.ALT, KeyCode.RIGHT);
            settle(window);
            window.press(KeyCode.CONTROL, KeyCode.Z);
            settle(window);
            window.press(KeyCode.CONTROL, KeyCode.SHIFT, KeyCode.Z);
            settle(window);
            assertEquals(1, current(window).depth());
            window.press(KeyCode.CONTROL, KeyCode.Z);
            window.press(KeyCode.CONTROL, KeyCode.Z);
            settle(window);
            assertSame(original, tree(window));
            Fx.run(() -> window.appearance().toggleTheme());
            window.screenshot("61-exploration-back-dark");
        }
    }

    @Test
    void undoRevertsJumpsBranchRemovalsAndRestarts() {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            explore(window, "paxos");
            takeFourSteps(window);
            var end = current(window);
            window.clickBranch("StartBallot");
            settle(window);
            assertEquals(1, current(window).depth());
            window.chooseMore("Undo");
            settle(window);
            assertSame(end, current(window));
            window.clickBranch("StartBallot");
            settle(window);
            window.press(KeyCode.DELETE);
            settle(window);
            assertEquals(1, tree(window).nodeCount());
            window.press(KeyCode.CONTROL, KeyCode.Z);
            settle(window);
            assertEquals(5, tree(window).nodeCount());
            assertEquals(1, current(window).depth());
            window.press(KeyCode.CONTROL, KeyCode.Y);
            settle(window);
            assertEquals(1, tree(window).nodeCount());
            window.press(KeyCode.CONTROL, KeyCode.Z);
            settle(window);
            var original = tree(window);
            window.setBound("lastBallot", "2");
            window.screenshot("62-bounds-changed");
            window.click("#explore-anew");
            ExploreWindowTest.awaitOtherTree(window, original);
            settle(window);
            window.press(KeyCode.CONTROL, KeyCode.Z);
            settle(window);
            assertSame(original, tree(window));
            assertEquals(5, original.nodeCount());
        }
    }

    @Test
    void closingWithUnsavedNotesAsksForConfirmation(@TempDir Path folder) throws IOException {
        var other = Files.writeString(folder.resolve("mine.scenario"), "Another one\n");
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            explore(window, "lock");
            window.clickTab("Notes");
            window.clickInto("#story-note");
            window.type("mine");
            window.press(KeyCode.CONTROL, KeyCode.DIGIT1);
            window.close("stays");
            window.screenshot("63-notes");
            window.click("#answer-2");
            window.until("the dialog to close", () -> window.all("#answer-cancel").isEmpty());
            settle(window);
            assertEquals(List.of("mine"), current(window).notes());
            window.chooseScenario(other);
            window.chooseMore("Save all branches");
            window.click("#answer-cancel");
            window.until("the dialog to close", () -> window.all("#answer-cancel").isEmpty());
            assertEquals("Another one\n", Files.readString(other));
            window.chooseMore("Save all branches");
            window.click("#answer-2");
            var message = window.model().explore().scenario().statusMessageProperty();
            window.await(message, text -> text.startsWith("Saved"));
            window.close("closes");
        }
    }

    @Test
    void saveButtonOfTheCloseDialogClosesOnlyOnceTheScenarioIsWritten(@TempDir Path folder)
            throws IOException {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            explore(window, "lock");
            window.press(KeyCode.CONTROL, KeyCode.R);
            settle(window);
            window.close("stays");
            window.screenshot("close-with-unsaved-exploration");
            window.click("#answer-1"); // The file dialog is cancelled.
            window.close("stays");
            var file = folder.resolve("mine.scenario");
            window.chooseScenario(file);
            window.click("#answer-1");
            window.until("the closed window", () -> !window.isShown());
            assertTrue(Files.readString(file).contains("lock"));
        }
    }

    @Test
    void enteredBoundsAreRestoredWhenAModelIsReopened() {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            window.open("lock");
            window.setBound("hosts", "4");
            window.clickLine(".library-tree", "die-hard");
            window.await(window.model().source().modelNameOrPathProperty(), "die-hard"::equals);
            window.await(
                    window.model().source().compilationStateProperty(),
                    CompilationState.Ready.class::isInstance);
            window.open("lock");
            assertEquals(
                    "./ironwright check lock --set hosts=4",
                    window.model().form().commandLine().get());
        }
    }
}
