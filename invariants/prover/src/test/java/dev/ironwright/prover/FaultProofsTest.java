package dev.ironwright.prover;

import static dev.ironwright.prover.TestModels.TOKEN_RING;
import static dev.ironwright.prover.TestModels.assertProved;
import static dev.ironwright.prover.TestModels.edited;
import static dev.ironwright.prover.TestModels.openObligationOf;
import static dev.ironwright.prover.TestModels.prove;
import static dev.ironwright.prover.TestModels.withMembers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Verdict;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.Map;

/// Tests proofs of models with crashes, drops, duplicates and partitions.
@Tag("integration")
class FaultProofsTest {
    /// Each voter votes once, because its vote is durable. Only its draft is volatile.
    private static final String VOTING =
            """
            import dev.ironwright.protocols.*;
            import java.util.*;

            public class Voting implements Protocol<Voting.Bounds> {
                record Bounds(@Default("2") @Range(min = 1) int voters, @Default("1") int crashes) {}
                record Voter(int index, boolean hasVoted, Optional<Boolean> draft) {}
                record Vote(boolean yes) implements Message {}

                public Setup setup(Bounds bounds) {
                    return new Setup()
                        .hosts(Voter.class, bounds.voters(), at -> Outcome.to(new Voter(at.index(), false, Optional.empty())))
                        .faults(new Faults().crashes(Voter.class, bounds.crashes(), v -> recover(v)))
                        .fairRestart();
                }
                static Voter recover(Voter v) { return new Voter(v.index, v.hasVoted, Optional.empty()); }
                static Voter forget(Voter v) { return new Voter(v.index, false, Optional.empty()); }
                record Draft(boolean yes) implements HostAction<Voter> {
                    public Outcome<Voter> step(Voter self, Local at) {
                        return to(new Voter(self.index, self.hasVoted, Optional.of(yes)));
                    }
                }
                record Cast() implements HostAction<Voter> {
                    public Outcome<Voter> step(Voter self, Local at) {
                        if (self.hasVoted || self.draft.isEmpty()) return skip("cannot vote");
                        return to(new Voter(self.index, true, self.draft)).send(at.next(), new Vote(self.draft.get()));
                    }
                }
                record OneVote(Packet<Vote> a, Packet<Vote> b) implements Invariant {
                    public boolean holds() { return !a.source().equals(b.source()) || a.message().equals(b.message()); }
                }
                record VoteIsRecorded(Packet<Vote> vote, At<Voter> voter) implements Invariant {
                    public boolean holds() { return !vote.source().equals(voter.id()) || voter.state().hasVoted; }
                }
            }
            """;

    private static final String CRASHES = "crashes(Voter.class, bounds.crashes(), v -> recover(v))";

    /// Makes the loss of the token a violation.
    private static final String TOKEN_EXISTS =
            """
            record TokenExists(Hosts<Node> nodes, Packets<Token> tokens) implements Invariant {
                public boolean holds() { return !tokens.isEmpty() || nodes.states().anyMatch(n -> n.holds); }
            }
            """;

    private static String ringWith(String faults) {
        return edited(
                TOKEN_RING,
                "Network.UNORDERED)",
                "Network.UNORDERED).faults(new Faults()." + faults + ")");
    }

    @Test
    void durableVoteIsProvedForAnyNumberOfCrashes() {
        assertProved(prove(VOTING));
    }

    @Test
    void volatileVoteGivesATraceWithACrashUnlessTheBudgetIsZero() {
        var source = edited(VOTING, "v -> recover(v)", "Voting::forget");
        var outcome = assertInstanceOf(ProofOutcome.Violated.class, prove(source).outcome());
        assertEquals("(voter crash) preserves VoteIsRecorded", outcome.obligation().description());
        var trace = assertInstanceOf(Verdict.Violated.class, outcome.search().verdict()).trace();
        assertInstanceOf(Step.Crash.class, trace.transitions().getLast().step());
        assertProved(prove(source, ProofRequest.DEFAULT.withFixedBounds(Map.of("crashes", "0"))));
    }

    @Test
    void crashWithSeveralSafeOutcomesIsProved() {
        assertProved(
                prove(
                        edited(
                                VOTING,
                                CRASHES,
                                "crashesOneOf(Voter.class, 1, v -> List.of(v, recover(v)))")));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '@',
            textBlock =
                    """
                    crashes(Voter.class, 1, v -> v.index == 1000 ? forget(v) : v)                    @ preserves VoteIsRecorded
                    crashesOneOf(Voter.class, 1, v -> List.of(v, v.index == 1000 ? forget(v) : v))   @ preserves VoteIsRecorded
                    crashes(Voter.class, bounds.voters() > 1000 ? 1 : 0, Voting::forget)             @ preserves VoteIsRecorded
                    crashes(Voter.class, 1, Voting::forget)).faults(new Faults().crashes(Voter.class, bounds.voters() < 1000 ? 1 : 0, v -> v) @ preserves VoteIsRecorded
                    crashes(Voter.class, 1, v -> v.index == 1000 && v.draft.get() ? recover(v) : v)  @ runs without errors
                    crashesOneOf(Voter.class, 1, v -> v.hasVoted ? List.of() : List.of(v))           @ runs without errors
                    """)
    void faultyCrashIsNotProved(String crashes, String obligation) {
        assertEquals(
                "(voter crash) " + obligation, openObligationOf(edited(VOTING, CRASHES, crashes)));
    }

    @Test
    void stepInvariantMustAllowCrashes() {
        var claim =
                """
                record DraftStays(Change<Voter> voter) implements StepInvariant {
                    public boolean holds() { return voter.before().draft.isEmpty() || voter.after().draft.isPresent(); }
                }
                """;
        assertEquals(
                "(voter crash) preserves DraftStays", openObligationOf(withMembers(VOTING, claim)));
    }

    @Test
    void claimThatReadsTheEnvironmentIsUnsupported() {
        var claim =
                """
                record AllUp(Environment environment) implements Invariant {
                    public boolean holds() { return environment.down().isEmpty(); }
                }
                """;
        var outcome = prove(withMembers(VOTING, claim)).outcome();
        assertEquals(
                "an Environment component in a model without clocks",
                assertInstanceOf(ProofOutcome.Unsupported.class, outcome).construct());
    }

    @Test
    void ringToleratesLossButNotDuplicates() {
        assertProved(prove(ringWith("drops(1).partitions(1)")));
        var obligation = openObligationOf(ringWith("duplicates(1)"));
        assertTrue(obligation.startsWith("Take preserves"), obligation);
    }

    @Test
    void dropsAndPartitionsLosePacketsUnlessTheirBudgetIsZero() {
        assertProved(prove(withMembers(ringWith("drops(0).duplicates(0)"), TOKEN_EXISTS)));
        for (var faults : new String[] {"drops(1)", "partitions(1, Faults.Partition.ONE_WAY)"}) {
            assertEquals(
                    "(packet loss) preserves TokenExists",
                    openObligationOf(withMembers(ringWith(faults), TOKEN_EXISTS)));
        }
    }
}
