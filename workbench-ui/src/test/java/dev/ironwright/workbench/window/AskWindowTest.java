package dev.ironwright.workbench.window;

import static dev.ironwright.workbench.window.ExploreWindowTest.current;
import static dev.ironwright.workbench.window.ExploreWindowTest.explore;
import static dev.ironwright.workbench.window.ExploreWindowTest.settle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.HostId;
import dev.ironwright.workbench.theme.Theme;

import javafx.scene.input.KeyCode;
import javafx.stage.Popup;
import javafx.stage.Window;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Asks whether Raft can overwrite an entry after a split vote.
@Tag("integration")
class AskWindowTest {
    @Test
    void boundIsRaisedAfterANegativeAnswerAndTheStepsArePlayed() {
        try (var window = new OpenWindow(Theme.LIGHT, 1366, 768)) {
            splitVoteAfterTheLeaderStops(window);
            window.press(KeyCode.CONTROL, KeyCode.F5);
            window.until("the check with the faults", () -> window.shows("#widen-question"));
            assertEquals(
                    "a claim is violated",
                    Fx.call(window.model().explore().ask().textProperty()::get));

            window.click("#question");
            window.press(KeyCode.CONTROL, KeyCode.A);
            window.type("overwritten");
            window.until(
                    "the list of questions",
                    () -> Window.getWindows().stream().anyMatch(Popup.class::isInstance));
            Pictures.write(
                    Fx.call(() -> Window.getWindows().getLast().getScene().snapshot(null)),
                    "ask-choices");
            window.press(KeyCode.DOWN);
            window.press(KeyCode.ENTER);
            window.until("an answer", () -> window.shows("#widen-question"));
            assertTrue(
                    window.text("#answer")
                            .startsWith("No, even without the faults, with terms ≤ 2"),
                    window.text("#answer"));
            assertEquals("Try terms ≤ 3", window.text("#widen-question"));
            window.screenshot("ask-no");

            window.click("#widen-question");
            window.until("a positive answer", () -> window.shows("#play-answer"));
            Fx.run(() -> window.appearance().toggleTheme());
            window.screenshot("ask-yes-dark");
            window.click("#play-answer");
            window.await(
                    window.model().explore().playback().playingProperty(), Boolean.FALSE::equals);
            window.until(
                    "the goal",
                    () -> current(window).firstReachedGoals().contains("EntryIsOverwritten"));
        }
    }

    @Test
    void lecturerAsksAQuestionAndReturnsToTheLecture() {
        try (var window = new OpenWindow(Theme.LIGHT, 1366, 768)) {
            Fx.run(() -> window.model().open("../course/paxos/two-ballots.scenario"));
            window.until("the scenario", () -> window.shows(".host-card"));
            window.press(KeyCode.SHIFT, KeyCode.F11);
            // The next slide is a question, which must not stop the answer from playing.
            for (int depth = 1; depth <= 5; depth++) {
                window.press(KeyCode.PAGE_DOWN);
                settle(window);
            }
            var origin = current(window);
            assertFalse(Fx.call(() -> window.shows("#question")));

            window.click("#show-ask");
            assertTrue(Fx.call(() -> window.node("#question").isFocused()));
            window.typeInto("#question", "acceptor2.promised == 2");
            window.press(KeyCode.ENTER);
            window.until("an answer", () -> window.shows("#play-answer"));
            window.click("#play-answer");
            window.until("the detour", () -> window.shows("#end-detour"));
            window.await(
                    window.model().explore().playback().playingProperty(), Boolean.FALSE::equals);
            settle(window);
            window.screenshot("ask-presenting");

            window.click("#question");
            window.press(KeyCode.ESCAPE);
            assertFalse(Fx.call(() -> window.shows("#question")));
            assertTrue(Fx.call(window.model().explore().presentationModeProperty()::get));
            window.press(KeyCode.PAGE_DOWN);
            assertSame(origin, current(window));
        }
    }

    private static void splitVoteAfterTheLeaderStops(OpenWindow window) {
        explore(window, "raft");
        click(
                window,
                "#host-server0 .host-timeout",
                "#run-until-quiet",
                "#host-server0 .action-ClientRequest");
        var server0 = new HostId("server", 0);
        Fx.run(() ->
                window.model()
                        .explore()
                        .hosts()
                        .updateInterventions(it -> it.withStopToggled(server0)));
        click(
                window,
                "#host-server1 .host-timeout",
                "#host-server2 .host-timeout",
                "#run-until-quiet");
    }

    private static void click(OpenWindow window, String... selectors) {
        for (var selector : selectors) {
            settle(window);
            window.click(selector);
            window.await(
                    window.model().explore().playback().schedulerRunningProperty(),
                    Boolean.FALSE::equals);
        }
        settle(window);
    }
}
