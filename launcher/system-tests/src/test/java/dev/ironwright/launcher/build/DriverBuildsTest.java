package dev.ironwright.launcher.build;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Builds the project from `new --template driver` with Maven, as one module and as three.
@Tag("long")
@EnabledOnOs(OS.LINUX)
class DriverBuildsTest {

    private static final Path ROOT = Path.of(System.getProperty("tests.root"));

    private static final String ALL_PASSED = "Tests run: 3, Failures: 0, Errors: 0";

    @TempDir private static Path buildFolder;
    private static Path checkout;

    @TempDir private Path folder;
    private Path project;

    @BeforeAll
    static void copyCheckout() throws Exception {
        checkout = Processes.copyCheckout(buildFolder);
    }

    @BeforeEach
    void createProject() throws Exception {
        run(folder, 0, checkout + "/ironwright", "new", "my-log", "--template", "driver");
        project = folder.resolve("my-log");
    }

    @Test
    void driverWorksInASingleModule() throws Exception {
        var output = maven("test", 0);
        assertTrue(output.contains(ALL_PASSED), output);
        Processes.assertNoMavenWarnings(output);
    }

    @Test
    void driverWorksWithTheModelAndImplementationInOtherModules() throws Exception {
        replace(
                "pom.xml",
                "<properties>",
                """
                <packaging>pom</packaging>
                <modules>
                  <module>model</module><module>server</module><module>tests</module>
                </modules>
                <properties>
                """);
        moveToModule("model", "src/main/java/protocol", "");
        moveToModule("server", "src/main/java/server", "");
        moveToModule("tests", "src/test/java/protocol", dependency("model") + dependency("server"));

        // Other modules are class folders in the test phase, and jars in the package phase.
        var output = maven("test", 0);
        assertTrue(output.contains(ALL_PASSED), output);

        replace("server/src/main/java/server/BackupServer.java", "disk.sync();", "");
        output = maven("package", 1);
        assertTrue(output.contains("Tests run: 3, Failures: 1, Errors: 0"), output);
        assertTrue(output.contains("diverges from my-log after 4 steps"), output);
    }

    private void replace(String path, String before, String after) throws IOException {
        var file = project.resolve(path);
        Files.writeString(file, Files.readString(file).replace(before, after));
    }

    private void moveToModule(String name, String sources, String dependencies) throws IOException {
        var module = project.resolve(name);
        Files.createDirectories(module.resolve(sources).getParent());
        Files.move(project.resolve(sources), module.resolve(sources));
        Files.writeString(
                module.resolve("pom.xml"),
                """
                <project>
                  <modelVersion>4.0.0</modelVersion>
                  <parent>%s</parent>
                  <artifactId>%s</artifactId>
                  <dependencies>%s</dependencies>
                </project>
                """
                        .formatted(coordinates("my-log"), name, dependencies));
    }

    private static String dependency(String artifactId) {
        return "<dependency>" + coordinates(artifactId) + "</dependency>";
    }

    private static String coordinates(String artifactId) {
        return "<groupId>protocol</groupId><artifactId>%s</artifactId><version>1.0-SNAPSHOT</version>"
                .formatted(artifactId);
    }

    /// Returns Maven's output. Ironwright's libraries are cached only in a
    /// temporary repository, so each test must find them in the project.
    private String maven(String phase, int exitCode) throws Exception {
        return run(
                project,
                exitCode,
                ROOT + "/mvnw",
                "-B",
                "-ntp",
                "-Dmaven.repo.local=" + folder.resolve("repository"),
                "-Dmaven.repo.local.tail=" + System.getProperty("user.home") + "/.m2/repository",
                phase);
    }

    /// Asserts a command's exit code, and returns its output.
    private String run(Path workingFolder, int exitCode, String... command) throws Exception {
        var log = folder.resolve("output.log");
        var builder = new ProcessBuilder(command).directory(workingFolder.toFile());
        builder.environment().put("IRONWRIGHT_JAVA_HOME", System.getProperty("java.home"));
        int actual =
                builder.redirectErrorStream(true).redirectOutput(log.toFile()).start().waitFor();
        var output = Files.readString(log);
        assertEquals(exitCode, actual, output);
        return output;
    }
}
