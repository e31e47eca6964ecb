package dev.ironwright.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.gson.JsonParser;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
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

    private record State(int value) {}

    private static StepListener.TakenStep step(String action, StepListener.Letter... sent) {
        return new StepListener.TakenStep(
                1, action, List.of(), null, List.of(sent), new State(0), new State(0));
    }

    private List<String> loggedActions() throws IOException {
        return Files.readAllLines(file()).stream()
                .map(line -> JsonParser.parseString(line).getAsJsonObject())
                .map(line -> line.has("action") ? line.get("action").getAsString() : "start")
                .toList();
    }

    /// Returns a log whose journal frame, with the checksum 7, is being written.
    private StepLog openDuringJournalWrite() throws IOException {
        var log = open();
        log.followJournal(-1);
        log.begins(0, 0);
        log.took(step("Before"));
        log.took(step("Send", new StepListener.Letter(HOST, 1)));
        log.took(step("After"));
        log.beforeJournalWrite(7);
        log.took(step("NextFrame"));
        return log;
    }

    private void restart(long lastFrameChecksum) throws IOException {
        try (var log = open()) {
            log.followJournal(lastFrameChecksum);
            log.begins(0, 0);
        }
        try (var files = Files.list(folder)) {
            assertEquals(List.of(file()), files.toList());
        }
    }

    @Test
    void sendIsLoggedOnceItIsDurable() throws IOException {
        try (var log = openDuringJournalWrite()) {
            assertEquals(List.of("start", "Before"), loggedActions());
            log.afterJournalWrite();
            assertEquals(List.of("start", "Before", "Send", "After"), loggedActions());
            restart(7);
            assertEquals(List.of("start", "Before", "Send", "After", "start"), loggedActions());
        }
    }

    @Test
    void restartOmitsTheStepsOfALostJournalWrite() throws IOException {
        openDuringJournalWrite().close();
        restart(6);
        assertEquals(List.of("start", "Before", "start"), loggedActions());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{\"host\":\"rep"})
    void restartLogsTheStepsOfACompletedJournalWrite(String writtenPart) throws IOException {
        openDuringJournalWrite().close();
        Files.writeString(file(), writtenPart, StandardOpenOption.APPEND);
        restart(7);
        assertEquals(List.of("start", "Before", "Send", "After", "start"), loggedActions());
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
