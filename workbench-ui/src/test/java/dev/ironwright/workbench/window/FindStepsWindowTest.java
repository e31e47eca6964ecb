package dev.ironwright.workbench.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.ironwright.workbench.run.RunState;
import dev.ironwright.workbench.theme.Theme;

import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests finding a trace's steps by number, text and changed field.
@Tag("extended")
class FindStepsWindowTest {

    @Test
    void searchBoxFindsTraceStepsByNumberOrByChangedField() {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            window.open("paxos:forgets-what-it-learned");
            window.press(KeyCode.F5);
            window.await(
                    window.model().searchRun().stateProperty(),
                    RunState.Finished.class::isInstance);
            window.awaitFocus(".explore:checked");
            window.press(KeyCode.CONTROL, KeyCode.G);
            window.awaitFocus("#find-steps");
            window.press(KeyCode.DIGIT7);
            window.press(KeyCode.ENTER);
            assertEquals(6, step(window), "the index of the state numbered 7");
            assertFalse(Fx.call(() -> window.shows(".steps")));

            find(window, "acceptor1.promised");
            assertEquals(2, lines(window));
            window.press(KeyCode.ENTER);
            assertEquals(9, step(window));
            window.press(KeyCode.ENTER);
            assertEquals(2, step(window));
            window.screenshot("59-find-steps");
            find(window, "");
            window.click("#list-steps");
            assertEquals(19, lines(window));
            assertEquals(2, step(window));

            Fx.run(
                    window.model().trace()
                            ::selectFirstState); // Its first field is visible without scrolling.
            window.click(".field-free .field-name");
            window.until("a value at each step", () -> window.all(".step-pinned").size() > 1);
            window.screenshot("80-pinned-field");
            window.click(".field-pinned .field-name");
            window.until("none", () -> !window.shows(".step-pinned"));
        }
    }

    private static void find(OpenWindow window, String words) {
        Fx.run(() -> ((TextField) window.node("#find-steps")).setText(words));
    }

    private static int step(OpenWindow window) {
        return Fx.call(() -> window.model().trace().selectedStateIndexProperty().get());
    }

    private static int lines(OpenWindow window) {
        return Fx.call(() -> ((ListView<?>) window.node(".steps")).getItems().size());
    }
}
