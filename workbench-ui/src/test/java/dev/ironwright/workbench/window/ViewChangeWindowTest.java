package dev.ironwright.workbench.window;

import static dev.ironwright.workbench.window.ExploreWindowTest.current;
import static dev.ironwright.workbench.window.ExploreWindowTest.settle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.workbench.theme.Theme;

import javafx.scene.control.Labeled;
import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

/// Commits a request, stops the leader and sees a new leader answer a second request, with at most
/// ten mouse clicks from the start page, by following the guide of each card.
@Tag("integration")
class ViewChangeWindowTest {

    @Test
    void ironRslChangesLeaderWithinTenClicks() {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            followGuide(window, "iron-rsl");
            assertShows(window, "replica0", "stopped", "view 1.0");
            assertShows(window, "replica1", "LEADER", "view 1.1", "1: ✓");
            assertShows(window, "client0", "#1 answered", "#2 answered");
            assertTrue(Fx.call(() -> window.shows("#outside-bounds")));

            // Playback duplicates no request, so each is executed in one slot.
            assertFalse(Fx.call(() -> labelsOf(window, "replica1")).contains("2: ✓"));
            assertTrue(window.text(".standing-told .label").startsWith("The system is quiet."));
            assertTrue(window.text("#redeliver").endsWith("could arrive again"));
            var quiet = current(window);
            window.click("#redeliver");
            window.until("the packets", () -> MenuBarWindowTest.shownMenu().isPresent());
            Fx.awaitPulses(2);
            var menu = Fx.call(() -> MenuBarWindowTest.shownMenu().orElseThrow());
            MenuBarWindowTest.clickItem(menu, Fx.call(() -> menu.getItems().getFirst().getText()));
            window.until("the duplicate", () -> current(window).depth() == quiet.depth() + 1);
            assertFalse(Fx.call(() -> window.shows("#redeliver")));
        }
    }

    @Test
    void viewstampedReplicationChangesPrimaryWithinTenClicks() {
        try (var window = new OpenWindow(Theme.DARK, 1280, 800)) {
            followGuide(window, "viewstamped-replication");
            assertShows(window, "replica0", "stopped", "view 0");
            assertShows(window, "replica1", "PRIMARY", "view 1", "#2 ✓");
            assertShows(window, "client0", "#1 reply sent", "#2 reply sent");
            assertFalse(Fx.call(() -> window.shows("#outside-bounds")));
        }
    }

    @Tag("extended")
    @Test
    void raftChangesLeaderWithinTenClicks() {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            followGuide(window, "raft");
            assertShows(window, "server0", "stopped", "term 1", "1: RED t1 ✓");
            assertShows(window, "server1", "LEADER", "term 2", "1: RED t1 ✓", "2: GREEN t2 ✓");
            assertShows(window, "server2", "FOLLOWER", "2: GREEN t2 ✓");

            window.press(KeyCode.CONTROL, KeyCode.Z);
            new GuideReader(window).awaitInstruction(5);
            window.click("#close-guide");
            assertFalse(Fx.call(() -> window.shows(".guide")));
        }
    }

    private static void followGuide(OpenWindow window, String example) {
        window.click("#example-" + example);
        window.until("the hosts", () -> window.shows(".host-card"));
        settle(window);
        assertTrue(1 + new GuideReader(window).followAll() <= 10);
        window.screenshot("view-change-" + example);
        for (var state : current(window).pathFromRoot()) {
            assertEquals(List.of(), state.claimResults().orElseThrow().violations());
        }
    }

    static void assertShows(OpenWindow window, String host, String... texts) {
        Fx.until(
                host + " to show " + List.of(texts),
                () -> labelsOf(window, host).containsAll(List.of(texts)),
                () -> host + " shows " + labelsOf(window, host));
    }

    /// Returns the texts of a host's card, and of its row in the table of logs.
    private static List<String> labelsOf(OpenWindow window, String host) {
        var labels = new ArrayList<String>();
        window.all("#host-%s .label".formatted(host))
                .forEach(it -> labels.add(((Labeled) it).getText()));
        var table = window.model().explore().diagrams().strip().contentProperty().get().logs();
        table.logs()
                .forEach((owner, entries) -> {
                    if (owner.toString().equals(host) && window.shows(".explore .strip")) {
                        labels.add(table.describe(owner));
                        entries.forEach(it -> labels.add(it.shape().label()));
                    }
                });
        return labels;
    }
}
