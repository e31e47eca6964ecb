package dev.ironwright.prover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.prover.solver.SessionAnswers;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;

/// Compares proofs that reuse the answers of a session with proofs that do not.
@Tag("integration")
class RepeatedProofsTest {
    private final SessionAnswers answers = new SessionAnswers();

    @Test
    void editedModelsGetTheResultsOfAProofWithoutReuse() {
        var ring = TestModels.TOKEN_RING;
        var keepsToken =
                TestModels.edited(ring, "to(new Node(false)).send", "to(new Node(true)).send");
        var guarded =
                TestModels.edited(
                        ring,
                        "return to(new Node(true));",
                        "return at.index() == 2 ? skip(\"is deaf\") : to(new Node(true));");

        assertEquals(0, compare(ring, true));
        assertTrue(compare(guarded, true) > 0);
        var _ = compare(keepsToken, false);
        assertTrue(
                compare(
                                TestModels.edited(
                                        ring, "{ return a.equals(b); }", "{ return true; }"),
                                false)
                        > 0);
        assertTrue(compare(ring, true) > 0);
    }

    /// Returns the number of reused answers.
    private int compare(String source, boolean isProved) {
        var run = answers.newRun();
        var report = run.bindings().call(() -> TestModels.prove(source));
        int reusedCount = run.reusedCount();
        assertEquals(isProved, report.isProved());
        assertEquals(summaryOf(TestModels.prove(source)), summaryOf(report));
        assertEquals(reusedCount, run.reusedCount(), "a plain proof uses no answers");
        return reusedCount;
    }

    private static List<Object> summaryOf(ProofReport report) {
        return List.of(
                report.outcome().getClass(),
                report.provedClaims(),
                report.assumptions(),
                report.statistics().solverCallCount());
    }
}
