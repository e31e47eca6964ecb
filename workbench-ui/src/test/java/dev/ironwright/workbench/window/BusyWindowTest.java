package dev.ironwright.workbench.window;

import static dev.ironwright.workbench.window.ExploreWindowTest.current;
import static dev.ironwright.workbench.window.ExploreWindowTest.settle;
import static dev.ironwright.workbench.window.PartitionWindowTest.click;
import static dev.ironwright.workbench.window.PartitionWindowTest.openExample;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.reports.intervention.FaultEvent;
import dev.ironwright.workbench.explore.tree.ExplorationNode;
import dev.ironwright.workbench.theme.Theme;

import javafx.scene.control.Labeled;
import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Checks what the window shows, and which commands it accepts, while work is running.
@Tag("extended")
class BusyWindowTest {
    @Test
    void commandDuringARunWaitsForItAndOneUndoRevertsHealAndDeliver() {
        try (var window = openExample(Theme.LIGHT, "raft")) {
            click(window, "#host-server0 .host-timeout", "#host-server2 .host-isolate");
            window.whileBusy(() -> {
                window.press(KeyCode.CONTROL, KeyCode.U);
                assertEquals("Taking steps…", window.text(".standing-told .label"));
                window.press(KeyCode.CONTROL, KeyCode.J);
            });
            window.until("the healed network", () -> !window.shows(".partition-line"));
            settle(window);
            ViewChangeWindowTest.assertShows(window, "server0", "LEADER");
            ViewChangeWindowTest.assertShows(window, "server2", "term 1");
            var healed = current(window);

            window.press(KeyCode.CONTROL, KeyCode.Z);
            settle(window);
            ViewChangeWindowTest.assertShows(window, "server2", "term 0");
            LaptopScreen.assertIsolated(window, "server2");
            var nodes = Fx.call(() -> ExploreWindowTest.tree(window).allNodes());
            var healDepths =
                    nodes.stream()
                            .filter(it ->
                                    it.faultEvents().stream().anyMatch(FaultEvent::isRecovery))
                            .map(ExplorationNode::depth)
                            .toList();
            assertEquals(List.of(current(window).depth()), healDepths);

            window.press(KeyCode.CONTROL, KeyCode.Y);
            settle(window);
            assertEquals(healed, current(window));
            assertEquals(
                    healed.depth() + 1, Fx.call(() -> ExploreWindowTest.tree(window).nodeCount()));
        }
    }

    @Test
    void escapeCancelsARunAndQuickClicksAreAllTaken() {
        try (var window = openExample(Theme.LIGHT, "raft")) {
            click(window, "#host-server0 .host-timeout");
            window.whileBusy(() -> {
                window.press(KeyCode.CONTROL, KeyCode.U);
                window.press(KeyCode.ESCAPE);
            });
            assertEquals("The run was cancelled.", window.text(".standing-told .label"));
            assertEquals(1, current(window).depth());

            click(window, "#run-until-quiet");
            int depth = current(window).depth();
            window.whileBusy(() -> {
                window.click("#host-server0 .action-ClientRequest");
                window.click("#host-server0 .action-ClientRequest");
            });
            settle(window);
            assertEquals(depth + 2, current(window).depth());
        }
    }

    @Test
    void openingAModelIsReportedAndEscapeStopsAProof() {
        try (var window = new OpenWindow(Theme.LIGHT, 1366, 768)) {
            window.whileBusy(() -> {
                window.click("#example-paxos");
                assertEquals("Opening paxos", window.text(".banner-headline"));
                window.press(KeyCode.CONTROL, KeyCode.DIGIT4);
                assertTrue(
                        Fx.call(() ->
                                window.all(".explore .label").stream()
                                        .anyMatch(it ->
                                                "Opening…".equals(((Labeled) it).getText()))));
            });
            settle(window);
            window.press(KeyCode.CONTROL, KeyCode.DIGIT5);
            ProofWindowTest.awaitLemmas(window);
            var proof = window.model().claims().proof();
            window.whileBusy(() -> {
                window.click("#prove-claims");
                window.await(proof.isBusy(), busy -> busy);
                window.press(KeyCode.ESCAPE);
            });
            assertFalse(
                    window.await(proof.resultProperty(), Optional::isPresent)
                            .orElseThrow()
                            .isProved());
        }
    }

    @Test
    void exploringFromALongTraceUpdatesTheViewsOnlyAFewTimes(@TempDir Path folder)
            throws IOException {
        var source =
                """
                import dev.ironwright.protocols.*;
                public final class Count implements Protocol<Count.Bounds> {
                    record Bounds() {}
                    record Host(int count) {}
                    record Next(int count) implements Message {}
                    public Setup setup(Bounds bounds) {
                        return new Setup().over(Network.UNORDERED).hosts(Host.class, 1,
                                at -> Outcome.to(new Host(0)).send(at.self(), new Next(1)));
                    }
                    record Add() implements Receive<Host, Next> {
                        public Outcome<Host> step(Host self, Packet<Next> in, Local at) {
                            int count = in.message().count();
                            return to(new Host(count)).send(at.self(), new Next(count + 1));
                        }
                    }
                    record Small(At<Host> host) implements Invariant {
                        public boolean holds() { return host.state().count() < 3000; }
                    }
                }
                """;
        try (var window = new OpenWindow(Theme.LIGHT, 1366, 768)) {
            window.open(Files.writeString(folder.resolve("Count.java"), source).toString());
            window.press(KeyCode.F5);
            window.await(window.model().trace().displayedTraceProperty(), Optional::isPresent);

            settle(window);
            assertTrue(current(window).violatesClaim());
            window.press(KeyCode.ALT, KeyCode.LEFT);
            settle(window);
            assertEquals(2999, current(window).depth());
            assertTrue(
                    Fx.call(() -> window.model().explore().annotationChangeCountProperty().get())
                            < 10);
        }
    }
}
