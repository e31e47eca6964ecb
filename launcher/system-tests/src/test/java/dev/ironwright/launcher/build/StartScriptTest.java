package dev.ironwright.launcher.build;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Tests the JVM arguments of `./ironwright`, using a fake `java` that prints them.
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "a shell script")
class StartScriptTest {

    private static final String JAVA =
            """
            #!/bin/sh
            locale charmap
            printf '%s\\n' "$@"
            """;

    private static final String STAMP = "launcher/target/ironwright/stamp";

    @TempDir Path folder;
    private Path root;

    @BeforeEach
    void checkOut() throws IOException {
        root = folder.resolve("Ärger mit Leerzeichen");
        for (var file :
                List.of(
                        "ironwright",
                        ".mvn/find-jdk.sh",
                        ".mvn/find-locale.sh",
                        ".mvn/find-cache.sh",
                        ".mvn/start.sh")) {
            write(file, Files.readString(Processes.ROOT.resolve(file)));
        }
        write("jdk/release", "JAVA_VERSION=\"25.0.1\"\n");
        write("jdk/bin/java", JAVA);
        write("jdk/bin/javac", "");
        write("pom.xml", "");
        write("docs/README.md", "");
        write("samples/tutorial/Failover.java", "");
        write("explorer/src/main/Source.java", "");
        write("elsewhere/Linked.java", "");
        Files.createSymbolicLink(
                root.resolve("explorer/src/main/Linked.java"),
                root.resolve("elsewhere/Linked.java"));
        write(STAMP, "");
    }

    @ParameterizedTest
    @ValueSource(strings = {"explorer/src/main/Source.java", "elsewhere/Linked.java"})
    void sourceThatIsReplacedByAnOlderCopyStartsTheBuild(String path) throws Exception {
        assertFalse(String.join(" ", start(Map.of(), "list")).contains("Build.java"));
        var source = root.resolve(path);
        var buildTime = Files.getLastModifiedTime(root.resolve(STAMP));
        // The file system's clock advances in ticks.
        do {
            Files.setLastModifiedTime(source, FileTime.fromMillis(0));
        } while (buildTime.compareTo((FileTime) Files.getAttribute(source, "unix:ctime")) >= 0);
        assertTrue(String.join(" ", start(Map.of(), "list")).contains("Build.java"));
    }

    @Test
    void packageStartsNoBuildBeforeItsOwn() throws Exception {
        Files.delete(root.resolve(STAMP));
        var arguments = start(Map.of(), "package");
        assertTrue(arguments.get(1).endsWith("Packages.java"), arguments::toString);
    }

    @ParameterizedTest
    @CsvSource({"LC_ALL, C", "LANG, no_SUCH.UTF-8", "LC_CTYPE, POSIX", "LANG, C.UTF-8"})
    void javaReadsArgumentsInUtf8WhateverTheLocale(String name, String value) throws Exception {
        var arguments = start(Map.of(name, value), "check", "lock", "--set", "word=äö \"'$x");
        assertEquals("UTF-8", arguments.getFirst());
        assertEquals("word=äö \"'$x", arguments.getLast());
        assertTrue(arguments.contains(root + "/launcher/target/ironwright/ironwright.jar"));
    }

    @Test
    void searchRunsWithTheTunedGarbageCollectorAndHeapSize() throws Exception {
        var arguments = start(Map.of("IRONWRIGHT_JAVA_OPTS", "-Da=1 -Db=2"), "check", "lock");
        assertTrue(arguments.contains("@" + root + "/.mvn/collector.options"));
        assertTrue(arguments.containsAll(List.of("-Xms256m", "-Da=1", "-Db=2")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"IRONWRIGHT_JAVA_OPTS", "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS"})
    void userCollectorOrHeapOptionOverridesTheDefault(String name) throws Exception {
        var arguments = start(Map.of(name, "-XX:+UseG1GC -Xmx100m"), "check", "lock");
        assertFalse(arguments.contains("@" + root + "/.mvn/collector.options"));
        assertFalse(arguments.contains("-Xms256m"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"--memory 4g", "--memory=4g"})
    void memoryOptionSetsTheMaximumHeap(String option) throws Exception {
        var arguments = start(Map.of(), ("check lock " + option).split(" "));
        assertTrue(arguments.contains("-Xmx4g"));
    }

    @Test
    void hugePagesAreRequestedOnlyIfSupported() throws Exception {
        var arguments = start(Map.of(), "check", "lock");
        assertEquals(
                Files.exists(Path.of("/sys/kernel/mm/transparent_hugepage")),
                arguments.contains("-XX:+UseTransparentHugePages"));
    }

    @Test
    void windowStartsWithJavaFxOnTheModulePath() throws Exception {
        var arguments = start(Map.of());
        assertTrue(arguments.contains("javafx.controls"));
        assertEquals(arguments, start(Map.of(), "window").subList(0, arguments.size()));
    }

    /// Runs the start script with a fake `java` command. Returns the character encoding of the
    /// locale that `java` ran in, followed by the arguments that it received.
    private List<String> start(Map<String, String> environment, String... arguments)
            throws Exception {
        var command = new ArrayList<>(List.of(root.resolve("ironwright").toString()));
        command.addAll(List.of(arguments));
        var builder = new ProcessBuilder(command).redirectErrorStream(true);
        var path = System.getenv("PATH");
        builder.environment().clear();
        builder.environment().putAll(environment);
        builder.environment().put("PATH", path);
        builder.environment().put("IRONWRIGHT_JAVA_HOME", root.resolve("jdk").toString());
        var process = builder.start();
        try (var outputReader = process.inputReader(StandardCharsets.UTF_8)) {
            var lines = outputReader.lines().toList();
            assertEquals(0, process.waitFor(), () -> String.join("\n", lines));
            return lines;
        }
    }

    private void write(String name, String text) throws IOException {
        var file = root.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
        assertTrue(file.toFile().setExecutable(true));
    }
}
