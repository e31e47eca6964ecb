package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/// Simulates a full disk by running commands under a file size limit.
@Tag("extended")
class FullDiskTest {

    /// The shell counts this limit in blocks of 512 or 1024 bytes.
    private static final List<String> LITTLE =
            List.of("sh", "-c", "ulimit -f 500; exec \"$@\"", "sh");

    @TempDir Path folder;

    @Test
    void checkpointedSearchStopsOnFullDiskAndResumesLater() throws Exception {
        var checkpointFolder = folder.resolve("saved").toString();
        var fullDiskRun =
                runOnSmallDisk(
                        "check",
                        "two-phase-commit",
                        "--set",
                        "resourceManagers=6",
                        "--checkpoint",
                        checkpointFolder,
                        "--every",
                        "50ms",
                        "--format",
                        "json");
        assertStopped(fullDiskRun);
        var resumedRun = CommandProcess.of(List.of("resume", checkpointFolder)).run();
        assertEquals(0, resumedRun.exit(), resumedRun.out());
        assertEquals(50_816, resumedRun.json().get("distinctStates").getAsLong());
        assertEquals(402_306, resumedRun.json().get("generatedStates").getAsLong());
        assertEquals(20, resumedRun.json().get("depth").getAsLong());
    }

    @Test
    void searchThatSpillsToAFullDiskStops() throws Exception {
        assertStopped(
                runOnSmallDisk(
                        "check",
                        "two-phase-commit",
                        "--set",
                        "resourceManagers=8",
                        "--memory",
                        "256m",
                        "--format",
                        "json"));
    }

    private static void assertStopped(Run run) {
        assertEquals(78, run.exit(), run.out());
        assertEquals("holds-within", run.json().get("verdict").getAsString());
        assertFalse(run.json().get("complete").getAsBoolean());
    }

    private static Run runOnSmallDisk(String... arguments)
            throws IOException, InterruptedException {
        return CommandProcess.of(LITTLE, List.of(arguments)).run();
    }
}
