package dev.ironwright.workbench.window;

import static dev.ironwright.workbench.window.ExploreWindowTest.current;
import static dev.ironwright.workbench.window.ExploreWindowTest.settle;
import static dev.ironwright.workbench.window.ViewChangeWindowTest.assertShows;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.workbench.run.RunState;
import dev.ironwright.workbench.source.CompilationState;
import dev.ironwright.workbench.theme.Theme;

import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/// Follows the keyboard instructions of the lessons on Paxos and view changes.
@Tag("integration")
class LectureWindowTest {

    private static final Path COURSE = Path.of("..", "course");
    private static final String PROTOCOL = "viewstamped-replication";

    @Test
    void paxosLessonCanBeFollowedWithItsDocumentedKeysAndAnswers() throws IOException {
        var answers = documentedAnswers("paxos");
        assertEquals(List.of("none", "RED", "RED", "none"), answers);
        try (var window = new OpenWindow(Theme.LIGHT, 1600, 1000)) {
            ExploreWindowTest.explore(window, "paxos");
            openScenarioFile(window, "paxos/two-ballots");
            window.press(KeyCode.SHIFT, KeyCode.F11);
            window.screenshot("lecture-paxos-start");
            window.press(KeyCode.RIGHT);
            assertTrue(window.text(".standing-note .label").startsWith("Phase 1a"));
            advanceToQuestion(window, 6);
            answer(window, answers.get(0), "none");
            assertShows(window, "observer", "nothing chosen");

            advanceToQuestion(window, 7);
            assertFalse(Fx.call(() -> window.shows(".slide-answer")));
            typeAnswer(window, "2");
            assertTrue(window.text("#judged").endsWith("Write a set, such as {YELLOW}, or none."));
            window.screenshot("lecture-paxos-hint");
            typeAnswer(window, "green");
            assertEquals("green is incorrect.", window.text("#judged"));
            answer(window, answers.get(1), "RED");
            assertShows(window, "observer", "RED chosen");
            window.press(KeyCode.PAGE_UP);
            assertTrue(window.text(".slide-prompt").startsWith("2. "));
            window.press(KeyCode.LEFT);
            assertEquals("Answer: none", window.text(".slide-answer"));
            advanceToQuestion(window, 7);
            answer(window, "{RED}", "RED");

            advanceToQuestion(window, 13);
            assertShows(window, "proposer1", "wants GREEN", "heard RED in 1");
            answer(window, answers.get(2), "RED");
            assertShows(window, "proposer1", "heard RED in 1", "proposed RED");
            assertFalse(Fx.call(() -> window.shows(".standing-good")));

            advanceToQuestion(window, 16);
            window.click("#choice-RED");
            assertEquals("RED is incorrect.", window.text("#judged"));
            window.screenshot("lecture-paxos-choices");
            answer(window, answers.get(3), "none");
            window.press(KeyCode.RIGHT);
            window.press(KeyCode.RIGHT);
            settle(window);
            assertShows(window, "learner0", "learned RED");
            window.press(KeyCode.ESCAPE);
            assertTrue(Fx.call(() -> window.shows(".menu-bar")));
            chooseScenarioItem(window, "Duelling proposers");
            assertShows(window, "observer", "nothing chosen");
        }
    }

    /// Returns the answers in the question tables of a lesson.
    private static List<String> documentedAnswers(String lesson) throws IOException {
        return Pattern.compile("(?m)^\\| \\d\\. [^|]+\\| `([^`]+)`")
                .matcher(Files.readString(COURSE.resolve(lesson).resolve("lesson.md")))
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    private static void openScenarioFile(OpenWindow window, String name) {
        window.chooseScenario(COURSE.resolve(name + ".scenario"));
        chooseScenarioItem(window, "Open a scenario…");
    }

    private static void chooseScenarioItem(OpenWindow window, String itemText) {
        var explore = window.model().explore();
        var previousTree = Fx.call(explore::explorationTree);
        window.click("#explorations");
        window.until("the menu", () -> MenuBarWindowTest.shownMenu().isPresent());
        Fx.awaitPulses(2);
        MenuBarWindowTest.clickItem(
                Fx.call(() -> MenuBarWindowTest.shownMenu().orElseThrow()), itemText);
        window.until(
                "the scenario",
                () ->
                        explore.explorationTree().isPresent()
                                && !explore.explorationTree().equals(previousTree));
        settle(window);
    }

    private static void advanceToQuestion(OpenWindow window, int expectedDepth) {
        for (int depth = current(window).depth(); depth <= expectedDepth; depth++) {
            assertFalse(Fx.call(() -> window.shows("#answer")));
            window.press(KeyCode.RIGHT);
        }
        settle(window);
        assertEquals(expectedDepth, current(window).depth());
        assertTrue(Fx.call(() -> window.holdsFocus("#answer")));
    }

    private static void typeAnswer(OpenWindow window, String answerText) {
        window.awaitFocus("#answer");
        window.typeInto("#answer", answerText);
        window.press(KeyCode.ENTER);
    }

    private static void answer(OpenWindow window, String answerText, String shownAnswer) {
        typeAnswer(window, answerText);
        assertEquals("Correct. Answer: " + shownAnswer, window.text(".slide-answer"));
        settle(window);
    }

    private static void presentViewChangeScenarios(OpenWindow window) throws IOException {
        var answers = documentedAnswers("view-changes");
        assertEquals(5, answers.size());
        openScenarioFile(window, "view-changes/failover");
        window.press(KeyCode.SHIFT, KeyCode.F11);
        advanceToQuestion(window, 1);
        answer(window, answers.get(0), "0");
        assertShows(window, "replica0", "0 committed");
        advanceToQuestion(window, 3);
        answer(window, answers.get(1), "VIEW_CHANGE");
        assertShows(window, "replica2", "VIEW CHANGE");
        advanceToQuestion(window, 6);
        answer(window, answers.get(2), "1");
        assertShows(window, "replica1", "PRIMARY", "#1");

        openScenarioFile(window, "view-changes/two-leaders");
        advanceToQuestion(window, 5);
        answer(window, answers.get(3), "0");
        assertShows(window, "replica0", "PRIMARY", "view 0");
        advanceToQuestion(window, 10);
        answer(window, answers.get(4), "0");
        assertShows(window, "replica0", "log empty");
        window.press(KeyCode.ESCAPE);
    }

    @Tag("extended")
    @Test
    void viewChangeLessonCanBeFollowedWithItsDocumentedKeys(@TempDir Path folder) throws Exception {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            choose(window, "viewstamped", PROTOCOL, 1);
            window.press(KeyCode.CONTROL, KeyCode.DIGIT4);
            window.until(
                    "the explorer", () -> window.model().explore().explorationTree().isPresent());
            ExploreWindowTest.openScenario(window, PROTOCOL + "/prepared-and-carried-over");
            for (int i = 0; i < 7; i++) {
                window.press(KeyCode.ALT, KeyCode.RIGHT);
                settle(window);
            }
            assertTrue(
                    current(window)
                            .claimResults()
                            .orElseThrow()
                            .reachedGoals()
                            .contains("PreparedIsCarriedOver"));
            window.screenshot("80-lecture-new-view");
            var change = folder.resolve("view-change.svg");
            window.chooseFiles(change);
            window.press(KeyCode.CONTROL, KeyCode.T);
            window.until("the slide", () -> isCompleteSvg(change));
            assertTrue(Files.readString(change).contains("ReceiveStartView"));

            presentViewChangeScenarios(window);
            choose(window, "any-log", PROTOCOL + ":any-log", 2);
            run(window);
            window.press(KeyCode.SHIFT, KeyCode.F11);
            window.awaitFocus(".hosts");
            settle(window);
            window.press(KeyCode.HOME);
            for (int i = 0; i < 7; i++) {
                window.press(KeyCode.DOWN);
            }
            settle(window);
            assertEquals(7, current(window).depth());
            window.screenshot("81-lecture-wrong-log");
            var slide = folder.resolve("wrong-log.svg");
            window.chooseFiles(slide);
            window.press(KeyCode.CONTROL, KeyCode.T);
            window.until("the slide", () -> Files.exists(slide));
        }
    }

    private static boolean isCompleteSvg(Path file) {
        try {
            return Files.readString(file).contains("</svg>");
        } catch (IOException _) {
            return false;
        }
    }

    private static void choose(OpenWindow window, String words, String spec, int down) {
        window.press(KeyCode.CONTROL, KeyCode.L);
        window.type(words);
        for (int i = 0; i < down; i++) {
            window.press(KeyCode.DOWN);
        }
        window.press(KeyCode.ENTER);
        window.await(window.model().source().modelNameOrPathProperty(), spec::equals);
        window.await(
                window.model().source().compilationStateProperty(),
                CompilationState.Ready.class::isInstance);
    }

    private static void run(OpenWindow window) {
        window.press(KeyCode.F5);
        window.await(
                window.model().searchRun().stateProperty(), RunState.Finished.class::isInstance);
    }
}
