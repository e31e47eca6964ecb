package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Tests the `mutate` command, which reports the claims that detect each mutant.
@Tag("extended")
class MutateTest {

    @TempDir private Path folder;

    @Test
    void reportsTheOutcomeOfEachMutant() {
        var run = mutate("lock", "--kind", "update", "--format", "json");
        assertEquals(0, run.exit(), run.err());
        var json = run.json();
        assertEquals("holds", json.get("verdict").getAsString());
        assertEquals(1.0, json.get("score").getAsDouble());
        assertEquals(
                json.get("killed").getAsInt(), json.getAsJsonArray("mutants").size(), run.out());
        var first = json.getAsJsonArray("mutants").get(0).getAsJsonObject();
        assertEquals("does not update `held`", first.get("what").getAsString());
        assertEquals("Grant.step", first.get("where").getAsString());
        assertEquals("HolderIsLast", first.getAsJsonArray("killedBy").get(0).getAsString());
        assertEquals(1, first.get("steps").getAsInt());
        assertTrue(json.getAsJsonObject("kills").has("HolderIsLast"), run.out());
    }

    @Test
    void reportListsSurvivingMutantsAsDiffsAndEndsWithTheMutationScore() throws IOException {
        var run = mutate(model("if (self.done)").toString(), "--kind", "send");
        assertEquals(0, run.exit(), run.out() + run.err());
        assertTrue(run.out().contains("Survived:"), run.out());
        assertTrue(run.out().contains("- return to(new Host(true)).send("), run.out());
        assertTrue(run.out().contains("+ return to(new Host(true));"), run.out());
        assertTrue(run.verdict().startsWith("Score: 0 of 1 mutant killed (0%)"), run.out());
    }

    @Test
    void savedMutantsCanBeGradedAsPerStudentExercises() throws IOException {
        var names = Files.writeString(folder.resolve("students.txt"), "anna\nben\n\ncarol\n");
        var mutantsFolder = folder.resolve("broken");
        var run =
                mutate(
                        "lock",
                        "--kind",
                        "update",
                        "--save",
                        mutantsFolder.toString(),
                        "--for",
                        names.toString(),
                        "--format",
                        "json");
        assertEquals(0, run.exit(), run.err());
        var students = run.json().getAsJsonObject("saved").getAsJsonObject("students");
        assertEquals(List.of("anna", "ben", "carol"), List.copyOf(students.keySet()));
        var studentModel = mutantsFolder + ":m" + students.get("anna").getAsInt();
        assertEquals(0, Run.of("check", studentModel, "--expect", "violated").exit());

        // A student keeps the same mutant when other students are added or removed.
        Files.writeString(names, "zoe\ncarol");
        var secondFolder = folder.resolve("later");
        var secondRun =
                mutate(
                        "lock",
                        "--kind",
                        "update",
                        "--save",
                        secondFolder.toString(),
                        "--for",
                        names.toString());
        assertEquals(0, secondRun.exit(), secondRun.err());
        assertArrayEquals(
                Files.readAllBytes(mutantsFolder.resolve("carol.jar")),
                Files.readAllBytes(secondFolder.resolve("carol.jar")));

        var studentScenario =
                Files.createDirectories(folder.resolve("all/anna")).resolve("found.scenario");
        var jar = mutantsFolder.resolve("anna.jar").toString();
        assertEquals(12, Run.of("check", jar, "--scenario", studentScenario.toString()).exit());
        Files.writeString(
                folder.resolve("lab.json"),
                """
                {"title": "Hunt", "files": ["found.scenario"], "levels": [
                  {"name": "Break it", "points": 10, "execution": "found.scenario",
                   "model": "broken/*.jar"}]}
                """);
        var grade = Run.of("grade", folder.toString(), studentScenario.getParent().toString());
        assertEquals("10 of 10 points.", grade.verdict(), grade.out() + grade.err());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    --jars                         | --jars requires --save DIR
                    --save {}                      | exists and is not an empty folder
                    --save {}/new --fate dead      | --fate
                    --save {}/new --for {}/none    | a file with a name on each line
                    --save {}/new --network lossy  | --network
                    """)
    void invalidOptionsForSavingMutantsAreRejected(String options, String expectedMessage)
            throws IOException {
        Files.writeString(folder.resolve("mine.txt"), "mine");
        var words = new ArrayList<>(List.of("lock"));
        words.addAll(List.of(options.replace("{}", folder.toString()).split(" ")));
        var run = mutate(words.toArray(String[]::new));
        assertEquals(151, run.exit(), run.out());
        assertTrue(run.unwrappedErr().contains(expectedMessage), run.err());
    }

    @Test
    void mutantThatSendsTwiceIsEquivalentOnADuplicatingNetwork() {
        var mutants = mutants(mutate("lock", "--kind", "send", "--format", "json"));
        assertEquals(
                List.of("same-behaviour", "same-behaviour"),
                mutants.stream()
                        .filter(m -> m.get("what").getAsString().equals("sends the message twice"))
                        .map(m -> m.get("fate").getAsString())
                        .toList());
    }

    @Test
    void mutantThatReachesALimitIsNotCountedAsKilled() throws IOException {
        var counter = counter().toString();
        var run = mutate(counter, "--kind", "guard", "--max-states", "30", "--format", "json");
        assertEquals(0, run.exit(), run.err());
        assertEquals("stopped", mutants(run).getFirst().get("fate").getAsString());
        assertEquals(0, mutants(run).getFirst().getAsJsonArray("killedBy").size());
        assertEquals(1, run.json().get("stopped").getAsInt());
        assertEquals(0, run.json().get("score").getAsDouble());
        var text = mutate(counter, "--kind", "guard", "--max-states", "30");
        assertTrue(
                text.out().contains("Undecided, because the check reached a limit:"), text.out());
        assertTrue(text.verdict().contains("1 reached a limit (--max-states 30)"), text.out());
    }

    @Test
    void unboundedMutantStopsAtTenTimesTheOriginalsDepth() throws IOException {
        var file = counter();
        assertLimit("a depth of 100", file);
        Files.writeString(file, Files.readString(file).replace(">= 3", ">= 29"));
        assertLimit("a depth of 300", file);
        assertLimit("--max-states 500", file, "--max-states", "500");
        assertLimit("--budget ", file, "--max-states", "1000000000", "--budget", "500ms");
    }

    @Test
    void unboundedMutantStopsAtTenTimesTheOriginalsStates() throws IOException {
        var file = counter();
        var source = Files.readString(file);
        Files.writeString(file, source.replace("Host.class, 1", "Host.class, 4"));
        assertLimit("--max-states 100,000", file);
        Files.writeString(file, source.replace("Host.class, 1", "Host.class, 7"));
        assertLimit("--max-states 163,840", file);
    }

    private static void assertLimit(String limit, Path model, String... options) {
        var words = new ArrayList<>(List.of("mutate", model.toString(), "--kind", "guard"));
        words.addAll(List.of(options));
        var run = Run.of(words.toArray(String[]::new));
        assertEquals(0, run.exit(), run.out() + run.err());
        assertTrue(run.verdict().contains("1 reached a limit (" + limit), run.out());
    }

    @Test
    void everyMutantOfTheLockModelIsKilledOrEquivalent() {
        var json = mutate("lock", "--format", "json").json();
        assertEquals(10, json.get("killed").getAsInt(), json.toString());
        assertEquals(0, json.get("survived").getAsInt(), json.toString());
        assertEquals(3, json.get("sameBehaviour").getAsInt(), json.toString());
        assertEquals(13, json.getAsJsonArray("mutants").size(), json.toString());
    }

    @Test
    void uncompilableMutantsAreNotCounted() throws IOException {
        var model = model("if (!(self instanceof Host(boolean done)) || done)").toString();
        var json = mutate(model, "--kind", "guard", "--format", "json").json();
        assertEquals(1, json.get("uncompilable").getAsInt(), json.toString());
    }

    @Test
    void mutateReportsTheViolationIfTheOriginalModelFails() {
        var run = mutate("lock:keeps-the-lock", "--format", "json");
        assertEquals(12, run.exit(), run.out());
        assertEquals("violated", run.json().get("verdict").getAsString());
        assertFalse(run.json().has("mutants"), run.out());
        assertEquals(12, mutate("lock:keeps-the-lock").exit());
    }

    @Test
    void limitOptionTestsOnlyTheFirstMutants() {
        var limitedMutants = mutants(mutate("lock", "--limit", "3", "--format", "json"));
        assertEquals(
                List.of(1, 2, 3),
                limitedMutants.stream().map(m -> m.get("id").getAsInt()).toList());
    }

    @Test
    void unknownMutationKindIsRejected() {
        var run = mutate("lock", "--kind", "typo");
        assertEquals(151, run.exit());
        assertTrue(run.unwrappedErr().contains("guard, quorum, update, send"), run.err());
    }

    @Test
    void scoreIsInDoubtIfTheOriginalIsNotFullyChecked() {
        var run = mutate("lock", "--limit", "1", "--max-states", "1", "--format", "json");
        assertEquals(78, run.exit(), run.out() + run.err());
        assertEquals(1, run.json().getAsJsonArray("doubts").size(), run::out);
        var accepted =
                mutate("lock", "--limit", "1", "--max-states", "1", "--accept", "unchecked-claim");
        assertEquals(0, accepted.exit(), accepted.err());
        assertTrue(accepted.out().contains("(at least 0%)"), accepted::out);
    }

    private static Run mutate(String... words) {
        var all = new ArrayList<>(List.of("mutate"));
        all.addAll(List.of(words));
        all.addAll(List.of("--workers", "1", "--budget", "2s"));
        return Run.of(all.toArray(String[]::new));
    }

    private static List<JsonObject> mutants(Run run) {
        return run.json().getAsJsonArray("mutants").asList().stream()
                .map(JsonElement::getAsJsonObject)
                .toList();
    }

    /// Writes a model in which one host sends a message that no claim checks.
    private Path model(String guard) throws IOException {
        return Files.writeString(
                folder.resolve("Done.java"),
                """
                import dev.ironwright.protocols.*;

                public final class Done implements Protocol<Done.Bounds> {
                    record Bounds() {}
                    record Host(boolean done) {}
                    record Word() implements Message {}

                    @Override
                    public Setup setup(Bounds bounds) {
                        return new Setup().hosts(Host.class, 1, _ -> Outcome.to(new Host(false)));
                    }

                    record Say() implements HostAction<Host> {
                        @Override
                        public Outcome<Host> step(Host self, Local at) {
                            %s return skip("is done");
                            return to(new Host(true)).send(at.self(), new Word());
                        }
                    }

                    record Over() implements Final {
                        @Override
                        public boolean holds() {
                            return true;
                        }
                    }
                }
                """
                        .formatted(guard));
    }

    /// Writes a model that counts to three. If a mutant removes the guard, it counts forever.
    private Path counter() throws IOException {
        return Files.writeString(
                folder.resolve("Counter.java"),
                """
                import dev.ironwright.protocols.*;

                public final class Counter implements Protocol<Counter.Bounds> {
                    record Bounds() {}
                    record Host(int count) {}

                    @Override
                    public Setup setup(Bounds bounds) {
                        return new Setup().hosts(Host.class, 1, _ -> Outcome.to(new Host(0)));
                    }

                    record Count() implements HostAction<Host> {
                        @Override
                        public Outcome<Host> step(Host self, Local at) {
                            if (self.count >= 3) return skip("has counted");
                            return to(new Host(self.count + 1));
                        }
                    }

                    record Over() implements Final {
                        @Override
                        public boolean holds() {
                            return true;
                        }
                    }
                }
                """);
    }
}
