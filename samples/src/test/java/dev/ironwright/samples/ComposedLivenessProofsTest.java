package dev.ironwright.samples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.liveness.AssumptionWitness;
import dev.ironwright.invariants.liveness.LivenessChecker;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.prover.ProofFindings;
import dev.ironwright.prover.ProofOutcome;
import dev.ironwright.prover.ProofReport;
import dev.ironwright.prover.ProofRequest;
import dev.ironwright.prover.Prover;
import dev.ironwright.prover.liveness.LivenessResult;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/// Proves that Multi-Paxos decides and that IronRSL answers its clients, and seeds bugs that stop them.
class ComposedLivenessProofsTest {
    private static final String STABLE_VIEW_THEOREM = "ClientGetsReply";
    private static final ProofRequest ONE_LEMMA =
            ProofRequest.DEFAULT
                    .withCounterexampleSearch(false)
                    .withAssumedLemmas(true)
                    .withFixedBounds(Map.of("scheduler", "free"));

    private static ProofReport prove(Loaded model, ProofRequest request) {
        return Prover.prove(model, request, new Control(), _ -> {});
    }

    private static LivenessResult.Proved argumentOf(ProofReport report, String claim) {
        return Values.filter(report.findings().livenessProofs(), it -> it.claim().equals(claim))
                .getFirst();
    }

    private static void assertMultiPaxosDecides(int seed) {
        var request =
                ProofRequest.DEFAULT.withProperties(List.of("StableLeaderDecides")).withSeed(seed);
        var report = prove(Loader.load("multi-paxos"), request);

        assertEquals(new ProofOutcome.Proved(), report.outcome());
        var argument = argumentOf(report, "StableLeaderDecides");
        assertEquals(
                List.of("LeaderIsStable", "LiveMajority"),
                Values.map(argument.assumptions(), ClaimType::name));
        assertTrue(
                argument.caveats().stream().allMatch(it -> it.contains("`lastSlot`")),
                argument::toString);
    }

    @Tag("extended")
    @Test
    void multiPaxosDecidesUnderAStableLeader() {
        assertMultiPaxosDecides(0);
    }

    static IntStream otherSolverSeeds() {
        return Seeds.share(1, 3);
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("otherSolverSeeds")
    void multiPaxosDecidesWithOtherSolverSeeds(int seed) {
        assertMultiPaxosDecides(seed);
    }

    /// Every share includes the default seed.
    static IntStream solverSeeds() {
        return IntStream.concat(IntStream.of(0), otherSolverSeeds());
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("solverSeeds")
    void ironRslAnswersItsClients(int seed) {
        var request =
                ProofRequest.DEFAULT.withProperties(List.of(STABLE_VIEW_THEOREM)).withSeed(seed);

        var report = prove(Loader.load("iron-rsl"), request);

        assertEquals(new ProofOutcome.Proved(), report.outcome());
        assertEquals(Map.of("scheduler", "free", "fair", "true"), report.findings().fixedBounds());
        var argument = argumentOf(report, STABLE_VIEW_THEOREM);
        assertTrue(Values.map(argument.assumptions(), ClaimType::name).contains("StableView"));
        // With fair view timeouts, a stable view would imply a reply whatever the leader does.
        assertFalse(argument.fairness().contains("weak fairness of CheckForViewTimeout"));
        // No remark says that a witness is missing.
        assertEquals(1, argument.caveats().size());
        assertTrue(argument.caveats().getFirst().contains("`maxIntegerVal`"), argument::toString);
    }

    /// The columns are the lemma that stays open, a text and its replacement.
    @Tag("long")
    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            textBlock =
                    """
                    SlotIsDecided ~ votes < c.quorum() ~ votes <= c.quorum()
                    SlotIsDecided ~ votes < c.quorum() ~ $0 + (c.replicas().size() > 50 ? 1 : 0)
                    LeaderStaysInPhase2 ~ received1bPackets.size() >= c.quorum() ~ received1bPackets.size() > c.quorum()
                    AcceptorVotes ~ maxBal().isAtMost(proposal.bal())) { ~ maxBal().isBefore(proposal.bal())) {
                    StateIsRequested ~ point <= self.executor().opsComplete() ~ $0 + 1
                    StateIsSupplied ~ opsComplete() < request.opn() ~ opsComplete() <= request.opn()
                    LogIsTruncated ~ nthHighestCheckpoint(c.quorum()) ~ nthHighestCheckpoint(c.replicas().size())
                    BatchTimerStarts ~ return !requestQueue.isEmpty() && incompleteBatchTimer.isEmpty(); ~ return false;
                    NotedRequestIsKept ~ skip(batch.requests().size() ~ $0 + 1
                    ExecutionReplies ~ replySends.add( ~ if (reply.seqno() != 1000) $0
                    LeaderStaysInPhase2 ~ isLive(it)) .count() >= bounds.quorum() ~ $0 - 1
                    LeaderStarts ~ leads(it) && isLive(it) ~ leads(it)
                    AcceptorVotes ~ !someHasLeft(replicas) && replicas.stream() .anyMatch( ~ replicas.stream().anyMatch(
                    """)
    void bugOrWeakerAssumptionLeavesItsLemmaOpen(String lemma, String text, String replacement) {
        assertOpen(EditedSamples.load("iron-rsl", text, replacement), ONE_LEMMA, lemma);
    }

    private static void assertOpen(Loaded model, ProofRequest request, String lemma) {
        var outcome = prove(model, request.withProperties(List.of(lemma))).outcome();
        var obligation =
                assertInstanceOf(ProofOutcome.Undecided.class, outcome, outcome::toString)
                        .obligation();
        assertEquals(Optional.of(lemma), obligation.orElseThrow().claimName());
    }

    /// Shows that those lemmas are open only because of the bugs.
    @Tag("long")
    @Test
    void sameLemmasHoldWithoutTheBugs() {
        var lemmas =
                """
                SlotIsDecided LeaderStaysInPhase2 AcceptorVotes StateIsRequested StateIsSupplied LogIsTruncated
                BatchTimerStarts NotedRequestIsKept ExecutionReplies LeaderStarts
                """;
        var report =
                prove(
                        Loader.load("iron-rsl"),
                        ONE_LEMMA.withProperties(List.of(lemmas.split("\\s+"))));

        assertEquals(
                List.of(),
                Values.map(
                        report.findings().livenessFailures(),
                        ProofFindings.LivenessFailure::claim));
        assertInstanceOf(
                ProofOutcome.Conditional.class, report.outcome(), report.outcome()::toString);
    }

    @Tag("extended")
    @Test
    void someExecutionOfMultiPaxosHasAStableLeader() {
        assertWitnessed(
                Loader.load("multi-paxos"),
                Map.of("lastSlot", "1"),
                List.of("StableLeaderDecides"));
    }

    /// The exhaustive search confirms what the prover's walks find. It can afford only the first view.
    @Tag("long")
    @Test
    void someExecutionOfIronRslSatisfiesTheAssumptionsOfItsTheorem() {
        var model =
                EditedSamples.load(
                        "iron-rsl",
                        "view() { return new Ballot(1, 1);",
                        "view() { return new Ballot(1, 0);");
        var settings =
                new HashMap<>(Map.of("fair", "true", "clientsListen", "true", "stopped", "2"));
        List.of("contacts", "acceptors", "learners", "heartbeats")
                .forEach(it -> settings.put(it, "0,1"));
        assertWitnessed(model, settings, List.of(STABLE_VIEW_THEOREM));
    }

    private static void assertWitnessed(
            Loaded sample, Map<String, String> settings, List<String> claims) {
        var model = Prover.modelWithProofOnlyClaims(sample);
        var instance = model.within(settings, Optional.empty()).claiming(claims);

        var search = LivenessChecker.check(instance, Plan.DEFAULT, new Control(), _ -> {});

        assertInstanceOf(Verdict.Holds.class, search.report().verdict());
        assertEquals(claims.size(), search.claimResults().size());
        search.claimResults()
                .forEach(it ->
                        assertEquals(
                                AssumptionWitness.FOUND, it.assumptionWitness(), it::toString));
    }
}
