package dev.ironwright.workbench.window;

import static dev.ironwright.workbench.window.ExploreWindowTest.current;
import static dev.ironwright.workbench.window.ExploreWindowTest.settle;
import static dev.ironwright.workbench.window.PartitionWindowTest.click;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.reports.explain.Provenance;
import dev.ironwright.workbench.theme.Theme;

import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Steps through a reset and a crash on a network of connections.
@Tag("integration")
class ConnectionsWindowTest {
    private static final String SOURCE =
            """
            import dev.ironwright.protocols.*;
            public final class Feed implements Protocol<Feed.Bounds> {
                record Bounds() {}
                record Primary(int sent) {}
                record Backup(int last) {}
                record Update(int number) implements Message {}
                public Setup setup(Bounds bounds) {
                    return new Setup().over(Network.CONNECTIONS).capacity(2).mayStop()
                            .hosts(Primary.class, 1, _ -> Outcome.to(new Primary(0)))
                            .hosts(Backup.class, 1, _ -> Outcome.to(new Backup(0)))
                            .faults(new Faults().resets(1).crashes(Backup.class, 1, it -> it));
                }
                @Triggered(Trigger.MANUAL)
                record Write() implements HostAction<Primary> {
                    public Outcome<Primary> step(Primary self, Local at) {
                        if (self.sent == 4) return skip("is done");
                        return to(new Primary(self.sent + 1))
                                .send(at.host(Backup.class), new Update(self.sent + 1));
                    }
                }
                record Notice() implements Receive<Primary, ConnectionReset> {
                    public Outcome<Primary> step(Primary self, Packet<ConnectionReset> in, Local at) {
                        return stay();
                    }
                }
                record Apply() implements Receive<Backup, Update> {
                    public Outcome<Backup> step(Backup self, Packet<Update> in, Local at) {
                        return to(new Backup(in.message().number));
                    }
                }
            }
            """;

    @Test
    void diagramShowsTheLossesOfAResetAndOfACrash(@TempDir Path folder) throws IOException {
        try (var window = new OpenWindow(Theme.LIGHT, 1600, 1000)) {
            window.open(Files.writeString(folder.resolve("Feed.java"), SOURCE).toString());
            window.press(KeyCode.CONTROL, KeyCode.DIGIT4);
            window.until("the hosts", () -> window.shows(".host-card"));
            settle(window);
            click(window, "#host-primary0 .action-Write", "#host-primary0 .action-Write");
            window.clickTab("Actions");
            take(window, "is reset");
            window.screenshot("connection-reset");
            take(window, "Lose a packet", "Notice", "Apply", "Write", "crashes", "Write");
            window.screenshot("connection-losses");

            var instance = window.model().explore().configuredModel().orElseThrow().instance();
            var provenance = new Provenance(instance, current(window).traceFromRoot());
            var notification = provenance.conditionsOf(5).all().getLast();
            assertEquals(3, provenance.writerOf(notification).stateIndex());

            var diagram = window.model().explore().traceViewModel().sequenceDiagramProperty();
            assertEquals(
                    List.of(
                            "Update(number=2) 2-4 DROPPED",
                            "ConnectionReset 3-5 RECEIVED",
                            "Update(number=1) 1-6 RECEIVED",
                            "Update(number=3) 7-8 DROPPED",
                            "Update(number=4) 9-9 DROPPED",
                            "ConnectionReset 8-10 PENDING"),
                    Fx.call(diagram::get).arrows().stream()
                            .map(it ->
                                    "%s %s-%s %s"
                                            .formatted(
                                                    it.label(),
                                                    it.sendRow(),
                                                    it.endRow(),
                                                    it.outcome()))
                            .toList());
        }
    }

    private static void take(OpenWindow window, String... actions) {
        for (var action : actions) {
            window.clickAction(action);
            settle(window);
        }
    }
}
