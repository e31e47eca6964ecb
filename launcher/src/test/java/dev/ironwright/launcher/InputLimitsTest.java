package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.reports.itf.ItfException;
import dev.ironwright.reports.itf.ItfFile;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Tests that oversized, deeply nested and damaged input files get a short, clear error.
class InputLimitsTest {

    @TempDir Path folder;

    private static void assertRejected(String expected, String... arguments) {
        var run = Run.of(arguments);
        var error = run.unwrappedErr();
        assertEquals(151, run.exit(), error);
        assertTrue(error.contains(expected), error);
        assertTrue(error.length() < 1_000, "the error has " + error.length() + " characters");
    }

    private String sparseFile(String name, int mebibytes) throws IOException {
        var path = folder.resolve(name).toString();
        try (var file = new RandomAccessFile(path, "rw")) {
            file.setLength(((long) mebibytes << 20) + 1);
        }
        return path;
    }

    private String file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }

    private static String trace(String state) {
        return "{\"states\":[{\"hosts\":{\"#map\":[[\"host0\",%s]]},\"network\":[]}]}"
                .formatted(state);
    }

    private static String nested(int depth) {
        return "[".repeat(depth) + "]".repeat(depth);
    }

    @Test
    void oversizedFileIsRejected() throws IOException {
        var trace = sparseFile("huge.itf.json", 128);
        assertRejected("limit of 128 MiB", "trace", trace);
        assertRejected("limit of 128 MiB", "reduce", trace);
        assertRejected("limit of 128 MiB", "check", "lock", "--from", trace);
        assertRejected("limit of 16 MiB", "scenario", sparseFile("huge.scenario", 16));
    }

    @Test
    void overlongStepLogLineIsRejected() throws IOException {
        var _ = sparseFile("host0.steps.jsonl", 128);
        assertRejected(
                ":1: the line exceeds the limit of 128 MiB", "conform", folder.toString(), "lock");
    }

    @Test
    void tooDeeplyNestedInputIsRejected() throws IOException {
        var expected = "nested deeper than the limit of 255";
        var deeplyNested = nested(20_000);
        assertRejected(expected, "trace", file("deep.itf.json", trace(deeplyNested)));
        assertRejected(
                expected,
                "reduce",
                file(
                        "deep.jsonl",
                        "{\"kind\":\"clock\",\"host\":\"a\",\"step\":1}\n" + deeplyNested));
        assertRejected(
                expected,
                "scenario",
                file("deep.scenario", "Deep\nmodel: lock\ncheck: host0.epoch == " + deeplyNested));
        var _ = file("host0.steps.jsonl", "{\"state\":" + deeplyNested + "}\n");
        assertRejected(expected, "conform", folder.toString(), "lock");
    }

    @Test
    void valuesAtTheNestingLimitAreAccepted() throws IOException {
        assertEquals(
                0,
                Run.of("trace", file("deep.itf.json", trace(nested(249))), "--no-replay").exit());
        var check = "Deep\nmodel: lock\ncheck: host0.epoch == " + nested(255);
        assertEquals(17, Run.of("scenario", file("deep.scenario", check)).exit());
        var path = "Long\nmodel: lock\ncheck: host0" + ".epoch".repeat(20_000) + " == 1";
        assertEquals(17, Run.of("scenario", file("long.scenario", path)).exit());
    }

    @Test
    void anErrorQuotesOnlyTheStartOfALongValue() throws IOException {
        var text = "\"" + "a".repeat(100_000) + "\"";
        assertRejected(
                "expected an array", "trace", file("long.itf.json", "{\"states\":" + text + "}"));
        var _ = file("host0.steps.jsonl", text + "\n");
        assertRejected("malformed log entry", "conform", folder.toString(), "lock");
    }

    @Test
    void randomlyCorruptedTraceFileEitherParsesOrThrowsItfException() {
        var intact =
                """
                {"#meta":{"bounds":{"a":[1]},"classPath":["a"],"notes":[{"state":0,"text":"a"}]},"loop":0,"states":[
                {"hosts":{"#map":[["a",{"#set":[1,{"tag":"A","value":{"#bigint":"2"}}]}]]},"network":{"#tup":[]}},
                {"#meta":{"packet":{},"position":1},"hosts":{"#map":[]},"network":{"#map":[[1,2],[3,4]]}},
                {"#meta":{"action":"A","host":"a","params":{"a":1},"sent":[1]},"hosts":{"#map":[]},"network":[]}]}
                """;
        assertEquals(3, ItfFile.read(intact).trace().stateCount());
        var tokens =
                List.of(
                        "", "null", "true", "[]", "{}", "\"a\"", "1", "-1", "1e99999", ",",
                        "\\u0000");
        int rejectedCount = 0;
        for (int seed = 0; seed < 5_000; seed++) {
            var random = Seeds.random(seed);
            int at = random.nextInt(intact.length());
            var text =
                    new StringBuilder(intact)
                            .replace(
                                    at,
                                    at + random.nextInt(4),
                                    tokens.get(random.nextInt(tokens.size())));
            try {
                assertTrue(ItfFile.read(text.toString()).trace().stateCount() > 0);
            } catch (ItfException _) {
                rejectedCount++;
            }
        }
        assertTrue(rejectedCount > 0 && rejectedCount < 5_000, "rejected " + rejectedCount);
    }

    @Tag("integration")
    @Test
    void outOfMemoryErrorRecommendsOnlyOptionsThatTheCommandAccepts() throws Exception {
        var trace = file("large.itf.json", trace("[" + "{},".repeat(2_000_000) + "{}]"));
        var run =
                CommandProcess.of(
                                List.of(),
                                List.of("-Xmx48m"),
                                Main.class,
                                List.of("reduce", trace, "--format", "json"))
                        .run();
        assertTrue(run.out().contains("IRONWRIGHT_JAVA_OPTS"), run.out());
        assertFalse(run.out().contains("--memory"), run.out());
        assertEquals(153, run.exit());
    }
}
