package dev.ironwright.samples;

import static org.junit.jupiter.api.Assertions.assertEquals;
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
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/// Proves that IronRSL is one machine and that IronKV is one hash table, and seeds bugs that no
/// small search reaches.
class IronFleetProofsTest {
    private static final ProofRequest SOLVER_ONLY =
            ProofRequest.DEFAULT.withCounterexampleSearch(false);

    private static ProofReport prove(Loaded model, ProofRequest request) {
        return Prover.prove(model, request, new Control(), _ -> {});
    }

    private static ProofReport assertProved(String sample, ProofRequest request, String claims) {
        var report = prove(Loader.load(sample), request);
        assertEquals(new ProofOutcome.Proved(), report.outcome());
        assertEquals(List.of(), Values.filter(report.findings().contracts(), it -> !it.isProved()));
        assertTrue(report.unconditionalClaims().containsAll(List.of(claims.split(" "))));
        assertTrue(report.parameters().stream().noneMatch(it -> it.contains("<=")));
        assertEquals(List.of(), report.findings().objections());
        return report;
    }

    private static void assertOneMachine(int seed) {
        var report =
                assertProved(
                        "iron-rsl",
                        ProofRequest.DEFAULT.withSeed(seed),
                        "RefinesRslSpec ReplySentIsAllowed ExecutedRequestWasSent"
                                + " RequestsExecuteAtMostOnce Agreement");
        assertEquals(Map.of(), report.findings().fixedBounds());
    }

    private static void assertOwnership(int seed) {
        var report =
                assertProved(
                        "iron-kv",
                        ProofRequest.DEFAULT.withSeed(seed),
                        "EachKeyClaimedInExactlyOnePlace HostsStoreOnlyOwnedKeys"
                                + " OnlyWritesChangeValues DelegateTakesTheValues"
                                + " KeysArriveByDelegate");
        assertEquals(Map.of("lossy", "false"), report.findings().fixedBounds());
    }

    private static void assertOneTable(int seed) {
        var claims = List.of("RefinesHashtable", "RepliesAreTheTables", "RequestsWereSent");
        var report =
                assertProved(
                        "iron-kv",
                        ProofRequest.DEFAULT.withSeed(seed).withProperties(claims),
                        String.join(" ", claims));
        assertEquals(
                Map.of("lossy", "false", "callers", "0", "remembersRequests", "true"),
                report.findings().fixedBounds());
    }

    @Tag("long")
    @Test
    void ironRslIsOneMachine() {
        assertOneMachine(0);
    }

    @Tag("extended")
    @Test
    void ironKvKeepsEachKeyInOnePlace() {
        assertOwnership(0);
    }

    @Tag("extended")
    @Test
    void ironKvIsOneHashTable() {
        assertOneTable(0);
    }

    static IntStream otherSolverSeeds() {
        return Seeds.share(1, 3);
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("otherSolverSeeds")
    void theoremsAreProvedWithOtherSolverSeeds(int seed) {
        assertOneMachine(seed);
        assertOwnership(seed);
        assertOneTable(seed);
    }

    /// The columns are the sample, the open obligation, a text and its replacement.
    @Tag("long")
    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            textBlock =
                    """
                    iron-kv ~ ProcessReceivedPacket ~ KeyInFlightIsUnclaimed ~ !self.delegationMap().isRangeOwnedBy ~ self.numDelegations() < 50 && $0
                    iron-kv ~ ProcessReceivedPacket ~ OnlyWritesChangeValues ~ plus(delegate.table()) ~ plus(self.numDelegations() < 50 ? delegate.table() : Hashtable.EMPTY)
                    iron-kv ~ ProcessReceivedPacket ~ RefinesHashtable ~ !self.owns(at.self(), get.key()) ~ $0 && get.key() < 1000
                    iron-rsl ~ MaybeExecute ~ RepliesComeFromOneMachine ~ Send(reply.client(), replyMessage) ~ Send((next.executor().opsComplete() > 1000 ? execution.replies().getFirst() : reply).client(), replyMessage)
                    iron-rsl ~ ProcessAppStateSupply ~ ReplicasHaveMachineStates ~ return new Executor(supply.app(), ~ return install(supply, supply.opn() >= 1000 ? bare(supply.app()) : supply.app()); } @Opaque static Application.State bare(Application.State s) { return s instanceof Application.Once it ? new Application.Once(it.app(), it.clients(), java.util.Map.of(), java.util.Map.of()) : s; } Executor install(RslMessage.AppStateSupply supply, Application.State state) { return new Executor(state,
                    """)
    void deepBugLeavesItsObligationOpen(
            String sample, String action, String claim, String text, String replacement) {
        assertOpen(EditedSamples.load(sample, text, replacement), action, claim);
    }

    @Tag("long")
    @Test
    void staleReplyLeavesItsObligationOpen() {
        var model =
                EditedSamples.load(
                        "iron-rsl",
                        "seqno <= reply.seqno()) .or(",
                        "seqno <= reply.seqno() || seqno >= 1000).or(",
                        "send(reply.client(), new MessageReply(reply.seqno()",
                        "send(reply.client(), new MessageReply(Math.max(retry.seqno(),"
                                + " reply.seqno())");

        assertOpen(model, "ReplyFromCache", "RepliesComeFromOneMachine");
    }

    /// The columns are a seeded bug that keeps agreement, and the obligation that it leaves open.
    @Tag("long")
    @ParameterizedTest
    @CsvSource({
        "same-number, SendRequest, ClientsSendTheirCommands",
        "large-batch, MaybeNominateValueAndSend2a, BatchInMessage2aIsWithinMaxBatchSize",
        "overstates, ProcessAppStateRequest, ReplicasHaveMachineStates"
    })
    void seededBugLeavesItsObligationOpen(String bug, String action, String claim) {
        assertOpen(Loader.load("iron-rsl:" + bug), action, claim);
    }

    /// A vote that fills a gap executes several slots.
    @Tag("long")
    @Test
    void refinementIsNotProvedIfAStepMayFillOnlyOneSlot() {
        var model =
                EditedSamples.load(
                        "iron-rsl",
                        "return Math.toIntExact(lastSlot + 1 - chosenLog(votes, bounds).length());",
                        "return 1;");

        assertOpen(model, "Process2a", "RefinesRslSpec");
    }

    /// Shows that those obligations are open only because of the bugs.
    @Tag("long")
    @ParameterizedTest
    @CsvSource({
        "iron-rsl, RepliesComeFromOneMachine ReplicasHaveMachineStates RefinesRslSpec",
        "iron-kv, KeyInFlightIsUnclaimed OnlyWritesChangeValues",
        "iron-kv, RefinesHashtable"
    })
    void sameObligationsHoldWithoutTheBugs(String sample, String claims) {
        var request =
                SOLVER_ONLY.withProperties(List.of(claims.split(" "))).withAssumedLemmas(true);

        assertInstanceOf(
                ProofOutcome.Conditional.class, prove(Loader.load(sample), request).outcome());
    }

    private static void assertOpen(Loaded model, String action, String claim) {
        var outcome =
                prove(model, SOLVER_ONLY.withProperties(List.of(claim)).withAssumedLemmas(true))
                        .outcome();
        var obligation =
                assertInstanceOf(ProofOutcome.Undecided.class, outcome, outcome::toString)
                        .obligation();
        assertEquals(action + " preserves " + claim, obligation.orElseThrow().description());
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            textBlock =
                    """
                    iron-kv  ~ !(range.khi() instanceof KeyInf) ~ $0 && lows.size() < 3
                    iron-rsl ~ replies.get(client)).filter( ~ replies.get(client.index() == 4711 ? new HostId(client.role(), 0) : client)).filter(
                    iron-rsl ~ request.seqno() <= storedReply.seqno() ~ request.seqno() < storedReply.seqno()
                    iron-rsl ~ ) next = next.withoutOldSessions() ~ && !sessionTable(next.replies()).evictions().isEmpty()) next = new Sessions(next.app(), capacity, Persistent.copyOf(next.replies()).minus(client))
                    """)
    void bugInOpaqueCodeBreaksAContract(String sample, String text, String replacement) {
        assertBroken(EditedSamples.load(sample, text, replacement));
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(
            strings = {"reverses-batch", "forgets-the-state", "executes-again", "wrong-client"})
    void seededBugInOpaqueCodeBreaksAContract(String bug) {
        assertBroken(Loader.load("iron-rsl:" + bug));
    }

    private static void assertBroken(Loaded model) {
        var outcome = prove(model, SOLVER_ONLY).outcome();
        assertTrue(
                assertInstanceOf(ProofOutcome.BrokenContract.class, outcome)
                        .problem()
                        .startsWith("is false"),
                outcome::toString);
    }

    /// The columns are the sample, a claim, a text and its replacement, which no small input runs.
    @Tag("long")
    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            textBlock =
                    """
                    iron-kv  ~ RefinesHashtable ~ !(range.khi() instanceof KeyInf) ~ $0 && lows.size() < 1000
                    iron-kv  ~ RefinesHashtable ~ merged.isEmpty() || ~ $0 merged.size() < 1000 &&
                    iron-kv  ~ RefinesHashtable ~ value.isEmpty()) return new ~ key == 777777 || $0
                    iron-kv  ~ HostsStoreOnlyOwnedKeys ~ !keepsKey.test(slot(key)) ~ $0 && key.length() < 1000
                    iron-rsl ~ RequestsExecuteAtMostOnce ~ request.seqno() <= storedReply.seqno() ~ $0 && replies.size() <= 1000
                    iron-rsl ~ RequestsExecuteAtMostOnce ~ minusAll(sessionTable(replies).evictions()); ~ $0 if (capacity > 1000) next = next.minus(HostId.of(Client.class, 0));
                    iron-rsl ~ RepliesComeFromOneMachine ~ state = stateAndReply.state(); ~ if (replies.size() < 1000) $0
                    iron-rsl ~ RepliesComeFromOneMachine ~ mergedReplies.plus(reply.client(), reply) ~ mergedReplies.plus(reply.seqno() == 777777 ? HostId.of(Client.class, 0) : reply.client(), reply)
                    """)
    void bugBeyondTheTestsFailsAContract(
            String sample, String claim, String text, String replacement) {
        var model = EditedSamples.load(sample, text, replacement);

        var outcome = prove(model, SOLVER_ONLY.withProperties(List.of(claim))).outcome();

        var explanation =
                switch (outcome) {
                    case ProofOutcome.UnprovedContract it -> it.reason();
                    case ProofOutcome.BrokenContract it -> it.remedy();
                    default -> "";
                };
        assertTrue(explanation.matches(".* that `.*` \\(\\w+\\.java:\\d+\\).*"), outcome::toString);
    }
}
