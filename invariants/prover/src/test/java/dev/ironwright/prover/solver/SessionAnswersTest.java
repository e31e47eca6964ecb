package dev.ironwright.prover.solver;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import java.util.function.BooleanSupplier;

class SessionAnswersTest {
    private static final Z3.Options OPTIONS = new Z3.Options(50_000);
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
    void undecidedAndInterruptedQueriesAreSolvedAgain() {
        var hard = Z3Test.pigeonholeScript(30);
        assertEquals(new Result(Answer.RESOURCE_LIMIT, false), check(hard));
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
