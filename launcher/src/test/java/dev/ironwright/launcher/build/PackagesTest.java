package dev.ironwright.launcher.build;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// Installs each package outside the checkout, and runs the README's first commands.
@Tag("long") // because it builds everything anew
@EnabledOnOs(OS.LINUX)
class PackagesTest {

    private static final Path PACKAGES = Path.of("target", "packages").toAbsolutePath();

    /// What has a Java of its own says that it runs on it.
    private static final Map<String, String> NO_JDK =
            Map.of("IRONWRIGHT_JAVA_OPTS", "-XshowSettings:properties");

    @TempDir Path folder;

    @BeforeAll
    static void make() throws Exception {
        run(Path.of("..").toAbsolutePath().normalize(), Map.of(), "./ironwright", "package");
    }

    @Test
    void theArchiveHasAJavaOfItsOwn() throws Exception {
        run(place(), Map.of(), "tar", "-xzf", file(".tar.gz"));
        var said = check(place().resolve("ironwright/bin/ironwright"), NO_JDK);
        assertTrue(said.contains("java.home = " + place() + "/ironwright/runtime"), said);
    }

    @Test
    void theDebianPackageHasACommandOnThePath() throws Exception {
        run(place(), Map.of(), "dpkg-deb", "-x", file(".deb"), place().toString());
        var said = check(place().resolve("usr/bin/ironwright"), NO_JDK);
        assertTrue(said.contains("java.home = " + place() + "/usr/lib/ironwright/runtime"), said);
        for (var text : List.of("man/man1/ironwright.1.gz", "zsh/vendor-completions/_ironwright")) {
            assertTrue(Files.size(place().resolve("usr/share").resolve(text)) > 1000, text);
        }
    }

    @Test
    void theZipRunsOnAJdk() throws Exception {
        var jdk = System.getProperty("java.home");
        run(place(), Map.of(), Path.of(jdk, "bin", "jar").toString(), "-xf", file(".zip"));
        var start = place().resolve("ironwright/bin/ironwright");
        // `jar` unpacks no permissions, as `unzip` does.
        assertTrue(start.toFile().setExecutable(true));
        check(start, Map.of("IRONWRIGHT_JAVA_HOME", jdk));
    }

    private Path place() throws IOException {
        return Files.createDirectories(folder.toRealPath().resolve("Schöner Ort"));
    }

    private static String file(String ending) throws IOException {
        try (var files = Files.list(PACKAGES)) {
            return files.map(Path::toString)
                    .filter(name -> name.endsWith(ending))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private String check(Path start, Map<String, String> environment) throws Exception {
        var said = run(place(), environment, start.toString(), "check", "two-phase-commit");
        assertTrue(said.contains("Holds: all 288 states"), said);
        assertFalse(said.contains("./ironwright"), said);
        return said;
    }

    private static String run(Path folder, Map<String, String> environment, String... command)
            throws IOException, InterruptedException {
        var builder = new ProcessBuilder(command).directory(folder.toFile());
        builder.environment().keySet().removeAll(List.of("JAVA_HOME", "JAVA_TOOL_OPTIONS"));
        builder.environment().putAll(environment);
        var process = builder.redirectErrorStream(true).start();
        try (var out = process.inputReader(StandardCharsets.UTF_8)) {
            var said = String.join("\n", out.lines().toList());
            assertEquals(0, process.waitFor(), said);
            return said;
        }
    }
}
