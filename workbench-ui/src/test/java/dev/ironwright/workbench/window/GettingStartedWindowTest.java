package dev.ironwright.workbench.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.workbench.run.RunState;
import dev.ironwright.workbench.theme.Theme;
import dev.ironwright.workbench.trace.detail.StepCodeLocation;

import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Checks that the model in `docs/getting-started.md` fails and that its fix holds. Also
/// captures that page's screenshots.
class GettingStartedWindowTest {

    private static final Path PAGE = Path.of("..", "docs", "getting-started.md");

    @Test
    void tutorialModelViolatesAClaimAndItsFixedVersionPasses() throws IOException {
        // A temporary folder's random name would appear in the screenshots.
        var folder = Files.createDirectories(Path.of("target", "getting-started"));
        var file = folder.resolve("Ticket.java");
        Files.writeString(file, codeBlock("java"));
        // The page shows the fix as a diff, which is the format of a variant.
        Files.writeString(
                folder.resolve("Ticket.fixed.variant"),
                "The tickets have numbers.\nexpect: holds\n\n" + codeBlock("diff"));
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            assertEquals("violated", run(window, file.toString()));
            assertEquals(6, window.model().trace().stepRowsProperty().get().size());
            window.await(
                    window.model().trace().codeViewModel().modelCodeLocationProperty(),
                    StepCodeLocation.Available.class::isInstance);
            window.await(
                    window.model().trace().codeViewModel().generatedCodeLocationProperty(),
                    StepCodeLocation.Available.class::isInstance);
            window.until("both codes", () -> window.all(".code-spot .code-box").size() == 2);
            WindowTest.awaitGeneratedCode(window);
            window.screenshot("first-counterexample");
            assertEquals("holds", run(window, file + ":fixed"));
            window.screenshot("first-fix");
        }
    }

    private static String run(OpenWindow window, String spec) {
        window.open(spec);
        window.press(KeyCode.F5);
        var state =
                window.await(
                        window.model().searchRun().stateProperty(),
                        current ->
                                current instanceof RunState.Finished(var subject, _, _)
                                        && subject.modelNameOrPath().equals(spec));
        return ((RunState.Finished) state).report().verdict().label();
    }

    /// Returns the page's first code block in this language.
    static String codeBlock(String language) throws IOException {
        var text = Files.readString(PAGE);
        var start = "```" + language + "\n";
        int from = text.indexOf(start) + start.length();
        assertTrue(from > start.length(), language);
        return text.substring(from, text.indexOf("```", from));
    }
}
