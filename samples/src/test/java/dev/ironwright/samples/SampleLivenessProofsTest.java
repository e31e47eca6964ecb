package dev.ironwright.samples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.prover.ProofOutcome;
import dev.ironwright.prover.ProofRequest;
import dev.ironwright.prover.Prover;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

/// Proves the liveness claims of the samples for all sizes, and checks that no false variation is proved.
class SampleLivenessProofsTest {
    private static final String FIRST_CLAIM = "lock, EveryHostGetsTheLock\n";

    private static final String OTHER_CLAIMS =
            """
            two-phase-commit,            EverybodySettles
            two-phase-commit:restarts,   Terminates
            peterson,                    NobodyStarves
            ring-election,               TheGreatestIsElected
            kv-core:fair,                DelegationArrives
            lock-server,                 NoStarvation
            paxos-proof:stable-proposer, StableProposerDecides
            proofs/EndlessLock.java,     HoldsAgainAndAgain
            proofs/TicketLock.java,      NoStarvation
            proofs/Retransmission.java,  EveryMessageIsAcknowledged
            """;

    /// Claims that are added to the lock.
    private static final String LOCK_CLAIMS =
            """
            @When("lockVisitsEveryHost") record ReachesEveryHost(At<Host> host) implements dev.ironwright.protocols.Eventually {
                public boolean holds() { return host.state().epoch() > 0; }
            }
            @When("fair") record HoldsAgain(At<Host> host) implements dev.ironwright.protocols.AlwaysEventually {
                public boolean holds() { return host.state().held(); }
            }
            """;

    private static void assertProved(Loaded model, String claim, int seed) {
        var report =
                Prover.prove(
                        model,
                        ProofRequest.DEFAULT.withProperties(List.of(claim)).withSeed(seed),
                        new Control(),
                        _ -> {});
        assertEquals(new ProofOutcome.Proved(), report.outcome(), "seed " + seed);
        var argument = report.findings().livenessProofs().getFirst();
        assertFalse(argument.fairness().isEmpty(), argument::toString);
        assertTrue(
                argument.caveats().stream().allMatch(it -> it.startsWith("Bound as rank")),
                argument::toString);
    }

    static Loaded edited(Loaded model, String pattern, String replacement) {
        var files =
                Values.map(
                        model.sources().files(),
                        it ->
                                new SourceFile(
                                        it.name(), it.text().replaceAll(pattern, replacement)));
        assertNotEquals(model.sources().files(), files, pattern);
        return Loader.recompile(model.model(), files);
    }

    private static Loaded load(String name) {
        return name.equals("lock")
                ? edited(Loader.load(name), "public record Transfer\\(", LOCK_CLAIMS + "$0")
                : Loader.load(name);
    }

    @Tag("integration")
    @ParameterizedTest
    @CsvSource(textBlock = FIRST_CLAIM)
    void claimIsProved(String model, String claim) {
        assertProved(Loader.load(model), claim, 0);
    }

    @Tag("extended")
    @ParameterizedTest
    @CsvSource(textBlock = OTHER_CLAIMS)
    void otherClaimIsProved(String model, String claim) {
        claimIsProved(model, claim);
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource(textBlock = FIRST_CLAIM + OTHER_CLAIMS)
    void claimIsProvedWithTwoMoreSolverSeeds(String model, String claim) {
        Seeds.share(1, 3).forEach(seed -> assertProved(Loader.load(model), claim, seed));
    }

    @Tag("long")
    @Test
    void lockReachesEveryHostWithoutAChain() {
        assertProved(load("lock"), "ReachesEveryHost", 0);
    }

    /// The columns are the model, the claim, a regular expression for the source, and its replacement.
    @Tag("long")
    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            textBlock =
                    """
                    lock ~ ReachesEveryHost ~ send.at.next ~ send(at.self
                    lock ~ EveryHostGetsTheLock ~ send.at.next ~ send(at.self
                    lock ~ ReachesEveryHost ~ !self.held ~ $0 || at.index() == 7
                    lock ~ EveryHostGetsTheLock ~ .fairDelivery.. ~ .mayStop()
                    lock ~ HoldsAgain ~ .fairDelivery.. ~ $0.roundRobin()
                    two-phase-commit:restarts ~ Terminates ~ return bounds.fair ~ $0 && bounds.resourceManagers < 4
                    two-phase-commit:restarts ~ Terminates ~ .fairRestart.. ~ .mayStop()
                    two-phase-commit ~ EverybodySettles ~ return to.*Decision.ABORT ~ if (self.prepared.isEmpty()) return stay(); $0
                    peterson ~ NobodyStarves ~ Enter.class ~ Leave.class
                    lock-server ~ NoStarvation ~ .fairDelivery.. ~ .roundRobin().stronglyFair(Serve.class)
                    ring-election ~ TheGreatestIsElected ~ roundRobin.. ~ weaklyFair(Start.class)
                    proofs/TicketLock.java ~ NoStarvation ~ counters.serving . 1 ~ counters.serving + 2
                    proofs/Retransmission.java ~ EveryMessageIsAcknowledged ~ to.self..send.in.source.*; ~ stay();
                    paxos-proof:stable-proposer ~ StableProposerDecides ~ acceptors.. - 1 ~ acceptors()
                    """)
    void falseClaimIsNotProved(String model, String claim, String pattern, String replacement) {
        var request =
                ProofRequest.DEFAULT.withProperties(List.of(claim)).withCounterexampleSearch(false);
        var report =
                Prover.prove(
                        edited(load(model), pattern, replacement), request, new Control(), _ -> {});
        assertInstanceOf(ProofOutcome.Undecided.class, report.outcome());
        assertEquals(claim, report.findings().livenessFailure().orElseThrow().claim());
    }
}
