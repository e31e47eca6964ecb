package dev.ironwright.samples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.invariants.induction.Induction;
import dev.ironwright.invariants.induction.InductionReport;
import dev.ironwright.invariants.induction.InductionRequest;
import dev.ironwright.invariants.induction.ObligationOutcome;
import dev.ironwright.invariants.induction.budget.InductionLimits;
import dev.ironwright.invariants.induction.counterexample.ReachabilityResult;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.samples.lock.Lock;
import dev.ironwright.samples.paxosproof.PaxosProof;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Tests that the lock and Paxos invariants are inductive, and that each lemma is needed.
@Tag("integration")
class InductionTest {

    private static final Map<String, String> SMALL_RING = Map.of("hosts", "2", "lastEpoch", "3");

    private static final List<String> LOCK =
            List.of("TransferIsHistory", "HolderIsLast", "PastIsPast", "LockedWasTransferred");

    /// The lemmas that imply agreement. With three acceptors, each of them is needed.
    private static final List<String> PAXOS =
            List.of(
                    "PromiseIsKept",
                    "VoteWithinPromise",
                    "PromiseTellsOlder",
                    "PromiseTellsProposed",
                    "PromiseIsTruthful",
                    "AcceptIsProposed",
                    "VoteIsRemembered",
                    "VoteWasProposed",
                    "NewestWasProposed",
                    "HeardIsKept",
                    "HeardIsTruthful",
                    "ProposalIsPermitted");

    /// Lemmas of IronFleet's proof that agreement does not need.
    private static final List<String> EXTRA_LEMMAS =
            List.of("PrepareIsOwn", "AcceptedWasAsked", "ChosenIsProposed");

    private static InductionReport checkInduction(
            Class<? extends Protocol<?>> type,
            Map<String, String> bounds,
            List<String> invariants,
            String... properties) {
        return Induction.decide(
                Model.of(type).within(bounds, Optional.empty()),
                new InductionRequest(
                        invariants,
                        List.of(properties),
                        InductionLimits.DEFAULT,
                        Plan.DEFAULT.withWorkers(1)),
                new Control(),
                Induction.Listener.SILENT);
    }

    private static List<String> without(List<String> all, String omitted) {
        return all.stream().filter(each -> !each.equals(omitted)).toList();
    }

    /// Lists the proof obligations that do not hold, each as `claim after action`.
    private static String failedObligations(InductionReport report) {
        return report.consecutionResults().stream()
                .filter(each -> !(each.outcome() instanceof ObligationOutcome.Holds))
                .map(each -> each.invariantName() + " after " + each.actionName())
                .collect(Collectors.joining("; "));
    }

    private static void assertUnreachable(InductionReport report) {
        report.outcomes()
                .filter(ObligationOutcome.Broken.class::isInstance)
                .map(each -> ((ObligationOutcome.Broken) each).counterexample().reachability())
                .forEach(reach -> assertInstanceOf(ReachabilityResult.Unreachable.class, reach));
    }

    @Tag("extended")
    @Test
    void lockInvariantsAreInductiveAndImplyMutualExclusion() {
        var report =
                checkInduction(Lock.class, SMALL_RING, LOCK, "MutualExclusion", "LockedIsHistory");
        assertEquals("inductive", report.verdict(), () -> failedObligations(report));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    TransferIsHistory    | HolderIsLast after Accept
                    HolderIsLast         | TransferIsHistory after Grant; PastIsPast after Grant
                    PastIsPast           | HolderIsLast after Accept
                    """)
    void removingAnyLemmaMakesTheLockInvariantsNonInductive(String dropped, String expected) {
        var report = checkInduction(Lock.class, SMALL_RING, without(LOCK, dropped));
        assertEquals(expected, failedObligations(report));
        assertUnreachable(report);
    }

    @Tag("extended")
    @Test
    void lockTransferInvariantIsNotImpliedByTheOtherInvariants() {
        var report =
                checkInduction(
                        Lock.class,
                        SMALL_RING,
                        without(LOCK, "LockedWasTransferred"),
                        "LockedWasTransferred");
        assertEquals(List.of("LockedWasTransferred"), List.copyOf(report.brokenClaimNames()));
    }

    @Test
    void mutualExclusionAloneIsNotInductive() {
        var report = checkInduction(Lock.class, SMALL_RING, List.of("MutualExclusion"));
        assertEquals("MutualExclusion after Accept", failedObligations(report));
        assertUnreachable(report);
    }

    @Test
    @Tag("long")
    void paxosLemmasAreInductiveAndImplyAgreement() {
        var report = checkInduction(PaxosProof.class, Map.of(), PAXOS, "Agreement");
        assertEquals("inductive", report.verdict(), () -> failedObligations(report));
    }

    @Test
    @Tag("long")
    void paxosLemmasRemainInductiveWithExtraLemmas() {
        var all = Stream.concat(PAXOS.stream(), EXTRA_LEMMAS.stream()).toList();
        var report = checkInduction(PaxosProof.class, Map.of(), all, "Agreement");
        assertEquals("inductive", report.verdict(), () -> failedObligations(report));
    }

    @Tag("extended")
    @Test
    void paxosLemmasDoNotImplyTwoOfTheExtraLemmas() {
        var report =
                checkInduction(
                        PaxosProof.class,
                        Map.of("acceptors", "2"),
                        PAXOS,
                        EXTRA_LEMMAS.toArray(String[]::new));
        assertEquals(Set.of("AcceptedWasAsked", "PrepareIsOwn"), report.brokenClaimNames());
    }

    /// The columns are the dropped lemma, the obligations that then fail, and whether
    /// agreement still follows.
    @ParameterizedTest
    @Tag("long")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    PromiseIsKept        | PromiseIsTruthful after CastVote; HeardIsKept after HearPromise        | holds
                    VoteWithinPromise    | PromiseTellsOlder after GivePromise; VoteIsRemembered after CastVote   | holds
                    PromiseTellsOlder    | NewestWasProposed after HearPromise                                    | holds
                    PromiseTellsProposed | NewestWasProposed after HearPromise                                    | holds
                    PromiseIsTruthful    | HeardIsTruthful after HearPromise                                      | holds
                    AcceptIsProposed     | VoteIsRemembered after CastVote; VoteWasProposed after CastVote        | holds
                    VoteIsRemembered     | PromiseIsTruthful after GivePromise                                    | broken
                    VoteWasProposed      | PromiseTellsProposed after GivePromise; VoteIsRemembered after CastVote | broken
                    NewestWasProposed    | HeardIsTruthful after HearPromise                                      | broken
                    HeardIsKept          | HeardIsTruthful after CastVote                                         | holds
                    HeardIsTruthful      | ''                                                                     | broken
                    ProposalIsPermitted  | ''                                                                     | broken
                    """)
    void threeAcceptorPaxosProofFailsWithoutAnyOneLemma(
            String dropped, String expected, String agreement) {
        var report =
                checkInduction(PaxosProof.class, Map.of(), without(PAXOS, dropped), "Agreement");
        assertEquals(expected, failedObligations(report));
        assertEquals(agreement, report.implications().getFirst().outcome().label());
        assertUnreachable(report);
    }

    @Tag("extended")
    @Test
    void paxosLemmasAreInductiveWithTwoAcceptors() {
        var report = checkInduction(PaxosProof.class, Map.of("acceptors", "2"), PAXOS, "Agreement");
        assertEquals("inductive", report.verdict(), () -> failedObligations(report));
    }

    /// A subset of [#threeAcceptorPaxosProofFailsWithoutAnyOneLemma]. With two acceptors
    /// every quorum contains both, so `VoteWithinPromise` is not needed.
    @Tag("extended")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    PromiseTellsOlder    | NewestWasProposed after HearPromise
                    PromiseTellsProposed | NewestWasProposed after HearPromise
                    PromiseIsTruthful    | HeardIsTruthful after HearPromise
                    AcceptIsProposed     | VoteIsRemembered after CastVote; VoteWasProposed after CastVote
                    """)
    void twoAcceptorPaxosProofFailsWithoutRequiredLemma(String dropped, String expected) {
        var report =
                checkInduction(PaxosProof.class, Map.of("acceptors", "2"), without(PAXOS, dropped));
        assertEquals(expected, failedObligations(report));
        assertUnreachable(report);
    }
}
