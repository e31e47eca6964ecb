package dev.ironwright.prover.solver;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;

class StaleLibrariesTest {
    private static final Instant NOW = Instant.parse("2025-01-01T12:00:00Z");

    @TempDir private Path temporaryFolder;

    private Path folder(String name, int ageInMinutes, String... files) throws IOException {
        var folder = Files.createDirectory(temporaryFolder.resolve(name));
        for (var file : files) {
            Files.createFile(folder.resolve(file));
        }
        var time = FileTime.from(NOW.minus(Duration.ofMinutes(ageInMinutes)));
        return Files.setLastModifiedTime(folder, time);
    }

    @Test
    void onlyOldFoldersOfZ3AreDeleted() throws IOException {
        var stale = folder("turnkey1", 60, "libz3.dll", "libz3java.dll", "vcruntime140.dll");
        var starting = folder("turnkey2", 1, "libz3.dll");
        var mixed = folder("turnkey3", 60, "libz3.dll", "notes.txt");
        var ofOtherProgram = folder("turnkey4", 60, "vcruntime140.dll");
        var ofUser = folder("turnkey-backup", 60, "libz3.dll");

        StaleLibraries.deleteIn(temporaryFolder, NOW);

        assertFalse(Files.exists(stale));
        assertTrue(Files.exists(starting.resolve("libz3.dll")));
        assertTrue(Files.exists(mixed.resolve("libz3.dll")));
        assertTrue(Files.exists(ofOtherProgram.resolve("vcruntime140.dll")));
        assertTrue(Files.exists(ofUser.resolve("libz3.dll")));
    }
}
