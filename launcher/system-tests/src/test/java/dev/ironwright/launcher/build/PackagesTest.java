package dev.ironwright.launcher.build;

import static dev.ironwright.launcher.build.Processes.ROOT;
import static dev.ironwright.launcher.build.Processes.fileNames;
import static dev.ironwright.launcher.build.Processes.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;

import dev.ironwright.reports.Version;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/// Installs each package outside the checkout, and uses it as the manual describes.
@Tag("long") // because it builds everything anew
@EnabledOnOs(OS.LINUX)
class PackagesTest {

    /// An environment without a JDK, so that a package must use its own runtime.
    private static final Map<String, String> NO_JDK =
            Map.of("IRONWRIGHT_JAVA_OPTS", "-XshowSettings:properties");

    /// A local Maven repository that starts without Ironwright's artifacts.
    @TempDir static Path repository;

    @TempDir static Path buildFolder;

    private static final String HEADLESS_WINDOW =
            "-Dglass.platform=Headless -Dprism.order=sw -Dironwright.closes=true";

    private static Path checkout;
    private static Path packages;
    private static Path otherPackages;

    @TempDir Path folder;

    @BeforeAll
    static void make() throws Exception {
        checkout = Processes.copyCheckout(buildFolder);
        packages = checkout.resolve("launcher/target/packages");
        run(checkout, Map.of(), "./ironwright", "package", "--for", "windows,mac,mac-intel");
        otherPackages = Files.move(packages, packages.resolveSibling("other-packages"));
        run(checkout, Map.of(), "./ironwright", "package");
    }

    @Test
    void archiveIncludesAJavaRuntime() throws Exception {
        run(installFolder(), Map.of(), "tar", "-xzf", file(".tar.gz"));
        var commandOutput = check(installFolder().resolve("ironwright/bin/ironwright"), NO_JDK);
        assertTrue(
                commandOutput.contains("java.home = " + installFolder() + "/ironwright/runtime"),
                commandOutput);
    }

    @Test
    @Timeout(600)
    void installedArchiveCreatesJvmStartupCachesAfterTheFirstCommand() throws Exception {
        assertCreatesCaches(Path.of(install()));
    }

    @Test
    @Timeout(600)
    void debianPackageCreatesTheSameCachesWithoutInstallationScripts() throws Exception {
        run(installFolder(), Map.of(), "dpkg-deb", "-R", file(".deb"), "root");
        assertEquals(List.of("control"), fileNames(installFolder().resolve("root/DEBIAN")));
        assertCreatesCaches(installFolder().resolve("root/usr/bin/ironwright"));
    }

    private void assertCreatesCaches(Path startScript) throws Exception {
        var environment = new HashMap<String, String>();
        environment.put("IRONWRIGHT_START_CACHE", "");
        environment.put("XDG_CACHE_HOME", folder.toString());
        environment.put("PATH", pathWithNormalPriority());
        check(startScript, environment);
        while (ProcessHandle.allProcesses()
                .anyMatch(it -> it.info().commandLine().orElse("").contains(startScript + " "))) {
            Thread.sleep(200);
        }
        environment.put("IRONWRIGHT_START_CACHE", "wait");
        environment.put("IRONWRIGHT_JAVA_OPTS", HEADLESS_WINDOW);
        environment.put("XDG_CONFIG_HOME", folder.toString());
        run(folder, environment, startScript.toString(), "window");
        assertTrue(fileNames(folder.resolve("ironwright/start")).contains("window.aot"));
        environment.put("IRONWRIGHT_START_CACHE", "");
        environment.put("IRONWRIGHT_JAVA_OPTS", "-Xlog:class+load:stderr");
        var output = check(startScript, environment);
        assertTrue(output.contains("dev.ironwright.launcher.Main source: shared objects file"));
    }

    /// Returns a `PATH` whose `nice` keeps the priority. At the lowest priority, the training
    /// would get almost no CPU time while other tests run.
    private String pathWithNormalPriority() throws IOException {
        var bin = Files.createDirectory(folder.resolve("bin"));
        var nice = Files.writeString(bin.resolve("nice"), "#!/bin/sh\nshift 2\nexec \"$@\"\n");
        assertTrue(nice.toFile().setExecutable(true));
        return bin + ":" + System.getenv("PATH");
    }

    @Test
    void debianPackageInstallsAWorkingCommandInUsrBin() throws Exception {
        run(installFolder(), Map.of(), "dpkg-deb", "-x", file(".deb"), installFolder().toString());
        var commandOutput = check(installFolder().resolve("usr/bin/ironwright"), NO_JDK);
        assertTrue(
                commandOutput.contains(
                        "java.home = " + installFolder() + "/usr/lib/ironwright/runtime"),
                commandOutput);
        for (var text : List.of("man/man1/ironwright.1.gz", "zsh/vendor-completions/_ironwright")) {
            assertTrue(Files.size(installFolder().resolve("usr/share").resolve(text)) > 1000, text);
        }
        for (var page : List.of("docs/getting-started.md", "course/lock/lab.md")) {
            assertTrue(
                    Files.exists(installFolder().resolve("usr/share/doc/ironwright/" + page)),
                    page);
        }
    }

    @Test
    void zipDistributionRunsOnASeparatelyInstalledJdk() throws Exception {
        var jdk = System.getProperty("java.home");
        run(installFolder(), Map.of(), Path.of(jdk, "bin", "jar").toString(), "-xf", file(".zip"));
        var start = installFolder().resolve("ironwright/bin/ironwright");
        // Unlike `unzip`, `jar` does not restore permissions.
        assertTrue(start.toFile().setExecutable(true));
        check(start, Map.of("IRONWRIGHT_JAVA_HOME", jdk));
    }

    @Test
    void packagesAndJarsShareOneVersionAndNoticeListsTheLibraries() throws Exception {
        for (var name : fileNames(packages)) {
            assertTrue(
                    name.matches("ironwright[-_]\\Q" + Version.NUMBER + "\\E(-linux-|_).*"), name);
        }
        install();
        var jars =
                fileNames(installFolder().resolve("ironwright/app")).stream()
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
    void newProjectPassesItsTestsAfterIronwrightIsUninstalled() throws Exception {
        run(installFolder(), Map.of(), install(), "new", "my-lock");
        var movedProject =
                Files.move(
                        installFolder().resolve("my-lock"),
                        installFolder().resolve("another machine"));
        MoreFiles.deleteRecursively(
                installFolder().resolve("ironwright"), RecursiveDeleteOption.ALLOW_INSECURE);
        var output = maven(movedProject, System.getProperty("java.home"), "test");
        assertTrue(output.contains("Tests run: 2, Failures: 0, Errors: 0"), output);
        Processes.assertNoMavenWarnings(output);
    }

    @Test
    void newProjectHasTheSourcesOfItsApi() throws Exception {
        run(installFolder(), Map.of(), install(), "new", "my-lock");
        var sources = new ArrayList<String>();
        try (var files = Files.walk(installFolder().resolve("my-lock"))) {
            for (var file : files.filter(it -> it.toString().endsWith("-sources.jar")).toList()) {
                try (var jar = new ZipFile(file.toFile())) {
                    jar.stream().map(ZipEntry::getName).forEach(sources::add);
                }
            }
        }
        assertTrue(sources.contains("dev/ironwright/protocols/Setup.java"));
        assertTrue(sources.contains("dev/ironwright/junit/ProtocolCheck.java"));
    }

    @Test
    void newPrintsTheRuntimeAsJavaHome() throws Exception {
        var ironwright = install();
        var runtime = installFolder() + "/ironwright/runtime";
        var output = run(folder, Map.of("JAVA_HOME", folder.toString()), ironwright, "new", "one");
        assertTrue(output.contains("export JAVA_HOME='" + runtime + "'"), output);
    }

    @Test
    void packagedRuntimeListensForADebugger() throws Exception {
        var agent = "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.0.1:0";
        var output = check(Path.of(install()), Map.of("IRONWRIGHT_JAVA_OPTS", agent));
        assertTrue(output.contains("Listening for transport dt_socket"), output);
    }

    @Test
    void labArchiveNamesThePlatformOfThePackageAndStartsWithoutAWarning() throws Exception {
        var program = file(".tar.gz");
        run(folder, Map.of(), install(), "course", "pack", "course/lock", "--program", program);
        run(folder, Map.of(), "unzip", "-q", "lock.zip");
        assertTrue(Files.readString(folder.resolve("lock/PLATFORM.txt")).startsWith("Linux on "));
        var output = check(folder.resolve("lock/ironwright"), Map.of());
        assertFalse(output.contains("This copy of Ironwright"), output);
    }

    @ParameterizedTest
    @CsvSource({
        "windows-amd64, win, windows/amd64, Windows on x86-64",
        "mac-aarch64, mac-aarch64, osx/aarch64, macOS on Apple silicon",
        "mac-x86_64, mac, osx/amd64, macOS on Intel"
    })
    void archiveForAnotherPlatformHasItsNativeLibrariesAndGoesIntoALab(
            String system, String classifier, String z3Folder, String label) throws Exception {
        var program =
                otherPackages.resolve(
                        "ironwright-%s-%s-no-runtime.zip".formatted(Version.NUMBER, system));
        run(
                folder,
                Map.of(),
                install(),
                "course",
                "pack",
                "course/lock",
                "--program",
                program.toString());
        run(folder, Map.of(), "unzip", "-q", "lock.zip");

        assertEquals(label, Files.readString(folder.resolve("lock/PLATFORM.txt")).strip());
        var app = folder.resolve("lock/program/app");
        assertEquals(
                fileNames(checkout.resolve("launcher/target/ironwright/javafx")).stream()
                        .map(it -> it.replaceFirst("-linux.*", "-" + classifier + ".jar"))
                        .sorted()
                        .toList(),
                fileNames(app.resolve("javafx")).stream().sorted().toList());
        var libraries = z3LibrariesIn(app);
        assertEquals(1, libraries.size(), libraries::toString);
        assertTrue(libraries.getFirst().contains(z3Folder), libraries::toString);
        check(
                folder.resolve("lock/ironwright"),
                Map.of("IRONWRIGHT_JAVA_HOME", System.getProperty("java.home")));
    }

    @Test
    void packageProvesAModelWithOnlyItsOwnZ3Library() throws Exception {
        var output =
                run(installFolder(), Map.of(), install(), "prove", "lock", "--max-time", "1000h");
        assertTrue(output.contains("Proved: "), output);
        var nativeLibraries = z3LibrariesIn(installFolder().resolve("ironwright/app"));
        assertEquals(1, nativeLibraries.size(), nativeLibraries::toString);
    }

    private static List<String> z3LibrariesIn(Path app) throws IOException {
        var nativeLibraries = new ArrayList<String>();
        try (var files = Files.walk(app)) {
            for (var jarFile : files.filter(it -> it.toString().endsWith(".jar")).toList()) {
                try (var jar = new ZipFile(jarFile.toFile())) {
                    jar.stream()
                            .map(ZipEntry::getName)
                            .filter(name -> name.contains("/libz3."))
                            .forEach(nativeLibraries::add);
                }
            }
        }
        return nativeLibraries;
    }

    @Test
    void aGeneratedProjectBuildsWithThePackagesRuntime() throws Exception {
        run(installFolder(), Map.of(), install(), "generate", "lock", "--out", "servers");
        maven(
                installFolder().resolve("servers"),
                installFolder() + "/ironwright/runtime",
                "package");
        assertTrue(Files.exists(installFolder().resolve("servers/target/lock-1.0-SNAPSHOT.jar")));
    }

    @Test
    void installedPackageCanGradeALabAndCopyTheBundledCourse() throws Exception {
        var ironwright = install();
        var solution = ROOT + "/launcher/src/test/resources/course/lock/HandOver.java";
        var output = run(installFolder(), Map.of(), ironwright, "grade", "course/lock", solution);
        assertTrue(output.contains("100 of 100 points"), output);
        run(installFolder(), Map.of(), ironwright, "course", "copy", ".");
        output = run(installFolder(), Map.of(), ironwright, "check", "course/claims/handout");
        assertTrue(output.contains("Holds: all"), output);
    }

    @Test
    void clusterCheckUsesTheSparkInstallationNamedBySparkHome() throws Exception {
        var spark = Map.of("SPARK_HOME", checkout + "/explorer/cluster/target/spark");
        var output =
                run(
                        installFolder(),
                        spark,
                        install(),
                        "check",
                        "two-phase-commit",
                        "--cluster",
                        "local[2]");
        assertTrue(output.contains("Holds: all 288 states"), output);
    }

    /// Unpacks the distribution that includes a Java runtime, and returns the path of its
    /// `ironwright` executable.
    private String install() throws Exception {
        run(installFolder(), Map.of(), "tar", "-xzf", file(".tar.gz"));
        return installFolder().resolve("ironwright/bin/ironwright").toString();
    }

    /// Runs a Maven goal in the project, and returns the output. The user's local repository
    /// may supply third-party artifacts. It cannot supply stale Ironwright artifacts, because
    /// their version number includes a hash of their contents.
    private static String maven(Path project, String javaHome, String goal) throws Exception {
        // Projects from `new` have a wrapper of their own, and exports have none.
        var wrapperFolder = Files.exists(project.resolve("mvnw")) ? project : ROOT;
        return run(
                project,
                Map.of("IRONWRIGHT_JAVA_HOME", javaHome, "JAVA_HOME", javaHome),
                wrapperFolder + "/mvnw",
                "-B",
                "-ntp",
                "-Dmaven.repo.local=" + repository,
                "-Dmaven.repo.local.tail=" + System.getProperty("user.home") + "/.m2/repository",
                goal);
    }

    private Path installFolder() throws IOException {
        return Files.createDirectories(folder.toRealPath().resolve("Schöner Ort"));
    }

    private static String file(String ending) throws IOException {
        try (var files = Files.list(packages)) {
            return files.map(Path::toString)
                    .filter(name -> name.endsWith(ending))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private String check(Path start, Map<String, String> environment) throws Exception {
        var commandOutput =
                run(installFolder(), environment, start.toString(), "check", "two-phase-commit");
        assertTrue(commandOutput.contains("Holds: all 288 states"), commandOutput);
        assertFalse(commandOutput.contains("./ironwright"), commandOutput);
        return commandOutput;
    }
}
