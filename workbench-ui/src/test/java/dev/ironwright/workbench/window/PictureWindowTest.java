package dev.ironwright.workbench.window;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.workbench.run.RunState;
import dev.ironwright.workbench.theme.Theme;

import javafx.scene.input.KeyCode;
import javafx.scene.text.Text;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Tests the display and export of custom state pictures, histories and state graphs.
@Tag("extended")
class PictureWindowTest {

    @Test
    void statePictureFollowsArrowKeyNavigation(@TempDir Path folder) throws IOException {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            window.open("lock");
            runSearch(window);
            window.click("#show-overview");
            window.click("#show-picture");
            window.until("the third host", () -> texts(window).contains("host2"));
            window.press(KeyCode.HOME);
            window.until("the beginning", () -> texts(window).contains("epoch 1"));
            assertFalse(Fx.call(() -> texts(window)).contains("lock, epoch 2"));
            window.press(KeyCode.RIGHT);
            window.until("the lock on its way", () -> texts(window).contains("lock, epoch 2"));
            window.screenshot("80-picture-lock");
            var file = folder.resolve("state.svg");
            save(window, "#save-picture", file);
            assertTrue(Files.readString(file).contains(">lock, epoch 2</text>"));
        }
    }

    @Test
    void historyAndStateGraphDiagramsCanBeShownAndExported(@TempDir Path folder) {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            window.open("single-copy-register");
            window.setBound("servers", "2");
            runSearch(window);
            window.click("#show-history");
            window.until("the read", () -> texts(window).contains("Read → -"));
            window.screenshot("85-history");
            save(window, "#save-picture", folder.resolve("history.pdf"));

            window.press(KeyCode.ALT, KeyCode.HOME);
            window.until("the beginning", () -> !texts(window).contains("Read → -"));
            window.chooseMore("State machine");
            window.until("the servers", () -> window.shows(".explore .machine-box"));

            window.open("lock");
            runSearch(window);
            window.chooseMore("State machine");
            window.until("the state machine", () -> window.shows(".machine-box"));
            window.click("#machine-host");
            window.press(KeyCode.END);
            window.press(KeyCode.ENTER);
            window.until("all states", () -> window.all(".machine-box").size() == 11);
            window.screenshot("86-system");
            save(window, "#save-machine", folder.resolve("system.puml"));
        }
    }

    private static void save(OpenWindow window, String button, Path file) {
        window.chooseFiles(file);
        window.click(button);
        window.until("the saved file", () -> Files.exists(file));
    }

    @Test
    void pictureLabelsNeverOverlap() {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            for (var protocol : List.of("raft", "paxos")) {
                window.open(protocol);
                window.setBound("lastBallot", "2");
                window.setBound("candidates", "0,1");
                window.setBound("entries", "1");
                runSearch(window);
                if (!window.shows(".picture")) {
                    window.click("#show-overview");
                    window.click("#show-picture");
                }
                window.until(protocol + " drawn", () -> texts(window).size() > 6);
                window.screenshot("82-picture-" + protocol);
                int steps = window.model().trace().stepRowsProperty().get().size();
                for (int i = 1; i < steps; i++) {
                    window.press(KeyCode.LEFT);
                    assertNoTextOverlaps(window);
                }
                window.press(KeyCode.END);
                Fx.run(() -> window.appearance().toggleTheme());
                Fx.run(() -> window.appearance().setZoomFactor(1.75));
                window.screenshot("83-picture-" + protocol + "-dark-large", 1920, 1080);
                Fx.run(() -> window.appearance().toggleTheme());
                Fx.run(() -> window.appearance().setZoomFactor(1));
            }
        }
    }

    private static void runSearch(OpenWindow window) {
        window.press(KeyCode.F5);
        window.await(
                window.model().searchRun().stateProperty(), RunState.Finished.class::isInstance);
        window.press(KeyCode.CONTROL, KeyCode.DIGIT3);
    }

    private static List<String> texts(OpenWindow window) {
        return window.all(".picture-text").stream().map(text -> ((Text) text).getText()).toList();
    }

    private static void assertNoTextOverlaps(OpenWindow window) {
        var texts =
                Fx.call(() ->
                        window.all(".picture-text").stream()
                                .map(text -> text.localToScene(text.getLayoutBounds()))
                                .toList());
        assertTrue(texts.size() > 3);
        for (int i = 0; i < texts.size(); i++) {
            for (int j = 0; j < i; j++) {
                assertFalse(texts.get(i).intersects(texts.get(j)), i + " lies on " + j);
            }
        }
    }
}
