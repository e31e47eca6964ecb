package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/// Tests the simulation that precedes an export, and the files and names of the project.
@Tag("integration")
class ExportedProjectTest {

    private static final String MODEL =
            """
            import dev.ironwright.protocols.*;

            public final class Store implements Protocol<Store.Bounds> {
                record Parameters(@Default("1") @Running("1") int divisor) {}
                record Bounds(Parameters parameters) {}
                record Node(int value, String log) {}
                record Caller(int id) {}
                sealed interface Request extends Message {}
                record Put(int id, int value) implements Request {}
                record Get(int id) implements Request {}
                record Reply(int id, int value) implements Message {}

                public Setup setup(Bounds bounds) {
                    return new Setup()
                            .hosts(Node.class, 1, _ -> Outcome.to(new Node(0, "x")))
                            .hosts(Caller.class, 1, _ -> Outcome.to(new Caller(0)))
                            .clients(Caller.class, Request.class, Reply.class)
                            .mayStop();
                }

                record Ask() implements HostAction<Caller> {
                    public Outcome<Caller> step(Caller self, Local at) {
                        if (self.id == 2) return skip("done");
                        Request request = self.id == 0 ? new Put(1, 7) : new Get(2);
                        return to(new Caller(self.id + 1)).broadcast(at.hosts(Node.class), request);
                    }
                }

                record Write(Parameters parameters) implements Receive<Node, Put> {
                    public Outcome<Node> step(Node self, Packet<Put> in, Local at) {
                        int value = in.message().value() / parameters.divisor();
                        return to(new Node(value, self.log)).send(in.source(), new Reply(in.message().id(), value));
                    }
                }

                record Read() implements Receive<Node, Get> {
                    public Outcome<Node> step(Node self, Packet<Get> in, Local at) {
                        return to(self).send(in.source(), new Reply(in.message().id(), self.value));
                    }
                }

                record Short(Change<Node> node) implements StepConstraint {
                    public boolean holds() { return node.after().log().length() < 3; }
                }
                // More actions
            }
            """;

    private static final String TEST = "src/test/java/store/StoreServerSimulationTest.java";

    @TempDir private Path folder;

    private Path project() {
        return folder.resolve("out");
    }

    private String read(String path) throws IOException {
        return Files.readString(project().resolve(path));
    }

    private Run generate(String source, String... options) throws IOException {
        var model = Files.writeString(folder.resolve("Store.java"), source);
        var arguments = new ArrayList<>(List.of("generate", "" + model, "--out", "" + project()));
        arguments.addAll(List.of(options));
        return Run.of(arguments.toArray(String[]::new));
    }

    private JsonObject generateJson(String source, int expectedExit) throws IOException {
        var run = generate(source, "--format", "json");
        assertEquals(expectedExit, run.exit(), run::toString);
        return JsonParser.parseString(run.out()).getAsJsonObject();
    }

    private static String withAction(String nextLog) {
        return MODEL.replace(
                "// More actions",
                """
                record Grow() implements HostAction<Node> {
                    public Outcome<Node> step(Node self, Local at) { return to(new Node(self.value, %s)); }
                }
                """
                        .formatted(nextLog));
    }

    private static void assertContains(String text, String... parts) {
        for (var part : parts) {
            assertTrue(text.contains(part), () -> part + " is missing from " + text);
        }
    }

    @Test
    void clientSendsTheModelsRequestsInOrderAndTheProjectRepeatsThem() throws IOException {
        var simulation = generateJson(MODEL, 0).getAsJsonObject("simulation");
        assertEquals("[\"Put 7\",\"Get\"]", simulation.get("requests").toString());
        assertEquals(2, simulation.get("answered").getAsInt());
        assertContains(read(TEST), "\"Put 7\"", "assertEquals(2, result.answered()");
        assertContains(
                read("src/main/java/store/StoreClientExample.java"),
                "client.put(1)",
                "request.contains(\"\\uFFFD\")");
        assertContains(read(".gitignore"), "/target/", "/data/");
        assertContains(
                read("LICENSE-ironwright.txt"),
                Files.readString(ModelCorpus.ROOT.resolve("LICENSE")));
        assertEquals(MODEL, read("model-sources/Store.java"));
        var readme = read("README.md");
        assertContains(readme, "StoreClientExample 'Put 7'", "StoreNode.start", "tls.key", TEST);
        assertContains(readme, "need **Netty 4.2**");
        for (var absent :
                List.of(
                        "redis",
                        "replace SERVER",
                        "add SERVER",
                        "demonstration",
                        "no client sent")) {
            assertFalse(readme.contains(absent), absent);
        }
    }

    @Test
    void requestThatThrowsWithTheServersParametersPreventsTheExport() throws IOException {
        var source = MODEL.replace("@Running(\"1\")", "@Running(\"0\")");
        var json = generateJson(source, 75);
        assertEquals("servers-failed", json.get("result").getAsString());
        assertContains(
                json.getAsJsonObject("simulation").get("failure").getAsString(), "/ by zero");
        assertFalse(Files.exists(project()));

        var skipped = generate(source, "--no-simulation");
        assertEquals(0, skipped.exit(), skipped::toString);
        assertContains(skipped.out(), "simulation: skipped");
        assertFalse(Files.exists(project().resolve(TEST)));
    }

    @Test
    void actionThatThrowsBeyondAConstraintPreventsTheExport() throws IOException {
        var run = generate(withAction("self.log + \"abcd\".charAt(self.log.length())"));
        assertEquals(75, run.exit(), run::toString);
        assertContains(run.out(), "Servers fail: ", "action Grow threw");
        assertFalse(run.out().contains("Code matches"), run::toString);
        assertFalse(Files.exists(project()));
    }

    @Test
    void violatedModelIsStillExportedIfItsSimulationFails() throws IOException {
        var claim =
                "record Zero(At<Node> node) implements Invariant {"
                        + " public boolean holds() { return node.state().value() == 0; } }";
        var run =
                generate(
                        MODEL.replace("@Running(\"1\")", "@Running(\"0\")")
                                .replace("// More actions", claim));
        assertEquals(12, run.exit(), run::toString);
        assertContains(run.out(), "the simulation failed", "Violated: ");
        assertContains(read("README.md"), "Then a server stopped or an action threw");
    }

    @Tag("extended")
    @ParameterizedTest
    @ValueSource(strings = {"self.log + self.log", "self.log.equals(\"x\") ? \"y\" : \"x\""})
    void growingOrBusyServerEndsTheSimulationWithAWarning(String nextLog) throws IOException {
        var json = generateJson(withAction(nextLog), 0);
        assertTrue(json.getAsJsonObject("simulation").get("reachedLimit").getAsBoolean());
        assertContains(json.get("warnings").toString(), "without pause: Grow");
    }

    @Tag("extended")
    @Test
    void likelyFaultActionIsAWarningUntilItIsMarked() throws IOException {
        var source = withAction("\"x\"").replace("record Grow", "record Crash");
        var warning = "Crash seems to model a fault";
        assertContains(generate(source).out(), warning);
        var model = folder.resolve("Store.java").toString();
        var run = Run.of("run", model, "--in-memory", "--for", "1s", "--request", "Get");
        assertContains(run.err(), warning);
        assertFalse(run.out().contains(" leads"), run::out);

        assertFalse(
                generate(source.replace("record Crash", "@Fault record Crash"))
                        .out()
                        .contains(warning));
        assertContains(read("README.md"), "fault actions: `Crash`");
    }

    @Tag("extended")
    @Test
    void unansweredRequestIsAWarning() throws IOException {
        var source = MODEL.replace("in.message().id(), self.value", "0, self.value");
        assertContains(
                generateJson(source, 0).get("warnings").toString(),
                "did not answer the request 'Get'");
        assertFalse(read(TEST).contains("answered"));
    }

    @Tag("extended")
    @Test
    void namesSurviveLaterExportsAndAChangedPackageIsAWarning() throws IOException {
        var first = generate(MODEL, "--package", "com.acme.kv", "--coordinates", "com.acme:kv:2");
        assertEquals(0, first.exit(), first::toString);
        var test = "src/test/java/com/acme/kv/StoreServerSimulationTest.java";
        Files.writeString(project().resolve(test), "// Mine\n", StandardOpenOption.APPEND);
        var kept = generate(MODEL, "--keep");
        assertEquals(0, kept.exit(), kept::toString);
        assertContains(read(test), "package com.acme.kv;", "// Mine");
        assertContains(
                read("pom.xml"),
                "<groupId>com.acme<",
                "<artifactId>kv<",
                "<version>2<",
                ">com.acme.kv.StoreServer<");
        assertContains(read("README.md"), "java -jar target/kv-2.jar");
        assertFalse(kept.out().contains("package has changed"), kept::toString);

        Files.delete(project().resolve(test));
        assertContains(generate(MODEL, "--package", "store").out(), "the package has changed");
        assertFalse(Files.exists(project().resolve("src/main/java/com")));
        assertContains(read("pom.xml"), "<artifactId>kv<", ">store.StoreServer<");
    }

    @Tag("extended")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "--package=a..b",
                "--package=com.new",
                "--package=java.lock",
                "--package=dev.ironwright.runtime",
                "--coordinates=lock",
                "--coordinates=a:<b>",
                "--coordinates=a:../b:1",
                "--coordinates=a:b:1:2"
            })
    void invalidNameIsRejected(String option) throws IOException {
        var run = generate(MODEL, option);
        assertEquals(151, run.exit(), run::toString);
        assertContains(run.unwrappedErr(), "invalid value for " + option.replace("=", ": "));
    }

    @Tag("extended")
    @Test
    void usersGitignoreInAnEarlierExportIsKept() throws IOException {
        assertEquals(0, generate(MODEL).exit());
        Files.writeString(
                project().resolve(".ironwright-generated"),
                read(".ironwright-generated").replaceAll(".*  \\.gitignore\n", ""));
        Files.writeString(project().resolve(".gitignore"), "mine");
        var run = generate(MODEL);
        assertEquals(0, run.exit(), run::toString);
        assertEquals("mine", read(".gitignore"));
    }

    @Tag("extended")
    @Test
    void exceptionNamesItsPacketAndItsLineEvenBeyondTheBounds() throws IOException {
        var source =
                MODEL.replace(
                                "Bounds(Parameters parameters)",
                                "Bounds(Parameters parameters, @Default(\"1\") int nodes)")
                        .replace("Node.class, 1,", "Node.class, bounds.nodes(),")
                        .replace("/ parameters.divisor()", "/ (3 - at.index())");
        var export = generate(source, "--no-simulation");
        assertEquals(0, export.exit(), export::toString);
        assertContains(
                export.out().replaceAll("\\s+", " "),
                "Store.java:31: a step threw",
                "(Write received Put[id=1, value=7] from caller");

        var check = Run.of("check", folder.resolve("Store.java").toString(), "--set", "nodes=4");
        assertEquals(75, check.exit(), check::toString);
        assertContains(check.out(), "action: Write received Put[id=1, value=7] from caller0");
    }

    @Tag("extended")
    @Test
    void exportHasAMavenWrapperUnlessTheUserHasAddedOne() throws IOException {
        assertEquals(0, generate(MODEL).exit());
        assertTrue(Files.isExecutable(project().resolve("mvnw")));
        assertContains(read(".mvn/wrapper/maven-wrapper.properties"), "distributionUrl=");
        assertContains(read("README.md"), "./mvnw package");

        Files.writeString(
                project().resolve(".ironwright-generated"),
                read(".ironwright-generated").replaceAll(".*  mvnw\n", ""));
        Files.writeString(project().resolve("mvnw"), "mine");
        var run = generate(MODEL);
        assertEquals(0, run.exit(), run::toString);
        assertEquals("mine", read("mvnw"));
    }

    @Tag("extended")
    @Test
    void sampleWithoutClientsIsADemonstrationAndIncludesItsModel() throws IOException {
        var run = Run.of("generate", "lock", "--out", project().toString());
        assertEquals(0, run.exit(), run::toString);
        assertContains(read("README.md"), "only a demonstration", "new HostId(\"host\", 2));");
        assertFalse(read("README.md").contains("request TEXT"));
        assertContains(read("model-sources/dev/ironwright/samples/lock/Lock.java"), "class Lock");
    }

    @Tag("extended")
    @Test
    void requestThatTheModelNeverSendsIsNamed() throws IOException {
        var run = generate(MODEL.replace("self.id == 2", "self.id == 1"), "--no-simulation");
        var warning = "no client sent in the search: Get.";
        assertContains(run.out().replaceAll("\\s+", " "), warning);
        assertContains(read("README.md"), warning, "The types of the replies are: `", "Reply`.");
    }
}
