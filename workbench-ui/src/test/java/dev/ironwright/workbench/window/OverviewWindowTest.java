package dev.ironwright.workbench.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.workbench.theme.Theme;

import javafx.scene.control.MenuButton;
import javafx.scene.control.ScrollPane;
import javafx.scene.input.KeyCode;
import javafx.scene.text.Text;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// Tests the overview of a counterexample.
@Tag("extended")
class OverviewWindowTest {

    @Test
    void deepCounterexampleOpensAsItsOverview() throws Exception {
        try (var window = new OpenWindow(Theme.LIGHT, 1366, 768)) {
            var file = Path.of(getClass().getResource("truncates-early.itf.json").toURI());
            Fx.run(() -> window.model().open(file.toString()));
            window.until("the overview", () -> window.shows("#overview-step-19"));
            assertEquals(18, Fx.call(() -> window.all(".overview-row").size()));
            assertEquals(
                    "! log [c] → []",
                    Fx.call(() -> ((Text) window.node(".overview-loss")).getText().strip()));

            window.click("#overview-step-18");
            assertEquals(
                    17, Fx.call(() -> window.model().trace().selectedStateIndexProperty().get()));
            LaptopScreen.capture(window, "87-overview");

            assertFalse(Fx.call(() -> window.shows("#overview-step-1")));
            window.press(KeyCode.HOME);
            window.until("the selected state", () -> window.shows("#overview-step-1"));
            window.press(KeyCode.DOWN);
            window.until("the state folded again", () -> !window.shows("#overview-step-1"));
            window.press(KeyCode.UP);
            window.press(KeyCode.ENTER);
            window.press(KeyCode.DOWN);
            assertEquals(
                    1, Fx.call(() -> window.model().trace().selectedStateIndexProperty().get()));
            assertTrue(Fx.call(() -> window.shows("#overview-step-1")));
            Fx.run(() -> ((ScrollPane) window.node(".explore .overview-grid")).setVvalue(0));
            window.click("#overview-fold-1");
            window.until("the collapsed fold", () -> !window.shows("#overview-step-1"));

            Fx.run(() ->
                    ((MenuButton) window.node("#overview-grouping")).getItems().getLast().fire());
            window.until("no groups", () -> !window.shows(".overview-group"));
            window.click("#show-picture");
            window.until("the picture", () -> window.shows(".picture-text"));
            window.screenshot("87-overview-picture");
        }
    }

    @Test
    void publishedBugLeadsFromItsLastNoteToTheOverview() {
        try (var window = new OpenWindow(Theme.LIGHT, 1366, 768)) {
            window.click("#example-vr-state-transfer-lost-operation");
            window.until("the scenario", () -> window.shows("#next-slide"));
            while (Fx.call(() -> window.shows("#next-slide"))) {
                PartitionWindowTest.click(window, "#next-slide");
            }
            window.screenshot("87-last-note");
            window.press(KeyCode.CONTROL, KeyCode.F5);
            window.until("the overview", () -> window.shows(".explore #overview-step-14"));

            window.press(KeyCode.CONTROL, KeyCode.L);
            window.until("the library", () -> window.shows(".library"));
            window.press(KeyCode.CONTROL, KeyCode.B);
            window.until("no library", () -> !window.shows(".library"));
            window.until(
                    "wide code",
                    () -> window.node("#step-code").getLayoutBounds().getWidth() > 400);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "alternating-bit:unlucky, the loop",
        "missionaries, shared",
        "iron-rsl:early-decision, replica0"
    })
    void otherKindsOfTracesHaveAnOverview(String model, String text) {
        try (var window = new OpenWindow(Theme.LIGHT, 1366, 768)) {
            window.open(model);
            window.press(KeyCode.F5);
            window.await(window.model().trace().displayedTraceProperty(), Optional::isPresent);
            window.click("#show-overview");
            window.until("a row", () -> window.shows(".overview-row"));
            window.screenshot("88-overview-" + model.replace(':', '-'));
            assertTrue(Fx.call(() -> Nodes.containsText(window.node(".overview-grid"), text)));
        }
    }

    @Tag("long")
    @Test
    void paxosLabIsGroupedByBallotAndFitsThreeProposers(@TempDir Path folder) throws IOException {
        var model =
                Files.copy(
                        Path.of("../course/paxos/handout/PaxosLab.java"),
                        folder.resolve("PaxosLab.java"));
        Files.copy(
                Path.of("../course/paxos/handout/GradedClaims.java"),
                folder.resolve("GradedClaims.java"));
        var solution =
                Files.readString(Path.of("../launcher/src/test/resources/course/paxos/Rules.java"));
        var keepsPromise =
                solution.replace(
                        "Acceptor(vote.ballot(), Optional.of(vote))",
                        "Acceptor(self.promised(), Optional.of(vote))");
        assertNotEquals(solution, keepsPromise);
        Files.writeString(folder.resolve("Rules.java"), keepsPromise);
        try (var window = new OpenWindow(Theme.LIGHT, 1366, 768)) {
            window.open(model.toString());
            window.setBound("ballots", "3");
            window.press(KeyCode.F5);
            window.until("the overview", () -> window.shows(".explore .overview-row"));
            window.screenshot("87-overview-lab");
            assertTrue(Fx.call(() -> window.shows(".explore .overview-loss")));
            assertEquals("By ballot", window.text("#overview-grouping"));
            var grid = Fx.call(() -> (ScrollPane) window.node(".explore .overview-grid"));
            assertTrue(
                    Fx.call(() ->
                            grid.getContent().minWidth(-1) <= grid.getViewportBounds().getWidth()));
        }
    }
}
