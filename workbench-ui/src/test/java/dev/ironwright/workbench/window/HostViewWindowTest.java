package dev.ironwright.workbench.window;

import static dev.ironwright.workbench.window.ExploreWindowTest.current;
import static dev.ironwright.workbench.window.ExploreWindowTest.explore;
import static dev.ironwright.workbench.window.ExploreWindowTest.settle;
import static dev.ironwright.workbench.window.ExploreWindowTest.tree;
import static dev.ironwright.workbench.window.ViewChangeWindowTest.assertShows;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Plan;
import dev.ironwright.protocols.model.BoundsType;
import dev.ironwright.workbench.explore.hosts.ActionListRow;
import dev.ironwright.workbench.theme.Theme;
import dev.ironwright.workbench.trace.detail.StepCodeLocation;
import dev.ironwright.workbench.trace.model.StateCard;

import javafx.scene.control.ContextMenu;
import javafx.scene.control.Slider;
import javafx.scene.input.KeyCode;
import javafx.stage.Window;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.util.List;

/// Tests the host view and the panes around it with mouse and keyboard input.
@Tag("extended")
class HostViewWindowTest {

    @Test
    void packetDeliveryPacketDropAndHostIsolationCanBeUndone() {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            explore(window, "raft");
            click(window, "#host-server0 .host-timeout");
            assertEquals(2, count(window, ".packet-deliver"));
            click(window, "#host-server2 .host-isolate");
            LaptopScreen.assertIsolated(window, "server2");
            assertEquals(1, count(window, ".packet-waiting"));
            click(window, ".packet-deliver");
            assertShows(window, "server1", "term 1");
            window.screenshot("hosts-isolated");
            click(window, ".packet-drop");
            click(window, "#run-until-quiet");
            assertShows(window, "server0", "CANDIDATE");
            assertEquals(2, current(window).depth());

            window.chooseMore("Undo");
            settle(window);
            click(window, "#deliver-all");
            assertShows(window, "server0", "LEADER");
            for (int i = 0; i < 3; i++) {
                window.chooseMore("Undo");
                settle(window);
            }
            assertEquals(1, current(window).depth());
            assertEquals(2, count(window, ".packet-deliver"));
            assertEquals(0, count(window, ".partition-line"));
        }
    }

    @Test
    void hostMenuExplainsDisabledActions() {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            explore(window, "raft");
            window.click("#host-server0 .host-name");
            window.until("the menu", () -> !menu().isEmpty());
            var items = Fx.call(HostViewWindowTest::menu);
            assertTrue(
                    items.containsAll(
                            List.of(
                                    "Stop",
                                    "Isolate",
                                    "Fire timeout",
                                    "ClientRequest: is not the leader")),
                    items::toString);
            Fx.run(() -> {
                var menu = (ContextMenu) Window.getWindows().getLast();
                menu.hide();
                menu.getItems().getFirst().fire();
            });
            window.until("the stopped host", () -> window.shows(".host-status"));
            settle(window);
            assertTrue(
                    Fx.call(() -> window.model().explore().actionList().visibleRows().get())
                            .contains(
                                    new ActionListRow.DisabledAction(
                                            "server0", "StartElection", "", "server0 is stopped")));
        }
    }

    @Test
    void playbackDeliversPacketsAutomaticallyUntilPaused() {
        try (var window = new OpenWindow(Theme.DARK, 1280, 800)) {
            explore(window, "multi-paxos");
            Fx.run(() -> ((Slider) window.node("#play-speed")).setValue(4));
            window.click("#play");
            window.click("#host-leader0 .host-timeout");
            window.until(
                    "a leader", () -> !window.node("#host-leader0 .action-Propose").isDisabled());
            window.click("#play");
            settle(window);
            click(window, "#host-leader0 .action-Propose");
            assertFalse(window.model().explore().playback().playingProperty().get());
            assertShows(window, "learner0", "log empty");
            click(window, "#deliver-all");
            window.screenshot("hosts-multi-paxos-dark");
            click(window, "#run-until-quiet");
            assertShows(window, "learner0", "1: RED ✓");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"iron-kv", "two-phase-commit", "peterson"})
    void hostViewShowsOneCardPerHostWhetherOrNotTheModelDefinesAPicture(String model) {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            explore(window, model);
            for (int i = 0; i < 3; i++) {
                window.press(KeyCode.CONTROL, KeyCode.R);
                settle(window);
            }
            window.screenshot("hosts-" + model);
            var state = current(window).state();
            assertEquals(
                    state.hosts().size() + state.shared().stream().count(),
                    count(window, ".host-card"));
        }
    }

    @Test
    void explorationBranchesCanBeComparedSavedAndReopened(@TempDir Path folder) {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            explore(window, "raft");
            window.clickTab("State");
            window.typeInto(".explore #watch", "server0.term");
            window.clickInto(".explore #watch");
            window.press(KeyCode.ENTER);
            click(window, "#host-server0 .host-timeout");
            window.until(
                    "the watch",
                    () ->
                            window.all(".watch-value").stream()
                                    .anyMatch(it -> Nodes.containsText(it, "1")));
            window.clickTab("Branches");
            window.click("#compare-branches");
            click(window, "#explore-back");
            click(window, "#host-server1 .host-timeout");
            click(window, "#host-server2 .host-stop");
            var inspection = window.model().explore().inspection();
            window.await(
                    inspection.differenceViewModel().stateCardsProperty(),
                    cards ->
                            cards.stream()
                                    .map(StateCard::hasChanges)
                                    .toList()
                                    .equals(List.of(true, true, false)));
            window.click("#show-code");
            window.await(
                    window.model().trace().codeViewModel().generatedCodeLocationProperty(),
                    StepCodeLocation.Available.class::isInstance);
            WindowTest.awaitGeneratedCode(window);
            window.screenshot("hosts-difference-and-code");

            window.close("stays");
            window.click("#answer-2");
            var file = folder.resolve("tree.scenario");
            window.chooseScenario(file);
            window.press(KeyCode.CONTROL, KeyCode.S);
            var scenario = window.model().explore().scenario();
            window.await(scenario.statusMessageProperty(), text -> text.startsWith("Saved"));
            var before = tree(window);
            Fx.run(() -> scenario.openScenario(file));
            ExploreWindowTest.awaitOtherTree(window, before);
            settle(window);
            assertEquals(3, tree(window).nodeCount());
            assertShows(window, "server2", "stopped");
            window.close("closes");
        }
    }

    @Test
    void searchFromAStateBeyondTheModelBoundsIsLabelledAsSuchAndHasAStateLimit() {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            explore(window, "raft");
            for (int term = 1; term <= 3; term++) {
                assertEquals(0, count(window, "#outside-bounds"));
                click(window, "#host-server0 .host-timeout");
            }
            assertEquals(1, count(window, "#outside-bounds"));
            var search =
                    Fx.call(() -> window.model().explore().searchFromHere(Plan.DEFAULT))
                            .orElseThrow();
            assertEquals("raft (outside its bounds)", search.name());
            assertEquals(1_000_000, search.searchPlan().maxStates());
            assertEquals(30, BoundsType.valuesOf(search.instance().bounds()).get("terms"));
            assertEquals(4, search.prefixTrace().orElseThrow().length());
        }
    }

    private static List<String> menu() {
        return Window.getWindows().stream()
                .filter(ContextMenu.class::isInstance)
                .flatMap(it -> ((ContextMenu) it).getItems().stream())
                .map(it -> String.valueOf(it.getText()))
                .toList();
    }

    private static void click(OpenWindow window, String selector) {
        window.click(selector);
        settle(window);
    }

    private static long count(OpenWindow window, String selector) {
        return Fx.call(() -> window.all(selector).size());
    }
}
