package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;

/// Tests that `trace` accepts the output of `check --trace` and rejects altered traces.
@Tag("integration")
class TraceTest {

    @TempDir private Path folder;
    private Path file;

    @BeforeEach
    void writeTrace() {
        file = folder.resolve("bug.itf.json");
        var run =
                Run.of(
                        "check",
                        "lock:keeps-the-lock",
                        "--property",
                        "MutualExclusion",
                        "--trace",
                        file.toString());
        assertEquals(12, run.exit(), run.err());
    }

    @Test
    void traceReplaysSuccessfullyOnTheModelThatProducedIt() {
        var run = Run.of("trace", file.toString());
        assertEquals(0, run.exit(), run.err());
        assertTrue(
                run.out().contains("   3  host1  Accept  received Transfer[epoch=2]"), run.out());
        assertTrue(
                run.out().contains("Accepted: lock:keeps-the-lock allows this trace of 2 steps."));
        assertTrue(run.out().contains("HolderIsLast"), run.out());
    }

    @Tag("integration")
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void orderOfKeysDoesNotMatter(boolean isDescending) throws IOException {
        var original = folder.resolve("original.itf.json");
        assertEquals(
                12, Run.of("check", "paxos:forgets-vote", "--trace", original.toString()).exit());
        Comparator<String> order =
                isDescending ? Comparator.reverseOrder() : Comparator.naturalOrder();
        var sorted = sortKeys(JsonParser.parseString(Files.readString(original)), order);
        var run = Run.of("trace", Files.writeString(file, sorted.toString()).toString());
        assertEquals(0, run.exit(), run.out() + run.err());
    }

    private static JsonElement sortKeys(JsonElement json, Comparator<String> order) {
        if (json instanceof JsonArray array) {
            array.asList().replaceAll(it -> sortKeys(it, order));
        } else if (json instanceof JsonObject object) {
            object.keySet().stream()
                    .sorted(order)
                    .toList()
                    .forEach(key -> object.add(key, sortKeys(object.remove(key), order)));
        }
        return json;
    }

    @Test
    void traceWithoutAModelIsNotAccepted() throws IOException {
        var json = JsonParser.parseString(Files.readString(file)).getAsJsonObject();
        json.getAsJsonObject("#meta").remove("model");
        Files.writeString(file, json.toString());
        assertEquals(78, Run.of("trace", file.toString()).exit());
        assertEquals(0, Run.of("trace", file.toString(), "--no-replay").exit());
    }

    @Test
    void correctModelRejectsABuggyTraceAndShowsTheDifference() {
        var run = Run.of("trace", file.toString(), "lock");
        assertEquals(17, run.exit());
        assertTrue(run.out().contains("Not accepted at state 2: host0 Grant"), run.out());
        assertTrue(run.out().contains("host0.held: false → true"), run.out());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    "action":"Accept"      | "action":"Grant"     | Accept does
                    "action":"Accept"      | "action":"Steal"     | host1 Steal does not lead to this state
                    "index":0},"hosts":{"#map":[["host0",{"held":true | "index":0},"hosts":{"#map":[["host0",{"held":false | has no such initial state
                    """)
    void editedTraceIsRejectedWithAReason(
            String original, String replacement, String expectedMessage) throws IOException {
        var text = Files.readString(file);
        assertTrue(text.contains(original), text);
        Files.writeString(file, text.replace(original, replacement));
        var run = Run.of("trace", file.toString());
        assertEquals(17, run.exit(), run.out());
        assertTrue(run.out().replaceAll("\\s+", " ").contains(expectedMessage), run.out());
    }

    @Test
    void disabledActionIsReportedWithItsReason() throws IOException {
        var text = Files.readString(file);
        var lines = text.lines().toList();
        var states = lines.subList(4, 7);
        var repeatedState = states.get(1).replace("\"index\":1", "\"index\":2");
        Files.writeString(file, text.replace(states.get(2), onlyGrantedByHost2(repeatedState)));
        var run = Run.of("trace", file.toString());
        assertEquals(17, run.exit(), run.out());
        assertTrue(
                run.out().contains("Not accepted at state 3: host2 Grant is not enabled:"),
                run.out());
        assertTrue(run.out().contains("Grant of host2: does not hold the lock"), run.out());
    }

    private static String onlyGrantedByHost2(String state) {
        return state.replaceFirst("\"host\":\"host0\"", "\"host\":\"host2\"")
                .replace("\"host1\"]", "\"host1\",\"host2\"]")
                .replaceFirst(",$", "");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {}                                             | expected the key "states"
                    []                                             | expected a JSON object
                    {"states":[]}                                  | at least one state
                    {"states":[{"x":{"#bigint":"1"}}]}             | expected the key "hosts"
                    nonsense                                       | expected a JSON object
                    """)
    void malformedTraceFileIsRejected(String text, String expectedMessage) throws IOException {
        Files.writeString(file, text);
        var run = Run.of("trace", file.toString());
        assertEquals(151, run.exit());
        assertTrue(run.unwrappedErr().contains(expectedMessage), run.err());
    }

    @Test
    void replayNamesTheStepInvariantThatTheLastStepViolates() throws IOException {
        var source =
                """
                import dev.ironwright.protocols.*;
                public class Fall implements Protocol<Fall.Bounds> {
                    record Bounds() {}
                    record Mark(int height) {}
                    public Setup setup(Bounds bounds) { return new Setup().shared(new Mark(1)); }
                    record Drop() implements SharedAction<Mark> {
                        public Outcome<Mark> step(Mark mark) { return to(new Mark(0)); }
                    }
                    record NeverFalls(Change<Mark> mark) implements StepInvariant {
                        public boolean holds() { return mark.after().height >= mark.before().height; }
                    }
                }
                """;
        var model = Files.writeString(folder.resolve("Fall.java"), source).toString();
        var trace = folder.resolve("fall.itf.json").toString();
        assertEquals(12, Run.of("check", model, "--trace", trace).exit());

        var out = Run.of("trace", trace, model).out().replaceAll("\\s+", " ");
        assertTrue(out.matches(".*NeverFalls.* is false in the last step\\..*"), out);
    }

    @Test
    void missingTraceFileIsRejected() {
        var run = Run.of("trace", folder.resolve("nothing.itf.json").toString());
        assertEquals(151, run.exit());
        assertTrue(run.unwrappedErr().contains("no such file"), run.err());
    }

    @Test
    void lassoTraceMarksTheStartOfItsLoop() throws IOException {
        var text = Files.readString(file);
        Files.writeString(file, text.replace("  \"states\": [", "  \"loop\": 1,\n  \"states\": ["));
        var run = Run.of("trace", file.toString());
        assertEquals(0, run.exit(), run.out() + run.err());
        assertTrue(run.out().contains("after the last state comes state 2."), run.out());
        assertTrue(run.out().contains("Accepted: "), run.out());
    }

    @Test
    void traceCanBePrintedWithoutItsModel() {
        var run = Run.of("trace", file.toString(), "--no-replay");
        assertEquals(0, run.exit());
        assertTrue(!run.out().contains("Accepted"), run.out());
    }

    @ParameterizedTest
    @CsvSource({"die-hard", "missionaries", "philosophers", "paxos:forgets-vote"})
    void deadlockAndViolationTracesWrittenByCheckReplaySuccessfully(String model) {
        var check = Run.of("check", model, "--trace", file.toString());
        assertTrue(check.exit() == 11 || check.exit() == 12, check.err());
        var run = Run.of("trace", file.toString());
        assertEquals(0, run.exit(), run.out() + run.err());
    }
}
