package dev.ironwright.samples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.prover.ProofOutcome;
import dev.ironwright.prover.ProofReport;
import dev.ironwright.prover.ProofRequest;
import dev.ironwright.prover.Prover;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Optional;

/// Proves the samples' leases and time bounds, and checks that no seeded bug is proved.
class SampleClockProofsTest {
    /// Each model, with liveness claims that its proof must include.
    private static final String MODELS =
            """
            leader-lease,            LeaseRunsOut LeadIsLentOn LeaseIsReplaced HolderLeads
            proofs/QuorumLease.java, ''
            view-change,             ViewIsStable RequestIsAnswered
            """;

    private static ProofReport prove(Loaded model, ProofRequest request) {
        return Prover.prove(model, request, new Control(), _ -> {});
    }

    private static ProofRequest requestFor(String claim) {
        return ProofRequest.DEFAULT.withProperties(List.of(claim));
    }

    private static Loaded edited(String model, String pattern, String replacement) {
        return SampleLivenessProofsTest.edited(Loader.load(model), pattern, replacement);
    }

    private static void assertProved(String model, String livenessClaims, int seed) {
        var request = ProofRequest.DEFAULT.withLiveness(!livenessClaims.isEmpty()).withSeed(seed);
        var report = prove(Loader.load(model), request);
        assertEquals(new ProofOutcome.Proved(), report.outcome(), "seed " + seed);
        var proofs = report.findings().livenessProofs();
        if (request.includesLiveness()) {
            var proved = Values.map(proofs, it -> it.claim());
            assertTrue(proved.containsAll(List.of(livenessClaims.split(" "))), proved::toString);
        }
        var caveats = proofs.stream().flatMap(it -> it.caveats().stream()).toList();
        assertFalse(caveats.stream().anyMatch(it -> it.startsWith("Vacuous")), caveats::toString);
    }

    @Tag("extended")
    @ParameterizedTest
    @CsvSource(textBlock = MODELS)
    void allClaimsAreProved(String model, String livenessClaims) {
        assertProved(model, livenessClaims, 0);
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource(textBlock = MODELS)
    void allClaimsAreProvedWithTwoMoreSolverSeeds(String model, String livenessClaims) {
        Seeds.share(1, 3).forEach(seed -> assertProved(model, livenessClaims, seed));
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({
        "leader-lease:ignores-the-skew, OneLeader",
        "leader-lease:lends-early,      OneLeader",
        "view-change:no-doubling,       TimeoutsGrow"
    })
    void seededBugIsRefuted(String variant, String claim) {
        var outcome = prove(Loader.load(variant), requestFor(claim)).outcome();
        var violation = assertInstanceOf(ProofOutcome.Violated.class, outcome);
        assertEquals(Optional.of(claim), violation.claimName());
    }

    /// Only the solver decides. The columns are the model, the claim, whether its lemmas are
    /// assumed, a regular expression for the source, and its replacement.
    @Tag("long")
    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            textBlock =
                    """
                    leader-lease ~ OneLeader ~ false ~ until - skew ~ until
                    leader-lease ~ OneLeader ~ false ~ < self.until ~ $0 - 1
                    leader-lease ~ OneLeader ~ false ~ until - skew ~ until - Math.min(skew, 40)
                    leader-lease ~ OneLeader ~ false ~ < self.until ~ < Math.min(self.until, 500)
                    leader-lease ~ LeadIsLentOn ~ false ~ now.tick.. . bounds.length ~ $0 + 1
                    proofs/QuorumLease.java ~ VoterWaits ~ true ~ 2 . bounds.skew ~ bounds.skew
                    proofs/QuorumLease.java ~ VoterWaits ~ true ~ empty.., now.tick.. . bounds.length ~ empty(), 0
                    view-change ~ TimeoutsGrow ~ false ~ 2 . self.timeout ~ self.timeout
                    view-change ~ TimeoutsGrow ~ false ~ 2 . self.timeout ~ Math.min(60000, $0)
                    view-change ~ ViewLasts ~ true ~ suspectors.size.. < bounds.quorum.. ~ suspectors.isEmpty()
                    """)
    void falseClaimIsNotProved(
            String model, String claim, boolean assumesLemmas, String pattern, String replacement) {
        var request =
                requestFor(claim).withAssumedLemmas(assumesLemmas).withCounterexampleSearch(false);
        var outcome = prove(edited(model, pattern, replacement), request).outcome();
        var undecided = assertInstanceOf(ProofOutcome.Undecided.class, outcome);
        assertEquals(ProofOutcome.Undecided.Cause.SOLVER, undecided.cause());
        assertEquals(Optional.of(claim), undecided.obligation().orElseThrow().claimName());
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            textBlock =
                    """
                    ViewIsStable ~ Suspect preserves ~ < self.since . self.timeout ~ < self.since + 2
                    LeaderEnters ~ enough time ~ next.view,\\s+now.tick.. ~ next.view, since
                    LeaderAnswers ~ Answer is enabled ~ (voters.size.. < bounds).quorum ~ $1.replicas
                    LeaderProposes ~ Propose is enabled ~ Math.floorMod.self.view, bounds.replicas. ~ 0
                    AnswerIsInTime ~ its lemmas imply it ~ 2 . maxPeriod.. . 3 . maxDelay.. ~ $0 - 1
                    """)
    void falseTimeBoundFailsAtItsObligation(
            String claim, String problem, String pattern, String replacement) {
        var request = requestFor(claim).withAssumedLemmas(true).withCounterexampleSearch(false);
        var report = prove(edited("view-change", pattern, replacement), request);
        assertInstanceOf(ProofOutcome.Undecided.class, report.outcome());
        var failure = report.findings().livenessFailure().orElseThrow();
        assertEquals(claim, failure.claim());
        assertTrue(failure.problem().contains(problem), failure::problem);
    }

    @Tag("long")
    @Test
    void answerCanTakeItsWholeTimeBound() {
        var model = edited("view-change", "2 . maxPeriod.. . 3 . maxDelay..", "$0 - 1");
        var outcome = prove(model, requestFor("AnswerIsInTime").withAssumedLemmas(true)).outcome();
        var violation = assertInstanceOf(ProofOutcome.Violated.class, outcome);
        assertEquals(Optional.of("AnswerIsInTime"), violation.claimName());
    }
}
