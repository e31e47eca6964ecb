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
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;

/// Tests the start-up caches of an unpacked package and of a checkout, using a fake `java` that
/// prints its arguments.
@Tag("integration")
@Timeout(120)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "a shell script")
class StartCacheTest {

    private static final String CACHE_OPTION = "-XX:AOTCache=";

    private static final List<String> SCRIPTS =
            List.of("find-jdk.sh", "find-cache.sh", "train-cache.sh", "start.sh");

    /// Training logs its cache's name, never ends if `hang` exists, waits while `pause` exists, and
    /// fails if `fail` exists.
    private static final String FAKE_JAVA =
            """
            #!/bin/sh
            for option; do
              case $option in -XX:AOTCacheOutput=*)
                echo "${option#*=}" >>"$CONTROL/trainings"
                echo cache >"${option#*=}"
                [ ! -e "$CONTROL/hang" ] || exec tail -f "$CONTROL/hang"
                while [ -e "$CONTROL/pause" ]; do sleep 0.1; done
                exec test ! -e "$CONTROL/fail"
              esac
              case $option in */Build.java)
                mkdir -p "$3/launcher/target/ironwright" && cd "$3/launcher/target/ironwright"
                echo $$ >build-id
                exec touch stamp
              esac
            done
            printf '%s\\n' "$@"
            """;

    @TempDir Path folder;

    private Path installation;
    private String startScript = "bin/ironwright";
    private final List<String> messages = new CopyOnWriteArrayList<>();
    private final Map<String, String> environment = new HashMap<>();

    @BeforeEach
    void install() throws IOException {
        installation = folder.toRealPath().resolve("Schöner Ort");
        for (var script : SCRIPTS) {
            copyScript(".mvn/" + script, "options/" + script);
        }
        // The scripts count seconds by calling sleep.
        writeFile("options/find-locale.sh", "sleep() { command sleep 0.02; }");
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
        awaitEndOfProcesses();
    }

    private void awaitEndOfProcesses() throws Exception {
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
        assertEquals(List.of("ironwright.aot"), trainedCaches());
        assertTrue(cacheUsedBy("check").orElseThrow().endsWith("ironwright.aot"));
        assertEquals(Optional.empty(), cacheUsedBy("window"));
        awaitBackgroundProcesses();
        assertEquals(List.of("ironwright.aot", "window.aot"), trainedCaches());
        assertTrue(cacheUsedBy("window").orElseThrow().endsWith("window.aot"));
        assertEquals(installedFiles, filesUnder(installation));
        assertEquals(List.of(), messages);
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
    void failedTrainingIsReportedAndRetriedAtOnceAndThenAfterAnHour() throws Exception {
        Files.createFile(folder.resolve("fail"));
        for (int run = 0; run < 4; run++) {
            assertEquals(Optional.empty(), cacheUsedBy("check"));
            awaitBackgroundProcesses();
        }
        assertEquals(List.of("ironwright.aot", "ironwright.aot"), trainedCaches());
        assertEquals(4, messages.size(), messages::toString);
        assertTrue(messages.get(0).endsWith("failed. It tries again after this command."));
        assertTrue(Files.exists(Path.of(messages.get(1).replace("The log is ", ""))));
        assertTrue(messages.get(2).endsWith("failed. It tries again in an hour."));
        Files.delete(folder.resolve("fail"));
        for (var file : filesUnder(folder.resolve("user caches"))) {
            Files.setLastModifiedTime(file, FileTime.fromMillis(0));
        }
        assertTrue(Files.exists(trainCache()));
    }

    @Test
    void trainingThatHangsIsEndedReportedAndRetried() throws Exception {
        Files.createFile(folder.resolve("hang"));
        environment.put("IRONWRIGHT_START_CACHE", "wait");
        var script = Files.readString(installation.resolve("options/train-cache.sh"));
        writeFile("options/train-cache.sh", script + "time_limit_minutes=1\n");
        assertEquals(Optional.empty(), cacheUsedBy("check"));
        assertTrue(messages.get(1).contains("took more than 1 minutes"), messages::toString);
        Files.delete(folder.resolve("hang"));
        assertTrue(cacheUsedBy("check").isPresent());
    }

    @Test
    void lockOfAKilledTrainingExpires() throws Exception {
        var cache = trainCache();
        Files.delete(cache);
        var lock = Files.createDirectory(Path.of(cache + ".lock"));
        Files.setLastModifiedTime(lock, FileTime.fromMillis(0));
        assertEquals(cache, trainCache());
    }

    @Test
    void rebuildEndsATrainingWithoutAReport() throws Exception {
        Files.createFile(folder.resolve("hang"));
        assertEquals(Optional.empty(), cacheUsedBy("check"));
        while (trainedCaches().isEmpty()) {
            Thread.sleep(20);
        }
        writeFile("app/build-id", "second build");
        awaitEndOfProcesses();
        Files.delete(folder.resolve("hang"));
        assertTrue(Files.exists(trainCache()));
        assertEquals(List.of(), messages);
    }

    @Test
    void checkoutTrainsAfterItsFirstCommandButNotAfterEachEdit() throws Exception {
        startScript = "ironwright";
        copyScript("ironwright", "ironwright");
        Files.move(installation.resolve("options"), installation.resolve(".mvn"));
        writeFile("runtime/bin/javac", "");
        for (var input : List.of("pom.xml", "docs/README.md", "samples/tutorial/Failover.java")) {
            writeFile(input, "");
        }
        environment.put("IRONWRIGHT_JAVA_HOME", installation.resolve("runtime").toString());
        var firstCache = trainCache();
        assertTrue(firstCache.startsWith(installation.resolve("launcher/target")));

        var stamp = installation.resolve("launcher/target/ironwright/stamp");
        Files.setLastModifiedTime(stamp, FileTime.fromMillis(0));
        assertEquals(Optional.empty(), cacheUsedBy("check"));
        awaitBackgroundProcesses();
        assertEquals(1, trainedCaches().size());
        assertNotEquals(firstCache, trainCache());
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
        assertEquals(1, trainedCaches().size());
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
        var script = installation.resolve(startScript).toString();
        var lines = Processes.run(folder, environment, script, command).lines().toList();
        var printed = lines.stream().takeWhile(line -> !line.startsWith("@")).toList();
        messages.addAll(printed);
        var arguments = lines.subList(printed.size(), lines.size());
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
