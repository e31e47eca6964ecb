package dev.ironwright.workbench.window;

import static dev.ironwright.workbench.window.ExploreWindowTest.current;
import static dev.ironwright.workbench.window.ExploreWindowTest.settle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.workbench.run.RunState;
import dev.ironwright.workbench.source.CompilationState;
import dev.ironwright.workbench.theme.Theme;

import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;

/// Follows the keyboard instructions of the lecture in `course/view-changes/lesson.md`.
@Tag("integration")
class LectureWindowTest {

    private static final String PROTOCOL = "viewstamped-replication";

    @Test
    void viewChangeLessonCanBeFollowedWithItsDocumentedKeys(@TempDir Path folder) throws Exception {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            choose(window, "viewstamped", PROTOCOL, 1);
            window.press(KeyCode.CONTROL, KeyCode.DIGIT4);
            window.until(
                    "the explorer", () -> window.model().explore().explorationTree().isPresent());
            ExploreWindowTest.openScenario(window, PROTOCOL + "/prepared-and-carried-over");
            for (int i = 0; i < 7; i++) {
                window.press(KeyCode.ALT, KeyCode.RIGHT);
                settle(window);
            }
            assertTrue(
                    current(window)
                            .claimResults()
                            .orElseThrow()
                            .reachedGoals()
                            .contains("PreparedIsCarriedOver"));
            window.screenshot("80-lecture-new-view");
            var change = folder.resolve("view-change.svg");
            window.chooseFiles(change);
            window.press(KeyCode.CONTROL, KeyCode.T);
            window.until("the slide", () -> Files.exists(change));
            assertTrue(Files.readString(change).contains("ReceiveStartView"));

            choose(window, "any-log", PROTOCOL + ":any-log", 2);
            run(window);
            window.press(KeyCode.SHIFT, KeyCode.F11);
            window.awaitFocus(".hosts");
            settle(window);
            window.press(KeyCode.HOME);
            for (int i = 0; i < 7; i++) {
                window.press(KeyCode.DOWN);
            }
            settle(window);
            assertEquals(7, current(window).depth());
            window.screenshot("81-lecture-wrong-log");
            var slide = folder.resolve("wrong-log.svg");
            window.chooseFiles(slide);
            window.press(KeyCode.CONTROL, KeyCode.T);
            window.until("the slide", () -> Files.exists(slide));
        }
    }

    private static void choose(OpenWindow window, String words, String spec, int down) {
        window.press(KeyCode.CONTROL, KeyCode.L);
        window.type(words);
        for (int i = 0; i < down; i++) {
            window.press(KeyCode.DOWN);
        }
        window.press(KeyCode.ENTER);
        window.await(window.model().source().modelNameOrPathProperty(), spec::equals);
        window.await(
                window.model().source().compilationStateProperty(),
                CompilationState.Ready.class::isInstance);
    }

    private static void run(OpenWindow window) {
        window.press(KeyCode.F5);
        window.await(
                window.model().searchRun().stateProperty(), RunState.Finished.class::isInstance);
    }
}
