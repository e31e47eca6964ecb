package dev.ironwright.workbench.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.workbench.run.RunState;
import dev.ironwright.workbench.source.CompilationState;
import dev.ironwright.workbench.state.Page;
import dev.ironwright.workbench.theme.Theme;

import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Tests that Run checks the model of the exploration that the window shows.
@Tag("extended")
class ScenarioModelWindowTest {

    @Test
    void runCommandUsesTheModelAndBoundsOfTheOpenedScenario(@TempDir Path folder)
            throws IOException {
        var scenarioFile =
                Files.writeString(
                        folder.resolve("grant.scenario"),
                        "A grant\nmodel: lock:ignores-epochs\nset: hosts=4\nhost0: Grant\n");
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            window.open("two-phase-commit");
            window.chooseFiles(scenarioFile);
            window.press(KeyCode.CONTROL, KeyCode.O);
            awaitModel(window, "lock:ignores-epochs");
            assertEquals(Page.EXPLORE, window.model().pageProperty().get());
            assertEquals("A grant", window.model().explore().scenario().titleProperty().get());
            window.press(KeyCode.F5);
            var runState =
                    window.await(
                            window.model().searchRun().stateProperty(),
                            RunState.Finished.class::isInstance);
            var searchedModel = runState.searchedModel().orElseThrow();
            assertEquals("lock:ignores-epochs", searchedModel.modelNameOrPath());
            assertTrue(searchedModel.commandLine().contains("hosts=4"), searchedModel::commandLine);

            assertTrue(window.text(".banner-claim").endsWith("” is violated"));
            window.screenshot("violation-banner");
            window.click("#banner-source");
            window.await(window.model().pageProperty(), Page.MODEL::equals);
            assertFalse(Fx.call(() -> window.shows(".banner-evidence")));
            window.screenshot("violation-source");
        }
    }

    @Test
    void returningToAnEarlierExplorationReopensItsModel() {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            window.open("lock");
            window.press(KeyCode.CONTROL, KeyCode.DIGIT4);
            window.until(
                    "the exploration",
                    () -> window.model().explore().explorationTree().isPresent());
            window.press(KeyCode.CONTROL, KeyCode.R);
            ExploreWindowTest.openScenario(window, "two-phase-commit/prepared-and-waiting");
            awaitModel(window, "two-phase-commit");
            Fx.run(window.model().explore()::undo);
            awaitModel(window, "lock");
        }
    }

    private static void awaitModel(OpenWindow window, String modelName) {
        window.await(window.model().modelTitle(), modelName::equals);
        window.await(
                window.model().source().compilationStateProperty(),
                CompilationState.Ready.class::isInstance);
    }
}
