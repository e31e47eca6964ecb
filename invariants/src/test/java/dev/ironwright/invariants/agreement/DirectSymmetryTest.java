package dev.ironwright.invariants.agreement;

import static dev.ironwright.protocols.Values.append;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Optimizations;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Storage;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.reference.Orbits;
import dev.ironwright.explorer.reference.RandomSharedReceivers;
import dev.ironwright.explorer.reference.ReferenceExplorer;
import dev.ironwright.explorer.reference.ReferenceExplorer.Findings;
import dev.ironwright.invariants.agreement.RandomRegistry.Flaw;
import dev.ironwright.invariants.fixtures.Agreement;
import dev.ironwright.invariants.fixtures.Sweeps;
import dev.ironwright.invariants.fixtures.TraceValidator;
import dev.ironwright.protocols.*;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/// Compares symmetry reduction with direct slots against the tables and the reference explorer.
class DirectSymmetryTest {

    private static final Plan REDUCED = Plan.DEFAULT.withSymmetry(Plan.Symmetry.ON).withWorkers(1);
    private static final Model REGISTRY = Model.of(RandomRegistry.class);
    private static final int NO_VIOLATIONS = 1_000_000;

    private static boolean ranDirectly(Report report) {
        return report.symmetry().why().contains("irectly evaluated steps");
    }

    /// Asserts that the direct and the switching search agree with the tables, and returns both.
    private static List<Report> compareWithTables(Instance instance, Plan plan) {
        var expected = Agreement.check(instance, plan.withOptimizations(Optimizations.TABLES));
        assertFalse(ranDirectly(expected));
        var spilling = plan.withWorkers(2).withStorage(Storage.DEFAULT.withRoom(0));
        var reports =
                List.of(
                        Agreement.check(instance, plan.withOptimizations(Optimizations.DIRECT)),
                        Agreement.check(
                                instance, spilling.withOptimizations(Optimizations.SWITCHING)));
        for (var report : reports) {
            assertEquals(Findings.of(expected), Findings.of(report), report.verdict()::toString);
            new TraceValidator(instance).assertValidTraces(report);
        }
        return reports;
    }

    private static void assertRegistryAgrees(long seed, int members, int steps) {
        int rarity = seed % 2 == 0 ? NO_VIOLATIONS : 6;
        var instance =
                REGISTRY.within(
                        new RandomRegistry.Bounds(seed, members, 2, steps, rarity, Flaw.NONE));
        var reports = compareWithTables(instance, REDUCED);
        assertTrue(reports.stream().allMatch(DirectSymmetryTest::ranDirectly));
        var expected = ReferenceExplorer.explore(instance, Plan.DEFAULT.withDeadlock(false));
        Agreement.assertConfirms(expected, reports.getFirst());
        if (expected.length().isEmpty()) {
            var actual = Findings.of(reports.getFirst());
            assertEquals(
                    Orbits.of(instance),
                    new Orbits(actual.distinct(), actual.generated(), actual.depth()));
        }
    }

    @Test
    void directSearchVisitsOneStatePerOrbitOnSelectedSeeds() {
        Sweeps.forEach(Sweeps.fixed("0 1"), seed -> assertRegistryAgrees(seed, 2, 3));
    }

    /// Five hosts and two values have too many permutations to enumerate.
    @Tag("integration")
    @Test
    void directSearchVisitsOneStatePerOrbitInSmallAndLargeGroups() {
        Sweeps.forEach(Sweeps.range(2, 4), seed -> assertRegistryAgrees(seed, 3, 3));
        Sweeps.forEach(Sweeps.range(0, 2), seed -> assertRegistryAgrees(seed, 5, 2));
    }

    @Tag("long")
    @Test
    void directSearchVisitsOneStatePerOrbitOnManySeeds() {
        Sweeps.forEach(Sweeps.share(4, 40), seed -> assertRegistryAgrees(seed, 3, 4));
        Sweeps.forEach(Sweeps.share(2, 10), seed -> assertRegistryAgrees(seed, 5, 3));
    }

    @Tag("integration")
    @ParameterizedTest
    @EnumSource(names = {"UNORDERED_DUPLICATING", "ORDERED"})
    void receivingStepsWithSharedVariablesMatchTheTables(Network network) {
        var reports = new ArrayList<Report>();
        Sweeps.forEach(
                LongStream.range(0, 6),
                seed ->
                        reports.addAll(
                                compareWithTables(
                                        RandomSharedReceivers.instance(seed, network),
                                        REDUCED.withDeadlock(false).withMaxDepth(4))));
        assertTrue(reports.stream().filter(DirectSymmetryTest::ranDirectly).count() >= 6);
    }

    @ParameterizedTest
    @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    void asymmetryIsRejectedInEveryKindOfDirectStepAndClaim(Flaw flaw) {
        for (int members : List.of(2, 5)) {
            var bounds = new RandomRegistry.Bounds(0, members, 2, 2, NO_VIOLATIONS, flaw);
            assertRejected(
                    Agreement.check(
                            REGISTRY.within(bounds),
                            REDUCED.withOptimizations(Optimizations.DIRECT)));
        }
    }

    private static void assertRejected(Report report) {
        var mistake = assertInstanceOf(Verdict.Failed.class, report.verdict()).mistake();
        assertEquals(Mistake.Kind.NOT_SYMMETRIC, mistake.kind(), mistake::what);
    }

    enum Letter {
        A,
        B,
        C
    }

    /// What happens in the longest words, long after the verification has begun to sample.
    enum Ending {
        NOTHING,
        VIOLATION,
        ASYMMETRIC_RARE_STEP,
        ASYMMETRIC_CLAIM
    }

    record WordBounds(
            @Default("11") int length,
            @Default("NOTHING") Ending ending,
            @Default("false") boolean sorts) {}

    /// A word, whose constructor may sort its letters.
    record Word(List<Letter> letters, boolean isSorted) {
        Word {
            letters = isSorted ? letters.stream().sorted().toList() : letters;
        }
    }

    /// Spells every word up to a length.
    static final class Words implements Protocol<WordBounds> {
        @Override
        public Setup setup(WordBounds bounds) {
            return new Setup()
                    .shared(new Word(List.of(), bounds.sorts))
                    .symmetric(List.of(Letter.values()))
                    .mayStop();
        }

        private static boolean endsIn(Ending ending, Word word, WordBounds bounds) {
            return bounds.ending == ending
                    && word.letters.size() == bounds.length
                    && word.letters.stream().distinct().count() == 1;
        }

        record Spell(Letter letter, WordBounds bounds) implements SharedAction<Word> {
            @Override
            public Outcome<Word> step(Word word) {
                return word.letters.size() == bounds.length
                        ? skip("is complete")
                        : to(new Word(append(word.letters, letter), word.isSorted));
            }
        }

        record Restart(WordBounds bounds) implements SharedAction<Word> {
            @Override
            public Outcome<Word> step(Word word) {
                return endsIn(Ending.ASYMMETRIC_RARE_STEP, word, bounds)
                        ? oneOf(to(word), to(new Word(List.of(Letter.A, Letter.B), false)))
                        : skip("is not uniform");
            }
        }

        record Varied(Word word, WordBounds bounds) implements Invariant {
            @Override
            public boolean holds() {
                return !endsIn(Ending.VIOLATION, word, bounds);
            }
        }

        record Complete(Word word, WordBounds bounds) implements Reachable {
            @Override
            public boolean holds() {
                return word.letters.size() == bounds.length
                        && word.letters.stream().distinct().count() == Letter.values().length;
            }
        }

        record Admitted(Word word, Letter letter, WordBounds bounds) implements Constraint {
            @Override
            public boolean holds() {
                return !(endsIn(Ending.ASYMMETRIC_CLAIM, word, bounds) && letter == Letter.A);
            }
        }
    }

    private static Instance words(int length, Ending ending, boolean sorts) {
        return Model.of(Words.class).within(new WordBounds(length, ending, sorts));
    }

    /// The words of length `n > 0` form `(3^(n-1) + 1) / 2` classes.
    @Tag("integration")
    @Test
    void largeSearchCountsEveryClassAndReportsItsSample() {
        var report = Agreement.check(words(11, Ending.NOTHING, false), REDUCED.withWorkers(2));
        assertEquals(new Verdict.Holds(), report.verdict());
        assertEquals(44_293, report.census().distinct());
        assertTrue(report.symmetry().why().contains("only sampled"), report.symmetry()::why);
        assertTrue(report.symmetry().sampled());
    }

    @Test
    void smallDirectSearchReportsCompleteVerification() {
        var plan = REDUCED.withOptimizations(Optimizations.DIRECT);
        var reason = Agreement.check(words(4, Ending.NOTHING, false), plan).symmetry().why();
        assertTrue(reason.contains("under every permutation"), reason);
    }

    /// The unreduced states are too many to look for a simpler trace.
    @Tag("long")
    @Test
    void traceAcrossTheSwitchToDirectEvaluationIsARealExecution() {
        var instance = words(12, Ending.VIOLATION, false);
        var report = Agreement.check(instance, REDUCED.withWorkers(2));
        assertTrue(ranDirectly(report));
        assertEquals(
                13, assertInstanceOf(Verdict.Violated.class, report.verdict()).trace().length());
        new TraceValidator(instance).assertValidTraces(report);
    }

    /// A trace to a goal is not simplified, so it shows the path that the search stored.
    @ParameterizedTest
    @EnumSource(names = {"DIRECT", "SWITCHING"})
    void traceToAGoalIsARealExecution(Optimizations mode) {
        var instance = words(7, Ending.NOTHING, false);
        var report = Agreement.check(instance, REDUCED.withOptimizations(mode));
        assertTrue(ranDirectly(report));
        assertEquals(new Verdict.Holds(), report.verdict());
        new TraceValidator(instance).assertValidTraces(report);
    }

    @Tag("integration")
    @ParameterizedTest
    @EnumSource(names = {"ASYMMETRIC_RARE_STEP", "ASYMMETRIC_CLAIM"})
    void sampleIncludesRareStepsAndRareClaimResults(Ending ending) {
        assertRejected(Agreement.check(words(11, ending, false), REDUCED));
    }

    @Test
    void constructorThatReordersSymmetricValuesFallsBackToTheTables() {
        var reports = compareWithTables(words(5, Ending.NOTHING, true), REDUCED);
        assertFalse(ranDirectly(reports.getFirst()));
    }
}
