package dev.ironwright.launcher.build;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// Tests the automatic rebuild in a checkout with a fake Maven.
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "its Maven is a shell script")
class BuildTest {

    private static final String MAVEN =
            """
            #!/bin/sh
            mkdir -p launcher/target/ironwright/lib
            : >launcher/target/ironwright/lib/some.jar
            echo '[INFO] Building Ironwright protocols 1.0'
            echo "$*" >>runs
            [ ! -e during ] || { . ./during; rm during; }
            """;

    @TempDir Path root;

    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    @BeforeEach
    void checkOut() throws IOException {
        maven(MAVEN);
        write("pom.xml", "");
        write("launcher/pom.xml", "");
        write("launcher/src/main/Source.java", "");
    }

    @Test
    void buildScriptRerunsMavenOnlyAfterASourceFileChanges() throws Exception {
        assertEquals(0, build());
        assertTrue(output().startsWith("The first start downloads the libraries"), output());
        assertTrue(output().endsWith("\nBuilding Ironwright … protocols\n"), output());
        date("launcher/src/main/Source.java", Duration.ofSeconds(1));
        write("launcher/src/main/java/.Source.java.swp", "an editor's file");
        write("docs/.page.md.swp", "an editor's file");
        assertEquals(0, build());
        assertEquals(1, runs());
        assertTrue(Files.exists(root.resolve("launcher/target/ironwright/ironwright.jar")));
        output.reset();
        write("launcher/src/main/Source.java", "changed");
        assertEquals(0, build());
        assertEquals(2, runs());
        assertEquals("Building Ironwright … protocols\n", output());
    }

    @Test
    void editThatKeepsTheSizeAndTimeDiscardsMavensClassesAndTheStartUpCaches() throws Exception {
        write("protocols/loader/pom.xml", "one");
        assertEquals(0, build());
        var buildId = root.resolve("launcher/target/ironwright/build-id");
        var firstId = Files.readString(buildId);
        var affected = List.of("protocols/loader", "samples", "launcher/spark");
        for (var module : affected) {
            write(module + "/target/start/Old.class", "");
        }
        write("explorer/target/start/Kept.class", "");
        var time = Files.getLastModifiedTime(root.resolve("protocols/loader/pom.xml"));
        write("protocols/loader/pom.xml", "two");
        Files.setLastModifiedTime(root.resolve("protocols/loader/pom.xml"), time);

        assertEquals(0, build());
        assertEquals(2, runs());
        for (var module : affected) {
            assertFalse(Files.exists(root.resolve(module + "/target/start")), module);
        }
        assertTrue(Files.exists(root.resolve("explorer/target/start/Kept.class")));
        assertNotEquals(firstId, Files.readString(buildId));
    }

    @Test
    void fileThatWasEditedDuringTheBuildIsBuiltAgainEvenIfRestored() throws Exception {
        write("during", "echo changed >launcher/src/main/Source.java");
        assertEquals(0, build());
        write("launcher/src/main/Source.java", "");
        assertEquals(0, build());
        assertEquals(2, runs());
    }

    @Test
    void failedBuildIsRepeatedEvenIfTheEditIsUndone() throws Exception {
        assertEquals(0, build());
        write("launcher/src/main/Source.java", "wrong");
        write("during", "rm during; mkdir launcher/target/start; exit 1");
        assertEquals(1, build());
        write("launcher/src/main/Source.java", "");
        assertEquals(0, build());
        assertEquals(3, runs());
        assertFalse(Files.exists(root.resolve("launcher/target/start")));
    }

    @Test
    void quickCheckNoticesAFileThatBecameOlder() throws Exception {
        var build = new Build(root, System.err, false);
        assertFalse(build.seemsCurrent());
        assertEquals(0, build());
        assertTrue(build.seemsCurrent());
        date("launcher/src/main/Source.java", Duration.ofDays(-1));
        assertFalse(build.seemsCurrent());
    }

    @Test
    void buildOfAPackageAlsoServesLaterCommands() throws Exception {
        var err = new PrintStream(output, true, StandardCharsets.UTF_8);
        assertEquals(0, new Build(root, err, true).run());
        assertEquals(0, build());
        assertEquals(
                List.of("-B -ntp -Pstart,assembly,cluster -pl launcher/spark -am package"),
                Files.readAllLines(root.resolve("runs")));
    }

    @Test
    void sourceFileDatedInTheFutureTriggersOnlyOneBuild() throws Exception {
        date("launcher/src/main/Source.java", Duration.ofDays(1000));
        assertEquals(0, build());
        assertEquals(0, build());
        assertEquals(1, runs());
    }

    @Test
    void usersProjectInTheCheckoutTriggersNoBuild() throws Exception {
        assertEquals(0, build());
        write("failover/pom.xml", "");
        assertEquals(0, build());
        assertEquals(1, runs());
    }

    @Test
    void killedBuildDoesNotBlockTheNextBuild() throws Exception {
        write("launcher/target/build.lock", "");
        write("launcher/target/building/pid", "1");
        write("launcher/target/ironwright/lib/half.jar", "");
        assertEquals(0, build());
        assertFalse(Files.exists(root.resolve("launcher/target/ironwright/lib/half.jar")));
    }

    @Test
    void unwritableBuildFolderIsReported() throws Exception {
        write("launcher/target", "a file where a folder must be");
        assertEquals(153, build());
        assertTrue(output().contains("cannot build itself in " + root.resolve("launcher/target")));
        assertTrue(output().contains("Make this folder writable"), output());
    }

    @Test
    void failedBuildPrintsMavensErrorLines() throws Exception {
        maven("#!/bin/sh\necho '[INFO] long'; echo '[ERROR] Source.java:[1,1] wrong'; exit 1\n");
        assertEquals(1, build());
        assertTrue(output().contains("failed:\n[ERROR] Source.java:[1,1] wrong\n"), output());
        assertEquals(1, build());
    }

    private int build() throws InterruptedException {
        return new Build(root, new PrintStream(output, true, StandardCharsets.UTF_8), false).run();
    }

    private String output() {
        return output.toString(StandardCharsets.UTF_8);
    }

    private int runs() throws IOException {
        return Files.readAllLines(root.resolve("runs")).size();
    }

    private void maven(String script) throws IOException {
        write("mvnw", script);
        assertTrue(root.resolve("mvnw").toFile().setExecutable(true));
    }

    private void write(String name, String text) throws IOException {
        var file = root.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    private void date(String name, Duration fromNow) throws IOException {
        Files.setLastModifiedTime(root.resolve(name), FileTime.from(Instant.now().plus(fromNow)));
    }
}
