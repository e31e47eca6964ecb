package dev.ironwright.launcher.build;

import static dev.ironwright.launcher.build.Processes.ROOT;
import static dev.ironwright.launcher.build.Processes.fileNames;
import static dev.ironwright.launcher.build.Processes.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.reports.Version;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.zip.ZipFile;

/// Rehearses a release in a copy of the checkout, and publishes nothing.
@Tag("long") // because it builds everything, including Javadoc
@EnabledOnOs(OS.LINUX)
class ReleaseTest {

    private static final Map<String, String> JDK =
            Map.of("IRONWRIGHT_JAVA_HOME", System.getProperty("java.home"));

    private static final String URL = "https://github.com/OWNER/ironwright";

    @TempDir Path folder;

    @Test
    void deployedLibrariesIncludeSourcesJavadocAndTheModulesTheyDependOn() throws Exception {
        var repository = folder.resolve("repository");
        run(
                Processes.copyCheckout(folder),
                JDK,
                "./mvnw",
                "-B",
                "-ntp",
                "-Pstart,release",
                "-Drelease.url=" + URL,
                "-Dmaven.install.skip",
                "-DaltDeploymentRepository=rehearsal::" + repository.toUri(),
                "deploy");
        var group = repository.resolve("dev/ironwright");
        var artifacts = Set.of(group.toFile().list());
        assertTrue(
                artifacts.containsAll(
                        Set.of("ironwright", "ironwright-junit", "ironwright-runtime")),
                artifacts::toString);
        for (var artifact : artifacts) {
            var base = group.resolve("%1$s/%2$s/%1$s-%2$s".formatted(artifact, Version.NUMBER));
            if (artifact.equals("ironwright")) {
                assertTrue(Files.readString(Path.of(base + ".pom")).contains("<url>" + URL + "<"));
                continue;
            }
            for (var suffix : List.of(".jar", "-sources.jar", "-javadoc.jar")) {
                assertTrue(Files.exists(Path.of(base + suffix)), artifact + suffix);
            }
            if (artifact.equals("ironwright-generator")) {
                assertIncludesTheMavenWrapper(base + ".jar");
            }
            var pom = Files.readString(Path.of(base + ".pom"));
            // Users do not resolve test dependencies.
            for (var dependency : matches("<artifactId>(ironwright(?!-test-support)[^<]*)<", pom)) {
                assertTrue(artifacts.contains(dependency), artifact + " needs " + dependency);
            }
        }
    }

    private static void assertIncludesTheMavenWrapper(String generatorJar) throws IOException {
        var wrapperFolder = "dev/ironwright/protocols/generator/project/wrapper/";
        try (var jar = new ZipFile(generatorJar)) {
            for (var name : List.of("mvnw", "mvnw.cmd", "maven-wrapper.properties")) {
                assertNotNull(jar.getEntry(wrapperFolder + name), name);
            }
        }
    }

    @Test
    void homebrewAndScoopManifestsDownloadOnlyFilesThatTheReleaseContains() throws Exception {
        var checkout = Processes.copyCheckout(folder);
        run(checkout, JDK, "git", "init", "-q");
        run(checkout, JDK, "git", "remote", "add", "origin", URL + ".git");
        run(
                checkout,
                JDK,
                "git",
                "-c",
                "user.name=Test",
                "-c",
                "user.email=test@localhost",
                "-c",
                "commit.gpgsign=false",
                "commit",
                "-q",
                "--allow-empty",
                "-m",
                "Release");
        var packages = placeholderPackages();
        var environment = new HashMap<>(JDK);
        environment.put("PACKAGES", packages.toString());
        run(checkout, environment, ".ci/recipes");
        var prepared = checkout.resolve("target/jreleaser/prepare");
        var scoop = Files.readString(prepared.resolve("ironwright/scoop/bucket/ironwright.json"));
        assertTrue(scoop.contains("\"extract_dir\": \"ironwright\""), scoop);
        var brew = Files.readString(prepared.resolve("ironwright-jdk/brew/Formula/ironwright.rb"));
        assertFalse(fileNames(prepared).contains("jbang-catalog.json"));
        var recipes = scoop + brew;
        var downloads =
                matches("/releases/download/v\\Q" + Version.NUMBER + "\\E/([^\"]+)", recipes);
        assertEquals(3, Set.copyOf(downloads).size(), recipes);
        assertTrue(fileNames(packages).containsAll(downloads), recipes);
    }

    /// Creates a small placeholder archive for each file of the release, because one machine
    /// cannot build the packages of all platforms.
    private Path placeholderPackages() throws Exception {
        var packages = Files.createDirectories(folder.resolve("packages"));
        Files.writeString(
                Files.createDirectories(folder.resolve("ironwright/bin")).resolve("ironwright"),
                "");
        var jar = System.getProperty("java.home") + "/bin/jar";
        var release = Files.readString(ROOT.resolve("launcher/src/package/jreleaser.yml"));
        for (var name : matches("PACKAGES}}/([^\"]+)", release)) {
            var file = packages + "/" + name.replace("{{projectVersion}}", Version.NUMBER);
            if (name.endsWith(".zip")) {
                run(folder, JDK, jar, "-cMf", file, "ironwright");
            } else {
                run(folder, JDK, "tar", "-czf", file, "ironwright");
            }
        }
        return packages;
    }

    private static List<String> matches(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results().map(it -> it.group(1)).toList();
    }
}
