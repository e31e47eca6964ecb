package dev.ironwright.workbench.window;

import static dev.ironwright.workbench.window.ExploreWindowTest.current;
import static dev.ironwright.workbench.window.ExploreWindowTest.settle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.workbench.theme.Theme;

import javafx.scene.Node;
import javafx.scene.control.TreeCell;
import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;

/// Tests that the Branches list, which reuses its cells, stays correct while the tree changes.
@Tag("extended")
class BranchListWindowTest {

    @Test
    void cellsAreKeptAndTheCurrentRowStaysInView() {
        try (var window = new OpenWindow(Theme.LIGHT, 1366, 560)) {
            ExploreWindowTest.explore(window, "raft");
            takeStep(window, "#host-server0 .host-timeout");
            var firstRows = Fx.call(() -> rowGraphics(window));
            takeStep(window, "#host-server1 .host-timeout");
            assertTrue(Fx.call(() -> rowGraphics(window).containsAll(firstRows)));

            for (int i = 0; i < 14; i++) {
                takeStep(window, "#host-server" + i % 3 + " .host-timeout");
            }
            assertEquals(16, current(window).depth());
            takeStep(window, "#explore-back");
            takeStep(window, "#host-server2 .host-timeout");
            takeStep(window, "#remove-branch");
            Fx.run(window.model().explore()::goToInitialState);
            assertCellsAreCurrent(window);
        }
    }

    @Test
    void rowWithAVerdictIsTallEnoughForIt() {
        try (var window = new OpenWindow(Theme.LIGHT, 1366, 768)) {
            ExploreWindowTest.explore(window, "paxos:forgets-vote");
            window.press(KeyCode.F5);
            window.awaitFocus(".explore:checked");
            window.clickTab("Branches");
            assertCellsAreCurrent(window);
            Fx.run(() -> {
                var verdict = window.node(".visit-verdict");
                assertContains(verdict.getParent().getParent(), verdict);
            });
        }
    }

    private static void takeStep(OpenWindow window, String selector) {
        window.click(selector);
        assertCellsAreCurrent(window);
    }

    private static List<Node> rowGraphics(OpenWindow window) {
        return window.all(".visit-tree .step-index");
    }

    private static void assertCellsAreCurrent(OpenWindow window) {
        settle(window);
        Fx.awaitPulses(2);
        Fx.run(() -> {
            for (var node : window.all(".visit-tree .sheet .tree-cell")) {
                var cell = (TreeCell<?>) node;
                assertSame(cell.getTreeView().getTreeItem(cell.getIndex()), cell.getTreeItem());
            }
            assertContains(
                    window.node(".visit-tree"), window.node(".visit-tree .tree-cell:selected"));
        });
    }

    private static void assertContains(Node outer, Node inner) {
        var outerBounds = outer.localToScene(outer.getLayoutBounds());
        var innerBounds = inner.localToScene(inner.getLayoutBounds());
        assertTrue(
                innerBounds.getMinY() >= outerBounds.getMinY() - 1
                        && innerBounds.getMaxY() <= outerBounds.getMaxY() + 1,
                () -> innerBounds + " is outside " + outerBounds);
    }
}
