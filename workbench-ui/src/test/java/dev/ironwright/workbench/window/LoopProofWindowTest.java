package dev.ironwright.workbench.window;

import static dev.ironwright.workbench.window.FailedProofWindowTest.LOCKED;
import static dev.ironwright.workbench.window.FailedProofWindowTest.MODEL;
import static dev.ironwright.workbench.window.FailedProofWindowTest.TIMED;
import static dev.ironwright.workbench.window.FailedProofWindowTest.assertNothingIsGreen;
import static dev.ironwright.workbench.window.FailedProofWindowTest.run;
import static dev.ironwright.workbench.window.FailedProofWindowTest.text;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.workbench.services.Settings;
import dev.ironwright.workbench.theme.Theme;

import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Shows the failed proof of a loop.
@Tag("integration")
class LoopProofWindowTest {
    @Test
    void weakLoopInvariantIsNamedWithAState(@TempDir Path folder) throws IOException {
        var loop =
                """
                int heat = 0;
                for (int i = 0; i < at.index(); i++) {
                    assert heat >= 0 && heat != 3;
                    heat += 2;
                }
                """;
        var model = MODEL.replace("if (!self.timed) return", loop + "if (!self.timed) return");
        var file =
                Files.writeString(
                        folder.resolve("Oven.java"),
                        model.replace("/// A hot oven", LOCKED + TIMED + "/// A hot oven"));
        try (var window = new OpenWindow(Theme.LIGHT, 1366, 768, Settings.inMemory())) {
            window.open(file.toString());
            window.press(KeyCode.CONTROL, KeyCode.DIGIT5);
            ProofWindowTest.awaitLemmas(window);
            run(window, "#prove-claims");
            Fx.awaitPulses(2);
            window.screenshot("proof-weak-loop-invariant");
            var report = text(window, ".claims-page");
            assertTrue(report.matches("(?s).*heat != 3.* is preserved by the loop.*"), report);
            assertTrue(report.contains("Finish might fail"), report);
            assertNothingIsGreen(window);
        }
    }
}
