package dev.ironwright.samples.raft;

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
import org.junit.jupiter.params.provider.FieldSource;

import java.util.List;
import java.util.Optional;

/// Proves Raft's theorems about committed entries, and checks that their bugs are not proved.
@Tag("long")
class RaftProofsTest {
    private static final List<String> THEOREMS =
            List.of("LeaderCompleteness", "StateMachineSafety");

    /// A seeded bug that violates a theorem, and a lemma of the proof that it breaks.
    record Bug(String variant, String lemma) {}

    static final List<Bug> BUGS =
            List.of(
                    new Bug("commits-unseen", "CommitIsWithinLog"),
                    new Bug("counts-old-entries", "CommitIsCovered"),
                    new Bug("ignores-the-log", "CandidateRetainsAcked"),
                    new Bug("loses-its-log", "FollowerRetainsEntries"),
                    new Bug("replaces-own-entry", "MessageMatchesLeaderLog"),
                    new Bug("skips-the-check", "LogMatchesPacket"),
                    new Bug("truncates-always", "CommitIsWithinLog"));

    @Test
    void theoremsAreProvedForAllSizes() {
        var report = prove("raft", ProofRequest.DEFAULT.withProperties(THEOREMS));
        assertEquals(new ProofOutcome.Proved(), report.outcome());
        assertTrue(report.provedClaims().containsAll(THEOREMS), report::toString);
        assertTrue(
                report.parameters().stream()
                        .noneMatch(it -> it.contains("<=") || it.contains(" = ")));
        BUGS.forEach(bug -> assertTrue(report.provedClaims().contains(bug.lemma), bug.lemma));
    }

    /// The proof needs each of these lemmas, as the other test shows, so one open obligation
    /// suffices. The search for a counterexample is off, so the solver must reject the bug.
    @ParameterizedTest
    @FieldSource("BUGS")
    void seededBugIsNotProved(Bug bug) {
        var request =
                ProofRequest.DEFAULT
                        .withProperties(List.of(bug.lemma))
                        .withAssumedLemmas(true)
                        .withCounterexampleSearch(false);
        var outcome =
                assertInstanceOf(
                        ProofOutcome.Undecided.class,
                        prove("raft:" + bug.variant, request).outcome());
        assertEquals(ProofOutcome.Undecided.Cause.SOLVER, outcome.cause());
        assertEquals(
                Optional.of(bug.lemma), outcome.obligation().flatMap(OpenObligation::claimName));
    }

    private static ProofReport prove(String model, ProofRequest request) {
        return Prover.prove(Loader.load(model), request, new Control(), _ -> {});
    }
}
