package dev.ironwright.workbench.window;

import static dev.ironwright.workbench.window.ExploreWindowTest.current;
import static dev.ironwright.workbench.window.ExploreWindowTest.settle;
import static dev.ironwright.workbench.window.ViewChangeWindowTest.assertShows;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.workbench.theme.Theme;

import javafx.scene.control.Labeled;
import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Gives the Paxos lecture to a class that asks questions.
@Tag("extended")
class DetourWindowTest {

    @Test
    void paxosLectureContinuesAfterTwoDetours(@TempDir Path folder) throws IOException {
        try (var window = new OpenWindow(Theme.LIGHT, 1366, 768)) {
            Fx.run(() -> window.model().open("../course/paxos/two-ballots.scenario"));
            window.until("the scenario", () -> window.shows(".host-card"));
            window.press(KeyCode.SHIFT, KeyCode.F11);
            pageTo(window, 3);
            awaitCaption(
                    window,
                    "acceptor1 receives Prepare(ballot=1) from proposer0, sets promised to 1");
            window.press(KeyCode.F3);
            window.until("the rule", () -> window.shows(".code-spot"));
            window.screenshot("lecture-rule");
            window.press(KeyCode.F3);

            pageTo(window, 10);
            var beforeDetour = current(window);
            assertFalse(Fx.call(() -> window.shows("#end-detour")));
            window.click("#host-acceptor1 .host-stop");
            window.until("the detour", () -> window.shows("#end-detour"));
            window.press(KeyCode.CONTROL, KeyCode.D);
            window.until("the deliveries", () -> current(window).depth() > 10);
            settle(window);
            window.screenshot("lecture-detour");
            window.press(KeyCode.PAGE_DOWN);
            assertSame(beforeDetour, current(window));

            pageTo(window, 11);
            awaitCaption(window, "acceptor1 promises ballot 2, and reports its vote for RED");
            var beforeVariant = current(window);
            window.press(KeyCode.W);
            window.until("the variants", () -> MenuBarWindowTest.shownMenu().isPresent());
            Fx.awaitPulses(2);
            MenuBarWindowTest.clickItem(
                    Fx.call(() -> MenuBarWindowTest.shownMenu().orElseThrow()),
                    "An acceptor omits its last vote from its promise.");
            awaitCaption(
                    window, "acceptor1 sends Promise[ballot=2, vote=None] to proposer1 instead of");
            assertEquals(11, current(window).depth());
            settle(window);
            Fx.run(() -> window.appearance().toggleTheme());
            window.screenshot("lecture-what-if-dark");
            assertTrue(
                    Fx.call(() ->
                            Nodes.screenBounds(window.node(".caption-pane"))
                                    .contains(Nodes.screenBounds(window.node(".slide-note")))));
            for (int i = 0; i < 3; i++) {
                window.press(KeyCode.RIGHT);
            }
            settle(window);
            assertShows(window, "proposer1", "proposed GREEN");
            assertEquals("paxos", Fx.call(window.model().source().modelNameOrPathProperty()::get));
            window.press(KeyCode.PAGE_DOWN);
            assertSame(beforeVariant, current(window));

            pageTo(window, 19);
            assertShows(window, "learner0", "learned RED");
            window.press(KeyCode.ESCAPE);
            saveTwice(window, folder);
        }
    }

    private static void saveTwice(OpenWindow window, Path folder) throws IOException {
        var scenario = window.model().explore().scenario();
        var file = folder.resolve("lecture.scenario");
        window.chooseScenario(file);
        window.press(KeyCode.CONTROL, KeyCode.S);
        window.await(scenario.statusMessageProperty(), it -> it.startsWith("Saved"));
        assertTrue(Files.readString(file).contains("#@ stopped acceptor1"));
        window.screenshot("lecture-left-dark");

        window.chooseScenario(folder.resolve("other.scenario"));
        Fx.run(() -> scenario.setNote("The end."));
        window.press(KeyCode.CONTROL, KeyCode.S);
        window.await(scenario.statusMessageProperty(), it -> it.startsWith("Saved"));
        assertTrue(Files.readString(file).contains("note: The end."), "no second prompt");
    }

    private static void pageTo(OpenWindow window, int depth) {
        for (int i = 0; i < 30 && current(window).depth() < depth; i++) {
            window.press(KeyCode.PAGE_DOWN);
        }
        settle(window);
        assertEquals(depth, current(window).depth());
    }

    private static void awaitCaption(OpenWindow window, String text) {
        window.until(
                "the caption " + text,
                () ->
                        window.shows(".slide-note")
                                && ((Labeled) window.node(".slide-note")).getText().contains(text));
    }
}
