package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.internal.JavaCommand;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// Runs a [WindowsSession] under the [WindowsRules]. It needs two JVMs, because the window can
/// start only once in each.
@Tag("extended")
@EnabledOnOs(OS.LINUX)
class WindowsRulesTest {

    private static final String DAMAGED_SETTINGS =
            """
            page=\\uXYZ
            scale=NaN
            window=1e308 -1e308 1e308 0
            window.maximized=\0
            theme=dark
            """;

    @TempDir Path folder;

    @Test
    void commandsAcceptAVariantOfAFileAndTheWindowStartsAgain() throws Exception {
        run(WindowsSession.Part.COMMANDS_AND_WINDOW);
        var settings = folder.resolve("settings/ironwright/window.properties");
        assertVariantIsRecent(settings);

        Files.writeString(settings, DAMAGED_SETTINGS, StandardOpenOption.APPEND);
        run(WindowsSession.Part.RESTARTED_WINDOW);
        assertVariantIsRecent(settings);
        assertTrue(Files.readAllLines(settings).containsAll(List.of("theme=dark", "scale=1.0")));
    }

    private static void assertVariantIsRecent(Path settings) throws IOException {
        var lines = Files.readAllLines(settings);
        assertTrue(
                lines.stream().anyMatch(it -> it.matches("recent=.*:keeps-it")), lines::toString);
    }

    private void run(WindowsSession.Part part) throws IOException, InterruptedException {
        var options = new ArrayList<>(WindowsRules.jvmOptions(folder));
        options.addAll(List.of("-ea", "-Xmx1g", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
        options.addAll(List.of("-Dglass.platform=Unpainted", "-Dprism.order=sw"));
        options.add("-XX:ReservedCodeCacheSize=240m");
        options.add("-Duser.home=" + folder);
        options.add("-Dtests.root=" + ModelCorpus.ROOT);
        var classPath = List.of(System.getProperty("java.class.path"));
        var command =
                JavaCommand.of(
                        options, classPath, WindowsSession.class.getName(), List.of(part.name()));
        var project = Files.createDirectories(folder.resolve("my project"));
        var log = folder.resolve("output.txt");
        var builder = new ProcessBuilder(command).directory(project.toFile());
        builder.environment().put("APPDATA", folder.resolve("settings").toString());
        builder.environment().put("XDG_CACHE_HOME", folder.resolve("cache").toString());
        var process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try {
            boolean hasEnded = process.waitFor(10, TimeUnit.MINUTES);
            var output = Files.readString(log);
            System.out.println(output);
            assertTrue(hasEnded, output);
            assertEquals(0, process.exitValue(), output);
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }
}
