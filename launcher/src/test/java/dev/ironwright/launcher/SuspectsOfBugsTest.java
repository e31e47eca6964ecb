package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.protocols.Values;
import dev.ironwright.reports.suspects.Suspect;
import dev.ironwright.reports.suspects.Suspects;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;

/// Measures how often the suspects include the faulty step, which is the first one that the correct
/// model rejects. It prints the figures of the benchmarks.
@Tag("long")
class SuspectsOfBugsTest {
    /// @param rank the position of the faulty step among the suspects, from 1; 0 if it is missing
    private record Result(int stepCount, int suspectCount, int rank, Duration cpuTime) {}

    /// @param random the expected number of hits of three random steps
    private record Score(int bugs, long first, long amongThree, long wrong, double random) {}

    @Test
    void bugsOnWhichTheRankingWasChosen() {
        var score = measure("tuned.tsv");
        assertEquals(86, score.bugs);
        assertTrue(score.amongThree >= 72, score.toString());
    }

    @Test
    void deepBugsSeldomHaveAWrongList() {
        var score = measure("deep.tsv");
        assertEquals(6, score.bugs);
        assertTrue(score.wrong <= 2, score.toString());
    }

    /// These bugs and the mutants estimate the result for other models, so do not tune on them.
    @Test
    void newBugsAreFoundMoreOftenThanByChance() {
        var score = measure("new-bugs.tsv");
        assertEquals(20, score.bugs);
        assertTrue(score.amongThree > score.random, score.toString());
    }

    @Test
    void newMutantsAreFoundMoreOftenThanByChance() {
        var score = measure("new-mutants.tsv");
        assertEquals(20, score.bugs);
        assertTrue(score.amongThree > score.random, score.toString());
    }

    private static Score measure(String table) {
        var results = Values.map(SeededBug.readTable(table), SuspectsOfBugsTest::measure);
        var score =
                new Score(
                        results.size(),
                        results.stream().filter(it -> it.rank == 1).count(),
                        results.stream().filter(it -> it.rank > 0).count(),
                        results.stream().filter(it -> it.rank == 0 && it.suspectCount > 0).count(),
                        hitsOfRandomSteps(results, Suspects.MAX_COUNT));
        var times = results.stream().map(Result::cpuTime).sorted().toList();
        IO.println(
                String.format(
                        Locale.ROOT,
                        "%s: %d bugs; first %d, among three %d, wrong lists %d; random steps %.1f"
                                + " and %.1f; CPU time: median %d ms, at most %d ms",
                        table,
                        score.bugs,
                        score.first,
                        score.amongThree,
                        score.wrong,
                        hitsOfRandomSteps(results, 1),
                        score.random,
                        times.get(times.size() / 2).toMillis(),
                        times.getLast().toMillis()));
        return score;
    }

    private static double hitsOfRandomSteps(List<Result> results, int count) {
        return results.stream().mapToDouble(it -> Math.min(1, (double) count / it.stepCount)).sum();
    }

    private static Result measure(SeededBug bug) {
        var instance = bug.faultyInstance();
        var violation =
                assertInstanceOf(Verdict.Violated.class, bug.check(instance), bug.description());
        var trace = violation.trace();
        var start = cpuTime();
        var suspects = Suspects.find(instance, trace, violation.property(), new Control());
        var cpuTime = cpuTime().minus(start);
        int faulty = bug.faultyStateIndex(instance, trace);
        var steps = Values.map(suspects.ranked(), Suspect::stateIndex);
        IO.println(
                "  %s, %s: step %d of %d, suspects %s, %s"
                        .formatted(
                                bug.model(),
                                bug.description(),
                                faulty,
                                trace.length() - 1,
                                steps,
                                suspects.basis()));
        assertNotEquals(Suspects.Basis.UNAVAILABLE, suspects.basis(), bug.description());
        for (var suspect : suspects.ranked()) {
            var experiment = suspect.experiment();
            assertEquals(
                    OptionalInt.of(suspect.stateIndex()),
                    experiment.firstForbidden(trace),
                    experiment.sentence());
        }
        return new Result(trace.length() - 1, steps.size(), steps.indexOf(faulty) + 1, cpuTime);
    }

    private static Duration cpuTime() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
    }
}
