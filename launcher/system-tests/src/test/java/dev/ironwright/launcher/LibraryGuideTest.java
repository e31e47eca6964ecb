package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.Resources;

import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.internal.host.ReleasedDigest;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import javax.tools.ToolProvider;

/// Follows `docs/applications.md` with real processes.
@Tag("integration")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "has no SIGTERM")
class LibraryGuideTest {

    private static final Pattern LEADING = Pattern.compile("leading in term (\\d+)");

    @TempDir private static Path root;
    private static Path project;

    @TempDir private Path folder;
    private final List<Process> processes = new ArrayList<>();

    private record Terminal(Process process, Path output, Path log) {
        List<String> replies() throws IOException {
            var text = Files.readString(output);
            return text.substring(0, text.lastIndexOf('\n') + 1)
                    .lines()
                    .filter(it -> !it.matches("leading.*|following"))
                    .toList();
        }

        String type(String line) throws Exception {
            int count = replies().size();
            process.outputWriter().append(line).append('\n').flush();
            BankCluster.await(() -> replies().size() > count || !process.isAlive());
            assertTrue(process.isAlive(), Files.readString(log));
            return replies().get(count);
        }

        long lastLedTerm() {
            var text = assertDoesNotThrow(() -> Files.readString(output));
            return LEADING.matcher(text)
                    .results()
                    .mapToLong(it -> Long.parseLong(it.group(1)))
                    .max()
                    .orElse(0);
        }

        String awaitExit(int status) throws Exception {
            BankCluster.await(() -> !process.isAlive());
            var text = Files.readString(output) + Files.readString(log);
            assertEquals(status, process.exitValue(), text);
            return text;
        }
    }

    @BeforeAll
    static void createProject() throws IOException {
        project = root.resolve("my-bank");
        var run = Run.of("new", project.toString(), "--template", "service");
        assertTrue(run.out().contains("iron-rsl/ (the library)"), run.toString());
        try (var files = Files.walk(project.resolve("iron-rsl/src/main/java"))) {
            compile(root, files.filter(Files::isRegularFile).toList());
        }
    }

    private static String classPath(Path classes) {
        return String.join(
                File.pathSeparator,
                classes.toString(),
                root.toString(),
                System.getProperty("java.class.path"));
    }

    private static void compile(Path classes, List<Path> sources) {
        var options =
                Stream.of(
                        "-proc:none",
                        "-sourcepath",
                        "none",
                        "-d",
                        classes.toString(),
                        "-cp",
                        classPath(classes));
        var arguments =
                Stream.concat(options, sources.stream().map(Path::toString)).toArray(String[]::new);
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments));
    }

    private static String guide() throws IOException {
        return ManualPages.section("applications", "Replicating a service");
    }

    private static String source(String name) throws IOException {
        return Files.readString(project.resolve("src/main/java/service/" + name));
    }

    private void build(UnaryOperator<String> edit) throws IOException {
        var sources = new ArrayList<Path>();
        for (var name : List.of("Bank.java", "Main.java")) {
            sources.add(Files.writeString(folder.resolve(name), edit.apply(source(name))));
        }
        compile(folder, sources);
    }

    private void configure(String directory, int size) throws IOException {
        var file =
                BankCluster.writeConfiguration(
                        Files.createDirectories(folder.resolve(directory)), size);
        Files.writeString(file, Files.readString(file).replace("node", "replica"));
    }

    private Terminal java(String... arguments) throws IOException {
        var launcher = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var builder =
                new ProcessBuilder(
                        launcher,
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-ea",
                        "-cp",
                        classPath(folder));
        builder.command().addAll(List.of(arguments));
        var output = folder.resolve("output" + processes.size());
        var log = folder.resolve("log" + processes.size());
        processes.add(
                builder.directory(folder.toFile())
                        .redirectOutput(output.toFile())
                        .redirectError(log.toFile())
                        .start());
        return new Terminal(processes.getLast(), output, log);
    }

    private List<Terminal> startReplicas() throws IOException {
        var replicas = new ArrayList<Terminal>();
        for (int i = 0; i < 3; i++) {
            replicas.add(java("service.Main", "replica" + i));
        }
        return replicas;
    }

    @AfterEach
    void killAll() throws InterruptedException {
        for (var process : processes) {
            process.destroyForcibly().waitFor();
        }
    }

    @Tag("extended")
    @Test
    void guideShowsTheTemplate() throws IOException {
        var guide = guide();
        for (var text : List.of(source("Bank.java"), source("Main.java"))) {
            assertTrue(guide.contains(text.substring(text.indexOf("public "))), text);
        }
        var readme = Files.readString(project.resolve("README.md"));
        assertTrue(readme.length() < 3000 && readme.contains("is tested with 4.2."), readme);
        var pom = Files.readString(project.resolve("pom.xml"));
        var sources =
                Pattern.compile("<source>(.*)<").matcher(pom).results().map(it -> it.group(1));
        assertEquals(
                List.of("iron-rsl/src/main/java", "iron-rsl/src/main/runtime"), sources.toList());
        assertTrue(
                Files.exists(
                        project.resolve(
                                "iron-rsl/src/main/runtime/dev/ironwright/runtime/service")));
    }

    @Tag("extended")
    @Test
    void serviceSurvivesAKilledLeaderACrashAndAnUpgrade() throws Exception {
        configure("", 3);
        build(it -> it);
        var replicas = startReplicas();
        assertEquals("5", replicas.get(1).type("ann 5"));
        assertEquals("error: insufficient funds", replicas.get(2).type("ann -9"));

        BankCluster.await(() -> replicas.stream().anyMatch(it -> it.lastLedTerm() > 0));
        var leader = Collections.max(replicas, Comparator.comparingLong(Terminal::lastLedTerm));
        leader.process.destroyForcibly().waitFor();
        replicas.remove(leader);
        BankCluster.await(
                () -> replicas.stream().anyMatch(it -> it.lastLedTerm() > leader.lastLedTerm()));
        assertEquals("3", replicas.getFirst().type("ann -2"));
        var overdraft = "{'Deposit': {'account': 'ann', 'amount': -9}}".replace('\'', '"');
        assertTrue(
                java("service.Main", "request", overdraft).awaitExit(1).contains("insufficient"));
        java("service.Main", "backup", "bank.backup").awaitExit(0);
        replicas.getLast().process.destroyForcibly().waitFor();
        BankCluster.await(() -> replicas.getFirst().type("").endsWith("not serving: no quorum"));
        killAll();

        build(it -> it.replace("balance < 0", "balance < Math.random()"));
        var log = java("service.Main", "replica1").awaitExit(1);
        assertTrue(log.contains("the code has changed") && !log.contains("\tat "), log);
        assertFalse(log.contains("@CompatibleCode"), log);
        assertTrue(log.contains("Bank.apply calls java.lang.Math.random"), log);
        build(it -> it.replace("error: ", "rejected: "));
        var restarted = startReplicas();
        assertEquals("rejected: insufficient funds", restarted.getFirst().type("ann -4"));
        for (var replica : restarted) {
            BankCluster.await(() -> replica.type("").equals("{ann=3}, serving"));
        }
        restarted.forEach(it -> it.process.toHandle().destroy());
        for (var replica : restarted) {
            replica.awaitExit(143);
        }
        upgradeWithARenamedComponent();
    }

    private void upgradeWithARenamedComponent() throws Exception {
        build(it -> it.replace("balances", "accounts"));
        var rejection = java("service.Main", "replica0").awaitExit(1);
        assertTrue(rejection.contains("Bank has no component balances"), rejection);

        var migration = Pattern.compile("(?s)public String migrate.*?\n    }").matcher(guide());
        assertTrue(migration.find());
        build(it ->
                it.replace("balances", "accounts")
                        .replace(
                                "@Override",
                                migration
                                        .group()
                                        .replace("JsonParser", "com.google.gson.JsonParser"))
                        .replace(
                                "public record Bank",
                                "@dev.ironwright.runtime.service.StateVersion(2) public record"
                                        + " Bank"));
        assertEquals("4", startReplicas().getLast().type("ann 1"));
    }

    private static String example(String start) throws IOException {
        var example =
                Pattern.compile("(?s)```\\w*\n(%s.*?)```".formatted(Pattern.quote(start)))
                        .matcher(guide());
        assertTrue(example.find(), start);
        return example.group(1);
    }

    private static void awaitText(Path file, String text) throws Exception {
        BankCluster.await(() -> Files.readString(file).contains(text));
    }

    @Test
    @Tag("long")
    void serviceIsUpgradedAndMovedAlthoughTheCommandIsKilled() throws Exception {
        configure("", 3);
        build(it -> it);
        var replicas = startReplicas();
        assertEquals("5", replicas.get(1).type("ann 5"));

        var main =
                source("Main.java")
                        .replace("Bank.", "Bank2.")
                        .replace("balances()", "accounts()")
                        .replaceFirst(
                                "var service = .*",
                                example("var service = IronRslService.of(new Bank2"));
        compile(
                folder,
                List.of(
                        Files.writeString(folder.resolve("Main.java"), main),
                        Files.writeString(
                                folder.resolve("Bank2.java"), example("package service;"))));
        for (int i = 0; i < replicas.size(); i++) {
            replicas.get(i).process.toHandle().destroy();
            replicas.get(i).awaitExit(143);
            replicas.set(i, java("service.Main", "replica" + i));
            assertEquals(Integer.toString(6 + i), replicas.get(i).type("ann 1"));
        }
        assertTrue(
                java("service.Main", "upgrade")
                        .awaitExit(0)
                        .contains("The service runs service.Bank2"));

        int port = OperatedCluster.freePorts(5);
        var five =
                Pattern.compile("741(\\d)")
                        .matcher(example("host.replica0"))
                        .replaceAll(it -> Integer.toString(port + Integer.parseInt(it.group(1))));
        Files.writeString(folder.resolve("five.conf"), five);
        var successors = new ArrayList<Terminal>();
        for (int i = 0; i < 5; i++) {
            successors.add(java("service.Main", "--host", "replica" + i, "--config", "five.conf"));
        }
        for (var successor : successors) {
            awaitText(successor.output, "listens on");
        }
        var command = java("service.Main", "move", "five.conf");
        awaitText(replicas.getFirst().log, "the service has moved");
        command.process.destroyForcibly().waitFor();
        assertEquals("9", replicas.get(2).type("ann 1"));
        assertTrue(
                java("service.Main", "move", "five.conf")
                        .awaitExit(0)
                        .contains("The service has moved"));
    }

    /// Version 0.2.0 stored this digest, which covers the generated node and client.
    @Test
    void releasedDigestOfANestedMachineStillIdentifiesIt() throws Exception {
        var application =
                """
                import ironrsl.*;
                public class App {
                    public static void main(String[] args) throws Exception {
                        IronRslNode.start(null, "replica0");
                        IronRslClient.connect(null).ask("add");
                    }
                    public record Echo() implements StateMachine {
                        public Applied apply(String request) { return new Applied(this, request); }
                        public String save() { return ""; }
                        public StateMachine restore(String saved) { return this; }
                    }
                }
                """;
        compile(folder, List.of(Files.writeString(folder.resolve("App.java"), application)));
        var services = Files.createDirectories(folder.resolve("META-INF/services"));
        Files.writeString(services.resolve("ironrsl.StateMachine"), "App$Echo");
        URL[] classes = {folder.toUri().toURL(), root.toUri().toURL()};

        try (var loader = new URLClassLoader(classes, HostCode.class.getClassLoader())) {
            var server = loader.loadClass("ironrsl.IronRslServer").asSubclass(HostCode.class);
            assertTrue(
                    ReleasedDigest.identifies(
                            "8734327d28900d67", server.getConstructor().newInstance()));
        }
    }

    @Tag("extended")
    @Test
    void existingMachinesKeepTheirDataBesideAnotherService() throws Exception {
        configure("tally", 3);
        configure("bank", 1);
        configure("store", 3);
        build(it -> it);
        var text =
                Resources.toString(
                        Resources.getResource(LibraryGuideTest.class, "ExistingMachine.java.txt"),
                        UTF_8);
        compile(folder, List.of(Files.writeString(folder.resolve("ExistingMachine.java"), text)));
        var services = Files.createDirectories(folder.resolve("META-INF/services"));
        Files.writeString(services.resolve("ironrsl.StateMachine"), "ExistingMachine$Tally");

        var program = java("ExistingMachine");

        program.awaitExit(0);
        assertEquals(
                List.of(
                        "1",
                        "Tally[count=1]",
                        "not serving: stopped",
                        "2",
                        "java.lang.IllegalStateException no",
                        "7",
                        "v"),
                program.replies());
    }
}
