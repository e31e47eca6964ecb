package dev.ironwright.invariants.errors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;

import dev.ironwright.explorer.CheckpointException;
import dev.ironwright.explorer.Checkpoints.Origin;
import dev.ironwright.explorer.Storage.Identity;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.Verdict.Limit;
import dev.ironwright.explorer.reference.NetworksWithoutConnections;
import dev.ironwright.explorer.reference.ReferenceExplorer.Findings;
import dev.ironwright.invariants.fixtures.SavedSearch;
import dev.ironwright.invariants.fixtures.TraceValidator;
import dev.ironwright.protocols.Network;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Tests that a search reports a full disk and can be resumed on another one.
class FullDiskTest {

    private static final int BLOCK = 64;

    @TempDir Path folder;

    @Tag("extended")
    @ParameterizedTest
    @NetworksWithoutConnections
    void searchStoppedByFullDiskResumesOnLargerDisk(Network network) throws IOException {
        var identity = network.ordered() ? Identity.EXACT : Identity.FINGERPRINT;
        var search = SavedSearch.over(network, identity);
        int stopped = 0;
        for (long diskBytes = 4096;
                stopsAtFullDisk(search, diskBytes);
                diskBytes += diskBytes / 2) {
            stopped++;
        }
        assertTrue(stopped > 2, "stopped=" + stopped);
    }

    /// Searches with a disk of the given size, then resumes the checkpoint on a large disk.
    /// Returns whether the small disk filled up.
    private boolean stopsAtFullDisk(SavedSearch search, long diskBytes) throws IOException {
        try (var disk = Jimfs.newFileSystem(ofSize(diskBytes))) {
            var smallDiskFolder = disk.getPath("saved");
            var report = search.search(smallDiskFolder, Origin.ANEW);
            boolean full = isFull(report.verdict());
            if (!full) {
                assertEquals(search.expected(), Findings.of(report));
            }
            if (Files.exists(smallDiskFolder.resolve("manifest"))) {
                var largeDiskFolder = folder.resolve("bytes" + diskBytes);
                SavedSearch.copy(smallDiskFolder, largeDiskFolder);
                var resumed = search.search(largeDiskFolder, Origin.SAVED);
                assertEquals(search.expected(), Findings.of(resumed), () -> "bytes=" + diskBytes);
                new TraceValidator(search.instance()).assertValidTraces(resumed);
            }
            return full;
        }
    }

    private static Configuration ofSize(long bytes) {
        return Configuration.unix().toBuilder().setBlockSize(BLOCK).setMaxSize(bytes).build();
    }

    private static boolean isFull(Verdict verdict) {
        return verdict instanceof Verdict.HoldsWithin(var limit, var _, var _)
                && limit == Limit.DISK;
    }

    @Test
    void initiallyFullDiskIsReportedAndLeavesNoCheckpoint() throws IOException {
        var search = SavedSearch.over(Network.UNORDERED, Identity.FINGERPRINT);
        try (var disk = Jimfs.newFileSystem(ofSize(2 * BLOCK))) {
            var saved = disk.getPath("saved");
            var verdict = search.search(saved, Origin.ANEW).verdict();
            assertEquals(Limit.DISK, assertInstanceOf(Verdict.HoldsWithin.class, verdict).limit());
            assertFalse(Files.exists(saved.resolve("manifest")));
            var thrown =
                    assertThrows(
                            CheckpointException.class, () -> search.search(saved, Origin.SAVED));
            assertTrue(thrown.getMessage().contains("there is no checkpoint"), thrown::getMessage);
        }
    }
}
