package dev.ironwright.samples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.prover.ProofOutcome;
import dev.ironwright.prover.ProofRequest;
import dev.ironwright.prover.Prover;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

/// Proves that `chain-store` loses no acknowledged write, and that its seeded bugs break the proof.
@Tag("long")
class ChainStoreProofTest {

    @Test
    void noAcknowledgedWriteIsLostAtAnySize() {
        var report =
                Prover.prove(
                        Loader.load("chain-store"), ProofRequest.DEFAULT, new Control(), _ -> {});

        assertEquals(new ProofOutcome.Proved(), report.outcome());
        assertTrue(
                report.provedClaims()
                        .containsAll(List.of("NoAcknowledgedWriteIsLost", "HeadIsTrusted")),
                report::toString);
        assertTrue(
                report.parameters().stream()
                        .noneMatch(it -> it.contains("<=") || it.contains(" = ")),
                report.parameters()::toString);
    }

    /// The solver must reject each bug by itself, even if it may assume all other lemmas.
    @ParameterizedTest
    @CsvSource({
        "answers-early, MembersPrecedeAck",
        "trusts-joiner, TrustedStaysMember",
        "accepts-old-updates, UpdateFollowsChain"
    })
    void seededBugBreaksALemma(String bug, String lemma) {
        var request =
                ProofRequest.DEFAULT
                        .withCounterexampleSearch(false)
                        .withAssumedLemmas(true)
                        .withProperties(List.of(lemma));
        var report =
                Prover.prove(Loader.load("chain-store:" + bug), request, new Control(), _ -> {});

        var outcome = assertInstanceOf(ProofOutcome.Undecided.class, report.outcome());
        assertEquals(ProofOutcome.Undecided.Cause.SOLVER, outcome.cause());
        var obligation = outcome.obligation().orElseThrow().description();
        assertTrue(obligation.endsWith(" preserves " + lemma), obligation);
    }
}
