package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import javax.tools.ToolProvider;

/// Tests that the project created by `new` compiles and passes its own tests.
class NewTest {

    @TempDir private Path folder;

    @Tag("integration")
    @ParameterizedTest
    @CsvSource({
        "my-lock,      messages, MyLock",
        "Zähler Nr. 2, shared,   ZahlerNr2",
        "message,      paxos,    MyMessage",
        "disk,         driver,   MyDisk"
    })
    void aNewProjectPassesItsTests(String name, String template, String type) throws Exception {
        var project = folder.resolve(name);
        var run = Run.of("new", project.toString(), "--template", template);
        assertEquals(0, run.exit(), run.err());
        assertTrue(run.out().contains("src/main/java/protocol/" + type + ".java"), run.out());
        var classes = project.resolve("target/classes");
        compile(
                classes,
                project.resolve("src/main/java/protocol/" + type + ".java"),
                project.resolve("src/test/java/protocol/" + type + "Test.java"));
        var summary = new SummaryGeneratingListener();
        var thread = Thread.currentThread();
        var originalLoader = thread.getContextClassLoader();
        try (var loader = new URLClassLoader(new URL[] {classes.toUri().toURL()}, originalLoader)) {
            var tests = loader.loadClass("protocol." + type + "Test");
            LauncherFactory.create()
                    .execute(
                            LauncherDiscoveryRequestBuilder.request()
                                    .selectors(selectClass(tests))
                                    .build(),
                            summary);
        }
        assertEquals(
                2,
                summary.getSummary().getTestsSucceededCount(),
                () -> summary.getSummary().getFailures().toString());
    }

    static void compile(Path classes, Path... sources) throws IOException {
        var compiler = ToolProvider.getSystemJavaCompiler();
        try (var files = compiler.getStandardFileManager(null, null, null)) {
            var options = List.of("-d", Files.createDirectories(classes).toString(), "-proc:none");
            assertTrue(
                    compiler.getTask(
                                    null,
                                    files,
                                    null,
                                    options,
                                    null,
                                    files.getJavaFileObjects(sources))
                            .call());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"3pc", "--", "протокол", "…"})
    void invalidClassNameIsRejected(String name) {
        var run = Run.of("new", folder.resolve(name).toString());
        assertEquals(151, run.exit());
        assertTrue(run.unwrappedErr().contains("cannot derive a Java class name"), run.err());
        assertTrue(Files.notExists(folder.resolve(name)));
    }

    @Test
    void existingFolderIsNotOverwritten() throws IOException {
        Files.writeString(folder.resolve("precious.txt"), "mine");
        for (var existingPath : List.of(folder, folder.resolve("precious.txt"))) {
            var run = Run.of("new", existingPath.toString());
            assertEquals(151, run.exit());
            assertTrue(run.unwrappedErr().contains("Nothing was written"), run.err());
        }
        assertArrayEquals(new String[] {"precious.txt"}, folder.toFile().list());
    }

    @Test
    void newProjectHasASelfContainedWrapperForTheMavenOfThisBuild() throws IOException {
        var project = folder.resolve("lock");
        assertEquals(0, Run.of("new", project.toString()).exit());
        assertTrue(Files.isExecutable(project.resolve("mvnw")));
        for (var script : List.of("mvnw", "mvnw.cmd")) {
            assertFalse(Files.readString(project.resolve(script)).contains("find-jdk"), script);
        }
        var properties = ".mvn/wrapper/maven-wrapper.properties";
        var text = Files.readString(project.resolve(properties));
        assertEquals(Files.readString(Path.of("..", properties)), text);
        assertTrue(text.contains("distributionUrl=https://repo.maven.apache.org/"), text);
    }

    @Test
    void newPomUsesTheSameVersionsAsTheRootPom() throws IOException {
        assertEquals(0, Run.of("new", folder.resolve("lock").toString()).exit());
        var pom = Files.readString(folder.resolve("lock/pom.xml"));
        var rootPom = Files.readString(Path.of("..", "pom.xml"));
        for (var version : List.of("6.1.3", "3.16.0", "3.7.0")) {
            assertTrue(
                    pom.contains("<version>" + version) && rootPom.contains(">" + version + "<"));
        }
    }

    @Test
    void newPomTunesTheTestJvmWithOptionsOfTheCommandLine() throws IOException {
        assertEquals(0, Run.of("new", folder.resolve("lock").toString()).exit());
        var pom = Files.readString(folder.resolve("lock/pom.xml"));
        var argLine = pom.substring(pom.indexOf("<argLine>") + 9, pom.indexOf("</argLine>"));
        var scriptOptions = Files.readAllLines(Path.of("..", ".mvn", "java.options"));

        assertTrue(argLine.contains("-XX:InlineSmallCode="), argLine);
        assertTrue(scriptOptions.containsAll(List.of(argLine.strip().split("\\s+"))), argLine);
    }
}
