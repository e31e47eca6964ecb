package dev.ironwright.prover.solver;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

class SessionAnswersTest {
    private static final Z3.Options OPTIONS = new Z3.Options(50_000);
    private static final Z3.Options PATIENT = new Z3.Options(200_000_000);
    private static final String SATISFIABLE = "(declare-const p Bool)(assert p)";
    private static final String UNSATISFIABLE = SATISFIABLE + "(assert (not p))";

    private final SessionAnswers answers = new SessionAnswers(2);

    private record Result(Answer answer, boolean isReused) {}

    @BeforeAll
    static void loadSolver() {
        Z3.load();
    }

    @Test
    void answerIsReusedOnlyForTheSameTextAndOptions() {
        assertEquals(new Result(Answer.SAT, false), check(SATISFIABLE));
        assertEquals(new Result(Answer.UNSAT, false), check(UNSATISFIABLE));
        assertEquals(new Result(Answer.SAT, true), check(SATISFIABLE));
        assertEquals(new Result(Answer.UNSAT, true), check(UNSATISFIABLE));
        assertEquals(
                new Result(Answer.SAT, false),
                check(SATISFIABLE, new Z3.Options(50_000, 1, true), () -> false));
    }

    @Test
    void reachedLimitIsReusedOnlyForTheSameLimitAndStrategy() {
        var hard = Z3Test.pigeonholeScript(4);
        var brief = new Z3.Options(1_000);
        assertEquals(new Result(Answer.RESOURCE_LIMIT, false), check(hard, brief, () -> false));
        for (var other : List.of(new Z3.Options(1_000, 1, true), new Z3.Options(1_000, 0, false))) {
            assertEquals(new Result(Answer.RESOURCE_LIMIT, true), check(hard, brief, () -> false));
            assertEquals(new Result(Answer.RESOURCE_LIMIT, false), check(hard, other, () -> false));
        }
        assertEquals(new Result(Answer.UNSAT, false), check(hard, PATIENT, () -> false));
    }

    @Test
    void queryThatRanOutOfMemoryIsSolvedAgain() {
        var hard = Z3Test.pigeonholeScript(30);
        System.setProperty(Z3.MEMORY_PROPERTY, "1");
        try {
            assertEquals(new Result(Answer.UNKNOWN, false), check(hard, PATIENT, () -> false));
            assertEquals(new Result(Answer.UNKNOWN, false), check(hard, PATIENT, () -> false));
        } finally {
            System.clearProperty(Z3.MEMORY_PROPERTY);
        }
    }

    @Test
    void interruptedQueriesAreSolvedAgain() {
        var hard = Z3Test.pigeonholeScript(30);
        for (int i = 0; i < 2; i++) {
            // The request is withdrawn, so only the answer shows that there was one.
            var stops = new AtomicBoolean(true);
            assertEquals(
                    new Result(Answer.UNKNOWN, false),
                    check(hard, PATIENT, () -> stops.getAndSet(false)));
        }

        var _ = check(hard, OPTIONS, () -> true);
        assertEquals(new Result(Answer.RESOURCE_LIMIT, false), check(hard));

        var _ = check(SATISFIABLE, OPTIONS, () -> true);
        assertEquals(new Result(Answer.SAT, false), check(SATISFIABLE));
    }

    @Test
    void leastRecentlyUsedAnswerIsEvicted() {
        var _ = check(SATISFIABLE);
        var _ = check(UNSATISFIABLE);
        var _ = check(SATISFIABLE);
        var _ = check("(assert true)");
        assertEquals(new Result(Answer.SAT, true), check(SATISFIABLE));
        assertEquals(new Result(Answer.UNSAT, false), check(UNSATISFIABLE));
    }

    private Result check(String script) {
        return check(script, OPTIONS, () -> false);
    }

    private Result check(String script, Z3.Options options, BooleanSupplier shouldStop) {
        var run = answers.newRun();
        var answer = run.bindings().call(() -> SessionAnswers.check(script, options, shouldStop));
        return new Result(answer, run.reusedCount() > 0);
    }
}
