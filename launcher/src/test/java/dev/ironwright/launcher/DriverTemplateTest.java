package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.commons.support.ReflectionSupport;
import org.opentest4j.AssertionFailedError;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;

/// Tests that the project from `new --template driver` detects bugs in its implementation.
class DriverTemplateTest {

    private Path project;

    @BeforeEach
    void createProject(@TempDir Path folder) {
        project = folder.resolve("my-log");
        var run = Run.of("new", project.toString(), "--template", "driver");
        assertEquals(0, run.exit(), run.err());
    }

    @Test
    void driverIsShortAndMatchesTheManual() throws IOException {
        var driver = Files.readString(project.resolve("src/test/java/protocol/ServerDriver.java"));
        assertTrue(driver.lines().count() < 60, driver);
        assertTrue(Files.readString(Path.of("../docs/testing.md")).contains(driver), driver);
    }

    @Test
    void implementationIsIndependentOfTheModel() throws IOException {
        for (var file : sourcesIn("src/main/java/server")) {
            var source = Files.readString(file);
            assertFalse(source.contains("ironwright") || source.contains("protocol."), source);
        }
    }

    @Tag("extended")
    @Test
    void correctImplementationPasses() throws Exception {
        runProjectTest();
    }

    /// Each step count is that of the shortest execution that exposes the bug.
    @Tag("extended")
    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    stores a duplicate | Backup  | != lastSequence | > lastSequence | 4 | log
                    accepts a gap      | Backup  | != lastSequence | < lastSequence | 3 | log
                    does not sync      | Backup  | disk.sync();    | ''             | 4 | log
                    commits early      | Primary | .min()          | .max()         | 3 | committed
                    trusts a stale ack | Primary | Math.max(acknowledged[backup], | ( | 9 | committed
                    """)
    void seededBugIsFoundAndShrunk(
            String bug, String role, String correct, String faulty, int steps, String field)
            throws IOException {
        var file = project.resolve("src/main/java/server/" + role + "Server.java");
        var source = Files.readString(file);
        assertTrue(source.contains(correct), source);
        Files.writeString(file, source.replace(correct, faulty));

        var message =
                assertThrows(AssertionFailedError.class, this::runProjectTest, bug).getMessage();

        assertTrue(message.contains("diverges from my-log after " + steps + " steps"), message);
        assertTrue(message.lines().findFirst().orElseThrow().contains("." + field), message);
    }

    private void runProjectTest() throws IOException, ReflectiveOperationException {
        var classes = project.resolve("target/classes");
        NewTest.compile(classes, sourcesIn("src"));
        try (var loader =
                new URLClassLoader(
                        new URL[] {classes.toUri().toURL()}, getClass().getClassLoader())) {
            var test = loader.loadClass("protocol.ServerDriverTest");
            ReflectionSupport.invokeMethod(
                    test.getDeclaredMethod("serversFollowTheModel"),
                    ReflectionSupport.newInstance(test));
        }
    }

    private Path[] sourcesIn(String folder) throws IOException {
        try (var files = Files.walk(project.resolve(folder))) {
            return files.filter(file -> file.toString().endsWith(".java")).toArray(Path[]::new);
        }
    }
}
