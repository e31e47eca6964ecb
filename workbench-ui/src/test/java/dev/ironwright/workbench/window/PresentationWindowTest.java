package dev.ironwright.workbench.window;

import static dev.ironwright.workbench.window.ExploreWindowTest.current;
import static dev.ironwright.workbench.window.ExploreWindowTest.settle;
import static dev.ironwright.workbench.window.ExploreWindowTest.tree;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.invariants.scenario.Scenario;
import dev.ironwright.invariants.scenario.ScenarioLine;
import dev.ironwright.workbench.theme.Theme;

import javafx.scene.control.Labeled;
import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Presents the scenarios of the lessons on Paxos and view changes, and saves screenshots.
@Tag("extended")
class PresentationWindowTest {

    @ParameterizedTest
    @CsvSource({
        "paxos/two-ballots, 1280, 800, 1",
        "paxos/two-ballots, 1920, 1080, 1.75",
        "view-changes/failover, 1280, 800, 1",
        "view-changes/failover, 1920, 1080, 1.75",
        "view-changes/two-leaders, 1280, 800, 1",
        "view-changes/two-leaders, 1920, 1080, 1.75"
    })
    void presentationClickerShowsTheStepsThenTheQuestionThenTheAnswer(
            String name, int width, int height, double scale) throws IOException {
        var file = Path.of("..", "course", name + ".scenario");
        var lines = Scenario.parse(name, Files.readString(file)).lines();
        try (var window = new OpenWindow(Theme.LIGHT, width, height)) {
            Fx.run(() -> window.appearance().setZoomFactor(scale));
            Fx.run(() -> window.model().open(file.toString()));
            window.until("the scenario", () -> window.shows(".host-card"));
            window.press(KeyCode.SHIFT, KeyCode.F11);
            settle(window);
            var questions = window.model().explore().scenario().questions();
            var picture = "lesson-%s-%d-".formatted(name.substring(name.indexOf('/') + 1), width);
            int answered = 0;
            while (questions.currentQuestion().isPresent()
                    || current(window) != tree(window).activePath().getLast()) {
                if (Fx.call(() -> window.shows("#answer") || window.shows(".slide-answer"))) {
                    window.screenshot(
                            picture + "%02d-%d".formatted(current(window).depth(), answered));
                }
                assertFalse(Fx.call(() -> window.shows(".visit-tree")));
                assertHostsAreShownCompletely(window);
                int depth = current(window).depth();
                if (Fx.call(() -> window.shows("#answer"))) {
                    var question = questions.currentQuestion().orElseThrow();
                    assertEquals(depth + 1, question.stepCount());
                    assertTrue(Fx.call(() -> window.holdsFocus("#answer")));
                    assertEquals(question.noteText(), window.text(".slide-prompt"));

                    window.press(KeyCode.PAGE_DOWN);
                    assertEquals(depth + 1, current(window).depth());
                    assertTrue(window.text(".slide-answer").startsWith("Answer: "));
                    answered++;
                } else {
                    window.press(KeyCode.PAGE_DOWN);
                    boolean isAsking = Fx.call(() -> window.shows("#answer"));
                    assertEquals(isAsking ? depth : depth + 1, current(window).depth());
                    assertFalse(Fx.call(() -> window.shows(".slide-answer")));
                }
                settle(window);
            }
            window.screenshot(picture + "end");
            assertEquals(
                    name.endsWith("failover"),
                    Fx.call(() -> window.shows("#host-replica0 .host-status")));
            assertEquals(
                    lines.stream().filter(ScenarioLine.QuestionLine.class::isInstance).count(),
                    answered);
            assertEquals(
                    lines.stream().filter(ScenarioLine.StepLine.class::isInstance).count(),
                    current(window).depth());
        }
    }

    @Test
    void zoomingAPresentationKeepsAllCardsAndPacketsInView() {
        try (var window = new OpenWindow(Theme.DARK, 1600, 1000)) {
            Fx.run(() -> window.model().open("../course/paxos/two-ballots.scenario"));
            window.until("the scenario", () -> window.shows(".host-card"));
            window.press(KeyCode.SHIFT, KeyCode.F11);
            while (current(window).depth() < 14) {
                window.press(KeyCode.SPACE);
            }
            settle(window);
            window.screenshot("lesson-proposal-dark");
            var nameLabel = (Labeled) Fx.call(() -> window.node(".host-name"));
            assertTrue(
                    Fx.call(() ->
                            nameLabel.getFont().getSize()
                                    * nameLabel.getLocalToSceneTransform().getMyy())
                            >= 20);
            for (int i = 0; i < 3; i++) {
                window.press(KeyCode.CONTROL, KeyCode.EQUALS);
            }
            window.screenshot("lesson-proposal-zoomed");
            assertHostsAreShownCompletely(window);
        }
    }

    @Test
    void questionsOnOneStateAreAskedInOrderAndExitingKeepsAllScenarioSteps(@TempDir Path folder)
            throws IOException {
        var scenarioText =
                """
                Promises

                model: paxos

                ask: acceptor0.promised
                proposer0: StartBallot
                acceptor0: GivePromise <- proposer0 Prepare
                note: What does acceptor0 store?
                ask: acceptor0.promised
                ask: acceptor0.vote
                acceptor1: GivePromise <- proposer0 Prepare
                proposer0: HearPromise <- acceptor0 Promise
                ask: proposer0.proposed
                """;
        var file = Files.writeString(folder.resolve("promises.scenario"), scenarioText);
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            Fx.run(() -> window.model().open(file.toString()));
            window.until("the question", () -> window.shows("#answer"));
            window.press(KeyCode.SHIFT, KeyCode.F11);
            window.press(KeyCode.RIGHT);
            window.until("the first answer", () -> window.shows(".slide-answer"));
            window.press(KeyCode.RIGHT);
            window.press(KeyCode.RIGHT);
            assertEquals(
                    "What does acceptor0 store? (acceptor0's promised)",
                    window.text(".slide-prompt"));
            window.press(KeyCode.RIGHT);
            assertEquals("Answer (acceptor0's promised): 1", window.text(".slide-answer"));
            assertEquals(1, current(window).depth());
            window.screenshot("lesson-second-question");
            window.press(KeyCode.RIGHT);
            assertEquals(2, Fx.call(() -> window.all(".slide-answer").size()));
            window.press(KeyCode.RIGHT);
            window.press(KeyCode.F5);
            assertEquals(3, current(window).depth());

            window.press(KeyCode.ESCAPE);
            window.until("the student's view", () -> window.shows("#next-slide"));
            window.screenshot("lesson-left-at-question");
            var savedFile = folder.resolve("saved.scenario");
            window.chooseScenario(savedFile);
            window.chooseMore("Save all branches");
            window.await(
                    window.model().explore().scenario().statusMessageProperty(),
                    text -> text.startsWith("Saved"));
            assertEquals(
                    scenarioText
                            .replaceFirst("promised\n", "promised == 0\n")
                            .replace("promised\n", "promised == 1\n")
                            .replace("vote\n", "vote == none\n"),
                    Files.readString(savedFile));
        }
    }

    private static void assertHostsAreShownCompletely(OpenWindow window) {
        Fx.awaitPulses(2);
        Fx.run(() -> {
            var hostsArea = Nodes.screenBounds(window.node(".hosts"));
            for (var selector : List.of(".host-card", ".packet-chip")) {
                window.all(selector)
                        .forEach(node ->
                                assertTrue(
                                        hostsArea.contains(Nodes.screenBounds(node)),
                                        node::toString));
            }
        });
    }
}
