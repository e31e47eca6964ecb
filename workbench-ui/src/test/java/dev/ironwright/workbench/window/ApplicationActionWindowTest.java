package dev.ironwright.workbench.window;

import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.ironwright.workbench.theme.Theme;

import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.nio.file.Path;

/// In manual exploration, the user triggers an application's action.
@Tag("integration")
class ApplicationActionWindowTest {

    private static final String RESIGN = "#host-node0 .action-Resign";

    @Test
    void actionIsAButtonAndIsNeverTakenAutomatically() {
        var model = Path.of(System.getProperty("tests.root"), "samples/tutorial/Tickets.java");
        try (var window = new OpenWindow(Theme.LIGHT, 1366, 768)) {
            window.open(model.toString());
            window.press(KeyCode.CONTROL, KeyCode.DIGIT4);
            window.until("the hosts", () -> window.shows(RESIGN));
            assertFalse(Fx.call(() -> canResign(window)));

            window.clickEnabled("#host-node0 .host-timeout");
            window.until("the candidate", () -> showsCandidate(window));
            window.clickEnabled("#run-until-quiet");
            window.until("the leader", () -> canResign(window));
            window.screenshot("application-action");
        }
    }

    private static boolean showsCandidate(OpenWindow window) {
        return window.all("#host-node0 .label").stream()
                .anyMatch(it -> ((Label) it).getText().contains("CANDIDATE"));
    }

    private static boolean canResign(OpenWindow window) {
        return window.shows(RESIGN) && !window.node(RESIGN).isDisabled();
    }
}
