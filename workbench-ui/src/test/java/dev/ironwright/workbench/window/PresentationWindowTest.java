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

import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Presents the scenarios of the lessons on Paxos and view changes, and saves screenshots.
@Tag("integration")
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
    void presentationAsksEachQuestionBeforeRevealingItsSteps(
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
                window.screenshot(picture + "%02d-%d".formatted(current(window).depth(), answered));
                assertFalse(Fx.call(() -> window.shows(".visit-tree")));
                if (Fx.call(() -> window.shows("#answer"))) {
                    var question = questions.currentQuestion();
                    assertTrue(current(window).depth() < question.orElseThrow().stepCount());
                    window.click("#reveal-answer");
                    window.until("the answer", () -> !questions.currentQuestion().equals(question));
                    answered++;
                } else {
                    int depth = current(window).depth();
                    window.press(KeyCode.RIGHT);
                    assertEquals(depth + 1, current(window).depth());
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
}
