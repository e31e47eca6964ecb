package dev.ironwright.samples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.prover.ProofFindings;
import dev.ironwright.prover.ProofOutcome;
import dev.ironwright.prover.ProofReport;
import dev.ironwright.prover.ProofRequest;
import dev.ironwright.prover.Prover;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/// Proves that IronRSL answers its clients without assuming a stable view, and seeds bugs that
/// stop it.
@Tag("long")
class IronRslAnswersTest {
    private static final String VARIANT = "iron-rsl:unsaturated";
    private static final ProofRequest LEMMAS_ONLY =
            ProofRequest.DEFAULT
                    .withAssumedLemmas(true)
                    .withCounterexampleSearch(false)
                    .withFixedBounds(Map.of("scheduler", "free", "fair", "true"));

    private static ProofReport prove(Loaded model, ProofRequest request) {
        return Prover.prove(model, request, new Control(), _ -> {});
    }

    static IntStream solverSeeds() {
        return Seeds.share(0, 3);
    }

    @ParameterizedTest
    @MethodSource("solverSeeds")
    void clientIsAnsweredAfterAnyLossWithAnySettings(int seed) {
        var request =
                ProofRequest.DEFAULT.withProperties(List.of("ClientIsAnswered")).withSeed(seed);

        var report = prove(Loader.load(VARIANT), request);

        assertEquals(new ProofOutcome.Proved(), report.outcome());
        assertEquals(Map.of("scheduler", "free", "fair", "true"), report.findings().fixedBounds());
        assertEquals(List.of(), report.testedContractsOf("ClientIsAnswered"));
        var theorem = report.findings().livenessProofs().getLast();
        assertEquals(
                "CloseClocks FewAreDown LiveQuorum RegularHeartbeats Synchrony TakePart",
                String.join(" ", Values.map(theorem.assumptions(), ClaimType::name)));
        assertTrue(
                theorem.caveats().stream().allMatch(it -> it.startsWith("Bound as rank")),
                theorem::toString);
    }

    /// Its fairness concerns the packets of one view, so that view cannot be chosen afterwards.
    @Test
    void theoremIsRejectedForTheUnchangedSample() {
        var request = LEMMAS_ONLY.withProperties(List.of("ReplyIsSent"));

        var error =
                assertThrows(MistakeException.class, () -> prove(Loader.load("iron-rsl"), request));

        assertTrue(error.getMessage().contains("LiveQuorum depends on view()"), error::getMessage);
    }

    /// The edit is the bug `forgets-the-requests`.
    @Test
    void leaderThatForgetsRequestsBreaksAnInvariant() {
        var model = EditedSamples.load(VARIANT, "electionState.pendingRequests())", "List.of())");

        var outcome =
                prove(model, LEMMAS_ONLY.withProperties(List.of("PendingRequestIsKept"))).outcome();

        var obligation = assertInstanceOf(ProofOutcome.Undecided.class, outcome).obligation();
        assertEquals(Optional.of("PendingRequestIsKept"), obligation.orElseThrow().claimName());
    }

    /// The first four edits are the bugs `same-timeout`, `hides-its-suspicion`, `needs-everybody` and
    /// `waits-for-transfer`. The last one allows one period too few for a slot.
    @Test
    void eachBugLeavesItsLemmaOpen() {
        var model =
                EditedSamples.load(
                        VARIANT,
                        "long length = parameters.boundedSum(epochLength, epochLength);",
                        "long length = epochLength;",
                        "election().currentViewSuspectors().contains(myIndex)",
                        "false",
                        "votes < c.quorum()",
                        "votes <= c.quorum()",
                        "!election.currentViewSuspectors().isEmpty()",
                        "false",
                        "currentViewSuspectors().size() < c.quorum()",
                        "currentViewSuspectors().size() <= c.quorum()",
                        "::requestsReceivedPrevEpochs, requestsReceivedThisEpoch)",
                        "::requestsReceivedPrevEpochs, List.of())",
                        "6L * maxPeriod()",
                        "5L * maxPeriod()");

        assertOnlyOpen(
                model,
                "StuckViewIsFinal",
                "SuspicionIsReported",
                "DecidesInTime",
                "ReplicaSuspects",
                "QuorumEndsView",
                "RequestBecomesOverdue",
                "ExecutesInTime");
    }

    /// The edits let the scheduler be slower than heartbeats, let state requests postpone every
    /// heartbeat, allow no time for evicted votes, and rely on a lost reply and an early ballot.
    @Test
    void lossAndSettingsNeedTheirConditions() {
        var model =
                EditedSamples.load(
                        VARIANT,
                        "maxPeriod() <= parameters.heartbeatPeriod()",
                        "true",
                        "catchUpPause() < 4 * c.replicas().size()",
                        "catchUpPause() < 1",
                        "return span(0, truncations, retry);",
                        "return 0;",
                        "return isAnswer(it) && time.isTimely(it);",
                        "return isAnswer(it);",
                        "viewOf(replica).equals(view()) && isLate(view())",
                        "viewOf(replica).equals(view())");

        assertOnlyOpen(
                model,
                "HeartbeatIsDueSoon",
                "HeartbeatIsDue",
                "LearnsInTime",
                "AnswerArrives",
                "JoinsInTime");
    }

    /// One further lemma shows that the edits do not break every proof.
    private static void assertOnlyOpen(Loaded model, String... broken) {
        var lemmas = Values.append(List.of(broken), "ViewArrives");

        var report = prove(model, LEMMAS_ONLY.withProperties(lemmas));

        assertFalse(report.isProved());
        var failures = report.findings().livenessFailures();
        assertEquals(
                Set.of(broken),
                Set.copyOf(Values.map(failures, ProofFindings.LivenessFailure::claim)));
    }
}
