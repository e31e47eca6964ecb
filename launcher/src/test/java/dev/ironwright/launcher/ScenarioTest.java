package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/// Tests the `scenario` command: replay, mismatch reports and continuation search.
class ScenarioTest {

    private static final String STORY =
            """
            Handing on
            The lock goes to its neighbour.

            model: lock

            host0: Grant
            note: Nobody holds it now.
            check: host0.held == false
            """;

    private static final String LAMP =
            """
            import dev.ironwright.protocols.*;

            public class Lamp implements Protocol<Lamp.Bounds> {
                record Bounds() {}

                @Override
                public Setup setup(Bounds bounds) {
                    return new Setup().hosts(Lamps.class, 1, _ -> Outcome.to(new Lamps(false)));
                }

                record Lamps(boolean on) {}

                record Switch() implements HostAction<Lamps> {
                    @Override
                    public Outcome<Lamps> step(Lamps self, Local at) {
                        return to(new Lamps(!self.on));
                    }
                }
            }
            """;

    @TempDir private Path folder;

    private String file(String text) throws IOException {
        var file = folder.resolve("my.scenario");
        Files.writeString(file, text);
        return file.toString();
    }

    @Test
    void scenarioBeyondTheModelBoundsReplaysWithLiftBoundsAndIsNeverAnsweredWithNo()
            throws IOException {
        var step = "server0: StartElection\n";
        var boundedScenario = "Three terms\nmodel: raft\n" + step + step;
        assertEquals(17, Run.of("scenario", file(boundedScenario + step)).exit());
        var unboundedScenario = file(boundedScenario + "lift bounds\n" + step);
        var run = Run.of("scenario", unboundedScenario);
        assertEquals(0, run.exit());
        assertTrue(run.out().contains("leave the checked bounds"), run.out());
        var found = Run.of("scenario", unboundedScenario, "--until", "server0.term == 4");
        assertEquals(0, found.exit());
        assertTrue(
                found.out().endsWith("checked bounds:\n  server0: StartElection\n"), found.out());
        var missed =
                Run.of(
                        "scenario",
                        unboundedScenario,
                        "--until",
                        "server0.term == 0",
                        "--max-states",
                        "50");
        assertEquals(78, missed.exit());
        assertTrue(missed.out().contains("Not found in "), missed.out());
    }

    @Test
    void searchKeepsTheStoppedHostsUnlessFaultsAreIgnored() throws IOException {
        var stopped = file(STORY + "#@ stopped host1\n");
        var kept = Run.of("scenario", stopped, "--until", "host1.held == true");
        assertEquals(18, kept.exit());
        assertTrue(
                kept.out()
                        .contains(
                                "Not while host1 is stopped. Yes, 1 step after it resumes:\n"
                                        + "  host1: Accept"),
                kept.out());
        var way =
                Run.of("scenario", stopped, "--until", "host1.held == true", "--format", "json")
                        .json()
                        .getAsJsonObject("way");
        assertFalse(way.get("found").getAsBoolean());
        assertEquals(0, way.getAsJsonArray("steps").size());
        assertTrue(way.getAsJsonObject("withoutFaults").get("found").getAsBoolean());
        assertEquals(1, way.getAsJsonObject("withoutFaults").getAsJsonArray("steps").size());
        var whole = folder.resolve("whole.scenario");
        var ignored =
                Run.of(
                        "scenario",
                        stopped,
                        "--until",
                        "host1.held == true",
                        "--ignore-faults",
                        "--scenario",
                        whole.toString());
        assertEquals(0, ignored.exit(), ignored.err());
        assertTrue(Files.readString(whole).startsWith(STORY + "#@ none\nhost1: Accept"));
    }

    @Test
    void negativeAnswerSaysThatTheFaultsDoNotMatter() throws IOException {
        var stopped = file(STORY + "#@ stopped host1\n");
        var run =
                Run.of("scenario", stopped, "--until", "host0.held == true and host1.held == true");
        assertEquals(18, run.exit());
        assertTrue(run.out().contains("No, even without the faults"), run.out());
    }

    @Test
    void negativeAnswerNamesTheBoundsAndTheOneToRaise() throws IOException {
        var alone = file("Alone\nmodel: raft\n#@ stopped server1\n#@ stopped server2\n");
        var run = Run.of("scenario", alone, "--until", "server0.term == 3", "--max-states", "500");
        assertEquals(18, run.exit());
        var text = run.out().replaceAll("\\s+", " ");
        assertTrue(text.contains("are stopped. After they resume: Not found in"), text);
        assertTrue(text.contains("complete, with terms ≤ 2, entries ≤ 2"), text);
        assertTrue(run.out().contains("--set terms=3"), run.out());
        assertEquals(
                0,
                Run.of("scenario", alone, "--until", "server0.term == 3", "--set", "terms=3")
                        .exit());
    }

    @Test
    void listsBuiltInScenariosByModel() {
        var run = Run.of("scenario");
        assertEquals(0, run.exit());
        assertTrue(run.out().contains("paxos\n    "), run.out());
        assertTrue(run.out().contains("    vote-carried-over  "), run.out());
        var all = Run.of("scenario", "--format", "json").json().getAsJsonArray("scenarios");
        assertTrue(all.size() >= 8, "scenarios=" + all.size());
    }

    @ParameterizedTest
    @CsvSource({"vote-carried-over", "paxos/vote-carried-over"})
    void replaysABuiltInScenario(String name) {
        var run = Run.of("scenario", name);
        assertEquals(0, run.exit(), run.err());
        assertTrue(run.out().startsWith("A vote is carried over\n"), run.out());
        assertTrue(run.out().contains("      * proposer1 proposes the reported value"), run.out());
        assertTrue(run.out().contains("      ✓ reaches AdoptsAVote"), run.out());
        assertTrue(run.verdict().startsWith("Replayed: 17 steps"), run.verdict());
    }

    @Test
    void replaysAScenarioFile() throws IOException {
        var run = Run.of("scenario", file(STORY));
        assertEquals(0, run.exit(), run.err());
        assertTrue(run.out().contains("   2  host0  Grant  sent Transfer[epoch=2]"), run.out());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    ''           | 78 | open  | 1 open question.
                    ' == false'  | 0  | right | Replayed: 1 step, 1 assertion, 1 right answer
                    ' == true'   | 17 | wrong | my.scenario:9: ask: host0.held == true is wrong
                    """)
    void answerIsGradedWithoutRevealingTheSolution(
            String answer, int exit, String result, String arguments) throws IOException {
        var scenarioWithQuestion = file(STORY + "ask: host0.held" + answer + "\n");
        var run = Run.of("scenario", scenarioWithQuestion);
        assertEquals(exit, run.exit(), run.err());
        assertTrue(run.out().contains(arguments), run.out());
        assertEquals(exit == 0, run.out().contains("host0.held: true → false"), run.out());
        var json = Run.of("scenario", scenarioWithQuestion, "--format", "json").json();
        var question = json.getAsJsonArray("questions").get(0).getAsJsonObject();
        assertEquals(result, question.get("result").getAsString());
        assertEquals(exit == 0, json.get("passed").getAsBoolean());
        var states = json.getAsJsonObject("trace").getAsJsonArray("states");
        assertEquals(exit == 0 ? 2 : 1, states.size());
    }

    @Test
    void searchFromAScenarioDoesNotRevealAnswersToItsQuestions() throws IOException {
        var run =
                Run.of(
                        "scenario",
                        file(STORY + "ask: host0.held\n"),
                        "--until",
                        "host0.held == false");
        assertEquals(151, run.exit());
        assertTrue(run.unwrappedErr().contains("has open questions"), run.err());
    }

    @Test
    void modelIsResolvedRelativeToTheScenarioFile() throws IOException {
        Files.writeString(folder.resolve("Lamp.java"), LAMP);
        var story =
                """
                A lamp

                model: Lamp.java

                lamps0: Switch
                check: lamps0.on == true
                """;
        var run = Run.of("scenario", file(story));
        assertEquals(0, run.exit(), run.err());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    host0: Grant               | host1: Grant             | my.scenario:6: host1: Grant is not possible: the step is not enabled: does not hold the lock
                    check: host0.held == false | check: host0.epoch == 2  | my.scenario:8: check: host0.epoch == 2 failed: host0.epoch is 1
                    check: host0.held == false | check: violates HolderIsLast | failed: the claim holds
                    model: lock                | model: lock:keeps-the-lock | claim HolderIsLast is violated by
                    """)
    void outdatedScenarioExitsWithStatus17(
            String original, String replacement, String expectedMessage) throws IOException {
        var run = Run.of("scenario", file(STORY.replace(original, replacement)));
        assertEquals(17, run.exit(), run.out());
        assertTrue(run.out().replaceAll("\\s+", " ").contains(expectedMessage), run.out());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    host0: Grant | host0 Grant     | my.scenario:6: expected a step
                    model: lock  | model: lok      | Did you mean lock?
                    model: lock  | model: lock\\nset: hosts=0  | hosts=0 is out of range
                    """)
    void malformedScenarioIsRejected(String original, String replacement, String expectedMessage)
            throws IOException {
        var run =
                Run.of("scenario", file(STORY.replace(original, replacement.replace("\\n", "\n"))));
        assertEquals(151, run.exit(), run.out());
        assertTrue(
                run.unwrappedErr()
                        .toLowerCase(Locale.ROOT)
                        .contains(expectedMessage.toLowerCase(Locale.ROOT)),
                run.err());
    }

    @Test
    void unknownScenarioNameGetsASuggestion() {
        var run = Run.of("scenario", "vote-caried-over");
        assertEquals(151, run.exit());
        assertTrue(run.unwrappedErr().contains("Did you mean vote-carried-over?"), run.err());
    }

    @Test
    void untilOptionPrintsTheShortestPathToTheConditionAsScenarioSteps() throws IOException {
        var whole = folder.resolve("whole.scenario");
        var run =
                Run.of(
                        "scenario",
                        file(STORY),
                        "--until",
                        "host2.held == true",
                        "--scenario",
                        whole.toString());
        assertEquals(0, run.exit(), run.err());
        assertTrue(
                run.out()
                        .endsWith(
                                """
                                3 steps:
                                  host1: Accept <- host0 Transfer
                                  host1: Grant
                                  host2: Accept <- host1 Transfer
                                """),
                run.out());
        assertTrue(Files.readString(whole).startsWith(STORY + "host1: Accept"));
        assertEquals(0, Run.of("scenario", whole.toString()).exit());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    lock                     | --goal            | EveryEpoch             | 151
                    lock                     | --violation       | MutualExclusion        | 18
                    lock:keeps-the-lock      | --violation       | MutualExclusion        | 0
                    lock                     | --until           | host0.epoch == 100     | 18
                    lock                     | --until           | host0                  | 151
                    lock                     | --until           | host0.epok == 1        | 151
                    lock                     | --until           | host9.epoch == 1       | 151
                    lock:keeps-the-lock      | --until           | mutualexclusion        | 0
                    """)
    void scenarioCommandCanSearchFromAModelNameInsteadOfAScenarioFile(
            String model, String option, String value, int exit) {
        assertEquals(exit, Run.of("scenario", model, option, value).exit());
    }

    @Test
    void savedScenarioKeepsTheGivenBounds() throws IOException {
        var savedScenario = folder.resolve("kept.scenario");
        var run =
                Run.of(
                        "scenario",
                        "lock",
                        "--set",
                        "hosts=5",
                        "--until",
                        "host4.held == true",
                        "--scenario",
                        savedScenario.toString());
        assertEquals(0, run.exit(), run.err());
        assertTrue(Files.readString(savedScenario).contains("model: lock\nset: hosts=5\n"));
        assertEquals(0, Run.of("scenario", savedScenario.toString()).exit());
    }

    @Test
    void incompleteSearchExitsWithStatus78() {
        var run = Run.of("scenario", "lock", "--until", "host0.epoch == 4", "--max-depth", "3");
        assertEquals(78, run.exit());
        assertTrue(run.out().contains("host0.epoch == 4?\nNot found in "), run.out());
    }

    @Test
    void counterexampleCanBeSavedAsAScenario() throws IOException {
        var savedScenario = folder.resolve("bug.scenario");
        var check =
                Run.of(
                        "check",
                        "lock:keeps-the-lock",
                        "--property",
                        "MutualExclusion",
                        "--scenario",
                        savedScenario.toString());
        assertEquals(12, check.exit(), check.err());
        var text = Files.readString(savedScenario);
        assertTrue(text.contains("\ncheck: violates MutualExclusion\n"), text);
        assertTrue(text.contains("\nhost1: Accept <- host0 Transfer\n"), text);
        var run = Run.of("scenario", savedScenario.toString());
        assertEquals(17, run.exit(), run.out());
        assertTrue(run.out().contains("add `check: violates HolderIsLast`"), run.out());
    }

    @Test
    void deadlockCanBeSavedAsAScenario() throws IOException {
        var savedScenario = folder.resolve("stuck.scenario");
        assertEquals(
                11, Run.of("check", "philosophers", "--scenario", savedScenario.toString()).exit());
        assertTrue(Files.readString(savedScenario).contains("\ncheck: stuck\n"));
        assertEquals(0, Run.of("scenario", savedScenario.toString()).exit());
    }

    @Test
    void simulatedTraceCanBeSavedAsAScenario() throws IOException {
        var savedScenario = folder.resolve("walk.scenario");
        var walk =
                Run.of(
                        "simulate",
                        "lock:keeps-the-lock",
                        "--seed",
                        "1",
                        "--scenario",
                        savedScenario.toString());
        assertEquals(12, walk.exit(), walk.err());
        assertEquals(0, Run.of("scenario", savedScenario.toString()).exit());
    }

    @Test
    void noScenarioIsSavedWithoutACounterexample() {
        var savedScenario = folder.resolve("none.scenario");
        var run = Run.of("check", "lock", "--scenario", savedScenario.toString());
        assertEquals(0, run.exit());
        assertTrue(run.unwrappedErr().contains("There is no scenario to write"), run.err());
        assertFalse(Files.exists(savedScenario));
    }

    @Test
    void jsonOutputHasTheExpectedKeysInAFixedOrder() throws IOException {
        var json = Run.of("scenario", file(STORY), "--format", "json").json();
        assertEquals(
                List.of(
                        "title",
                        "story",
                        "model",
                        "bounds",
                        "passed",
                        "steps",
                        "notes",
                        "checks",
                        "problems",
                        "way",
                        "trace",
                        "questions"),
                List.copyOf(json.keySet()));
        assertTrue(json.get("passed").getAsBoolean());
        var check = json.getAsJsonArray("checks").get(0).getAsJsonObject();
        assertEquals(1, check.get("after").getAsInt());
        assertEquals("host0.held == false", check.get("assertion").getAsString());
    }

    @Test
    void traceExportedFromAScenarioIsAcceptedByTheTraceCommand() throws IOException {
        var trace = folder.resolve("told.itf.json").toString();
        assertEquals(0, Run.of("scenario", file(STORY), "--trace", trace).exit());
        assertEquals(0, Run.of("trace", trace).exit());
    }
}
