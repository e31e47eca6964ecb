package dev.ironwright.runtime.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;

class FolderDiskTest {

    private static final int LOCKED_STATUS = 3;

    /// Tries to lock a directory from another process.
    static void main(String[] arguments) {
        try {
            FolderDisk.open(Path.of(arguments[0])).close();
        } catch (IOException _) {
            Runtime.getRuntime().exit(LOCKED_STATUS);
        }
    }

    @Test
    void rejectedSecondOpeningKeepsTheLock(@TempDir Path folder) throws Exception {
        var otherProcess =
                new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        getClass().getName(),
                        folder.toString());
        try (var _ = FolderDisk.open(folder)) {
            assertThrows(IOException.class, () -> FolderDisk.open(folder.resolve(".")));
            assertEquals(LOCKED_STATUS, otherProcess.start().waitFor());
        }
        assertEquals(0, otherProcess.start().waitFor());
        FolderDisk.open(folder).close();
    }
}
