package dev.ironwright.prover;

import static dev.ironwright.prover.TestModels.assertProved;
import static dev.ironwright.prover.TestModels.edited;
import static dev.ironwright.prover.TestModels.prove;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.Resources;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;

/// Proves the loops that advance a commit index, apply a log, and pick the best log.
@Tag("long")
class ProtocolLoopProofsTest {
    private static String sourceOf(String name) throws IOException {
        return Resources.toString(
                Resources.getResource(ProtocolLoopProofsTest.class, name + ".txt"), UTF_8);
    }

    @ParameterizedTest
    @CsvSource({"Commit, 0", "Commit, 1", "Commit, 2", "BestLog, 0", "BestLog, 1", "BestLog, 2"})
    void modelIsProved(String name, int seed) throws IOException {
        assertProved(prove(sourceOf(name), ProofRequest.DEFAULT.withSeed(seed)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            textBlock =
                    """
                    Commit ~ balance + amount >= 0 ~ || applied > 1000 ~ `balance >= 0`
                    BestLog ~ get(i).beats(best) ~ && i < 1000 ~ `isUnbeaten(best, self.offers.subList(0, i))`
                    """)
    void bugInALateIterationNamesTheInvariant(
            String name, String condition, String bug, String invariant) throws IOException {
        var report = prove(edited(sourceOf(name), condition, condition + bug));

        assertInstanceOf(ProofOutcome.Undecided.class, report.outcome());
        var check = report.findings().failures().getLast().failedCheck().orElseThrow();
        assertTrue(check.startsWith(invariant) && check.contains("is preserved"), check);
    }
}
