package dev.ironwright.workbench.window;

import static dev.ironwright.workbench.window.ExploreWindowTest.current;
import static dev.ironwright.workbench.window.PartitionWindowTest.click;
import static dev.ironwright.workbench.window.PartitionWindowTest.openExample;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.diagrams.SequenceDiagram;
import dev.ironwright.diagrams.SequenceDiagram.PacketOutcome;
import dev.ironwright.protocols.Values;
import dev.ironwright.workbench.theme.Theme;

import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.scene.robot.Robot;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Checks that view changes stay legible and truthful on a small screen.
@Tag("extended")
class LaptopWindowTest {
    private static final String RUN = "#run-until-quiet";
    private static final String NETWORK = "#edit-network";

    @Test
    void healthyRequestLeavesNoPacketsAndAPartitionThenBlocksNothing() {
        try (var window = openExample(Theme.LIGHT, "iron-rsl")) {
            var request = "#host-client0 .action-SendRequest";
            click(window, request, RUN);
            inspect(window, "laptop-iron-rsl-healthy");
            assertTrue(visibleTitles(window).contains("MaybeExecute"));
            int lastStep = current(window).depth();
            var trace = window.model().explore().traceViewModel();
            Fx.run(() ->
                    trace.selectState(
                            trace.collapsedRunsProperty().get().getLast().lastStepIndex()));
            assertTrue(visibleTitles(window).contains("TruncateLogBasedOnCheckpoints"));
            Fx.run(() -> trace.selectState(lastStep));
            ExploreWindowTest.settle(window);
            assertFalse(Fx.call(() -> window.shows(".packet-chip")));

            assertTrue(Fx.call(() -> window.node(".standing").getLayoutBounds().getHeight()) < 40);

            var card = position(window, "#host-replica0");
            click(window, NETWORK);
            var group = position(window, "#group-of-replica0");
            click(window, "#group-of-replica0");
            assertEquals("0 packets blocked", window.text("#waiting-packets"));
            assertEquals(card, position(window, "#host-replica0"));
            assertEquals(group, position(window, "#group-of-replica0"));

            click(
                    window,
                    NETWORK,
                    request,
                    RUN,
                    "#host-replica1 .host-timeout",
                    "#host-replica2 .host-timeout",
                    RUN);
            inspect(window, "laptop-iron-rsl");
        }
    }

    @Test
    void healingDrawsNoLossBeforeThePartitionAndLeavesOneLeader() {
        try (var window = openExample(Theme.LIGHT, "raft")) {
            var request = "#host-server0 .action-ClientRequest";
            click(window, "#host-server0 .host-timeout", RUN, request, RUN, request);
            int partitionRow = current(window).depth();
            var settled =
                    arrows(window).stream()
                            .filter(it -> it.sendRow() < partitionRow)
                            .map(LaptopWindowTest::appearance)
                            .sorted()
                            .toList();
            click(
                    window,
                    NETWORK,
                    "#group-of-server0",
                    NETWORK,
                    "#host-server1 .host-timeout",
                    RUN,
                    "#host-server1 .action-ClientRequest",
                    RUN);
            inspect(window, "laptop-raft");

            click(window, NETWORK, "#heal-discard");
            var losses =
                    arrows(window).stream()
                            .filter(it -> it.outcome() == PacketOutcome.DISCARDED)
                            .toList();
            assertFalse(losses.isEmpty());
            losses.forEach(it -> assertTrue(it.sendRow() > partitionRow, it::toString));
            assertEquals(
                    settled,
                    arrows(window).stream()
                            .filter(it -> it.sendRow() < partitionRow)
                            .map(LaptopWindowTest::appearance)
                            .sorted()
                            .toList());

            click(window, RUN);
            ViewChangeWindowTest.assertShows(window, "server0", "FOLLOWER");
            ViewChangeWindowTest.assertShows(window, "server1", "LEADER");
            inspect(window, "laptop-raft-healed");
        }
    }

    @Test
    void buttonsAndRowsStayInPlaceAndTheSelectedStepShowsWholeRecords() {
        try (var window = openExample(Theme.LIGHT, "raft")) {
            var request = "#host-server0 .action-ClientRequest";
            var start = position(window, request);
            for (var button :
                    List.of("#host-server0 .host-timeout", RUN, request, request, request)) {
                click(window, button);
                assertEquals(start, position(window, request));
            }
            window.screenshot("laptop-raft-requests");
            assertFalse(Fx.call(() -> window.shows(".step-messages")));
            assertTrue(
                    Fx.call(() -> window.node(".slide-note").getAccessibleHelp())
                            .matches("(?s).*ClientRequest.*AppendEntries\\(term=.*"));
            var rows = Fx.call(() -> LaptopScreen.diagram(window).visibleRows());
            rows.stream()
                    .flatMap(row -> row.captions().stream())
                    .forEach(it -> assertFalse(it.label().text().contains("(term="), it::toString));

            click(window, "#explore-back");
            assertEquals(rows, Fx.call(() -> LaptopScreen.diagram(window).visibleRows()));
        }
    }

    @Test
    void partitionedClusterOfFiveShowsTenRowsAndItsCardsFitANarrowColumn() {
        try (var window = new OpenWindow(Theme.LIGHT, 1366, 768)) {
            window.open("viewstamped-replication");
            window.setBound("replicas", "5");
            window.click("#page-explore");
            window.until("five replicas", () -> window.shows("#host-replica4"));
            click(window, RUN, "#host-client0 .action-AskNext", NETWORK);
            click(window, "#group-of-replica0", "#group-of-replica1", "#group-of-client0", NETWORK);
            click(window, RUN, "#host-replica2 .host-timeout", "#host-replica3 .host-timeout", RUN);
            click(window, "#host-replica3 .host-timeout", RUN);
            LaptopScreen.capture(window, "laptop-five-replicas");

            int rowCount = Fx.call(() -> LaptopScreen.diagram(window).visibleRows().size());
            assertTrue(rowCount >= 10, rowCount + " rows");
            LaptopScreen.assertLifelinesAreUnderCards(window);
            assertEquals(2, Fx.call(() -> window.all(".partition-line").size()));
            ViewChangeWindowTest.assertShows(window, "client0", "with replica0, replica1");
            assertFalse(Fx.call(() -> window.shows(".network-bar")));

            click(window, "#show-code", ".partition-line", "#cut-one-way");
            LaptopScreen.capture(window, "laptop-five-replicas-narrow");
            assertTrue(Fx.call(() -> window.node(".hosts").getLayoutBounds().getWidth()) < 700);
            var tops = Fx.call(() -> Values.map(window.all(".host-card"), Node::getLayoutY));
            assertEquals(1, Set.copyOf(tops).size());
            ViewChangeWindowTest.assertShows(window, "replica1", "cannot hear replica0");
        }
    }

    @Test
    void deliveredPacketMovesFromCardToCard() {
        try (var window = openExample(Theme.LIGHT, "raft")) {
            click(window, "#host-server0 .host-timeout");
            var positions = new ArrayList<Double>();
            Fx.run(() -> {
                var grid = (Parent) window.node(".hosts-grid");
                grid.getChildrenUnmodifiable()
                        .subscribe(() ->
                                Stream.ofNullable(grid.lookup(".packet-in-motion"))
                                        .forEach(packet ->
                                                packet.translateXProperty()
                                                        .subscribe(x ->
                                                                positions.add(x.doubleValue()))));
            });

            click(window, ".packet-deliver");
            window.until(
                    "the arrival",
                    () -> positions.size() > 1 && !window.shows(".packet-in-motion"));

            double distance =
                    position(window, "#host-server1").getFirst()
                            - position(window, "#host-server0").getFirst();
            assertEquals(0, positions.getFirst());
            assertEquals(distance, positions.getLast(), 1);
        }
    }

    @Test
    void byzantineViewChangeOpensFromTheStartPageAndShowsItsQuorums() {
        try (var window = openExample(Theme.LIGHT, "pbft-view-change")) {
            // A title bar takes the rest of the screen.
            Fx.run(() -> window.node(".explore").getScene().getWindow().setHeight(740));
            var next = position(window, "#next-slide");
            var robot = Fx.call(Robot::new);
            Fx.run(() -> robot.mouseMove(next.get(0) + 9, next.get(1) + 9));
            for (int i = 1; i <= 3; i++) {
                Fx.run(() -> robot.mouseClick(MouseButton.PRIMARY));
                assertEquals(next, position(window, "#next-slide"));
                assertEquals(i, current(window).depth());
            }
            while (Fx.call(() -> window.shows("#next-slide"))) {
                click(window, "#next-slide");
                window.until(
                        "all packets in view", () -> window.all(".hosts .scroll-bar").isEmpty());
            }
            inspect(window, "laptop-pbft");
            assertEquals(1, Fx.call(() -> window.all("#host-replica1 .host-action").size()));
            assertTrue(Fx.call(() -> window.shows("#host-replica0 .action-ShowCertificate")));
            int last = current(window).depth();
            var quorum = arrows(window).stream().filter(it -> it.endRow() == last).toList();
            assertEquals(2, quorum.size(), "the replica itself is the third");
            quorum.forEach(it -> assertTrue(it.label().startsWith("Commit"), it::toString));
        }
    }

    @Test
    void publishedBugOpensFromTheStartPageAndEndsInItsViolation() {
        try (var window = new OpenWindow(Theme.LIGHT, 1366, 768)) {
            window.screenshot("laptop-start-page");
            window.click("#example-vr-state-transfer-lost-operation");
            window.until("the scenario", () -> window.shows("#next-slide"));
            window.screenshot("laptop-lost-operation-start");
            while (Fx.call(() -> window.shows("#next-slide"))) {
                click(window, "#next-slide");
            }
            inspect(window, "laptop-lost-operation");
            ViewChangeWindowTest.assertShows(window, "replica0", "b ✓");
            ViewChangeWindowTest.assertShows(window, "replica2", "a ✓");
        }
    }

    @Test
    void counterexampleListsTheByzantineVoteInItsQuorum() {
        try (var window = new OpenWindow(Theme.LIGHT, 1366, 768)) {
            window.open("pbft:small-quorum");
            window.press(KeyCode.F5);
            var trace = window.model().trace();
            window.await(
                    trace.stepRowsProperty(),
                    rows ->
                            !rows.isEmpty()
                                    && rows.getLast().messageDetail().contains("← replica0"));
            LaptopScreen.capture(window, "laptop-pbft-counterexample");
            LaptopScreen.assertShowsSteps(window, 8);
            assertTrue(
                    Fx.call(trace::traceAsText)
                            .lines()
                            .anyMatch(it -> it.matches(" +read Commit.* from .*replica0.*")));
        }
    }

    private static List<String> visibleTitles(OpenWindow window) {
        Fx.awaitPulses(3);
        return Fx.call(() ->
                LaptopScreen.diagram(window).visibleRows().stream()
                        .flatMap(it -> it.steps().stream())
                        .map(it -> it.row().title())
                        .toList());
    }

    private static void inspect(OpenWindow window, String name) {
        LaptopScreen.capture(window, name);
        LaptopScreen.assertShowsSteps(window, 5);
        LaptopScreen.assertLifelinesAreUnderCards(window);
    }

    private static String appearance(SequenceDiagram.Arrow arrow) {
        return List.of(
                        arrow.sendRow(),
                        arrow.receiverLane(),
                        arrow.label(),
                        arrow.outcome(),
                        arrow.statusText())
                .toString();
    }

    private static List<SequenceDiagram.Arrow> arrows(OpenWindow window) {
        return Fx.call(() ->
                window.model().explore().traceViewModel().sequenceDiagramProperty().get().arrows());
    }

    private static List<Double> position(OpenWindow window, String selector) {
        Fx.awaitPulses(3);
        var bounds = Fx.call(() -> Nodes.screenBounds(window.node(selector)));
        return List.of(bounds.getMinX(), bounds.getMinY());
    }
}
