package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ironwright.protocols.generator.GeneratedServers;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.runtime.Client;
import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.internal.host.ReleasedDigest;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/// Runs IronRSL with state machines that break their contract, and corrects them as the manual
/// describes.
@Tag("integration")
class FaultyStateMachinesTest {

    private static final Map<String, String> CUSTOM =
            Map.of("application", "custom", "maxLogLength", "4");

    /// Counts its writes. The request selects how.
    private static final String MUTABLE =
            """
            import ironrsl.StateMachine;
            public record Tally(long[] count) implements StateMachine {
                public Tally() { this(new long[1]); }
                public Applied apply(String request) {
                    var next = switch (request) {
                        case "copy" -> new Tally(count.clone());
                        case "share" -> new Tally(count);
                        default -> this;
                    };
                    if (!request.equals("read")) next.count[0]++;
                    return new Applied(next, "" + next.count[0]);
                }
                public String save() { return "" + count[0]; }
                public StateMachine restore(String saved) { return new Tally(new long[] {Long.parseLong(saved)}); }
            }
            """;

    private static final String CORRECT =
            """
            import ironrsl.StateMachine;
            public record Tally(long count) implements StateMachine {
                public Tally() { this(0); }
                public Applied apply(String request) {
                    long next = request.equals("read") ? count : count + 1;
                    return new Applied(new Tally(next), "" + next);
                }
                public String save() { return "" + count; }
                public StateMachine restore(String saved) { return new Tally(Long.parseLong(saved)); }
            }
            """;

    private static final String DESK =
            """
            import dev.ironwright.protocols.*;
            public class Desk implements Protocol<Desk.Bounds> {
                public interface Pad {
                    Pad add();
                    String save();
                    Pad restore(String saved);
                    static Pad restored(String saved) {
                        var pads = java.util.ServiceLoader.load(Pad.class, Pad.class.getClassLoader());
                        return pads.findFirst().orElse(new Blank()).restore(saved);
                    }
                }
                record Blank() implements Pad {
                    public Pad add() { return this; }
                    public String save() { return ""; }
                    public Pad restore(String saved) { return this; }
                }
                record Bounds() {}
                record Clerk(Pad pad) {}
                record Client() {}
                record Request(long number, String text) implements Message {}
                record Reply(long number, String text) implements Message {}
                public Setup setup(Bounds bounds) {
                    return new Setup()
                        .hosts(Clerk.class, 1, _ -> Outcome.to(new Clerk(Pad.restored(""))))
                        .hosts(Client.class, 1, _ -> Outcome.to(new Client()))
                        .clients(Client.class, Request.class, Reply.class)
                        .over(Network.UNORDERED);
                }
                record Mark() implements Receive<Clerk, Request> {
                    public Outcome<Clerk> step(Clerk self, Packet<Request> in, Local at) {
                        var next = self.pad().add();
                        return to(new Clerk(next)).send(in.source(), new Reply(in.message().number(), next.save()));
                    }
                }
            }
            """;

    private static final String MARKS =
            """
            import desk.Pad;
            public record Marks(StringBuilder text) implements Pad {
                public Marks() { this(new StringBuilder()); }
                public Pad add() { return new Marks(text.append('x')); }
                public String save() { return text.toString(); }
                public Pad restore(String saved) { return new Marks(new StringBuilder(saved)); }
            }
            """;

    @TempDir private static Path cache;
    private static GeneratedServers rsl;
    private static HostCode mutable;
    private static HostCode correct;

    /// Its `save()` omits the count, so a restored copy saves the same text.
    private static HostCode lossy;

    @TempDir private Path folder;

    @BeforeAll
    static void compile() throws IOException {
        rsl = GeneratedSamples.servers("iron-rsl");
        mutable = app(MUTABLE);
        correct = app(CORRECT);
        lossy = app(CORRECT.replace("\"\" + count;", "\"0\";"));
    }

    private static HostCode app(String source) throws IOException {
        return rsl.with(Files.writeString(cache.resolve("Tally.java"), source), cache).code();
    }

    private SteppedCluster start(HostCode code, int size) throws IOException {
        var cluster = new SteppedCluster(folder, code, size);
        cluster.start(code, CUSTOM);
        return cluster;
    }

    private static void assertContains(String expectedPart, String text) {
        assertTrue(text.contains(expectedPart), text);
    }

    @Test
    void journalOfAnEarlierReleaseOpensAndThenSurvivesAnUnrelatedEdit() throws IOException {
        var source =
                CORRECT.replace(
                        "public Tally()", "static void main() { IO.println(1); } public Tally()");
        var original = app(source);
        var edited = app(source.replace("println(1)", "println(2)"));
        try (var cluster = new SteppedCluster(folder, original, 1)) {
            cluster.identityOverrides =
                    Map.of("code", ReleasedDigest.ofWholeClasses(original.getClass()));
            cluster.start(original, CUSTOM);
            assertEquals("1", cluster.ask("add"));
            cluster.kill();
            cluster.identityOverrides = Map.of();
            var rejection = assertThrows(IOException.class, () -> cluster.start(lossy, CUSTOM));
            assertContains("the code has changed", rejection.getMessage());
            cluster.start(original, CUSTOM);
            assertEquals("2", cluster.ask("add"));
            cluster.kill();
            cluster.start(edited, CUSTOM);
            assertEquals("3", cluster.ask("add"));
        }
    }

    private boolean hasSnapshot() throws IOException {
        try (var files = Files.newDirectoryStream(folder.resolve("replica0"), "snapshot-*")) {
            return files.iterator().hasNext();
        }
    }

    private static void crashAfterWritingDuringASnapshot(SteppedCluster cluster, String request)
            throws IOException {
        cluster.snapshots.request();
        cluster.run(1);
        cluster.ask(request);
        cluster.run(20);
        cluster.snapshots.finish();
        cluster.kill();
    }

    @Tag("extended")
    @ParameterizedTest
    @ValueSource(strings = {"modify", "share"})
    void mutableMachineIsReportedAtOnceSurvivesACrashAndCanBeReplaced(String request)
            throws IOException {
        try (var cluster = start(mutable, 3)) {
            assertEquals("1", cluster.ask(request));
            assertContains("the state machine Tally is mutable", cluster.reports());
            crashAfterWritingDuringASnapshot(cluster, request);
            assertTrue(hasSnapshot());
            cluster.start(mutable, CUSTOM);
            assertEquals("3", cluster.ask(request));
            cluster.run(20);
            cluster.stop();
            cluster.start(correct, CUSTOM);
            assertEquals("4", cluster.ask(request));
        }
    }

    @Test
    void firstMutationDuringASnapshotLosesNothing() throws IOException {
        try (var cluster = start(mutable, 1)) {
            for (int i = 0; i < 120; i++) {
                cluster.ask("copy");
            }
            assertEquals("", cluster.reports());
            crashAfterWritingDuringASnapshot(cluster, "modify");
            assertTrue(hasSnapshot());
            cluster.start(mutable, CUSTOM);
            assertEquals("121", cluster.ask("read"));
        }
    }

    @Tag("extended")
    @Test
    void correctMachineIsNotReported() throws IOException {
        try (var cluster = start(correct, 3)) {
            cluster.ask("add");
            crashAfterWritingDuringASnapshot(cluster, "add");
            assertTrue(hasSnapshot());
            cluster.start(correct, CUSTOM);
            assertEquals("2", cluster.ask("read"));
            assertEquals("", cluster.reports());
        }
    }

    @Test
    void incompleteSaveKeepsTheJournalForTheCorrectedMachine() throws IOException {
        try (var cluster = start(lossy, 3)) {
            cluster.ask("add");
            assertContains("the field Tally.count differs", cluster.reports());
            crashAfterWritingDuringASnapshot(cluster, "add");
            cluster.start(lossy, CUSTOM);
            cluster.stop();
            assertContains("The journal is kept", cluster.reports());
            assertFalse(hasSnapshot());
            forceRecovery();
            var rejection = assertThrows(IOException.class, () -> cluster.start(lossy, CUSTOM));
            assertContains("the field Tally.count differs", rejection.getMessage());
            cluster.start(correct, CUSTOM);
            assertTrue(hasSnapshot());
            assertEquals("2", cluster.ask("read"));
        }
    }

    private void forceRecovery() throws IOException {
        for (int i = 0; i < 3; i++) {
            Files.createFile(folder.resolve("replica" + i + "/force-recovery"));
        }
    }

    /// Leaves `replica2` 20 writes behind, without the messages that it has missed.
    private SteppedCluster startWithLaggingReplica(HostCode code) throws IOException {
        var cluster = new SteppedCluster(folder, code, 3);
        cluster.bytesPerPeer = 1 << 12;
        cluster.start(code, CUSTOM);
        cluster.stop(2);
        for (int i = 0; i < 20; i++) {
            cluster.ask("x".repeat(500));
        }
        cluster.start(code, CUSTOM);
        cluster.ask("read");
        cluster.run(300);
        return cluster;
    }

    @Tag("extended")
    @Test
    void mutableMachineIsTransferred() throws IOException {
        try (var cluster = startWithLaggingReplica(mutable)) {
            assertEquals("21", cluster.ask("modify"));
            cluster.run(20);
            cluster.kill();
            cluster.start(mutable, CUSTOM);
            assertEquals("21", cluster.savedMachine(2));
        }
    }

    @Tag("extended")
    @Test
    void incompleteStateIsNotTransferredUntilTheMachineIsCorrected() throws IOException {
        try (var cluster = startWithLaggingReplica(lossy)) {
            assertContains("AppStateSupply is not sent", cluster.reports());
            cluster.kill();
            cluster.start(lossy, CUSTOM);
            cluster.stop();
            forceRecovery();
            cluster.start(correct, CUSTOM);
            assertEquals("20", cluster.ask("read"));
            cluster.run(300);
            assertEquals("20", cluster.savedMachine(2));
        }
    }

    @Tag("extended")
    @Test
    void machineOfAUsersModelIsProtectedToo() throws IOException {
        var model = Files.writeString(cache.resolve("Desk.java"), DESK);
        var app = Files.writeString(cache.resolve("Marks.java"), MARKS);
        var servers = GeneratedServers.cached(Loader.load(model.toString()), cache);
        var services = servers.places().getFirst().resolve("META-INF/services");
        Files.writeString(Files.createDirectories(services).resolve("desk.Pad"), "");
        var code = servers.with(app, cache).code();
        try (var cluster = new SteppedCluster(folder, code, 1)) {
            cluster.start(code, Map.of());
            assertEquals("x", cluster.ask("mark"));
            assertContains("Marks is mutable", cluster.reports());
            crashAfterWritingDuringASnapshot(cluster, "mark");
            cluster.start(code, Map.of());
            assertEquals("xxx", cluster.ask("mark"));
        }
    }

    @Tag("extended")
    @Test
    void localRunPrintsTheWarning() throws IOException {
        var source = CORRECT.replace("\"\" + count;", "null;");
        var app = Files.writeString(folder.resolve("Tally.java"), source).toString();
        var run = Run.of("run", "iron-rsl", "--local", "1", "--app", app, "--for", "1s");
        assertContains("Tally cannot be restored: save() returned null", run.out());
    }

    private static String ask(OperatedCluster cluster, HostCode code, String request)
            throws Exception {
        try (var client = Client.connect(code, cluster.configuration)) {
            return new String(client.ask(request.getBytes(UTF_8), OperatedCluster.PATIENCE), UTF_8);
        }
    }

    @Tag("extended")
    @Test
    void mutableMachineIsBackedUp() throws Exception {
        var backup = folder.resolve("backup").toString();
        try (var cluster = new OperatedCluster(folder, mutable, 1, CUSTOM)) {
            cluster.start(0);
            ask(cluster, mutable, "modify");
            cluster.run("backup", backup);
            ask(cluster, mutable, "modify");
            cluster.loseDisk(0);
            cluster.run("restore", backup);
            cluster.start(0);
            assertEquals("1", ask(cluster, mutable, "read"));
        }
    }

    @Tag("extended")
    @Test
    void backupOfAnIncompleteStateFails() throws Exception {
        var backup = folder.resolve("backup");
        try (var cluster = new OperatedCluster(folder, lossy, 1, CUSTOM)) {
            cluster.start(0);
            ask(cluster, lossy, "add");
            var failure =
                    assertThrows(IOException.class, () -> cluster.run("backup", backup.toString()));
            assertContains("the field Tally.count differs", failure.getMessage());
            assertFalse(Files.exists(backup));
            var stopFailure = assertThrows(IOException.class, () -> cluster.stop(0));
            assertContains("the field Tally.count differs", stopFailure.getMessage());
        }
    }
}
