package dev.ironwright.prover;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests that only formulas about real executions assume the range of `int`.
@Tag("integration")
class OverflowAssumptionTest {
    private static final String COUNTER =
            """
            import dev.ironwright.protocols.*;
            public class Counter implements Specification<Counter.Bounds> {
                record Bounds() {}
                record State(int n, boolean isFull) {}
                public Setup setup(Bounds bounds) { return new Setup().shared(new State(0, false)); }
                static boolean exceeds(int n, int limit) { return n > limit; }
                static boolean isFull(int n) { return exceeds(n, Integer.MAX_VALUE); }
                record Count() implements SharedAction<State> {
                    public Outcome<State> step(State s) { return to(new State(s.n + 1, isFull(s.n))); }
                }
                record HasRoom(State s) implements Invariant {
                    public boolean holds() { return !s.isFull; }
                }
            }
            """;

    @Test
    void stepNeverExceedsTheMaximum() {
        TestModels.assertProved(TestModels.prove(COUNTER));
    }

    @Test
    void contractIsNeitherProvedNorAssumedFromTheRange() {
        var contract =
                """
                @Opaque static int same(int n) { return n; }
                record Fits(int n) implements Contract {
                    public boolean holds() { return same(n) == n && !isFull(n); }
                }
                """;
        var outcome = TestModels.prove(TestModels.withMembers(COUNTER, contract)).outcome();
        var broken = assertInstanceOf(ProofOutcome.BrokenContract.class, outcome);
        assertTrue(broken.problem().contains("infinitely many values"), broken.problem());
    }

    /// The limit is a constant before the loop, and unknown in it. If the invariant were true of
    /// only the constant, the fact about the loop would bound every `n`, and thus the counter.
    @Test
    void loopThatDoesNotRunImpliesNothing() {
        var loop =
                """
                static int limitOf(int n) {
                    int limit = Integer.MAX_VALUE;
                    for (int i = 0; i < n; i++) {
                        assert !exceeds(n, limit) && limit == Integer.MAX_VALUE;
                        limit = 2 * limit - limit;
                    }
                    return limit;
                }
                """;
        var source =
                TestModels.edited(
                        TestModels.withMembers(COUNTER, loop),
                        "isFull(s.n)",
                        "s.n > 3_000_000 || (s.n < -5 && limitOf(1000 * s.n) < 0)");
        assertTrue(TestModels.openObligationOf(source).contains("HasRoom"));
    }
}
