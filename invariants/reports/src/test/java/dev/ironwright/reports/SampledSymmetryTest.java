package dev.ironwright.reports;

import static dev.ironwright.protocols.Values.append;
import static dev.ironwright.protocols.Values.range;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.Checker;
import dev.ironwright.protocols.*;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

/// Tests the verdicts of searches that verify the declared symmetry only on a sample.
class SampledSymmetryTest {

    private static final Plan REDUCED = Plan.DEFAULT.withSymmetry(Plan.Symmetry.ON).withWorkers(1);

    enum Letter {
        A,
        B,
        C
    }

    /// @param spoilingWord the only word that can be spoiled, which breaks the symmetry
    record Bounds(@Default("9") int length, @Default("none") String spoilingWord) {}

    record Word(List<Letter> letters, List<Integer> constants, boolean isSpoiled) {}

    /// Spells every word up to a length.
    static final class Words implements Protocol<Bounds> {
        @Override
        public Setup setup(Bounds bounds) {
            return new Setup()
                    .shared(new Word(List.of(), range(1000, 1020), false))
                    .symmetric(List.of(Letter.values()))
                    .mayStop();
        }

        record Spell(Letter letter, Bounds bounds) implements SharedAction<Word> {
            @Override
            public Outcome<Word> step(Word word) {
                if (word.letters.size() == bounds.length) {
                    return skip("is complete");
                }
                var letters = append(word.letters, letter);
                return to(
                        new Word(
                                letters,
                                word.constants,
                                letters.toString().equals(bounds.spoilingWord)));
            }
        }

        record Unspoiled(Word word) implements Invariant {
            @Override
            public boolean holds() {
                return !word.isSpoiled;
            }
        }
    }

    record Size(@Default("8") int size) {
        List<Seat> seats() {
            return range(1, size).stream().map(Seat::new).toList();
        }
    }

    record Seat(int number) {}

    record Queue(List<Seat> seats) {}

    /// Queues up to seven different seats, so that each length is one large class.
    static final class Queues implements Protocol<Size> {
        @Override
        public Setup setup(Size size) {
            return new Setup().shared(new Queue(List.of())).symmetric(size.seats()).mayStop();
        }

        record Join(Seat seat) implements SharedAction<Queue> {
            @Override
            public Outcome<Queue> step(Queue queue) {
                // Reading the number keeps the code from establishing the symmetry.
                return seat.number < 0 || queue.seats.size() == 7 || queue.seats.contains(seat)
                        ? skip("cannot join")
                        : to(new Queue(append(queue.seats, seat)));
            }
        }
    }

    /// The latest number of states that the confirming search has reported.
    private long confirmedStateCount;

    private Report check(Bounds bounds, Plan plan) {
        return check(Model.of(Words.class).within(bounds), plan);
    }

    private Report check(Instance instance, Plan plan) {
        return Checker.check(
                instance,
                plan,
                new Control(),
                progress -> {
                    if (progress instanceof Progress.Snapshot(var phase, var census, var _)
                            && phase == Progress.Phase.SYMMETRY_CONFIRMATION) {
                        confirmedStateCount = census.distinct();
                    }
                });
    }

    private static boolean headlineMentionsSample(Report report) {
        var headline = new VerdictSentence(report).headline().toString();
        return headline.contains("only sampled") && headline.contains("--symmetry off");
    }

    @Tag("integration")
    @Test
    void rareLateAsymmetryDoesNotHideAViolationInASmallSearch() {
        // Hashes choose the word that represents its permutations, so the reduction may keep one of
        // these two, but not both.
        var words = List.of("[C, B, C, A, A, B, C, B, A]", "[A, C, A, B, B, C, A, C, B]");
        for (var plan : List.of(REDUCED, REDUCED.withMaxDepth(10))) {
            var reasons = new ArrayList<String>();
            for (var word : words) {
                var report = check(new Bounds(9, word), plan);
                var violation = assertInstanceOf(Verdict.Violated.class, report.verdict());
                assertEquals(10, violation.trace().length());
                reasons.add(report.symmetry().why());
            }
            assertTrue(
                    reasons.stream().anyMatch(it -> it.contains("symmetry is wrong")),
                    reasons::toString);
        }
    }

    @Tag("integration")
    @Test
    void smallSampledSearchIsConfirmedAndKeepsItsReducedCount() {
        var report = check(new Bounds(9, "none"), REDUCED);
        assertTrue(confirmedStateCount > 0);
        assertEquals(new Verdict.Holds(), report.verdict());
        assertEquals(4_926, report.census().distinct());
        assertTrue(report.symmetry().why().contains("all 29,524 states"), report.symmetry()::why);
        assertFalse(headlineMentionsSample(report));
    }

    @Tag("integration")
    @Test
    void verdictOfALargeSampledSearchSaysThatItReliesOnTheSymmetry() {
        var report = check(new Bounds(11, "none"), REDUCED);
        assertEquals(new Verdict.Holds(), report.verdict());
        assertTrue(headlineMentionsSample(report));
    }

    @Tag("integration")
    @Test
    void confirmationThatCannotFinishIsShortAndIsNotReported() {
        var report = check(Model.of(Queues.class).within(new Size(12)), REDUCED);
        assertEquals(new Verdict.Holds(), report.verdict());
        assertEquals(8, report.census().distinct());
        assertTrue(headlineMentionsSample(report), report.symmetry()::why);
        assertTrue(confirmedStateCount > 0 && confirmedStateCount < 100_000);
    }

    @Tag("integration")
    @Test
    void confirmationThatCanFinishExceedsTheShortLimit() {
        var report = check(Model.of(Queues.class).within(new Size(8)), REDUCED);
        assertTrue(report.symmetry().why().contains("all 69,281 states"), report.symmetry()::why);
    }

    @Test
    void asymmetryErrorOmitsLongComponentsThatDoNotDiffer() {
        var verdict = check(new Bounds(2, "[A]"), REDUCED).verdict();
        var message = assertInstanceOf(Verdict.Failed.class, verdict).mistake().what();
        assertTrue(message.contains("constants=…, isSpoiled=true"), message);
        assertFalse(message.contains("1020"), message);
    }
}
