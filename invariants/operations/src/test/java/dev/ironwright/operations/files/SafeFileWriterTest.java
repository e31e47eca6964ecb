package dev.ironwright.operations.files;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;

class SafeFileWriterTest {

    @Test
    void newFileIsCompleteAsSoonAsItExists(@TempDir Path folder) throws Exception {
        var file = folder.resolve("exports/trace.html");
        var bytes = new byte[16 << 20];
        var writing =
                new FutureTask<>(() -> {
                    SafeFileWriter.write(file, bytes);
                    return file;
                });
        Thread.ofPlatform().start(writing);
        while (!Files.exists(file) && !writing.isDone()) {
            Thread.onSpinWait();
        }
        long firstSize = Files.size(file);
        writing.get();
        assertEquals(bytes.length, firstSize);
    }

    @Test
    void fileWithLongestPossibleNameCanBeReplaced(@TempDir Path folder) throws IOException {
        var file = folder.resolve("x".repeat(255));
        SafeFileWriter.write(file, new byte[] {1, 2});
        SafeFileWriter.write(file, new byte[] {3});
        assertArrayEquals(new byte[] {3}, Files.readAllBytes(file));
        try (var files = Files.list(folder)) {
            assertEquals(1, files.count());
        }
    }
}
