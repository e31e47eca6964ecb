package dev.ironwright.launcher;

import static dev.ironwright.launcher.ModelVersions.assertContains;
import static dev.ironwright.launcher.ModelVersions.assertRejectedWithoutChanges;
import static dev.ironwright.launcher.ModelVersions.compile;
import static dev.ironwright.launcher.ModelVersions.edited;
import static dev.ironwright.launcher.ModelVersions.load;
import static dev.ironwright.launcher.ModelVersions.project;
import static dev.ironwright.launcher.ModelVersions.todo;
import static dev.ironwright.launcher.ModelVersions.withoutSchema;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;

import dev.ironwright.protocols.generator.GeneratedFile;
import dev.ironwright.protocols.generator.GenerationException;
import dev.ironwright.protocols.generator.KeptEdits;
import dev.ironwright.protocols.generator.UpgradePreview;
import dev.ironwright.protocols.generator.parts.SchemaFile;
import dev.ironwright.runtime.ClientSession;
import dev.ironwright.runtime.ClusterCommands;
import dev.ironwright.runtime.ClusterConfiguration;
import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.HostSetup;
import dev.ironwright.runtime.RequestFailedException;
import dev.ironwright.runtime.ServerConnections;
import dev.ironwright.runtime.internal.host.DurableHost;
import dev.ironwright.runtime.internal.host.HostSnapshot;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/// Combines the data, backups and clients of one version of a model with the servers of another.
@Tag("integration")
class ModelUpgradeTest {

    private static final String[] ARCHIVE = {
        "Node(List<Task> tasks)",
        "Node(List<Task> archive, List<Task> tasks)",
        "new Node(",
        "new Node(List.of(), "
    };
    private static final String[] PING = {
        "record Count(",
        "record Ping(long id) implements Request {}\nrecord Count(",
        "case Clear it",
        "case Ping it -> reply(in, it.id, self.tasks);\ncase Clear it",
        "new Task(it.text)",
        "new Task(it.text.substring(1))"
    };
    private static final String[] RENAMED = {"Task(String text)", "Task(String title)"};
    private static final String[] LARGER_REPLY = {
        "Size(long id,", "Size(long id, @Default(\"6\") int extra,", "Size(id,", "Size(id, 5,"
    };
    private static final String[] DUPLICATING = {".over(Network.UNORDERED)", ""};

    private static final Map<String, HostCode> CODE_BY_SOURCE = new HashMap<>();

    @TempDir private static Path classes;
    @TempDir private Path folder;

    private static HostCode code(String source) throws IOException {
        if (!CODE_BY_SOURCE.containsKey(source)) {
            CODE_BY_SOURCE.put(source, compile(project(source), classes));
        }
        return CODE_BY_SOURCE.get(source);
    }

    private static HostCode released(String source) throws IOException {
        return compile(withoutSchema(project(source)), classes);
    }

    /// Starts the server, sends a request, and stops the server.
    private String ask(HostCode server, HostCode client, String request) throws Exception {
        try (var cluster = new BankCluster(server, folder, 1);
                var connected = cluster.connect(client)) {
            var reply = connected.ask(request.getBytes(UTF_8), BankCluster.TIMEOUT);
            return new String(reply, UTF_8).replaceFirst("id=\\d+, ", "");
        }
    }

    private void assertTasks(int count, HostCode code, String request) throws Exception {
        assertContains("tasks=" + count + "]", ask(code, code, request));
    }

    private void assertFails(String reason, HostCode server, HostCode client, String request) {
        assertContains(
                reason,
                assertThrows(RequestFailedException.class, () -> ask(server, client, request))
                        .getMessage());
    }

    private void assertRejected(String reason, HostCode code) throws IOException {
        assertRejectedWithoutChanges(
                reason, folder.resolve("data"), () -> ask(code, code, "Count"));
    }

    /// Earlier releases listed no types for a server with sessions, and the first had no digest.
    private void removeProperties(String regex) throws IOException {
        var identity = folder.resolve("data/node0/identity");
        var text = Files.readString(identity).replaceAll("(?m)^(" + regex + "|crc32c) .*\\n?", "");
        Files.writeString(
                identity,
                text + "crc32c %08x".formatted(Hashing.crc32c().hashString(text, UTF_8).asInt()));
    }

    @Test
    void fieldInsertedBeforeTheLogKeepsIt() throws Exception {
        assertTasks(1, code(todo()), "Append a");
        assertTasks(2, code(todo(ARCHIVE)), "Append b");
        assertRejected("Node.archive was removed", code(todo()));
    }

    @Test
    void renamingNeedsAForcedStartWithoutOtherChanges() throws Exception {
        assertTasks(1, code(todo()), "Append a");
        assertRejected("Task.text was removed or renamed", code(todo(RENAMED)));
        Files.createFile(folder.resolve("data/node0/force-recovery"));
        assertRejected("only if nothing is added", code(edited(todo(RENAMED), ARCHIVE)));
        assertTasks(1, code(todo(RENAMED)), "Count");
    }

    @Test
    void forcedRenamingOfATypeWhoseMembersMoveIsRejected() throws Exception {
        var source =
                todo(
                        "record Task(String text) {}",
                        "enum Level { LOW, HIGH }\nrecord Task(String text, Level level) {}",
                        "new Task(it.text)",
                        "new Task(it.text, Level.HIGH)");
        assertTasks(1, code(source), "Append a");
        var renamed = edited(source, "Level", "Priority");
        Files.createFile(folder.resolve("data/node0/force-recovery"));
        assertRejected("only if nothing is added", code(edited(renamed, "LOW,", "LOW, MEDIUM,")));
        assertTasks(1, code(renamed), "Count");
    }

    @Test
    void integersAreWidenedAndComponentsAreRemovedOnRequest() throws Exception {
        var narrow =
                todo(
                        "record Task(String text) {}",
                        "record Task(String text, List<Integer> costs, Optional<String> note) {}",
                        "new Task(it.text)",
                        "new Task(it.text, List.of(-1, 7), Optional.of(it.text))",
                        "import java.util.List;",
                        "import java.util.*;");
        assertTasks(1, code(narrow), "Append a");
        var wide =
                edited(
                        narrow,
                        "List<Integer>",
                        "List<Long>",
                        "-1, 7",
                        "-1L, 7L",
                        ", Optional<String> note",
                        "",
                        ", Optional.of(it.text)",
                        "");
        assertRejected("Task.note was removed or renamed", code(wide));
        var declared =
                code(
                        edited(
                                wide,
                                "record Task(",
                                "@dev.ironwright.protocols.RemovedComponents(\"note\") record"
                                        + " Task("));
        try (var cluster = new SteppedCluster(folder.resolve("data"), declared, 1)) {
            cluster.start(declared, Map.of());
            assertEquals(List.of("[Task[text=a, costs=[-1, 7]]]"), cluster.field("tasks"));
            cluster.stop();
        }
        assertRejected("from list<int64> to list<int32>", code(narrow));
    }

    @Test
    void journalIsNotReplayedWithOtherTagsEvenIfForced() throws Exception {
        try (var cluster = new SteppedCluster(folder.resolve("data"), code(todo()), 1)) {
            cluster.start(code(todo()), Map.of());
            cluster.ask("Count");
        }
        Files.createFile(folder.resolve("data/node0/force-recovery"));
        assertRejected("cannot replay the journal", code(todo(PING)));
    }

    @Test
    void typeThatWasEditedInTheProjectIsRejected() throws Exception {
        assertTasks(1, code(todo()), "Append a");
        var path = "src/main/java/todo" + SchemaFile.PATH_SUFFIX;
        var staleSchema = project(todo()).file(path).orElseThrow().text();
        assertRejected(
                "no schema that matches",
                compile(project(todo(ARCHIVE)).withText(path, _ -> staleSchema), classes));
    }

    @ParameterizedTest
    @CsvSource({"type, has no schema", "type|code, does not match the types"})
    void releasedDirectoryWithoutTypesOpensOnlyWithItsOwnCode(String absent, String reason)
            throws Exception {
        assertTasks(1, released(todo()), "Append a");
        removeProperties(absent);
        assertRejected(reason, code(todo(ARCHIVE)));
        assertTasks(1, code(todo()), "Count");
        assertTasks(1, code(todo(ARCHIVE)), "Count");
    }

    @Test
    void forcedStartOpensADirectoryWithoutASchema() throws Exception {
        assertTasks(1, released(todo()), "Append a");
        removeProperties("type");
        Files.createFile(folder.resolve("data/node0/force-recovery"));

        assertTasks(1, code(todo(PING)), "Count");
    }

    @Test
    void releasedDirectoryWithTypesAcceptsOnlyAppendedComponents() throws Exception {
        var source = todo(DUPLICATING);
        var old = released(source);
        try (var cluster = new SteppedCluster(folder.resolve("data"), old, 1)) {
            cluster.start(old, Map.of());
            cluster.ask("Append a");
            cluster.stop();
        }
        assertRejected("Saved has changed", code(edited(source, ARCHIVE)));
        var appended =
                code(
                        edited(
                                source,
                                "Node(List<Task> tasks)",
                                "Node(List<Task> tasks, int n)",
                                "Node(List.of())",
                                "Node(List.of(), 1)",
                                "Node(tasks)",
                                "Node(tasks, 1)"));
        assertTasks(1, appended, "Count");
    }

    @Test
    void releasedExportInTheFolderExplainsItsData() throws Exception {
        assertTasks(1, released(todo()), "Append a");
        removeProperties("type");
        var export = folder.resolve("export");
        withoutSchema(project(todo()))
                .withFile(new GeneratedFile("model-sources/Todo.java", todo()))
                .writeTo(export);
        assertContains("will reject the clients", export(todo()).warnings().getFirst());
        var next = compile(export(edited(todo(ARCHIVE), PING)).project(), classes);

        assertTasks(1, next, "Count");
    }

    /// Without a schema, a client greets like one of 0.2.0. Builds of 0.1.0 could reserve a single
    /// session, as an administrative connection does.
    @ParameterizedTest
    @ValueSource(ints = {1, 64})
    void clientWithoutASchemaIsToldWhyItIsRejected(int sessionCount) throws Exception {
        var reason = "from Ironwright 0.1.0 or 0.2.0";
        var server = code(todo());
        try (var cluster = new BankCluster(server, folder, 1);
                var old =
                        ServerConnections.of(
                                ClusterConfiguration.read(folder.resolve("cluster.conf"), server),
                                sessionCount)) {
            var listener = new SendsOnConnecting(old, new AtomicInteger());
            old.start(listener);
            BankCluster.await(() -> old.problems().toString().contains(reason));

            assertEquals(sessionCount == 1 ? 1 : 0, listener.connectionCount().get());
            assertContains("tasks=0]", cluster.ask("Count"));
            assertTrue(cluster.status().get("healthy").getAsBoolean());
            assertContains(reason, cluster.warnings.getFirst());
            assertContains("the client at 127.0.0.1 ", cluster.warnings.getFirst());
            assertContains("rebuild the client", cluster.warnings.getFirst());
        }
    }

    private record SendsOnConnecting(ServerConnections connections, AtomicInteger connectionCount)
            implements ServerConnections.Listener {
        @Override
        public void connected(HostName server) {
            connectionCount.incrementAndGet();
            connections.send(connections.session(0), server, new byte[] {0});
        }

        @Override
        public void disconnected(HostName server) {}

        @Override
        public boolean received(HostName server, HostName sessionName, byte[] message) {
            return true;
        }
    }

    private UpgradePreview export(String source) {
        var preview = new UpgradePreview(folder.resolve("export"), load(source), project(source));
        preview.project().writeTo(folder.resolve("export"));
        return preview;
    }

    @Test
    void exportWarnsUntilARejectedChangeIsUndone() throws Exception {
        assertEquals(List.of(), export(todo()).effects());
        for (int i = 0; i < 2; i++) {
            assertContains("will not start", export(todo(RENAMED)).warnings().getFirst());
        }
        assertEquals(List.of(), export(todo()).warnings());
        var preview = export(todo(LARGER_REPLY));
        assertContains("these replies have changed: Size", preview.warnings().getFirst());

        var codec = folder.resolve("export/src/main/java/todo/TodoCodec.java");
        Files.writeString(codec, Files.readString(codec) + "// Edited.\n");
        var edits = KeptEdits.in(folder.resolve("export"), preview.project());
        assertThrows(GenerationException.class, () -> preview.requireMatchingCodec(edits));
    }

    @Test
    void exportPromisesNothingThatTheServersReject() throws Exception {
        var limited =
                todo(
                        "case Count it -> reply(in, it.id, self.tasks)",
                        "case Count it -> reply(in, it.id + 0 * parameters.limit, self.tasks)",
                        "record Serve()",
                        "record Serve(Parameters parameters)",
                        "record Bounds(",
                        "record Parameters(@Default(\"5\") int limit) {} record Bounds(Parameters"
                                + " parameters, ");
        export(limited);
        var raised = edited(edited(limited, ARCHIVE), "\"5\"", "\"6\"");
        var preview = export(raised);
        assertContains("set.limit = 5", preview.warnings().getFirst());
        assertFalse(preview.effects().toString().contains("converts"));

        preview = export(edited(raised, DUPLICATING));
        assertContains("earlier clients must not be used", preview.warnings().getFirst());
        assertFalse(preview.effects().toString().contains("keep working"));
    }

    @Test
    void countOfAnotherVersionIsNotExecutedAsClear() throws Exception {
        var first = code(todo());
        var second = code(todo(PING));
        assertTasks(1, first, "Append a");
        assertEquals("Size[tasks=1]", ask(first, second, "Count"));
        assertFails("the server has no request Ping", first, second, "Ping");
        assertTasks(1, second, "Count");
        assertEquals("Size[tasks=0]", ask(second, first, "Clear"));
        assertEquals("Size[tasks=1]", ask(second, first, "Append a"));
    }

    @Test
    void changedRequestOrReplyFailsWithoutEffect() throws Exception {
        var swapped =
                code(
                        todo(
                                "Append(long id, String text)",
                                "Append(long id, String name)",
                                "it.text",
                                "it.name"));
        assertFails("the request Append differs", code(todo()), swapped, "Append a");
        assertEquals("Size[tasks=0]", ask(code(todo()), swapped, "Count"));
        assertFails("the reply Size differs", code(todo(LARGER_REPLY)), code(todo()), "Append a");
        assertTasks(0, code(todo(LARGER_REPLY)), "Count");
    }

    @Test
    void failureAndUnknownReplyReachAClientWithOtherTags() throws Exception {
        assertTasks(1, code(todo()), "Append a");
        var server =
                code(
                        edited(
                                todo(PING),
                                "record Task(",
                                "sealed interface Reply extends Message {} record Refused(long id)"
                                        + " implements Reply {} record Task(",
                                "tasks) implements Message",
                                "tasks) implements Reply",
                                "Size.class",
                                "Reply.class",
                                "reply(in, it.id, List.of())",
                                "to(self).send(in.source(), new Refused(it.id))"));

        assertFails("StringIndexOutOfBounds", server, code(todo()), "Append \"\"");
        var error =
                assertThrows(IllegalStateException.class, () -> ask(server, code(todo()), "Clear"));
        assertFalse(error instanceof RequestFailedException, "the request was executed");
        assertContains("does not know the reply Refused", error.getMessage());
        assertTasks(1, server, "Count");
    }

    @Test
    void clientDoesNotConnectToAServerWithoutASchema() throws Exception {
        try (var cluster = new BankCluster(released(todo()), folder, 1);
                var client = cluster.connect(code(todo(PING)))) {
            cluster.ask("Append a");
            var count = client.ask("Count".getBytes(UTF_8));
            BankCluster.await(
                    () -> client.problems().toString().contains("the server has no schema"));
            assertFalse(count.isDone());
            assertEquals("Size[tasks=1]", cluster.ask("Count"));
        }
    }

    @Test
    void unacknowledgedReplyAndDeferredRequestOfASessionAreConverted() throws Exception {
        var node = new HostName("node", 0);
        var client = new HostName("client", 0);
        var source =
                todo(
                        "case Clear it -> reply(in, it.id, List.of())",
                        "case Clear it -> skip(\"waits\")");
        var snapshots = new ArrayList<byte[]>();
        var setups = new ArrayList<HostSetup>();
        for (var version :
                List.of(
                        source,
                        edited(edited(edited(source, PING), LARGER_REPLY), "id, 5,", "id, 6,"))) {
            setups.add(new HostSetup(code(version), node, List.of(node), Map.of()));
            var host = new DurableHost(setups.getLast());
            var session = ClientSession.open(code(version), client, List.of(node), Map.of());
            for (var request : List.of("Count", "Clear")) {
                var frames = new ArrayDeque<>(session.ask(request.getBytes(UTF_8)));
                while (!frames.isEmpty()) {
                    host.receive(client, frames.remove().message());
                    host.routeOutput();
                    host.takeReplies()
                            .forEach(it -> frames.addAll(session.hear(node, it.message()).next()));
                }
            }
            snapshots.add(host.captureSnapshot().get());
        }
        var upgraded = new DurableHost(setups.getLast());
        var replay = upgraded.journalReplayer();

        replay.begin(setups.getFirst().identity(), setups.getLast().identity(), false);
        replay.snapshot(snapshots.getFirst());

        assertEquals(1, HostSnapshot.parse(snapshots.getFirst(), 1).deferredPackets().size());
        assertEquals(snapshots.getFirst().length + Integer.BYTES, snapshots.getLast().length);
        assertArrayEquals(snapshots.getLast(), upgraded.captureSnapshot().get());
    }

    @Test
    void backupIsConverted() throws Exception {
        assertTasks(1, code(todo()), "Append a");
        try (var _ = new BankCluster(code(todo(PING)), folder, 1)) {
            run(code(todo(PING)), "backup");
        }
        Files.move(folder.resolve("data"), folder.resolve("lost-data"));
        assertRejectedWithoutChanges(
                "Ping was removed", folder, () -> run(code(todo()), "restore"));
        var next = code(edited(todo(ARCHIVE), PING));

        run(next, "restore");

        assertTasks(1, next, "Count");
        assertEquals("Size[tasks=0]", ask(next, code(todo()), "Clear"));
    }

    private void run(HostCode code, String command) throws Exception {
        var words =
                List.of(
                        command,
                        "" + folder.resolve("backup"),
                        "--config",
                        "" + folder.resolve("cluster.conf"));
        assertTrue(
                ClusterCommands.run(code, words, new PrintStream(OutputStream.nullOutputStream())));
    }
}
