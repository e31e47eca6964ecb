package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;

import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/// Tests that a killed search resumes with the same result as an uninterrupted one.
class KilledTest {

    private static final List<String> ARGUMENTS =
            List.of("two-phase-commit", "--set", "resourceManagers=7", "--format", "json");

    /// The known numbers of distinct and generated states, and the depth.
    private static final List<Long> EXPECTED_COUNTS = List.of(296_448L, 2_744_706L, 23L);

    @TempDir Path folder;

    @Tag("integration")
    @Test
    void searchResumesToTheSameCountsAfterAFewKills() throws Exception {
        assertSameAfter(3, 1);
    }

    static IntStream seeds() {
        return Seeds.share(0, 10);
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("seeds")
    void searchResumesToTheSameCountsAfterManyKills(int seed) throws Exception {
        assertSameAfter(10, seed);
    }

    private void assertSameAfter(int kills, long seed) throws Exception {
        var random = new SplittableRandom(Seeds.of(seed));
        var home = folder.resolve("saved" + seed);
        killAfterFirstCheckpoint(home);
        for (int i = 0; i < kills; i++) {
            var process = start(home).process();
            if (process.waitFor(random.nextInt(400, 3000), TimeUnit.MILLISECONDS)) {
                break;
            }
            process.destroyForcibly().waitFor();
        }
        var last = start(home).run();
        assertEquals(0, last.exit(), last.out());
        var result = last.json();
        assertEquals("holds", result.get("verdict").getAsString());
        assertEquals(EXPECTED_COUNTS, counts(result));
        assertTrue(result.get("complete").getAsBoolean());
    }

    /// Starts the search and kills it as soon as it has written a checkpoint. Unlike a kill at
    /// a random time, this always interrupts a running search.
    private static void killAfterFirstCheckpoint(Path home) throws Exception {
        var process = start(home).process();
        while (!Files.exists(home.resolve("manifest"))) {
            assertFalse(process.waitFor(2, TimeUnit.MILLISECONDS), "no checkpoint was written");
        }
        assertNotEquals(0, process.destroyForcibly().waitFor(), "the search ended before the kill");
    }

    private static List<Long> counts(JsonObject result) {
        return List.of(
                result.get("distinctStates").getAsLong(),
                result.get("generatedStates").getAsLong(),
                result.get("depth").getAsLong());
    }

    /// Starts the search, or resumes it if a checkpoint exists.
    private static CommandProcess start(Path home) throws IOException {
        if (Files.exists(home.resolve("manifest"))) {
            return CommandProcess.of(List.of("resume", home.toString()));
        }
        var arguments = new ArrayList<>(List.of("check"));
        arguments.addAll(ARGUMENTS);
        arguments.addAll(List.of("--checkpoint", home.toString(), "--every", "50ms"));
        return CommandProcess.of(arguments);
    }
}
