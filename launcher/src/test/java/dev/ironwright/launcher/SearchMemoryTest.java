package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Tests searches whose cached steps take much more memory than their states.
@Tag("extended")
class SearchMemoryTest {
    @TempDir private Path folder;

    /// Writes a model that counts to 25,000, and whose guard is on line 12.
    private String counter(String nextSet, String guard) throws IOException {
        var source =
                """
                import com.google.common.collect.*;
                import dev.ironwright.protocols.*;
                import java.util.*;

                public class Counter implements Specification<Counter.Bounds> {
                    record Bounds() {}
                    record Count(int n, Set<Integer> tags) {}
                    static final Count START = new Count(0, ImmutableSet.of(1));
                    public Setup setup(Bounds b) { return new Setup().shared(START); }
                    record Add(boolean odd) implements SharedAction<Count> {
                        public Outcome<Count> step(Count c) {
                            if (c.n >= 12_500 && (%s || c.n > 0)) return stay();
                            return to(new Count(2 * c.n + (odd ? 1 : 2), %s));
                        }
                    }
                }
                """
                        .formatted(guard, nextSet);
        return Files.writeString(folder.resolve("Counter.java"), source).toString();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "Set.of(1); c.tags instanceof ImmutableSet; the class of Count.tags varies; 12",
                "c.tags; c.tags.contains(null); looks up null; 12",
                "c.tags; c == START; constant of Count; 12",
                "ImmutableSet.of(2, 1); c.tags.iterator().next() == 1; iteration order; 7"
            })
    void slowPathHasItsCauseAndLine(String nextSet, String guard, String cause, int line)
            throws IOException {
        var run = Run.of("check", counter(nextSet, guard), "--format", "json");

        assertEquals(0, run.exit(), run.out());
        var slowPath = run.json().getAsJsonArray("slowPaths").get(0).getAsJsonObject();
        assertTrue(slowPath.get("cause").getAsString().contains(cause), run.out());
        assertEquals(line, slowPath.get("line").getAsInt());
    }

    @Test
    void reportNamesAnOptionOnlyIfItPreventsDirectEvaluation() throws IOException {
        var model = counter("c.tags", "c.tags instanceof ImmutableSet");

        assertFalse(Run.of("check", model).out().contains("Slow path"));
        var report = Run.of("check", model, "--exact").out().replaceAll("\\s+", " ");
        assertTrue(report.contains("because the search uses exact state comparison."), report);
    }

    @Test
    void stepsOfASpecificationDoNotFillALowLimit() throws IOException, InterruptedException {
        var command =
                "check two-phase-commit --set resourceManagers=9 --symmetry off --por off"
                        + " --random-search off --memory 256m --max-depth 9 --workers 2";

        var run = CommandProcess.of(List.of(command.split(" "))).run();

        assertTrue(run.out().contains("behaviours of up to 9 states"), run.out());
        assertFalse(run.out().contains("memory was full"), run.out());
    }

    @ParameterizedTest
    @ValueSource(strings = {"--exact", "--search=depth-first"})
    void cachedStepsAreEvictedWhenTheMemoryIsFull(String option)
            throws IOException, InterruptedException {
        // The cached outcomes of the 4,000 states take 200 MB.
        var source =
                """
                import dev.ironwright.protocols.*;

                public class Wordy implements Specification<Wordy.Bounds> {
                    record Bounds() {}
                    record Count(int n) {}
                    public Setup setup(Bounds b) { return new Setup().shared(new Count(0)); }
                    record Add() implements SharedAction<Count> {
                        public Outcome<Count> step(Count c) {
                            return to(new Count((c.n + 1) % 4_000));
                        }
                    }
                    record Wait() implements SharedAction<Count> {
                        public Outcome<Count> step(Count c) {
                            return c.n == 0 ? stay() : skip("x".repeat(50_000));
                        }
                    }
                }
                """;
        var model = Files.writeString(folder.resolve("Wordy.java"), source).toString();
        var command =
                new ArrayList<>(
                        List.of("check", model, "--memory", "256m", "--random-search", "off"));
        command.add(option);

        var run = CommandProcess.of(command).run();

        assertTrue(run.out().contains("Holds: all 4,000 states"), run.out());
    }
}
