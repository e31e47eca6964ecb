package dev.ironwright.invariants.induction.solver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.HashMultiset;

import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Tests that an abandoned call leaves the incremental problem intact.
@Tag("integration")
class SatProblemTest {
    private static final int VARIABLES = 60;

    /// Variable 1 is the constant of [SatProblem], and variable 2 switches the clauses on.
    private static final int SWITCH = 2;

    /// Counts the threads that the current thread creates.
    private static final ThreadLocal<AtomicInteger> CREATED_THREAD_COUNTER =
            new InheritableThreadLocal<>() {
                @Override
                protected AtomicInteger childValue(AtomicInteger counter) {
                    counter.incrementAndGet();
                    return counter;
                }
            };

    private static int[] literals(SplittableRandom random) {
        return random.ints(SWITCH + 1, SWITCH + 1 + VARIABLES)
                .distinct()
                .limit(3)
                .map(it -> random.nextBoolean() ? it : -it)
                .toArray();
    }

    private static int[] prepend(int first, int[] rest) {
        return IntStream.concat(IntStream.of(first), Arrays.stream(rest)).toArray();
    }

    private static SatProblem problem(List<int[]> all) {
        var clauses = new SatProblem();
        for (int i = 0; i <= VARIABLES; i++) {
            var _ = clauses.newVariable();
        }
        all.forEach(each -> clauses.addClause(prepend(-SWITCH, each)));
        return clauses;
    }

    @Test
    void solverReusedAfterAbortedCallsAgreesWithFreshSolver() {
        var answers = HashMultiset.<Optional<Boolean>>create();
        for (int seed = 0; seed < 100; seed++) {
            var random = new SplittableRandom(Seeds.of(seed));
            var all = Stream.generate(() -> literals(random)).limit(4 * VARIABLES).toList();
            var reused = problem(all);
            for (int call = 0; call < 10; call++) {
                int[] assumptions = prepend(SWITCH, literals(random));
                var expected = problem(all).solve(assumptions, Long.MAX_VALUE);
                var limited = reused.solve(assumptions, random.nextInt(12));
                assertTrue(limited.isEmpty() || limited.equals(expected), "seed " + seed);
                answers.add(limited);
                if (random.nextBoolean()) {
                    assertEquals(
                            expected, reused.solve(assumptions, Long.MAX_VALUE), "seed " + seed);
                }
            }
        }
        assertEquals(3, answers.elementSet().size(), answers::toString);
        assertTrue(answers.count(Optional.empty()) >= 100, answers::toString);
    }

    @Test
    void solvingStartsNoThread() {
        var createdThreadCount = new AtomicInteger();
        CREATED_THREAD_COUNTER.set(createdThreadCount);
        try {
            var satisfiableProblem = problem(List.of(new int[] {3, 4, 5}));
            assertEquals(Optional.of(true), satisfiableProblem.solve(new int[] {SWITCH}, 100));
        } finally {
            CREATED_THREAD_COUNTER.remove();
        }
        assertEquals(0, createdThreadCount.get());
    }
}
