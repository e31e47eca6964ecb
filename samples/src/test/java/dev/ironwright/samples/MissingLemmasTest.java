package dev.ironwright.samples;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.invariants.StateClaims;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.prover.ProofOutcome;
import dev.ironwright.prover.ProofRequest;
import dev.ironwright.prover.Prover;
import dev.ironwright.prover.system.SymbolicClaim;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Optional;

/// Removes one lemma from a proved sample. The failed proof must show a step that needs it.
@Tag("long")
class MissingLemmasTest {
    @ParameterizedTest
    @CsvSource({
        "lock-server, GrantExcludesHolder", "lock-server, OneRelease",
                "two-phase-commit, CommitWasDecided", "two-phase-commit, CountedManagerWaits",
                "ring-election, PassedNodesAreLower",
        "raft-election, LeaderHasMajority", "raft-election, OneVotePerTerm",
                "paxos-proof, PromiseIsTruthful", "paxos-proof, VoteWasProposed",
                "paxos-votes, PromiseIsKept"
    })
    void counterexampleStartsInAStateThatTheMissingLemmaExcludes(String sample, String lemma) {
        var model = Loader.load(sample);
        var remaining =
                Prover.modelWithProofOnlyClaims(model).claims().stream()
                        .filter(SymbolicClaim::isSafetyClaim)
                        .map(ClaimType::name)
                        .filter(name -> !name.equals(lemma))
                        .toList();
        var withoutOtherLemmas =
                new ProofRequest.Strategy(Optional.of(List.of()), false, ProofRequest.Searches.ALL);
        var request =
                ProofRequest.DEFAULT.withProperties(remaining).withStrategy(withoutOtherLemmas);
        var report = Prover.prove(model, request, new Control(), _ -> {});

        assertInstanceOf(ProofOutcome.NotInductive.class, report.outcome());
        var failure = report.findings().failures().getFirst();
        assertTrue(failure.breaksClaim(), failure::toString);
        var counterexample = failure.counterexample().orElseThrow();
        var claims = new StateClaims(counterexample.size().instance().claiming(List.of(lemma)));
        assertTrue(
                claims.violation(counterexample.trace().initial()).isPresent(), failure::toString);
    }
}
