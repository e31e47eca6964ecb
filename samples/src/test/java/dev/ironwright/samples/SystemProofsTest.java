package dev.ironwright.samples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.prover.ProofOutcome;
import dev.ironwright.prover.ProofRequest;
import dev.ironwright.prover.Prover;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.List;
import java.util.stream.Stream;

/// Proves the samples that are complete protocols, and checks that their seeded bugs are not proved.
class SystemProofsTest {
    private static final String THEOREMS_OF_PAXOS =
            """
            paxos,       Agreement Validity LearnedIsChosen LearnedFromMajority KeepsItsPromise PromiseIsTruthful RefinesConsensus
            """;

    private static final String OTHER_THEOREMS =
            """
            multi-paxos, Agreement OneValuePerBallot ChosenSurvives Validity VotesAreProposed LearnedIsChosen KeepsItsPromise PromiseIsTruthful NoGapIsLeft
            raft,        ElectionSafety LogMatching OneVotePerTerm LeaderAppendOnly LogWithinTerm
            pbft,        Agreement
            kv-core,     NoKeyIsLost OneOwner OneDelegationPerKey OwnerMatchesSpec RefinesOneMap
            """;

    static final String THEOREMS = THEOREMS_OF_PAXOS + OTHER_THEOREMS;

    private static void assertProved(String sample, String claims, int seed) {
        var report =
                Prover.prove(
                        Loader.load(sample),
                        ProofRequest.DEFAULT.withSeed(seed),
                        new Control(),
                        _ -> {});
        assertEquals(new ProofOutcome.Proved(), report.outcome(), "seed " + seed);
        assertTrue(report.provedClaims().containsAll(List.of(claims.split(" "))), report::toString);
        assertTrue(
                report.parameters().stream()
                        .noneMatch(it -> it.contains("<=") || it.contains(" = ")));
    }

    @Tag("integration")
    @ParameterizedTest
    @CsvSource(textBlock = THEOREMS_OF_PAXOS)
    void paxosIsProvedWithoutOptions(String sample, String claims) {
        assertProved(sample, claims, 0);
    }

    @Tag("extended")
    @ParameterizedTest
    @CsvSource(textBlock = OTHER_THEOREMS)
    void theoremIsProvedWithoutOptions(String sample, String claims) {
        assertProved(sample, claims, 0);
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource(textBlock = THEOREMS)
    void theoremIsProvedWithTwoMoreSolverSeeds(String sample, String claims) {
        Seeds.share(1, 3).forEach(seed -> assertProved(sample, claims, seed));
    }

    /// Returns the seeded bugs that violate a theorem. Those of Raft and IronRSL that are not listed
    /// violate only claims that are checked, or are tested in [IronFleetProofsTest].
    static Stream<String> seededBugs() {
        return """
        paxos breaks-promise forgets-promise forgets-vote forgets-what-it-learned mixes-ballots oldest-vote own-value small-quorum
        multi-paxos any-vote breaks-promise forgets-votes leaves-the-gap mixes-ballots one-ballot-only own-value small-quorum trusts-stale-promises
        raft counts-old-votes half-is-enough replaces-own-entry skips-the-check votes-again
        pbft forgets-certificate small-quorum trusts-primary unsigned-certificate
        kv-core applies-duplicate
        iron-rsl breaks-promise early-decision forgets-vote mixes-ballots out-of-order own-value proposes-twice small-quorum starts-at-zero
        """
                .lines()
                .map(line -> List.of(line.split(" ")))
                .flatMap(words -> words.stream().skip(1).map(bug -> words.getFirst() + ":" + bug));
    }

    /// The solver must reject the bug by itself, so the search for a counterexample is off.
    @Tag("long")
    @ParameterizedTest
    @MethodSource("seededBugs")
    void seededBugIsNotProved(String bug) {
        if (bug.startsWith("iron-rsl:")) {
            // These claims use no contract, so one of their own obligations must fail.
            ProofsTest.assertSolverRejects(
                    Loader.load(bug), "Agreement", "DecidedOperationWasChosen");
        } else {
            ProofsTest.assertSolverRejects(Loader.load(bug));
        }
    }
}
