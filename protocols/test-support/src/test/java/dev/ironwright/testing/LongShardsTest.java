package dev.ironwright.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Tests `config/long-tests` in a project with three long test classes.
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a POSIX shell")
class LongShardsTest {
    private static final String TIMES = "500 9 p.LargeTest\n100 1 p.MediumTest\n5 2 p.SmallTest\n";

    @TempDir private Path root;

    @BeforeEach
    void createProject() throws IOException {
        Files.copy(
                Path.of("../../config/long-tests"),
                Files.createDirectory(root.resolve("config")).resolve("long-tests"));
        Files.createDirectories(root.resolve("a/b/src/test"));
        var tests = Files.createDirectories(root.resolve("a/src/test/java/p"));
        for (var name : List.of("Large", "Medium", "Small")) {
            Files.writeString(tests.resolve(name + "Test.java"), "@Tag(\"long\")\n");
        }
    }

    @Test
    void rotationReachesEveryPartOfEveryClass() throws Exception {
        var shards = new ArrayList<String>();
        for (int build = 100; build < 104; build++) {
            shards.add(listShard(TIMES, build, 0));
        }
        assertEquals(
                List.of(
                        "0 1/3 p.LargeTest",
                        "1 2/3 p.LargeTest",
                        "2 3/3 p.LargeTest",
                        "3 1/1 p.MediumTest,p.SmallTest"),
                shards);
    }

    @Test
    void missingAndObsoleteDurationsAreErrors() throws Exception {
        var output = listShard(TIMES.replace("Small", "Deleted"), 0, 1);
        assertTrue(output.contains("p.SmallTest has no duration"), output);
        assertTrue(output.contains("p.DeletedTest has no long tests"), output);
    }

    private String listShard(String times, int build, int expectedStatus) throws Exception {
        Files.writeString(root.resolve("config/long-test-times.txt"), times);
        var process =
                new ProcessBuilder(
                                "sh", "config/long-tests", "--list", Integer.toString(build), "240")
                        .directory(root.toFile())
                        .redirectErrorStream(true)
                        .start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(expectedStatus, process.waitFor(), output);
        return output.strip();
    }
}
