package dev.ironwright.launcher.build;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;

/// Tests the start-up cache of an unpacked package, using a fake `java` that prints its arguments.
@Tag("integration")
@Timeout(60)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "a shell script")
class StartCacheTest {

    private static final String CACHE_OPTION = "-XX:AOTCache=";

    /// Training logs its cache's name, waits while `pause` exists, and fails if `fail` exists.
    private static final String FAKE_JAVA =
            """
            #!/bin/sh
            for option; do
              case $option in -XX:AOTCacheOutput=*)
                echo "${option#*=}" >>"$CONTROL/trainings"
                echo cache >"${option#*=}"
                while [ -e "$CONTROL/pause" ]; do sleep 0.1; done
                exec test ! -e "$CONTROL/fail"
              esac
            done
            printf '%s\\n' "$@"
            """;

    @TempDir Path folder;

    private Path installation;
    private final Map<String, String> environment = new HashMap<>();

    @BeforeEach
    void install() throws IOException {
        installation = folder.toRealPath().resolve("Schöner Ort");
        for (var script : List.of("find-locale.sh", "start.sh")) {
            copyScript(".mvn/" + script, "options/" + script);
        }
        for (var script : List.of("find-cache.sh", "train-cache.sh")) {
            copyScript("launcher/src/package/" + script, "options/" + script);
        }
        copyScript("launcher/src/package/ironwright", "bin/ironwright");
        writeFile("runtime/bin/java", FAKE_JAVA);
        writeFile("runtime/release", "JAVA_VERSION=\"25.0.1\"\n");
        writeFile("app/build-id", "first build");
        Files.createFile(folder.resolve("trainings"));
        environment.put("CONTROL", folder.toString());
        environment.put("XDG_CACHE_HOME", folder.resolve("user caches").toString());
        environment.put("IRONWRIGHT_START_CACHE", "");
    }

    /// The background processes must end before their folder is deleted.
    @AfterEach
    void awaitBackgroundProcesses() throws Exception {
        Files.deleteIfExists(folder.resolve("pause"));
        var scriptPrefix = folder.toRealPath() + "/";
        while (ProcessHandle.allProcesses()
                .anyMatch(it -> it.info().commandLine().orElse("").contains(scriptPrefix))) {
            Thread.sleep(20);
        }
    }

    @Test
    void concurrentFirstRunsBuildTheAotCacheOnceInBackgroundOutsideTheInstallation()
            throws Exception {
        var installedFiles = filesUnder(installation);
        Files.createFile(folder.resolve("pause"));
        Callable<Optional<Path>> firstRun = () -> cacheUsedBy("check");
        try (var executor = Executors.newCachedThreadPool()) {
            for (var usedCache : executor.invokeAll(Collections.nCopies(6, firstRun))) {
                assertEquals(Optional.empty(), usedCache.get());
            }
        }
        while (trainedCaches().isEmpty()) {
            Thread.sleep(20);
        }
        assertEquals(Optional.empty(), cacheUsedBy("check"), "the cache is unfinished");
        awaitBackgroundProcesses();
        assertEquals(List.of("ironwright.aot", "window.aot"), trainedCaches());
        assertTrue(cacheUsedBy("check").orElseThrow().endsWith("ironwright.aot"));
        assertTrue(cacheUsedBy("window").orElseThrow().endsWith("window.aot"));
        assertEquals(installedFiles, filesUnder(installation));
    }

    @Test
    void movedOrUpgradedInstallationReplacesItsCache() throws Exception {
        var originalCache = trainCache();
        installation = Files.move(installation, installation.resolveSibling("moved"));
        var cacheAfterMove = trainCache();
        assertFalse(Files.exists(originalCache));
        writeFile("app/build-id", "second build");
        assertNotEquals(cacheAfterMove, trainCache());
        assertFalse(Files.exists(cacheAfterMove));
    }

    @Test
    void failedAotCacheCreationIsRetriedOnlyAfterAnHour() throws Exception {
        Files.createFile(folder.resolve("fail"));
        for (int run = 0; run < 2; run++) {
            assertEquals(Optional.empty(), cacheUsedBy("check"));
            awaitBackgroundProcesses();
        }
        assertEquals(List.of("ironwright.aot"), trainedCaches());
        Files.delete(folder.resolve("fail"));
        for (var file : filesUnder(folder.resolve("user caches"))) {
            Files.setLastModifiedTime(file, FileTime.fromMillis(0));
        }
        assertTrue(Files.exists(trainCache()));
    }

    @Test
    void commandRunsWithoutAotCacheIfDisabledUnwritableOrJvmOptionsConflict() throws Exception {
        var _ = trainCache();
        var originalEnvironment = Map.copyOf(environment);
        for (var overrides :
                List.of(
                        Map.of("IRONWRIGHT_START_CACHE", "off"),
                        Map.of("IRONWRIGHT_JAVA_OPTS", "-Xshare:off"),
                        Map.of("XDG_CACHE_HOME", folder.resolve("trainings").toString()),
                        Map.of("XDG_CACHE_HOME", "", "HOME", ""))) {
            environment.clear();
            environment.putAll(originalEnvironment);
            environment.putAll(overrides);
            assertEquals(Optional.empty(), cacheUsedBy("check"), overrides::toString);
        }
        awaitBackgroundProcesses();
        assertEquals(2, trainedCaches().size());
    }

    private Path trainCache() throws Exception {
        assertEquals(Optional.empty(), cacheUsedBy("check"));
        awaitBackgroundProcesses();
        return cacheUsedBy("check").orElseThrow();
    }

    /// Runs the installed start script with the given subcommand, and waits until its output
    /// ends. Returns the ahead-of-time cache file that the script passed to the `java`
    /// command, if any.
    private Optional<Path> cacheUsedBy(String command) throws Exception {
        var startScript = installation.resolve("bin/ironwright").toString();
        var arguments = Processes.run(folder, environment, startScript, command).lines().toList();
        assertTrue(arguments.getFirst().endsWith("java.options"), arguments::toString);
        assertEquals(command, arguments.getLast());
        return arguments.stream()
                .filter(argument -> argument.startsWith(CACHE_OPTION))
                .map(argument -> Path.of(argument.substring(CACHE_OPTION.length())))
                .findFirst();
    }

    private List<String> trainedCaches() throws IOException {
        return Files.readAllLines(folder.resolve("trainings"));
    }

    private static List<Path> filesUnder(Path root) throws IOException {
        try (var files = Files.walk(root)) {
            return files.sorted().toList();
        }
    }

    private void copyScript(String source, String target) throws IOException {
        writeFile(target, Files.readString(Processes.ROOT.resolve(source)));
    }

    private void writeFile(String name, String text) throws IOException {
        var file = installation.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
        assertTrue(file.toFile().setExecutable(true));
    }
}
