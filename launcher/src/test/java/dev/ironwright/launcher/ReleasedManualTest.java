package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.invariants.Checker;
import dev.ironwright.protocols.generator.Generator;
import dev.ironwright.protocols.loader.Loader;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import javax.tools.ToolProvider;

/// Compiles and runs the Java examples of the manual of 0.4.0, which define the API.
///
/// The resources are frozen: if an example fails, a user's program has broken, so change the
/// product and not the example. Fragments are wrapped in the code that they need. Applications
/// that need a cluster are only compiled, against this release's exports.
@Tag("integration")
class ReleasedManualTest {

    private static final Path EXAMPLES =
            Path.of("src/test/resources/dev/ironwright/launcher/manual-0.4.0");
    private static final String TRACE = "lost-entry.itf.json";

    /// The files that examples expect in the working directory, and their paths in the project.
    private static final Map<String, String> FILES =
            Map.of(
                    "Ticket.java",
                    "models/Ticket.java",
                    "late.scenario",
                    "late.scenario",
                    "src/test/resources/" + TRACE,
                    TRACE);

    @TempDir private static Path project;
    private static URLClassLoader loader;

    @BeforeAll
    static void compile() throws IOException {
        for (var file : filesIn(EXAMPLES)) {
            var text = Files.readString(file);
            for (var entry : FILES.entrySet()) {
                var path = project.resolve(entry.getValue()).toString().replace('\\', '/');
                text = text.replace('"' + entry.getKey() + '"', '"' + path + '"');
            }
            write(EXAMPLES.relativize(file).toString().replaceFirst("\\.txt$", ""), text);
        }
        for (var name : List.of(model("Tickets"), model("Todo"), "iron-rsl")) {
            for (var source : Generator.generate(Loader.load(name)).sources().entrySet()) {
                write(source.getKey(), source.getValue());
            }
        }
        var classes = Files.createDirectory(project.resolve("classes"));
        var sources =
                filesIn(project.resolve("src")).stream()
                        .filter(it -> it.toString().endsWith(".java"));
        var compiler = ToolProvider.getSystemJavaCompiler();
        // Without a source path, javac may compile the sources in the runtime's jar.
        var options =
                List.of("-d", classes.toString(), "-sourcepath", classes.toString(), "-proc:none");
        var errors = new StringWriter();
        try (var files = compiler.getStandardFileManager(null, null, UTF_8)) {
            var units = files.getJavaFileObjectsFromPaths(sources.toList());
            assertTrue(
                    compiler.getTask(errors, files, null, options, null, units).call(),
                    errors::toString);
        }
        loader =
                new URLClassLoader(
                        new URL[] {classes.toUri().toURL()},
                        ReleasedManualTest.class.getClassLoader());
        var check =
                Run.of(
                        "check",
                        project.resolve("src/protocol/MyLog.java") + ":commits-early",
                        "--trace",
                        project.resolve(TRACE).toString());
        assertTrue(Files.exists(project.resolve(TRACE)), check::toString);
    }

    @AfterAll
    static void closeLoader() throws IOException {
        if (loader != null) {
            loader.close();
        }
    }

    private static List<Path> filesIn(Path folder) throws IOException {
        try (var paths = Files.walk(folder)) {
            return paths.filter(Files::isRegularFile).toList();
        }
    }

    private static void write(String path, String text) throws IOException {
        var file = project.resolve(path);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    private static String model(String name) {
        return project.resolve("models/" + name + ".java").toString();
    }

    @Test
    void programPrintsItsVerdict() throws ReflectiveOperationException {
        var constructor = loader.loadClass("Check").getDeclaredConstructor();
        var main = constructor.getDeclaringClass().getDeclaredMethod("main");
        constructor.setAccessible(true);
        main.setAccessible(true);
        var output = new ByteArrayOutputStream();
        var standardOutput = System.out;
        System.setOut(new PrintStream(output, true, UTF_8));
        try {
            main.invoke(constructor.newInstance());
        } finally {
            System.setOut(standardOutput);
        }
        assertEquals("violated, trace length 6", output.toString(UTF_8).strip());
    }

    @ParameterizedTest
    @CsvSource({"TicketTest, 5", "protocol.ServerDriverTest, 2", "service.BankTest, 1"})
    void junitTestsPass(String className, int testCount) throws ClassNotFoundException {
        var request =
                LauncherDiscoveryRequestBuilder.request()
                        .selectors(selectClass(loader.loadClass(className)))
                        // The build may run only a part of the enclosing class.
                        .configurationParameter("tests.part", "1/1");
        var listener = new SummaryGeneratingListener();
        LauncherFactory.create().execute(request.build(), listener);
        for (var failure : listener.getSummary().getFailures()) {
            throw new AssertionError(
                    failure.getTestIdentifier().getDisplayName(), failure.getException());
        }
        assertEquals(testCount, listener.getSummary().getTestsSucceededCount());
    }

    /// The count is that of the states in the counterexample, or else in the model.
    @ParameterizedTest
    @CsvSource({
        "Token, holds, 6",
        "Ballot, holds, 41",
        "Backups, holds, 91",
        "Counting, holds, 16",
        "Shop, holds, 15",
        "Roster, holds, ",
        "Owner, holds, ",
        "LostUpdate, violated, 5",
        "AskedLease, violated, 11",
        "MovingCounter, violated, 3"
    })
    void modelHasItsDocumentedVerdict(String name, String verdict, Long stateCount) {
        var instance = Loader.load(model(name)).model().within(Map.of(), Optional.empty());
        var report =
                Checker.check(
                        instance,
                        Plan.DEFAULT.withWorkers(1),
                        new Control(),
                        Progress.Listener.SILENT);
        assertEquals(verdict, report.verdict().label());
        if (stateCount != null) {
            var length = report.verdict().counterexample().map(it -> (long) it.length());
            assertEquals(stateCount, length.orElse(report.census().distinct()));
        }
    }

    @ParameterizedTest
    @CsvSource({"liveness, Ring", "simulate, Election"})
    void faultyModelIsNotLive(String command, String name) {
        var run = Run.of(command, model(name));
        assertEquals(13, run.exit(), run::toString);
    }
}
