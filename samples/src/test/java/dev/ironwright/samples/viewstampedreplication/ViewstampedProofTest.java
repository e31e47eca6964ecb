package dev.ironwright.samples.viewstampedreplication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.prover.OpenObligation;
import dev.ironwright.prover.ProofOutcome;
import dev.ironwright.prover.ProofReport;
import dev.ironwright.prover.ProofRequest;
import dev.ironwright.prover.Prover;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Proves the theorem of Viewstamped Replication, and tests that seeded bugs break its proof.
@Tag("long")
class ViewstampedProofTest {
    private static final String SAMPLE = "viewstamped-replication";

    private static ProofReport prove(String model, ProofRequest request) {
        return Prover.prove(Loader.load(model), request, new Control(), _ -> {});
    }

    private static void assertProved(String model, Map<String, String> fixedBounds) {
        var report = prove(model, ProofRequest.DEFAULT);
        assertEquals(new ProofOutcome.Proved(), report.outcome());
        assertTrue(
                report.provedClaims()
                        .containsAll(List.of("CommittedSurvives", "CommittedPrefixAgrees")),
                report::toString);
        assertEquals(fixedBounds, report.findings().fixedBounds());
        assertTrue(report.parameters().stream().noneMatch(it -> it.contains("<=")));
    }

    @Test
    void committedOperationsSurviveAtAllSizesWithoutCrashes() {
        assertProved(SAMPLE, Map.of("crashes", "0"));
    }

    @Test
    void committedOperationsSurviveAnyCrashesIfViewNumbersAreDurable() {
        assertProved(SAMPLE + ":durable-view", Map.of());
    }

    /// The solver must reject the bug by itself, so the search for a counterexample is off.
    /// Only the lemma that the bug breaks is attempted.
    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    any-log,               StartHasQuorum,         BeginView
                    longest-log,           StartHasQuorum,         BeginView
                    counts-itself-twice,   StartHasQuorum,         BeginView
                    commits-too-early,     CommitHasQuorum,        CommitNext
                    leaves-a-gap,          BackupReachesPrepareOk, ReceivePrepare
                    trusts-an-old-primary, ReplicaHasEntries,      ReceivePrepare
                    moves-on-too-soon,     ReplicaFollowsStart,    AskForState
                    """)
    void seededBugBreaksALemma(String bug, String lemma, String action) {
        var request =
                ProofRequest.DEFAULT
                        .withCounterexampleSearch(false)
                        .withAssumedLemmas(true)
                        .withProperties(List.of(lemma));
        var outcome =
                assertInstanceOf(
                        ProofOutcome.Undecided.class, prove(SAMPLE + ":" + bug, request).outcome());
        assertEquals(ProofOutcome.Undecided.Cause.SOLVER, outcome.cause());
        assertEquals(
                Optional.of(new OpenObligation(Optional.of(lemma), Optional.of(action))),
                outcome.obligation());
    }
}
