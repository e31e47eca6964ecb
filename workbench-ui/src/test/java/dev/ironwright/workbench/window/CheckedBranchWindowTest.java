package dev.ironwright.workbench.window;

import static dev.ironwright.workbench.window.ExploreWindowTest.current;
import static dev.ironwright.workbench.window.ExploreWindowTest.settle;
import static dev.ironwright.workbench.window.ExploreWindowTest.tree;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.workbench.theme.Theme;

import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Optional;

/// Tests that a counterexample is a branch, which the user can leave and return to.
@Tag("extended")
class CheckedBranchWindowTest {

    @Test
    void clickOnACardLeavesTheCounterexampleAndNoBranchIsLost() {
        try (var window = new OpenWindow(Theme.LIGHT, 1366, 768)) {
            ExploreWindowTest.explore(window, "paxos:forgets-vote");
            assertFalse(Fx.call(() -> window.shows("#step-code")));
            window.click("#host-proposer1 .action-StartBallot");
            settle(window);
            var ownState = current(window);
            window.screenshot("branch-by-hand");
            window.press(KeyCode.F3);
            window.until("the step's code", () -> window.shows("#step-code .path-taken"));

            window.press(KeyCode.F5);
            window.awaitFocus(".explore:checked");
            var trace = window.model().trace();
            var counterexample = Fx.call(trace.displayedTraceProperty()::get);
            WindowTest.awaitValues(window);
            WindowTest.awaitGeneratedPath(window);
            LaptopScreen.capture(window, "branch-counterexample");
            assertCodePanesAreLegible(window);

            window.press(KeyCode.LEFT);
            window.press(KeyCode.LEFT);
            settle(window);
            var fork = current(window);
            assertEquals(7, fork.depth());
            window.click("#host-proposer0 .host-stop");
            settle(window);
            assertEquals(Optional.empty(), Fx.call(trace.displayedTraceProperty()::get));
            assertFalse(Fx.call(() -> window.shows(".banner-headline")));
            window.clickTab("Branches");
            window.screenshot("branch-left");

            window.click("#return-to-trace");
            settle(window);
            assertEquals(counterexample, Fx.call(trace.displayedTraceProperty()::get));
            assertSame(fork.parent().orElseThrow(), current(window));
            assertEquals(12, tree(window).nodeCount());
            window.press(KeyCode.END);
            assertEquals("State 10 of 10", window.text("#explore-position"));

            window.setBound("lastBallot", "3");
            window.press(KeyCode.F5);
            window.await(
                    trace.displayedTraceProperty(),
                    it -> it.isPresent() && !it.equals(counterexample));
            window.click("#explorations");
            window.until("the menu", () -> MenuBarWindowTest.shownMenu().isPresent());
            MenuBarWindowTest.chooseInShownMenu("12 visited");
            window.until("the first exploration", () -> tree(window).allNodes().contains(ownState));
            assertEquals(List.of(), window.notices().notices());
        }
    }

    private static void assertCodePanesAreLegible(OpenWindow window) {
        var heights =
                Fx.call(() ->
                        window.all(".code-spot").stream()
                                .map(it -> it.getLayoutBounds().getHeight())
                                .toList());
        assertEquals(3, heights.size());
        assertTrue(heights.stream().allMatch(it -> it > 150), heights::toString);
    }
}
