package dev.ironwright.workbench.window;

import static dev.ironwright.workbench.window.ExploreWindowTest.explore;
import static dev.ironwright.workbench.window.ExploreWindowTest.settle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.workbench.theme.Theme;

import javafx.scene.Node;
import javafx.scene.input.KeyCode;
import javafx.scene.text.Text;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Tests the host view with eight hosts and long names.
@Tag("integration")
class WideModelWindowTest {
    private static final String MODEL =
            """
            import dev.ironwright.protocols.*;
            import java.util.List;

            public final class Wide implements Protocol<Wide.Bounds> {
                record Bounds(@Default("7") int replicas) {}

                record StorageReplicaNode(
                        int view, List<Integer> log, int highestIndexKnownToBeCommittedByAQuorum) {}

                record Client(boolean hasSubmitted) {}

                record ReplicateLogEntriesRequest(int view, int index) implements Message {}

                record Ack(int view, int length) implements Message {}

                public Setup setup(Bounds bounds) {
                    return new Setup()
                            .hosts(StorageReplicaNode.class, bounds.replicas(),
                                    at -> Outcome.to(new StorageReplicaNode(0, List.of(), 4711)))
                            .hosts(Client.class, 1, at -> Outcome.to(new Client(false)));
                }

                record Submit() implements HostAction<Client> {
                    public Outcome<Client> step(Client self, Local at) {
                        if (self.hasSubmitted()) return skip("has submitted");
                        return to(new Client(true)).broadcast(
                                at.hosts(StorageReplicaNode.class),
                                new ReplicateLogEntriesRequest(0, 1));
                    }
                }

                record Copy() implements Receive<StorageReplicaNode, ReplicateLogEntriesRequest> {
                    public Outcome<StorageReplicaNode> step(StorageReplicaNode self,
                            Packet<ReplicateLogEntriesRequest> in, Local at) {
                        if (!self.log().isEmpty()) return skip("has the entry");
                        return to(new StorageReplicaNode(self.view(), List.of(1), 4711))
                                .send(in.source(), new Ack(0, 1));
                    }
                }

                record Finish() implements Receive<Client, Ack> {
                    public Outcome<Client> step(Client self, Packet<Ack> in, Local at) {
                        return to(new Client(false));
                    }
                }

                record SuspectThePrimaryAndStartTheNextViewChange()
                        implements HostAction<StorageReplicaNode> {
                    public Outcome<StorageReplicaNode> step(StorageReplicaNode self, Local at) {
                        if (self.view() == 1) return skip("is in the last view");
                        return to(new StorageReplicaNode(1, self.log(), 4711));
                    }
                }
            }
            """;

    @Test
    void hostCardsOfAWideModelWrapIntoRowsWithoutClippingTheirContent(@TempDir Path folder)
            throws IOException {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 720)) {
            explore(window, Files.writeString(folder.resolve("Wide.java"), MODEL).toString());
            window.click("#host-client0 .action-Submit");
            settle(window);
            window.screenshot("wide-requests");
            assertEquals(
                    List.of("Replicate…Request(view=0, index=1) · client0"),
                    drawnTexts(window, ".packet-deliver").stream().distinct().toList());
            window.press(KeyCode.CONTROL, KeyCode.D);
            settle(window);
            window.screenshot("wide-acks");
            assertTrue(
                    drawnTexts(window, ".packet-deliver")
                            .contains("Ack(view=0, length=1) · storageReplicaNode0"));
            for (int i = 0; i < 7; i++) {
                var name = "storageReplicaNode" + i;
                var texts = drawnTexts(window, "#host-" + name);
                assertTrue(texts.containsAll(List.of(name, "view: 0", "4711")), texts::toString);
                assertTrue(texts.stream().noneMatch(it -> it.startsWith("log")), texts::toString);
                ViewChangeWindowTest.assertShows(window, name, "log 1: 1");
            }
            Fx.run(() -> {
                var cards = window.all(".host-card");
                assertEquals(2, cards.stream().map(Node::getLayoutY).distinct().count());
                for (var card : cards) {
                    assertInside(window.node(".hosts"), card);
                    card.lookupAll(".button").forEach(button -> assertInside(card, button));
                }
            });
        }
    }

    private static void assertInside(Node container, Node node) {
        assertTrue(
                Nodes.screenBounds(container).contains(Nodes.screenBounds(node)),
                () -> node + " sticks out of " + container);
    }

    /// Returns the displayed texts of the controls that match the CSS selector, including any
    /// truncation with an ellipsis.
    private static List<String> drawnTexts(OpenWindow window, String selector) {
        return Fx.call(() ->
                window.all(selector + " .text").stream().map(it -> ((Text) it).getText()).toList());
    }
}
