package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// End-to-end tests of `--network connections`.
class ConnectionsCheckTest {
    private static final String HASTY =
            """
            import dev.ironwright.protocols.*;
            public class Hasty implements Protocol<Hasty.Bounds> {
                record Bounds() {}
                record Primary() {}
                record Backup(boolean has) {}
                record Update() implements Message {}
                public Setup setup(Bounds bounds) {
                    return new Setup().over(Network.ORDERED).fairDelivery().mayStop()
                            .hosts(Primary.class, 1, at -> Outcome.to(new Primary()).send(at.host(Backup.class), new Update()))
                            .hosts(Backup.class, 1, _ -> Outcome.to(new Backup(false)))
                            .faults(new Faults().crashes(Primary.class, 1, it -> it));
                }
                record Apply() implements Receive<Backup, Update> {
                    public Outcome<Backup> step(Backup self, Packet<Update> in, Local at) { return to(new Backup(true)); }
                }
                record Arrives(At<Backup> backup) implements Eventually {
                    public boolean holds() { return backup.state().has; }
                }
            }
            """;

    @TempDir Path folder;

    @Test
    void crashOfTheSenderLosesItsPacketOnlyOnConnections() throws IOException {
        var model = Files.writeString(folder.resolve("Hasty.java"), HASTY).toString();
        var trace = folder.resolve("lost.itf.json").toString();
        assertEquals(0, Run.of("check", model).exit());
        assertEquals(
                13, Run.of("check", model, "--network", "connections", "--trace", trace).exit());

        var replay = Run.of("trace", trace, model);
        assertEquals(0, replay.exit(), replay.err());
        assertTrue(replay.out().contains("the network drops"), replay.out());
    }

    @Test
    void symbolicSearchIsRejected() throws IOException {
        var model = Files.writeString(folder.resolve("Hasty.java"), HASTY).toString();
        var run = Run.of("check", model, "--network", "connections", "--search", "symbolic");
        assertEquals(151, run.exit());
        assertTrue(run.unwrappedErr().contains("symbolic search does not support"), run.err());
    }
}
