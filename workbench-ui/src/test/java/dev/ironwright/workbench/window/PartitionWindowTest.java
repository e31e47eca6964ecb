package dev.ironwright.workbench.window;

import static dev.ironwright.workbench.window.ExploreWindowTest.current;
import static dev.ironwright.workbench.window.ExploreWindowTest.settle;
import static dev.ironwright.workbench.window.ViewChangeWindowTest.assertShows;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.reports.itf.ItfFile;
import dev.ironwright.workbench.explore.hosts.PacketRow;
import dev.ironwright.workbench.explore.tree.ExplorationTree;
import dev.ironwright.workbench.run.RunState;
import dev.ironwright.workbench.state.Page;
import dev.ironwright.workbench.theme.Theme;
import dev.ironwright.workbench.trace.sequence.SequenceDiagramView;

import javafx.scene.Node;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Labeled;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.robot.Robot;
import javafx.stage.Window;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// Separates the old leader and its client from the majority with the mouse, heals the partition,
/// and checks that the exported diagram tells what happened. Also captures the README's picture of
/// a view change.
@Tag("extended")
class PartitionWindowTest {
    private static final String RUN = "#run-until-quiet";
    private static final String NETWORK = "#edit-network";

    @TempDir private Path folder;

    @Test
    void ironRslAnswersAMinoritySideClientAfterThePartitionHeals() throws IOException {
        try (var window = openExample(Theme.LIGHT, "iron-rsl")) {
            var request = "#host-client0 .action-SendRequest";
            click(window, request, RUN, request, "#deliver-all");
            click(window, NETWORK, "#group-of-replica0", "#group-of-client0", NETWORK, RUN);
            click(window, "#host-replica1 .host-timeout", "#host-replica2 .host-timeout", RUN);
            assertShows(window, "replica0", "LEADER", "view 1.0");
            assertShows(window, "replica1", "LEADER", "view 1.1");
            assertShows(window, "client0", "#2 waiting");
            window.screenshot("partition-iron-rsl");
            click(window, NETWORK, "#heal-deliver", RUN);
            assertShows(window, "replica0", "FOLLOWER", "view 1.1");
            assertShows(window, "client0", "#2 answered");

            assertTrue(exportDiagram(window, "iron-rsl-all").contains("MaybeSendHeartbeat"));
            hideAction(window, "MaybeSendHeartbeat");
            hideAction(window, "ProcessHeartbeat");
            var diagram = exportDiagram(window, "iron-rsl");
            assertFalse(diagram.contains("MaybeSendHeartbeat"));
            assertInOrder(
                    diagram,
                    "Partition: {replica1, replica2} and {replica0, client0} cannot reach each"
                            + " other",
                    "replica1: PHASE 1 → LEADER",
                    "The partition heals",
                    "replica0: LEADER → FOLLOWER");
            assertTrue(diagram.contains("blocked until state"));

            window.clickBranch("replica1: PHASE 1 → LEADER");
            settle(window);
            assertEquals(List.of("replica1: PHASE 1 → LEADER"), current(window).roleChanges());
            window.screenshot("partition-iron-rsl-new-leader");
        }
    }

    @Test
    void raftOverwritesTheOldLeadersLogEntryAfterThePartitionHeals() throws IOException {
        try (var window = openExample(Theme.DARK, "raft")) {
            var newRequest = "#host-server1 .action-ClientRequest";
            click(window, "#host-server0 .host-timeout", RUN, NETWORK, "#group-of-server0");
            // This model's clients are the servers' ClientRequest actions.
            click(window, "#host-server0 .action-ClientRequest", RUN);
            click(window, "#host-server1 .host-timeout", RUN, newRequest, RUN);
            assertShows(window, "server0", "LEADER", "1: RED t1");
            assertShows(window, "server1", "LEADER", "1: GREEN t2 ✓");
            window.screenshot("partition-raft-dark");
            click(window, "#heal-discard", RUN);
            assertShows(window, "server0", "FOLLOWER", "1: GREEN t2 ✓");
            assertInOrder(
                    exportDiagram(window, "raft"),
                    "Partition: {server1, server2} and server0 cannot reach each other",
                    "server1: CANDIDATE → LEADER",
                    "The partition heals",
                    "Dropped: ",
                    "server0: LEADER → FOLLOWER");
        }
    }

    @Test
    void viewstampedReplicationCommitsAMinoritySideRequestAfterThePartitionHeals()
            throws IOException {
        try (var window = openExample(Theme.LIGHT, "viewstamped-replication")) {
            window.click("#close-guide");
            click(window, RUN, NETWORK, "#group-of-replica0", "#group-of-client0", NETWORK);
            click(
                    window,
                    "#host-client0 .action-AskNext",
                    RUN,
                    "#host-replica1 .host-timeout",
                    RUN);
            assertShows(window, "replica0", "PRIMARY", "view 0", "#2");
            assertShows(window, "replica1", "PRIMARY", "view 1");
            window.screenshot("view-change");
            click(window, NETWORK, "#heal-deliver", RUN);
            assertShows(window, "replica0", "BACKUP", "view 1", "#2 ✓");
            assertShows(window, "client0", "#2 reply sent");
            window.screenshot("view-change-healed");
            var diagram = exportDiagram(window, "viewstamped-replication");
            // Only the request has two blocked copies. Two steps read one StartViewChange.
            assertEquals(1, Pattern.compile(">· 2 blocked").matcher(diagram).results().count());
            assertInOrder(
                    diagram,
                    "Partition: {replica1, replica2} and {replica0, client0} cannot reach each"
                            + " other",
                    "replica1: VIEW CHANGE → PRIMARY",
                    "The partition heals",
                    "replica0: VIEW CHANGE → BACKUP");
        }
    }

    @Test
    void keyboardCanPartitionCutLinksHealTheNetworkAndJumpToEvents() {
        try (var window = openExample(Theme.LIGHT, "raft")) {
            click(window, "#host-server0 .host-timeout");
            window.press(KeyCode.CONTROL, KeyCode.K);
            window.awaitFocus("#group-of-server0");
            window.press(KeyCode.SPACE);
            settle(window);
            assertEquals("2 packets blocked", window.text("#waiting-packets"));
            for (int i = 0; i < 5; i++) {
                window.press(KeyCode.TAB);
            }
            window.awaitFocus("#cut-one-way");
            window.press(KeyCode.SPACE);
            window.until("the cut link", () -> window.shows("#restore-server0-server1"));
            window.press(KeyCode.ESCAPE);
            window.until("the closed editor", () -> !window.shows("#cut-one-way"));
            window.press(KeyCode.CONTROL, KeyCode.J);
            window.until("the deliveries", () -> tree(window).currentNode().depth() == 3);
            settle(window);
            assertFalse(Fx.call(() -> window.shows(".partition-line")));
            window.press(KeyCode.ALT, KeyCode.UP);
            settle(window);
            assertEquals(List.of("server0: FOLLOWER → CANDIDATE"), current(window).roleChanges());
        }
    }

    @Test
    void everyRefusedVoteRequestOfASplitVoteIsShownWithItsReason() throws IOException {
        try (var window = openExample(Theme.LIGHT, "raft")) {
            click(
                    window,
                    "#host-server0 .host-timeout",
                    "#host-server1 .host-timeout",
                    "#host-server2 .host-timeout",
                    RUN);
            var reasons =
                    Fx.call(window.model().explore().actionList().packetRows()::get).stream()
                            .map(PacketRow::blockReason)
                            .toList();
            assertEquals(6, reasons.size());
            reasons.forEach(text -> assertTrue(text.contains("has voted in this term"), text));
            window.screenshot("split-vote");
            var diagram = exportDiagram(window, "split-vote");
            assertTrue(diagram.contains("refused: has voted in this term"));
            assertFalse(diagram.contains("in flight"));
        }
    }

    @Test
    void traceFileOpensWithItsFaultsAndKeepsThemWhenSaved() throws IOException {
        try (var window = openExample(Theme.LIGHT, "raft")) {
            click(
                    window,
                    "#host-server0 .host-timeout",
                    NETWORK,
                    "#group-of-server2",
                    NETWORK,
                    RUN);
            var traceFile = saveTrace(window, "partition.itf.json");
            Fx.run(() -> window.model().open(traceFile.toString()));
            window.await(window.model().trace().displayedTraceProperty(), Optional::isPresent);
            window.await(window.model().pageProperty(), page -> page == Page.EXPLORE);
            window.screenshot("partition-trace-page");
            assertInOrder(
                    exportDiagram(window, "trace-page"),
                    "Partition: {server0, server1} and server2 cannot reach each other",
                    "server0: CANDIDATE → LEADER");
            var directives = ItfFile.read(Files.readString(traceFile)).interventionDirectives();
            assertFalse(directives.isEmpty());
            var copiedFile = saveTrace(window, "copy.itf.json");
            assertEquals(
                    directives,
                    ItfFile.read(Files.readString(copiedFile)).interventionDirectives());
        }
    }

    @Test
    void ctrlClickOnAFieldJumpsToItsLastChangeAndSearchFromThereNamesThatState() {
        try (var window = openExample(Theme.LIGHT, "raft")) {
            click(window, "#host-server0 .host-timeout", RUN, "#host-server2 .host-stop");
            window.clickTab("State");
            // A Ctrl+click on server0's term, which may be scrolled out of view.
            Fx.run(() ->
                    window.all(".explore .field-free")
                            .getFirst()
                            .fireEvent(
                                    new MouseEvent(
                                            MouseEvent.MOUSE_CLICKED,
                                            0,
                                            0,
                                            0,
                                            0,
                                            MouseButton.PRIMARY,
                                            1,
                                            false,
                                            true,
                                            false,
                                            true,
                                            false,
                                            false,
                                            false,
                                            false,
                                            false,
                                            true,
                                            null)));
            window.until("the election", () -> tree(window).currentNode().depth() == 1);

            window.press(KeyCode.CONTROL, KeyCode.F5);
            window.await(
                    window.model().searchRun().stateProperty(),
                    state -> !(state instanceof RunState.Idle));
            Fx.run(() -> window.model().searchRun().stopSearch());
            window.await(
                    window.model().searchRun().stateProperty(),
                    RunState.Finished.class::isInstance);
            window.click("#banner-details");
            window.until(
                    "the verdict",
                    () ->
                            window.all(".label").stream()
                                    .anyMatch(it ->
                                            String.valueOf(((Labeled) it).getText())
                                                    .startsWith(
                                                            "Searched from state 2, ignoring manual"
                                                                    + " stops")));
        }
    }

    @Test
    void zoomToFitIsResetByOpeningAnotherModelOrStartingAPresentation() {
        try (var window = openExample(Theme.LIGHT, "raft")) {
            click(window, "#host-server0 .host-timeout", RUN);
            var sequenceView =
                    (SequenceDiagramView) Fx.call(() -> window.node(".explore .sequence"));
            for (int request = 0; request < 3; request++) {
                click(window, "#host-server0 .action-ClientRequest", RUN);
            }
            window.click(".explore #zoom-to-fit");
            assertTrue(Fx.call(sequenceView::zoomFactor) < 1);
            window.press(KeyCode.SHIFT, KeyCode.F11);
            assertTrue(Fx.call(sequenceView::zoomFactor) >= 1);
            window.press(KeyCode.SHIFT, KeyCode.F11);
            window.click(".explore #zoom-to-fit");
            assertTrue(Fx.call(sequenceView::zoomFactor) < 1);
            ExploreWindowTest.openScenario(window, "paxos/duelling-proposers");
            assertEquals(1, Fx.call(sequenceView::zoomFactor));
        }
    }

    private static ExplorationTree tree(OpenWindow window) {
        return window.model().explore().explorationTree().orElseThrow();
    }

    static OpenWindow openExample(Theme theme, String exampleName) {
        var window = new OpenWindow(theme, 1366, 768);
        window.click("#example-" + exampleName);
        window.until("the hosts", () -> window.shows(".host-card"));
        settle(window);
        return window;
    }

    static void click(OpenWindow window, String... selectors) {
        for (var selector : selectors) {
            window.click(selector);
            settle(window);
        }
    }

    private static void hideAction(OpenWindow window, String actionName) {
        window.click(".explore #shown-hosts");
        clickMenuItem(window, "Actions");
        clickMenuItem(window, actionName + " (");
        window.until(
                "the hidden action",
                () ->
                        window.model()
                                .explore()
                                .traceViewModel()
                                .hiddenActions()
                                .contains(actionName));
    }

    private static void clickMenuItem(OpenWindow window, String textPrefix) {
        window.until("the menu item " + textPrefix, () -> findMenuLabel(textPrefix).isPresent());
        Fx.awaitPulses(2);
        Fx.run(() -> {
            var bounds = Nodes.screenBounds(findMenuLabel(textPrefix).orElseThrow());
            var robot = new Robot();
            robot.mouseMove(bounds.getCenterX(), bounds.getCenterY());
            robot.mouseClick(MouseButton.PRIMARY);
        });
    }

    private static Optional<Node> findMenuLabel(String textPrefix) {
        return Window.getWindows().stream()
                .filter(ContextMenu.class::isInstance)
                .flatMap(menu -> menu.getScene().getRoot().lookupAll(".label").stream())
                .filter(node ->
                        node instanceof Labeled label
                                && String.valueOf(label.getText()).startsWith(textPrefix))
                .findFirst();
    }

    private Path saveTrace(OpenWindow window, String fileName) {
        var file = folder.resolve(fileName);
        window.chooseFiles(file);
        window.press(KeyCode.CONTROL, KeyCode.T);
        window.until("the export", () -> Files.exists(file));
        return file;
    }

    /// Exports the diagram as SVG, keeps a copy next to the screenshots, and returns it.
    private String exportDiagram(OpenWindow window, String name) throws IOException {
        var diagram = Files.readString(saveTrace(window, name + ".svg"));
        Files.writeString(
                Files.createDirectories(Path.of("target", "screenshots"))
                        .resolve("partition-" + name + ".svg"),
                diagram);
        return diagram;
    }

    private static void assertInOrder(String diagram, String... texts) {
        int position = 0;
        for (var text : texts) {
            position = diagram.indexOf(text, position);
            assertTrue(position >= 0, () -> "missing or out of order: " + text);
        }
    }
}
