package dev.ironwright.workbench.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.workbench.run.RunState;
import dev.ironwright.workbench.theme.Theme;

import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import javafx.scene.text.Text;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

/// Checks that Raft's state machine diagram follows the selected step of a trace.
@Tag("extended")
class MachineWindowTest {

    private static final PseudoClass CURRENT = PseudoClass.getPseudoClass("now");

    @Test
    void stateMachineDiagramHighlightsTheHostStatesOfTheSelectedStep() {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            window.open("raft");
            window.setBound("terms", "1");
            window.setBound("entries", "1");
            window.press(KeyCode.F5);
            window.await(
                    window.model().searchRun().stateProperty(),
                    RunState.Finished.class::isInstance);
            window.press(KeyCode.CONTROL, KeyCode.DIGIT3);
            window.chooseMore("State machine");
            window.until("three states", () -> boxes(window).size() == 3);
            window.until(
                    "a step", () -> occupiedStates(window).equals(List.of("FOLLOWER", "LEADER")));
            window.screenshot("70-state-machine");
            assertLabelsFit(window);
            window.press(KeyCode.HOME);
            window.until("all follow", () -> occupiedStates(window).equals(List.of("FOLLOWER")));
            window.press(KeyCode.RIGHT);
            window.until("one stands", () -> occupiedStates(window).contains("CANDIDATE"));

            window.click("#machine-fields");
            window.press(KeyCode.DOWN);
            window.screenshot("71-state-machine-fields");
            window.press(KeyCode.ESCAPE);
            Fx.run(() -> window.appearance().toggleTheme());
            Fx.run(() -> window.appearance().setZoomFactor(1.75));
            window.screenshot("72-state-machine-dark-large");
        }
    }

    private static List<Node> boxes(OpenWindow window) {
        return window.all(".machine-box");
    }

    /// Returns the titles of the state machine boxes that are highlighted as some host's
    /// current state.
    private static List<String> occupiedStates(OpenWindow window) {
        return boxes(window).stream()
                .filter(box -> box.getPseudoClassStates().contains(CURRENT))
                .map(box -> ((Label) box.lookup(".machine-title")).getText())
                .toList();
    }

    /// Asserts that no label of the state machine diagram is truncated.
    private static void assertLabelsFit(OpenWindow window) {
        var labels =
                Fx.call(() -> {
                    var all = new ArrayList<>(window.all(".machine-label"));
                    all.addAll(window.all(".machine-title"));
                    all.addAll(window.all(".machine-staying"));
                    return all;
                });
        assertTrue(labels.size() > 6);
        for (var label : labels) {
            var text = ((Text) label.lookup(".text")).getText();
            assertEquals(((Label) label).getText(), text);
        }
    }
}
