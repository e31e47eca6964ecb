package dev.ironwright.workbench.window;

import static dev.ironwright.workbench.window.ExploreWindowTest.current;
import static dev.ironwright.workbench.window.ExploreWindowTest.settle;
import static dev.ironwright.workbench.window.ExploreWindowTest.tree;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.ModelJar;
import dev.ironwright.workbench.theme.Theme;

import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Tests the student exercises: scenario quiz questions and manual bug hunts.
@Tag("extended")
class ExercisesWindowTest {

    private static final String QUIZ =
            """
            Who may vote?
            A proposer asks for promises, and another comes between.

            model: paxos

            proposer0: StartBallot
            acceptor0: GivePromise <- proposer0 Prepare
            ask: acceptor0.promised
            proposer1: StartBallot
            acceptor0: GivePromise <- proposer1 Prepare
            note: The first proposal is still on its way.
            ask: acceptor0.promised
            ask: acceptor0.vote
            """;

    @TempDir private Path folder;

    @Test
    void quizScenarioStopsAtEachQuestionUntilItIsAnswered() throws IOException {
        var file = Files.writeString(folder.resolve("vote.scenario"), QUIZ);
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            ExploreWindowTest.explore(window, "lock");
            window.chooseScenario(file);
            Fx.run(() -> window.model().explore().scenario().setGradedFiles(file::equals));
            Fx.run(() -> window.model().explore().scenario().openScenario(file));
            window.until("the question", () -> window.shows("#next-slide"));
            settle(window);
            assertEquals(1, tree(window).activePath().size());
            window.clickTab("Actions");
            assertFalse(window.shows(".choice-list"));
            assertFalse(window.shows("#ask"));
            window.click("#next-slide");
            window.press(KeyCode.PAGE_DOWN);
            settle(window);
            window.screenshot("90-question");
            assertEquals(
                    "Next step: acceptor0 receives Prepare from proposer0",
                    window.text(".slide-next-step"));
            assertFalse(window.shows("#reveal-answer"));
            window.press(KeyCode.PAGE_DOWN);
            assertEquals("Answer the question to continue.", window.text("#judged"));

            answer(window, "2", "2 is incorrect.");
            assertEquals(2, tree(window).activePath().size());
            answer(window, "1", "Correct.");
            settle(window);
            assertEquals(2, current(window).depth());
            window.screenshot("91-answered");
            window.press(KeyCode.CONTROL, KeyCode.R);
            assertEquals(2, current(window).depth(), "no step goes round the question");

            var savedFile = folder.resolve("mine.scenario");
            window.chooseScenario(savedFile);
            window.chooseMore("Save all branches");
            var scenario = window.model().explore().scenario();
            window.await(scenario.statusMessageProperty(), text -> text.startsWith("Saved"));
            assertEquals(
                    QUIZ.replaceFirst("promised\n", "promised == 1\n"),
                    Files.readString(savedFile));

            window.click("#next-slide");
            window.click("#next-slide");
            answer(window, "2", "");
            assertEquals("Answer (acceptor0's promised): 2", window.text(".slide-answer"));
            answer(window, "none", "Correct.");
            window.until("the actions", () -> window.shows(".choice-list"));
            settle(window);
            assertEquals(4, current(window).depth());
            window.screenshot("92-all-answered");
        }
    }

    private static void answer(OpenWindow window, String value, String expectedFeedback) {
        window.clickInto("#answer");
        window.press(KeyCode.CONTROL, KeyCode.A);
        window.type(value);
        window.click("#give-answer");
        window.await(
                window.model().explore().scenario().questions().feedbackProperty(),
                expectedFeedback::equals);
    }

    @Test
    void bugHuntModeDisablesSearchAndLetsUserSaveAManuallyFoundViolation() throws IOException {
        var file = folder.resolve("found.scenario");
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            var jar = folder.resolve("anna.jar");
            try (var out = Files.newOutputStream(jar)) {
                ModelJar.write(Loader.sources("lock:keeps-the-lock").files(), out);
            }
            window.open(jar.toString());
            Fx.run(() -> window.model().setBugHunt(true));
            window.until(
                    "the explorer", () -> window.model().explore().explorationTree().isPresent());
            settle(window);
            assertFalse(window.shows("#ask"));

            assertFalse(window.model().canRun().get());
            window.press(KeyCode.F5);
            window.press(KeyCode.CONTROL, KeyCode.F5);
            assertFalse(window.model().searchRun().isRunning().get());
            window.clickAction("Grant");
            settle(window);
            window.clickAction("Accept");
            settle(window);
            assertFalse(current(window).claimResults().orElseThrow().violations().isEmpty());
            window.screenshot("93-hunt");
            window.chooseScenario(file);
            window.chooseMore("Save all branches");
            var scenario = window.model().explore().scenario();
            window.await(scenario.statusMessageProperty(), text -> text.startsWith("Saved"));
            var saved = Files.readString(file);
            assertTrue(saved.contains("\ncheck: violates MutualExclusion\n"), saved);
            Fx.run(() -> window.model().setBugHunt(false));
            window.until("the search", () -> window.shows("#ask"));
            assertTrue(window.model().canRun().get());
        }
    }
}
