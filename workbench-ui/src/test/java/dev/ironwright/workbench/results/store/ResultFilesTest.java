package dev.ironwright.workbench.results.store;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.workbench.results.store.ResultFiles.DamagedFileException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;

class ResultFilesTest {
    @TempDir Path folder;

    @Test
    void damagedFileNeverYieldsOtherText() throws IOException {
        var files = new ResultFiles(folder, "build", 1 << 20);
        files.write("key", "violated é");
        assertEquals(Optional.of("violated é"), files.read("key"));
        var bytes = Files.readAllBytes(files.fileOf("key"));
        for (int i = 0; i < bytes.length; i++) {
            Files.write(files.fileOf("key"), Arrays.copyOf(bytes, i));
            var damage = assertThrows(DamagedFileException.class, () -> files.read("key"));
            var keptFile = Path.of(files.fileOf("key").toString().replace(".gz", ".damaged"));
            assertTrue(damage.getMessage().contains(keptFile.toString()), damage::getMessage);
            assertEquals(Optional.empty(), files.read("key"));
            files.write("key", "newer");
            assertArrayEquals(Arrays.copyOf(bytes, i), Files.readAllBytes(keptFile));
            var flipped = bytes.clone();
            flipped[i] ^= 4;
            Files.write(files.fileOf("key"), flipped);
            try {
                assertEquals(Optional.of("violated é"), files.read("key"));
            } catch (DamagedFileException _) {
                assertArrayEquals(flipped, Files.readAllBytes(keptFile));
            }
        }
    }

    @Test
    void fileOfAnotherBuildOrKeyIsIgnored() throws IOException {
        var classes = Files.createDirectory(folder.resolve("classes"));
        var files = new ResultFiles(folder, Fingerprints.ofBuild(classes.toString()), 1 << 20);
        files.write("key", "holds");
        Files.copy(files.fileOf("key"), files.fileOf("other"));
        assertEquals(Optional.empty(), files.read("other"));
        Files.writeString(classes.resolve("Checker.class"), "rebuilt");
        var rebuilt = new ResultFiles(folder, Fingerprints.ofBuild(classes.toString()), 1 << 20);
        assertEquals(Optional.empty(), rebuilt.read("key"));
        assertEquals(Optional.of("holds"), rebuilt.readFromAnyBuild("key"));
        assertEquals(Optional.empty(), rebuilt.readFromAnyBuild("other"));
    }

    @Test
    void oldestFilesAreEvicted() throws IOException {
        var files = new ResultFiles(folder, "build", 2 * 4096);
        for (int i = 1; i <= 3; i++) {
            files.write("key" + i, "text");
            assertTrue(files.fileOf("key" + i).toFile().setLastModified(i * 10_000L));
        }
        assertEquals(Optional.empty(), files.read("key1"));
        assertTrue(files.read("key2").isPresent() && files.read("key3").isPresent());
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "replaces an open file")
    void concurrentWindowsReadOnlyCompleteTexts() throws Exception {
        var texts = List.of("a".repeat(9000), "b".repeat(500));
        var windows = new ArrayList<Callable<String>>();
        for (var text : texts) {
            windows.add(() -> {
                var files = new ResultFiles(folder, "build", 1 << 20);
                for (int i = 0; i < 50; i++) {
                    files.write("key", text);
                    assertTrue(texts.contains(files.read("key").orElseThrow()));
                }
                return text;
            });
        }
        try (var pool = Executors.newFixedThreadPool(2)) {
            for (var window : pool.invokeAll(windows)) {
                window.get();
            }
        }
    }
}
