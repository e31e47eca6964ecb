package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.util.Objects.requireNonNull;

import com.google.common.io.Resources;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Tests the `resume` command with changed and unchanged models.
class ResumeTest {

    private static final String MODEL =
            """
            import dev.ironwright.protocols.*;

            public class Walking implements Protocol<Walking.Bounds> {
                public record Bounds(@Default("30") int most) {}
                public record Walker(int n) {}

                @Override
                public Setup setup(Bounds bounds) {
                    return new Setup()
                            .hosts(Walker.class, 2, at -> Outcome.to(new Walker(0)));
                }

                public record Walk(Bounds bounds) implements HostAction<Walker> {
                    @Override
                    public Outcome<Walker> step(Walker self, Local at) {
                        if (self.n == bounds.most) return skip("is there");
                        return to(new Walker(self.n + 1));
                    }
                }

                public record Near(At<Walker> walker) implements Invariant {
                    @Override
                    public boolean holds() {
                        return walker.state().n < 1000;
                    }
                }

                public record Anywhere() implements Final {
                    @Override
                    public boolean holds() {
                        return true;
                    }
                }
            }
            """;

    @TempDir Path folder;

    @BeforeEach
    void saveCheckpointOfIncompleteSearch() throws IOException {
        Files.writeString(model(), MODEL);
        var run =
                Run.of(
                        "check",
                        model().toString(),
                        "--checkpoint",
                        saved().toString(),
                        "--max-states",
                        "500",
                        "--format",
                        "json");
        assertEquals(78, run.exit(), run::err);
    }

    private Path model() {
        return folder.resolve("Walking.java");
    }

    private Path saved() {
        return folder.resolve("saved");
    }

    @Tag("integration")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    self.n + 1    | self.n + 2    | Walk has a different result for walker0 in the state Walker[n=0]
                    is there      | is no more    |
                    < 1000        | < 999         |
                    < 1000        | != 3          | claim Near is violated within the saved states
                    < 1000        | != 0          | claim Near is violated within the saved states
                    "30"          | "31"          | bound most was 30, is now 31
                    Walker.class, 2 | Walker.class, 3 | hosts was [walker0, walker1], is now [walker0, walker1, walker2]
                    new Walker(0) | new Walker(1) | the initial states or their order differ
                    Near          | Nearby        | claims was Anywhere, Near, is now Anywhere, Nearby
                    Walk(         | Stroll(       | actions was Walk
                    """)
    void resumeRejectsAnIncompatibleModelAndNamesTheChange(
            String before, String after, String expectedMessage) throws IOException {
        assertTrue(MODEL.contains(before), before);
        Files.writeString(model(), MODEL.replace(before, after));
        var run = Run.of("resume", saved().toString(), "--max-states", "100000");
        if (expectedMessage == null) {
            assertEquals(0, run.exit(), run::err);
        } else {
            assertEquals(151, run.exit(), run::out);
            var errorOutput = run.unwrappedErr();
            assertTrue(errorOutput.contains(expectedMessage), errorOutput);
        }
    }

    private Path copyOf(String checkpoint) throws IOException {
        var copy = Files.createDirectory(folder.resolve("copy"));
        for (var name : List.of("manifest", "journal", "states", "lock")) {
            try (var file = ResumeTest.class.getResourceAsStream(checkpoint + "/" + name)) {
                Files.copy(requireNonNull(file), copy.resolve(name));
            }
        }
        return copy;
    }

    @Test
    void checkpointWithoutAModelCodeHashIsRevalidatedOnlyOnFirstResume() throws IOException {
        var copy = copyOf("saved-leader-vote").toString();
        for (boolean first : List.of(true, false)) {
            var run =
                    Run.of("resume", copy, "--max-states=9999", "--max-depth=99", "--format=json");
            assertEquals(0, run.exit(), run::err);
            assertEquals(first, run.unwrappedErr().contains("Rechecking"), run::err);
            assertFalse(run.unwrappedErr().contains("starts again"), run::err);
            assertEquals(673, run.json().get("distinctStates").getAsInt());
            assertEquals(3720, run.json().get("generatedStates").getAsInt());
        }
    }

    /// It was written by a version whose IronRSL had other classes.
    @Tag("integration")
    @Test
    void changedBuiltInProtocolIsRecheckedOnResume() throws IOException {
        var copy = copyOf("saved-iron-rsl");
        var run = Run.of("resume", copy.toString(), "--max-states", "100000", "--format", "json");
        assertEquals(0, run.exit(), run::err);
        assertTrue(run.unwrappedErr().contains("starts again"), run::err);
        assertEquals(1223, run.json().get("distinctStates").getAsInt());
        assertEquals(6262, run.json().get("generatedStates").getAsInt());
        assertEquals(25, run.json().get("depth").getAsInt());
    }

    @Tag("integration")
    @Test
    void checkpointThatCannotBeResumedIsKept() throws IOException {
        var copy = copyOf("saved-iron-rsl");
        var first = Run.of("resume", copy.toString(), "--max-states=100", "--format=json");
        assertTrue(first.unwrappedErr().contains("is kept in " + copy), first::err);
        assertTrue(
                first.unwrappedErr().contains("starts again in " + copy.resolve("restarted")),
                first::err);

        var second = Run.of("resume", copy.toString(), "--max-states=1", "--format=json");
        assertTrue(second.json().get("distinctStates").getAsInt() >= 100, second::out);
        assertEquals(151, Run.of("check", "iron-rsl", "--checkpoint", copy.toString()).exit());
        for (var name : List.of("manifest", "journal", "states")) {
            var original = Resources.getResource(ResumeTest.class, "saved-iron-rsl/" + name);
            assertArrayEquals(
                    Resources.toByteArray(original), Files.readAllBytes(copy.resolve(name)), name);
        }
    }

    @Test
    void searchResumesAfterTheProjectIsMoved(@TempDir Path otherFolder) throws IOException {
        Files.move(model(), otherFolder.resolve("Walking.java"));
        assertFinishes(Files.move(saved(), otherFolder.resolve("saved")));
    }

    @Test
    void resumeInACopiedProjectUsesTheCopiedModel(@TempDir Path otherFolder) throws IOException {
        Files.copy(model(), otherFolder.resolve("Walking.java"));
        Files.writeString(model(), "not Java");
        assertFinishes(Files.move(saved(), otherFolder.resolve("saved")));
    }

    @Test
    void searchResumesAfterOnlyTheCheckpointIsMoved(@TempDir Path otherFolder) throws IOException {
        assertFinishes(Files.move(saved(), otherFolder.resolve("saved")));
    }

    @Test
    void savedExpectationAppliesUnlessItIsOverridden() {
        var saved = folder.resolve("expecting").toString();
        var first =
                Run.of(
                        "check",
                        model().toString(),
                        "--checkpoint",
                        saved,
                        "--max-states=500",
                        "--expect=holds-within");
        assertEquals(0, first.exit(), first::toString);
        assertEquals(0, Run.of("resume", saved, "--max-states=600").exit());
        var last = Run.of("resume", saved, "--max-states=100000", "--expect=holds");
        assertEquals(0, last.exit(), last::toString);
    }

    private static void assertFinishes(Path saved) {
        var run = Run.of("resume", saved.toString(), "--max-states", "100000", "--format", "json");
        assertEquals(0, run.exit(), run::err);
        assertEquals(961, run.json().get("distinctStates").getAsInt());
        assertFalse(run.unwrappedErr().contains("Rechecking"), run::err);
    }

    @Tag("integration")
    @ParameterizedTest
    @CsvSource({"leader-vote, off", "leader-vote, on", "leader-lease, off"})
    void resumedSearchWithFaultsOrClocksMatchesAnUninterruptedSearch(
            String model, String symmetry) {
        var saved = folder.resolve(model).toString();
        var first =
                Run.of(
                        "check",
                        model,
                        "--symmetry",
                        symmetry,
                        "--max-depth",
                        "6",
                        "--checkpoint",
                        saved);
        assertEquals(78, first.exit(), first::err);
        var resumed = Run.of("resume", saved, "--max-depth", "9", "--format", "json");
        assertFalse(resumed.unwrappedErr().contains("starts again"), resumed::err);
        assertFalse(resumed.unwrappedErr().contains("Rechecking"), resumed::err);
        var uninterruptedRun =
                Run.of(
                        "check",
                        model,
                        "--symmetry",
                        symmetry,
                        "--max-depth",
                        "9",
                        "--format",
                        "json");
        for (var key : List.of("verdict", "distinctStates", "generatedStates", "stoppedByClocks")) {
            assertEquals(uninterruptedRun.json().get(key), resumed.json().get(key), key);
        }
    }

    @Test
    void unchangedModelResumesWithoutRechecking() {
        var run =
                Run.of("resume", saved().toString(), "--max-states", "100000", "--format", "json");
        assertEquals(0, run.exit(), run::err);
        assertEquals(961, run.json().get("distinctStates").getAsInt());
        assertEquals(61, run.json().get("depth").getAsInt());
    }
}
