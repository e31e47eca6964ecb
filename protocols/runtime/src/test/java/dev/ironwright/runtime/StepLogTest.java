package dev.ironwright.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/// Tests that a step log stays usable when its server is killed.
class StepLogTest {

    private static final HostName HOST = new HostName("replica", 0);
    private static final String FIRST_LINE =
            "{\"host\":\"replica0\",\"protocol\":\"counter\",\"bounds\":0,\"state\":%d}\n";

    @TempDir Path folder;

    private Path file() {
        return folder.resolve("replica0" + StepLog.ENDING);
    }

    private StepLog open() throws IOException {
        return StepLog.open(folder, "counter", HOST);
    }

    @Test
    void fileIsCreatedOnlyOnFirstWrite() throws IOException {
        try (var log = open()) {
            assertFalse(Files.exists(file()));
            log.begins(0, 1);
            assertEquals(FIRST_LINE.formatted(1), Files.readString(file()));
        }
    }

    @Test
    void escapesLineBreaksAndUnpairedSurrogates() throws IOException {
        try (var log = open()) {
            log.begins(0, Map.of("a\n\"", Optional.of("é" + (char) 0xDCFF)));
        }
        assertEquals(
                FIRST_LINE.replace("%d", "[[\"a\\n\\\"\",[\"é\\udcff\"]]]"),
                Files.readString(file()));
    }

    @Test
    void appendingAfterIncompleteLineStartsNewLine() throws IOException {
        Files.writeString(file(), "{\"host\":\"rep");
        try (var log = open()) {
            log.begins(0, 2);
        }
        assertEquals("{\"host\":\"rep\n" + FIRST_LINE.formatted(2), Files.readString(file()));
    }
}
