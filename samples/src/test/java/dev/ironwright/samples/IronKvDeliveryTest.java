package dev.ironwright.samples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.liveness.LivenessChecker;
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
import java.util.Optional;
import java.util.stream.IntStream;

/// Proves that IronKV delivers and acknowledges every message between servers, and seeds bugs that
/// stop it.
@Tag("long")
class IronKvDeliveryTest {
    private static final List<String> THEOREMS =
            List.of("EveryMessageIsDelivered", "EveryDeliveryIsAcknowledged");
    private static final ProofRequest ONE_LEMMA =
            ProofRequest.DEFAULT.withCounterexampleSearch(false).withAssumedLemmas(true);

    private static ProofReport prove(Loaded model, ProofRequest request) {
        return Prover.prove(model, request, new Control(), _ -> {});
    }

    /// Every share includes the default seed.
    static IntStream solverSeeds() {
        return IntStream.concat(IntStream.of(0), Seeds.share(1, 3));
    }

    @ParameterizedTest
    @MethodSource("solverSeeds")
    void everyMessageIsDeliveredAndAcknowledged(int seed) {
        var request = ProofRequest.DEFAULT.withProperties(THEOREMS).withSeed(seed);

        var report = prove(Loader.load("iron-kv"), request);

        assertEquals(new ProofOutcome.Proved(), report.outcome());
        assertEquals(Map.of("lossy", "true"), report.findings().fixedBounds());
        var arguments =
                Values.filter(
                        report.findings().livenessProofs(), it -> THEOREMS.contains(it.claim()));
        assertEquals(THEOREMS.size(), arguments.size());
        for (var argument : arguments) {
            assertEquals(List.of(), argument.assumptions());
            assertTrue(
                    argument.caveats().stream().allMatch(it -> it.contains("`resendEvery`")),
                    argument::toString);
        }
    }

    /// If only the limit on delegations satisfies a theorem, a counterexample is a fair execution
    /// that triggers it and stays below that limit.
    @ParameterizedTest
    @ValueSource(strings = {"free", "round_robin"})
    void someFairExecutionTriggersEachTheorem(String scheduler) {
        var original = Loader.load("iron-kv");
        var withoutGoals =
                EditedSamples.load(
                        "iron-kv",
                        "return accepted(sender, receiver) >= seqno()",
                        "return false",
                        "return channel(sender, receiver).numPacketsAcked() >= seqno()",
                        "return false");

        for (var theorem : THEOREMS) {
            assertInstanceOf(Verdict.HoldsWithin.class, check(original, theorem, scheduler));
            assertInstanceOf(Verdict.NotLive.class, check(withoutGoals, theorem, scheduler));
        }
    }

    private static Verdict check(Loaded model, String claim, String scheduler) {
        var settings = Map.of("lossy", "true", "clients", "0", "keys", "1", "scheduler", scheduler);
        var instance =
                Prover.modelWithProofOnlyClaims(model)
                        .within(settings, Optional.empty())
                        .claiming(List.of(claim));
        return LivenessChecker.check(instance, Plan.DEFAULT, new Control(), _ -> {})
                .report()
                .verdict();
    }

    @ParameterizedTest
    @CsvSource({
        "gives-up, RetainedIsResent",
        "never-resends, RetainedIsResent",
        "acks-once, AckIsResent",
        "hears-no-ack, EveryDeliveryIsAcknowledged"
    })
    void bugLeavesItsLemmaOpen(String bug, String lemma) {
        assertOpen(Loader.load("iron-kv:" + bug), lemma);
    }

    @Test
    void deliveryNeedsFairLoss() {
        assertOpen(EditedSamples.load("iron-kv", ".fairLoss()", ""), "EveryMessageIsDelivered");
    }

    private static void assertOpen(Loaded model, String lemma) {
        var outcome = prove(model, ONE_LEMMA.withProperties(List.of(lemma))).outcome();

        var undecided = assertInstanceOf(ProofOutcome.Undecided.class, outcome, outcome::toString);
        assertEquals(ProofOutcome.Undecided.Cause.SOLVER, undecided.cause());
        assertEquals(Optional.of(lemma), undecided.obligation().orElseThrow().claimName());
    }

    /// Shows that those lemmas are open only because of the bugs.
    @Test
    void sameLemmasHoldWithoutTheBugs() {
        var lemmas = Values.concat(THEOREMS, List.of("RetainedIsResent", "AckIsResent"));

        var outcome = prove(Loader.load("iron-kv"), ONE_LEMMA.withProperties(lemmas)).outcome();

        assertInstanceOf(ProofOutcome.Conditional.class, outcome, outcome::toString);
    }
}
