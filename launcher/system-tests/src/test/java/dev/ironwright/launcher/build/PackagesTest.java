package dev.ironwright.launcher.build;

import static dev.ironwright.launcher.build.Processes.ROOT;
import static dev.ironwright.launcher.build.Processes.fileNames;
import static dev.ironwright.launcher.build.Processes.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;

import dev.ironwright.invariants.report.Version;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// Installs each package outside the checkout, and uses it as the manual describes.
@Tag("long") // because it builds everything anew
@EnabledOnOs(OS.LINUX)
class PackagesTest {

    private static final Path PACKAGES = ROOT.resolve("launcher/target/packages");

    /// An environment without a JDK, so that a package must use its own runtime.
    private static final Map<String, String> NO_JDK =
            Map.of("IRONWRIGHT_JAVA_OPTS", "-XshowSettings:properties");

    /// A local Maven repository that starts without Ironwright's artifacts.
    @TempDir static Path repository;

    @TempDir Path folder;

    @BeforeAll
    static void make() throws Exception {
        run(ROOT, Map.of(), "./ironwright", "package");
    }

    @Test
    void archiveIncludesAJavaRuntime() throws Exception {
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
        for (var page : List.of("docs/getting-started.md", "course/lock/lab.md")) {
            assertTrue(Files.exists(place().resolve("usr/share/doc/ironwright/" + page)), page);
        }
    }

    @Test
    void theZipRunsOnAJdk() throws Exception {
        var jdk = System.getProperty("java.home");
        run(place(), Map.of(), Path.of(jdk, "bin", "jar").toString(), "-xf", file(".zip"));
        var start = place().resolve("ironwright/bin/ironwright");
        // Unlike `unzip`, `jar` does not restore permissions.
        assertTrue(start.toFile().setExecutable(true));
        check(start, Map.of("IRONWRIGHT_JAVA_HOME", jdk));
    }

    @Test
    void namesAndJarsHaveOneVersionAndNoticeListsTheLibraries() throws Exception {
        for (var name : fileNames(PACKAGES)) {
            assertTrue(
                    name.matches("ironwright[-_]\\Q" + Version.NUMBER + "\\E(-linux-|_).*"), name);
        }
        install();
        var jars =
                fileNames(place().resolve("ironwright/app")).stream()
                        .filter(name -> name.matches(".*-\\d.*\\.jar"))
                        .toList();
        assertEquals(List.of(), Notice.shipped().missing(jars));
        assertEquals(List.of(), Notice.shipped().unused(jars));
        for (var jar : jars) {
            assertTrue(
                    !jar.startsWith("ironwright") || jar.endsWith("-" + Version.NUMBER + ".jar"),
                    jar);
        }
    }

    @Test
    void aNewProjectPassesItsTestsElsewhereWithoutThePackage() throws Exception {
        run(place(), Map.of(), install(), "new", "my-lock");
        var moved = Files.move(place().resolve("my-lock"), place().resolve("another machine"));
        MoreFiles.deleteRecursively(
                place().resolve("ironwright"), RecursiveDeleteOption.ALLOW_INSECURE);
        var output = maven(moved, System.getProperty("java.home"), "test");
        assertTrue(output.contains("Tests run: 2, Failures: 0, Errors: 0"), output);
        assertFalse(output.contains("[WARNING]"), output);
    }

    @Test
    void aGeneratedProjectBuildsWithThePackagesRuntime() throws Exception {
        run(place(), Map.of(), install(), "generate", "lock", "--out", "servers");
        maven(place().resolve("servers"), place() + "/ironwright/runtime", "package");
        assertTrue(Files.exists(place().resolve("servers/target/lock-1.0-SNAPSHOT.jar")));
    }

    @Test
    void theIncludedCourseIsGradedAndCopied() throws Exception {
        var ironwright = install();
        var solution = ROOT + "/launcher/src/test/resources/course/lock/HandOver.java";
        var output = run(place(), Map.of(), ironwright, "grade", "course/lock", solution);
        assertTrue(output.contains("100 of 100 points"), output);
        run(place(), Map.of(), ironwright, "course", "copy", ".");
        output = run(place(), Map.of(), ironwright, "check", "course/claims/handout");
        assertTrue(output.contains("Holds: all"), output);
    }

    @Test
    void aCheckRunsOnTheSparkInSparkHome() throws Exception {
        var spark = Map.of("SPARK_HOME", ROOT + "/explorer/cluster/target/spark");
        var output =
                run(
                        place(),
                        spark,
                        install(),
                        "check",
                        "two-phase-commit",
                        "--cluster",
                        "local[2]");
        assertTrue(output.contains("Holds: all 288 states"), output);
    }

    /// Unpacks the archive with a runtime, and returns its command.
    private String install() throws Exception {
        run(place(), Map.of(), "tar", "-xzf", file(".tar.gz"));
        return place().resolve("ironwright/bin/ironwright").toString();
    }

    /// Third-party artifacts come from the user's local repository if they are there. It cannot
    /// supply ours, because a new project's version has a digest.
    private static String maven(Path project, String javaHome, String goal) throws Exception {
        return run(
                project,
                Map.of("IRONWRIGHT_JAVA_HOME", javaHome),
                ROOT + "/mvnw",
                "-B",
                "-ntp",
                "-Dmaven.repo.local=" + repository,
                "-Dmaven.repo.local.tail=" + System.getProperty("user.home") + "/.m2/repository",
                goal);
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
}
