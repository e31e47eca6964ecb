package dev.ironwright.workbench.window;

import static dev.ironwright.workbench.window.ExploreWindowTest.current;
import static dev.ironwright.workbench.window.ExploreWindowTest.explore;
import static dev.ironwright.workbench.window.ExploreWindowTest.settle;
import static dev.ironwright.workbench.window.ViewChangeWindowTest.assertShows;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.workbench.source.CompilationState;
import dev.ironwright.workbench.theme.Theme;

import javafx.scene.Node;
import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.HashSet;

/// Uses the window with the keyboard alone.
@Tag("extended")
class KeyboardWindowTest {

    @Test
    void viewChangeCanBeDrivenByKeyboardAloneWithoutLosingFocus() {
        try (var window = new OpenWindow(Theme.DARK, 1280, 800)) {
            explore(window, "iron-rsl");
            press(window, KeyCode.SHIFT, KeyCode.F4);
            press(window, KeyCode.TAB);
            assertFocusOn(window, "#host-client0 .action-SendRequest");
            window.screenshot("keys-action-dark");
            press(window, KeyCode.SPACE);
            press(window, KeyCode.CONTROL, KeyCode.U);
            assertTrue(Fx.call(() -> window.holdsFocus("#host-client0")));

            press(window, KeyCode.CONTROL, KeyCode.SHIFT, KeyCode.X);
            press(window, KeyCode.DIGIT0);
            assertShows(window, "replica0", "stopped");
            press(window, KeyCode.LEFT);
            press(window, KeyCode.RIGHT);
            press(window, KeyCode.TAB);
            press(window, KeyCode.SPACE);
            press(window, KeyCode.CONTROL, KeyCode.U);
            press(window, KeyCode.LEFT);
            press(window, KeyCode.T);
            assertFocusOn(window, "#host-replica2");
            press(window, KeyCode.CONTROL, KeyCode.SHIFT, KeyCode.T);
            press(window, KeyCode.DIGIT1);
            press(window, KeyCode.CONTROL, KeyCode.U);
            assertShows(window, "replica1", "LEADER", "view 1.1");
            assertShows(window, "client0", "#1 answered", "#2 answered");
            assertFocusOn(window, "#host-replica2");
            window.screenshot("keys-view-change-dark");
        }
    }

    @Test
    void keyboardCanIsolateHostsAndDropPacketsAndEveryTabStopShowsAFocusRing() {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            explore(window, "raft");
            press(window, KeyCode.F4);
            press(window, KeyCode.DOWN);
            press(window, KeyCode.SPACE);
            LaptopScreen.assertIsolated(window, "server0");
            assertFocusOn(window, "#host-server0 .host-isolate");
            window.screenshot("keys-icon-light");
            press(window, KeyCode.I);
            press(window, KeyCode.T);
            press(window, KeyCode.RIGHT);
            press(window, KeyCode.UP);
            press(window, KeyCode.UP);
            assertFocusOn(window, ".packet-deliver");
            press(window, KeyCode.DELETE);
            assertEquals(1, Fx.call(() -> window.all(".packet-deliver").size()));
            assertFocusOn(window, "#host-server1");
            press(window, KeyCode.S);
            assertShows(window, "server1", "stopped");
            Fx.run(() -> window.tab(2));
            window.until("a packet", () -> window.shows(".packets .button-icon"));
            Fx.run(() -> window.node(".packets .button-icon").requestFocus());
            press(window, KeyCode.CONTROL, KeyCode.D);
            assertFocusOn(window, ".packets");
            press(window, KeyCode.CONTROL, KeyCode.Z);

            var tabStops = new HashSet<Node>();
            while (tabStops.add(Fx.call(() -> focusOwner(window)))) {
                assertRingSurroundsFocusOwner(window);
                window.press(KeyCode.TAB);
            }
            assertTrue(tabStops.contains(Fx.call(() -> window.node("#run-until-quiet"))));
            assertTrue(tabStops.contains(Fx.call(() -> window.node(".sequence"))));
            window.click("#explore-back");
            settle(window);
            assertEquals(0, current(window).depth());
            assertFalse(Fx.call(() -> window.shows(".focus-ring")));
        }
    }

    @Test
    void enterInTheLibrarySearchOpensTheBestMatch() {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            window.press(KeyCode.CONTROL, KeyCode.L);
            window.type("paxos");
            window.screenshot("keys-library");
            window.press(KeyCode.ENTER);
            var source = window.model().source();
            window.await(
                    source.compilationStateProperty(), CompilationState.Ready.class::isInstance);
            assertEquals("paxos", source.modelNameOrPathProperty().get());
            press(window, KeyCode.CONTROL, KeyCode.DIGIT4);
            assertEquals("paxos", window.text("#explorations"));
            window.screenshot("keys-paxos");
        }
    }

    private static void press(OpenWindow window, KeyCode... keys) {
        window.press(keys);
        settle(window);
    }

    private static Node focusOwner(OpenWindow window) {
        return window.node(".workbench").getScene().getFocusOwner();
    }

    private static void assertFocusOn(OpenWindow window, String selector) {
        Fx.run(() -> assertEquals(window.node(selector), focusOwner(window)));
        assertRingSurroundsFocusOwner(window);
    }

    private static void assertRingSurroundsFocusOwner(OpenWindow window) {
        Fx.awaitPulses(1);
        Fx.run(() -> {
            var control = focusOwner(window);
            assertTrue(window.shows(".focus-ring"), () -> "no ring on " + control);
            var controlBounds = Nodes.screenBounds(control);
            var ringBounds = Nodes.screenBounds(window.node(".focus-ring"));
            assertEquals(controlBounds.getCenterX(), ringBounds.getCenterX(), 3, control::toString);
            assertEquals(controlBounds.getCenterY(), ringBounds.getCenterY(), 3, control::toString);
        });
    }
}
