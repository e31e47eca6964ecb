package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Runs commands on models with `mayStop`, checked host ids, subset parameters, `Eventually` and
/// collections of initial values.
@Tag("integration")
class ShorthandsTest {

    private static final String TEAM =
            """
            import dev.ironwright.protocols.*;
            import java.util.*;

            public class Team implements Protocol<Team.Bounds> {
                record Bounds(@Default("3") int size) {}
                record Worker(boolean isBusy) {}
                record Roster(@In("worker") Set<HostId> idle) {}

                public Setup setup(Bounds bounds) {
                    return new Setup()
                            .hosts(Worker.class, bounds.size, at -> Outcome.to(new Worker(false)))
                            .shared(new Roster(Set.copyOf(HostId.all(Worker.class, bounds.size))))
                            .symmetric(Worker.class)
                            .mayStop();
                }

                record Assign(Set<HostId> workers) implements SharedAction<Roster> {
                    public Outcome<Roster> step(Roster roster) {
                        if (workers.isEmpty() || !roster.idle.containsAll(workers)) return skip("no");
                        return to(new Roster(Values.difference(roster.idle, workers)));
                    }
                }

                record Small(Roster roster) implements Invariant {
                    public boolean holds() { return roster.idle.size() <= 3; }
                }
            }
            """;

    private static final String COUNTER =
            """
            import dev.ironwright.protocols.*;
            import java.util.*;

            public class Counter implements Protocol<Counter.Bounds> {
                record Bounds() {}
                record Count(int value) {}

                public Setup setup(Bounds bounds) {
                    return new Setup()
                            .shared(List.of(new Count(0), new Count(1)))
                            .weaklyFair(Raise.class)
                            .mayStop();
                }

                record Raise() implements SharedAction<Count> {
                    public Outcome<Count> step(Count count) {
                        return count.value < 3 ? to(new Count(count.value + 1)) : skip("done");
                    }
                }

                record Passes(Count count) implements Eventually {
                    public boolean holds() { return count.value == 2; }
                }
            }
            """;

    @TempDir Path folder;

    /// @param edits pairs of a text to find and its replacement
    private String write(String source, String... edits) throws IOException {
        var text = source;
        for (int i = 0; i < edits.length; i += 2) {
            assertTrue(text.contains(edits[i]), edits[i]);
            text = text.replace(edits[i], edits[i + 1]);
        }
        var fileName = text.replaceFirst("(?s).*public class (\\w+).*", "$1.java");
        return Files.writeString(folder.resolve(fileName), text).toString();
    }

    private static void assertRun(int exitCode, String expectedText, String... arguments) {
        var run = Run.of(arguments);
        var output = (run.out() + run.err()).replaceAll("\\s+", " ");
        assertEquals(exitCode, run.exit(), output);
        assertTrue(output.contains(expectedText), output);
    }

    @ParameterizedTest
    @CsvSource({"--symmetry, off, 8", "--symmetry, on, 4", "--search, symbolic, 8"})
    void everySearchVisitsAllSubsetsAndAcceptsStopping(String option, String value, int stateCount)
            throws IOException {
        assertRun(0, stateCount + " distinct states", "check", write(TEAM), option, value);
    }

    @Test
    void walksDeadlockOnlyWithoutMayStop() throws IOException {
        var run = Run.of("simulate", write(TEAM), "--walks", "5");
        assertTrue(run.out().contains("No violation"), run.out() + run.err());
        assertRun(11, "Deadlock", "simulate", write(TEAM, ".mayStop()", ""), "--walks", "5");
    }

    @Test
    void deadlockSuggestsMayStopAndItsSubsetStepsReplay() throws IOException {
        var model = write(TEAM, ".mayStop()", "");
        var scenario = folder.resolve("stuck.scenario").toString();
        var trace = folder.resolve("stuck.itf.json").toString();
        assertRun(11, "add .mayStop()", "check", model, "--scenario", scenario, "--trace", trace);
        assertRun(0, "Assign", "scenario", scenario);
        assertRun(0, "Assign", "trace", trace);
    }

    @Test
    void inductionTriesEverySubset() throws IOException {
        assertRun(0, "Small", "induct", write(TEAM));
        var run = Run.of("induct", write(TEAM, "size() <= 3", "size() != 1"));
        assertTrue(run.out().contains("Assign(workers="), run.out() + run.err());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    Worker.class, bounds.size)))) | Worker.class, 4)))) | refers to worker3, but the number of Worker hosts is 3
                    all(Worker.class | all(Roster.class | Roster is not the state of a role
                    all(Worker.class | all(bounds.getClass() | the setup has no such role
                    workers.isEmpty() | workers.contains(HostId.of(Small.class, 0)) | Small is not the state of a role
                    new Worker(false)) | new Worker(false)).send(at.self(), new Hello(HostId.of(Worker.class, -1))) | refers to worker-1
                    """)
    void checkedIdOfAMissingHostIsAModelError(String original, String replacement, String problem)
            throws IOException {
        var model =
                write(
                        TEAM,
                        original,
                        replacement,
                        "record Roster",
                        "record Hello(HostId to) implements Message {} record Roster");
        assertRun(150, problem, "check", model);
    }

    @Test
    void constructedIdMayStillBeAPlaceholder() throws IOException {
        var model =
                write(
                        TEAM,
                        "HostId.all(Worker.class, bounds.size)",
                        "List.of(new HostId(\"worker\", -1))");
        assertRun(0, "1 distinct state", "check", model);
    }

    @Test
    void eventuallyHoldsForAConditionThatBecomesFalseAgain() throws IOException {
        assertRun(0, "4 distinct states", "check", write(COUNTER));
        assertRun(13, "Not live", "check", write(COUNTER, "Eventually", "EventuallyAlways"));
    }

    @Test
    void eventuallyIsRequiredFromEveryInitialStateAndItsLassoReplays() throws IOException {
        var trace = folder.resolve("lasso.itf.json").toString();
        assertRun(
                13,
                "Not live",
                "check",
                write(COUNTER, "value == 2", "value == 0"),
                "--trace",
                trace);
        assertRun(0, "Raise", "trace", trace);
    }

    @Test
    void eventuallyKillsMutants() throws IOException {
        var run = Run.of("mutate", write(COUNTER), "--max-states", "50");
        assertTrue(run.out().contains("Passes"), run.out() + run.err());
    }

    @Test
    void emptyCollectionOfInitialValuesIsAModelError() throws IOException {
        assertRun(
                150, "no initial state", "check", write(COUNTER, "new Count(0), new Count(1)", ""));
    }

    @Test
    void collectionIsOneInitialValueIfTheActionsChangeACollection() throws IOException {
        var model =
                write(
                        COUNTER,
                        "<Count>",
                        "<List<Count>>",
                        "Count count)",
                        "List<Count> counts)",
                        "count.value < 3 ? to(new Count(count.value + 1))",
                        "counts.size() > 1 ? to(Values.tail(counts))",
                        "count.value == 2",
                        "counts.size() == 1");
        assertRun(0, "2 distinct states", "check", model);
    }
}
