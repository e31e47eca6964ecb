package dev.ironwright.workbench.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.workbench.fixtures.Payments;
import dev.ironwright.workbench.state.Page;
import dev.ironwright.workbench.theme.Theme;

import javafx.scene.control.Labeled;
import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

@Tag("integration")
class KeptResultsWindowTest {
    @Test
    void bugIsFixedWithoutLeavingTheEditor(@TempDir Path folder) throws IOException {
        var file = Files.writeString(folder.resolve("Payment.java"), Payments.SOURCE);
        try (var window = new OpenWindow(Theme.LIGHT, 1366, 768)) {
            window.open(file.toString());
            window.clickInto(".code-area");
            setText(window, Payments.SOURCE + "}");
            window.await(window.model().source().diagnosticsProperty(), it -> !it.isEmpty());
            assertEquals("Payment.java cannot be checked yet", window.text(".banner-headline"));
            setText(window, Payments.SOURCE);

            window.whileBusy(() -> {
                window.press(KeyCode.F5);
                window.press(KeyCode.DOWN);
            });
            awaitStatus(window, "violates Once");
            assertTrue(Fx.call(() -> window.holdsFocus(".code-area")));
            assertEquals(Page.MODEL, window.model().pageProperty().get());
            window.screenshot("kept-violated");

            setText(window, Payments.FIXED);
            window.press(KeyCode.CONTROL, KeyCode.S);
            awaitStatus(window, "stopped before state 4: is a duplicate");
            window.click(".open-replay");
            window.screenshot("kept-replay");
            window.press(KeyCode.CONTROL, KeyCode.DIGIT1);
            window.click("#banner-trace");
            var displayed = window.model().trace().displayedTraceProperty().get();
            assertEquals("violates Once", displayed.orElseThrow().title());

            window.press(KeyCode.CONTROL, KeyCode.DIGIT1);
            window.clickInto(".code-area");
            window.press(KeyCode.F5);
            window.until("the verdict", () -> window.shows(".banner-good"));
            assertTrue(Fx.call(() -> window.holdsFocus(".code-area")));
            assertFalse(Fx.call(() -> window.shows("#banner-trace")));
            window.screenshot("kept-fixed");

            window.click(".compare-replay");
            window.until("the comparison", () -> window.shows("#divergence"));
            assertTrue(Fx.call(() -> window.shows(".banner-neutral")));
            window.screenshot("kept-compared");
            window.press(KeyCode.CONTROL, KeyCode.DIGIT1);
            window.click(".dismiss-counterexample");
            assertFalse(Fx.call(() -> window.shows(".counterexamples")));
            window.awaitFocus(".code-area");
        }
    }

    private static void setText(OpenWindow window, String text) {
        var file = window.model().source().displayedFileProperty().get().orElseThrow();
        Fx.run(() -> file.textProperty().set(text));
    }

    private static void awaitStatus(OpenWindow window, String status) {
        window.until(
                status,
                () ->
                        window.all(".counterexample-status").stream()
                                .anyMatch(label -> ((Labeled) label).getText().equals(status)));
    }
}
