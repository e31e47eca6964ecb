package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ironwright.protocols.generator.GeneratedServers;
import dev.ironwright.protocols.generator.Generator;
import dev.ironwright.protocols.generator.parts.SchemaFile;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.RequestFailedException;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;

/// Servers accept only requests from clients, and no action that throws stops them.
@Tag("integration")
class ClientBoundaryTest {

    private static final Map<String, String> EXCEPTIONS_BY_FLAW =
            Map.of(
                    "DIVIDE", "ArithmeticException",
                    "NULL_REPLY", "NullPointerException",
                    "RECURSE", "StackOverflowError",
                    "ALLOCATE", "OutOfMemoryError",
                    "ASSERT", "AssertionError: impossible");

    @TempDir private static Path classes;
    private static HostCode code;
    @TempDir private Path folder;

    @BeforeAll
    static void compile() throws IOException {
        code = BankCluster.compile(classes, source -> source);
    }

    private HostCode compileOver(String network) throws IOException {
        return BankCluster.compile(
                folder.resolve("classes"),
                source -> source.replace(".mayStop()", ".mayStop().over(Network." + network + ")"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UNORDERED_DUPLICATING", "UNORDERED", "ORDERED"})
    void failedRequestChangesAndSendsNothing(String network) throws Exception {
        var networkCode = compileOver(network);
        try (var cluster = new BankCluster(networkCode, folder, 2)) {
            assertEquals("Total[total=0]", cluster.ask("Add 0"));
            for (var entry : EXCEPTIONS_BY_FLAW.entrySet()) {
                var failure =
                        assertThrows(
                                RequestFailedException.class,
                                () -> cluster.ask("Break " + entry.getKey()));
                assertTrue(failure.getMessage().contains(entry.getValue()), failure::getMessage);
            }
            // More failures than a connection has names for sessions.
            for (int i = 0; i < 400; i++) {
                assertThrows(RequestFailedException.class, () -> cluster.ask("Break DIVIDE"));
            }
            assertEquals("Total[total=0]", cluster.ask("Add 0"));
            assertEquals(List.of(), cluster.warnings);
        }
        try (var stored = new SteppedCluster(folder.resolve("data"), networkCode, 2)) {
            stored.start(networkCode, Map.of());
            assertEquals(List.of("0", "0"), stored.field("total"));
        }
    }

    @Tag("extended")
    @Test
    void repliesToClientsCountAsReceived() throws IOException {
        var file = Files.writeString(folder.resolve("Bank.java"), BankCluster.source());
        var check = Run.of("check", file.toString());
        assertEquals(0, check.exit(), check::toString);
        assertFalse(check.toString().contains("never received"), check::toString);
    }

    @Tag("extended")
    @Test
    void overflowFailsOnlyItsRequest() throws Exception {
        // The client resends a request whose reply is slow, so a duplicate must not add again.
        var idempotent =
                BankCluster.compile(
                        folder.resolve("classes"),
                        source -> ModelVersions.edited(source, "self.total + Integer", "Integer"));
        try (var cluster = new BankCluster(idempotent, folder, 1)) {
            cluster.ask("Enqueue 1");
            BankCluster.await(() -> cluster.ask("Add 0").equals("Total[total=1]"));
            assertThrows(RequestFailedException.class, () -> cluster.ask("Add 2147483647"));
            assertEquals("Total[total=1]", cluster.ask("Add 0"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"UNORDERED_DUPLICATING", "ORDERED"})
    void clientCannotSendAPeersMessage(String network) throws Exception {
        var source =
                ModelVersions.edited(
                        BankCluster.source(),
                        "Caller.class, Request.class",
                        "Caller.class, Copy.class",
                        ".mayStop()",
                        ".over(Network." + network + ")");
        // With the servers' schema, the client passes for one of their model.
        var schemaPath = "src/main/java/bank" + SchemaFile.PATH_SUFFIX;
        var schema = ModelVersions.project(BankCluster.source()).file(schemaPath).orElseThrow();
        var impostor =
                ModelVersions.compile(
                        ModelVersions.project(source).withText(schemaPath, _ -> schema.text()),
                        folder);
        try (var cluster = new BankCluster(compileOver(network), folder, 2);
                var client = cluster.connect(impostor)) {
            var response = client.ask("Copy 5".getBytes(UTF_8));
            var failure = assertThrows(ExecutionException.class, response::get).getCause();
            assertInstanceOf(RequestFailedException.class, failure);
            assertTrue(failure.getMessage().contains("clients may not send this Copy"));
            assertEquals("Total[total=0]", cluster.ask("Add 0"));
        }
    }

    @Test
    void conversationMaySendOnlyWhatItCreates() {
        var adapter =
                GeneratedSamples.of("iron-kv")
                        .file("src/main/java/ironkv/RunningHost.java")
                        .orElseThrow()
                        .text();
        var filter = adapter.substring(adapter.indexOf("isRequest"), adapter.indexOf("receive("));
        for (var request : List.of("Ack", "Locate", "GetRequest", "Shard", "Transaction")) {
            assertTrue(filter.matches("(?s).*\\b" + request + "\\b.*"), request);
        }
        for (var peerMessage : List.of("Located", "Delegate", "Redirect", "Reply")) {
            assertFalse(filter.contains(peerMessage), peerMessage);
        }
    }

    @Tag("extended")
    @Test
    void replicatedRequestThatThrowsStopsNoServerAndSurvivesAReplay() throws Exception {
        try (var cluster = new SteppedCluster(folder, code, 3)) {
            cluster.start(code, Map.of());
            for (var text : List.of("7", "ten", "2")) {
                cluster.ask("Enqueue " + text);
            }
            // The action after the one that throws is still taken.
            cluster.ask("Add 1000");
            for (int start = 0; start < 3; start++) {
                cluster.run(50);
                assertEquals(List.of("1007", "7", "7"), cluster.field("total"));
                assertEquals(List.of("2", "1", "1"), cluster.field("term"));
                assertEquals(List.of("[ten, 2]", "[ten, 2]", "[ten, 2]"), cluster.field("queue"));
                cluster.kill();
                cluster.start(code, Map.of());
            }
            assertTrue(cluster.reports().contains("action Apply threw java.lang.NumberFormat"));

            cluster.stop();
            var corrected =
                    BankCluster.compile(
                            folder.resolve("corrected"),
                            source ->
                                    source.replace(
                                            "self.queue.getFirst())",
                                            "self.queue.getFirst().replace(\"ten\", \"10\"))"));
            cluster.start(corrected, Map.of());
            assertEquals(List.of("1019", "19", "19"), cluster.field("total"));
        }
    }

    @Tag("extended")
    @ParameterizedTest
    @CsvSource({"UNORDERED_DUPLICATING, 5", "ORDERED, 0"})
    void peerMessageThatThrowsCountsAsNotReceived(String network, String followerTotal)
            throws Exception {
        var networkCode = compileOver(network);
        try (var cluster = new SteppedCluster(folder, networkCode, 2)) {
            cluster.start(networkCode, Map.of());
            cluster.ask("Enqueue 000");
            cluster.ask("Enqueue 5");
            for (int start = 0; start < 2; start++) {
                cluster.run(500);
                assertEquals(List.of("5", followerTotal), cluster.field("total"));
                cluster.kill();
                cluster.start(networkCode, Map.of());
            }
            assertTrue(cluster.reports().contains("action for Copy threw"), cluster::reports);
        }
    }

    @Tag("extended")
    @Test
    void actionThatThrowsMakesItsServerUnhealthy() throws Exception {
        try (var cluster = new BankCluster(code, folder, 1)) {
            assertTrue(cluster.status().get("healthy").getAsBoolean());
            cluster.ask("Enqueue ten");
            BankCluster.await(() -> cluster.status().toString().contains("action Apply throws"));
            assertFalse(cluster.status().get("healthy").getAsBoolean());
            assertEquals(1, cluster.warnings.size(), cluster.warnings::toString);
            assertTrue(cluster.warnings.getFirst().contains(" at Node.java:"));
        }
    }

    @Tag("extended")
    @Test
    void typedRequestsHaveATextForm() throws Exception {
        try (var cluster = new BankCluster(code, folder, 1)) {
            assertEquals(
                    "Text[text=a \"b\" ]Optional[[1, 2]]]",
                    cluster.ask("echo  \"a \\\"b\\\" ]\"  [1, 2]"));
            assertEquals("Text[text=東=#Optional.empty]", cluster.ask("Echo 東=# null"));
            for (var text :
                    List.of(
                            "",
                            "Add",
                            "Add 1 2",
                            "Add ten",
                            "Add 1.5",
                            "Add null",
                            "Break NO",
                            "Echo a [1",
                            "Echo a [null]",
                            "Copy 1")) {
                var error =
                        assertThrows(IllegalStateException.class, () -> cluster.ask(text), text);
                assertInstanceOf(IllegalArgumentException.class, error.getCause().getCause(), text);
            }
            assertEquals("Total[total=0]", cluster.ask("Add 0"));
        }
    }

    @Tag("extended")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Total(int id, int total) | Total(int total, int id) | Add starts with id, but"
                        + " Total",
                "Copy(int id, String text) implements Message {}"
                        + " | Copy(int id, String text) implements Message {}"
                        + " record Nop() implements Reply {} | Nop has no request number",
                "record OnCopy | @Triggered(Trigger.APPLICATION) record OnCopy | cannot trigger"
                        + " OnCopy"
            })
    void unusableDeclarationIsExplained(String text, String replacement, String explanation)
            throws IOException {
        var source = BankCluster.source().replace(text, replacement);
        var project =
                Generator.generate(Loader.compile(List.of(new SourceFile("Bank.java", source))));
        var notice = project.missingServerNotice().orElseThrow();
        assertTrue(notice.contains(explanation), notice);
    }

    @Tag("extended")
    @Test
    void reportEndsWithTheReasonWhyClientsHaveNoServer() throws IOException {
        var source =
                BankCluster.source()
                        .replace("Total(int id, int total)", "Total(int total, int id)");
        var file = Files.writeString(folder.resolve("Bank.java"), source);
        var export = Run.of("generate", file.toString(), "--out", folder + "/project");
        var report = export.out().replaceAll("\\s+", " ").strip();
        assertTrue(report.endsWith("the request number, under one name."), report);
    }

    @Tag("extended")
    @Test
    void unansweredRequestNamesTheActionsWithoutATrigger() throws IOException {
        var source = BankCluster.source().replace("new Total(in.message().id(),", "new Total(0,");
        var file = Files.writeString(folder.resolve("Bank.java"), source);
        var export = Run.of("generate", file.toString(), "--out", folder + "/project");
        var report = export.out().replaceAll("\\s+", " ");
        assertTrue(report.contains("whenever they are enabled: Apply, Promote."), report);
    }

    @Tag("extended")
    @Test
    void modelWithTypedClientsIsExportedAsProved() throws IOException {
        var source =
                """
                import dev.ironwright.protocols.*;

                public final class Highest implements Protocol<Highest.Bounds> {
                    record Bounds(@Default("2") int callers, @Default("2") int requests) {}
                    record Node(int highest) {}
                    record Caller(int id) {}
                    sealed interface Request extends Message {}
                    record Offer(int id, int value) implements Request {}
                    record Read(int id) implements Request {}
                    record Path(int id, int highest) implements Message {}

                    public Setup setup(Bounds bounds) {
                        return new Setup()
                                .hosts(Node.class, 1, _ -> Outcome.to(new Node(0)))
                                .hosts(Caller.class, bounds.callers(), _ -> Outcome.to(new Caller(0)))
                                .clients(Caller.class, Request.class, Path.class)
                                .mayStop();
                    }

                    record Ask(boolean reads) implements HostAction<Caller> {
                        public Outcome<Caller> step(Caller self, Local at) {
                            int id = self.id + 1;
                            Request request = reads ? new Read(id) : new Offer(id, id);
                            return to(new Caller(id)).broadcast(at.hosts(Node.class), request);
                        }
                    }
                    record Serve() implements Receive<Node, Request> {
                        public Outcome<Node> step(Node self, Packet<Request> in, Local at) {
                            return switch (in.message()) {
                                case Read it -> to(self).send(in.source(), new Path(it.id(), self.highest));
                                case Offer it -> {
                                    int highest = Math.max(self.highest, it.value());
                                    yield to(new Node(highest)).send(in.source(), new Path(it.id(), highest));
                                }
                            };
                        }
                    }
                    record Few(At<Caller> caller, Bounds bounds) implements Constraint {
                        public boolean holds() { return caller.state().id() <= bounds.requests(); }
                    }
                    record RepliesAreStored(Packet<Path> reply, At<Node> node) implements Invariant {
                        public boolean holds() { return reply.message().highest() <= node.state().highest(); }
                    }
                }
                """;
        var file = Files.writeString(folder.resolve("Highest.java"), source).toString();
        var export = Run.of("generate", file, "--out", folder + "/project", "--require", "proved");
        assertEquals(0, export.exit(), export::toString);
        var servers =
                GeneratedServers.compile(
                        Generator.generate(Loader.load(file)), folder.resolve("c"));
        try (var cluster = new SteppedCluster(folder.resolve("data"), servers.code(), 1)) {
            cluster.start(servers.code(), Map.of());
            assertEquals("Path[id=1, highest=9]", cluster.ask("Offer 9"));
        }
    }
}
