package dev.ironwright.workbench.window;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Verdict;
import dev.ironwright.workbench.run.RunState;
import dev.ironwright.workbench.source.CompilationState;
import dev.ironwright.workbench.theme.Theme;

import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;

/// Checks that a project created from a template compiles and satisfies its claims.
@Tag("extended")
class NewProtocolWindowTest {

    @Test
    void codeForANewProjectCanBeGeneratedIntoASiblingFolder(@TempDir Path folder) {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            window.chooseFiles(folder.resolve("my-protocol"));
            window.click("#start-new");
            window.click("#answer-1");
            window.await(
                    window.model().source().compilationStateProperty(),
                    CompilationState.Ready.class::isInstance);
            assertTrue(Files.isExecutable(folder.resolve("my-protocol/mvnw")));
            window.chooseFolder(folder);
            window.press(KeyCode.SHIFT, KeyCode.F9);
            var report =
                    window.await(
                            window.model().analyses().codeGeneration().reportLinesProperty(),
                            it -> !it.isEmpty());
            assertTrue(
                    Files.exists(folder.resolve("my-protocol-generated/pom.xml")),
                    report::toString);
        }
    }

    @Test
    void projectCreatedFromATemplatePassesItsCheck(@TempDir Path folder) {
        try (var window = new OpenWindow(Theme.DARK, 1280, 800)) {
            window.screenshot("60-nothing-open-dark");
            window.chooseFiles(folder.resolve("café lock"));
            window.press(KeyCode.CONTROL, KeyCode.N);
            window.until("the question", () -> window.shows("#answer-1"));
            window.screenshot("61-new-protocol-dark");
            window.click("#answer-2");
            window.await(
                    window.model().source().compilationStateProperty(),
                    CompilationState.Ready.class::isInstance);
            assertTrue(window.model().modelTitle().get().endsWith("CafeLock.java"));
            window.press(KeyCode.F5);
            var end =
                    window.await(
                            window.model().searchRun().stateProperty(),
                            RunState.Finished.class::isInstance);
            assertInstanceOf(Verdict.Holds.class, ((RunState.Finished) end).report().verdict());
        }
    }
}
