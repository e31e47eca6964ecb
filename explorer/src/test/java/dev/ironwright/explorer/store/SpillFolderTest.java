package dev.ironwright.explorer.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

class SpillFolderTest {

    private static final Path MEMORY = Path.of("/dev/shm");

    @Test
    void diskFolderIsPreferredToRamBackedFolder(@TempDir Path folder) {
        assumeTrue(Files.isDirectory(MEMORY), "only Linux has it");
        assumeFalse(SpillFolder.isRamBacked(folder), "there is no other folder");
        var missing = folder.resolve("missing");
        assertTrue(SpillFolder.isRamBacked(MEMORY));
        assertEquals(
                Optional.of(folder), SpillFolder.firstOnDisk(List.of(missing, MEMORY, folder)));
        assertEquals(Optional.empty(), SpillFolder.firstOnDisk(List.of(missing, MEMORY)));
    }
}
