package dev.ironwright.prover;

import static dev.ironwright.prover.ComposedProofsTest.EXPLAINED;
import static dev.ironwright.prover.ComposedProofsTest.SOLVER_ONLY;
import static dev.ironwright.prover.LivenessTrap.rejected;
import static dev.ironwright.prover.TestModels.assertProved;
import static dev.ironwright.prover.TestModels.edited;
import static dev.ironwright.prover.TestModels.prove;
import static dev.ironwright.prover.TestModels.withMembers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.ironwright.protocols.Values;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Tests timed claims that rest on each other, and the cycles that are circular arguments.
class TimedCyclesTest {
    static final String SYNCHRONY =
            """
            @Assumed("Steps take at most two ticks.") record Synchrony() implements Timely {
                public int period() { return 2; }
                public int delay() { return 2; }
            }
            """;

    /// A host prepares and commits one slot after the other.
    private static final String MODEL =
            withMembers(
                    """
                    import dev.ironwright.protocols.*;
                    public class Log implements Protocol<Log.Bounds> {
                        record Bounds(@Default("1") @Range(min = 1) int hosts) {}
                        record Host(int slot, boolean isPrepared) {}
                        public Setup setup(Bounds bounds) {
                            return new Setup().hosts(Host.class, bounds.hosts, _ -> Outcome.to(new Host(0, false)))
                                    .clocks(9).weaklyFair(Prepare.class, Commit.class);
                        }
                        record Prepare() implements HostAction<Host> {
                            public Outcome<Host> step(Host self, Local at) { return self.isPrepared ? skip("is prepared") : to(new Host(self.slot, true)); }
                        }
                        record Commit() implements HostAction<Host> {
                            public Outcome<Host> step(Host self, Local at) { return self.isPrepared ? to(new Host(self.slot + 1, false)) : skip("waits"); }
                        }
                    }
                    """,
                    SYNCHRONY);

    /// The cycle has two deadlines with helpful steps, and one that follows in the same
    /// state.
    private static final String DEADLINES =
            withMembers(
                    MODEL,
                    """
                    @ProofOnly @Proof(uses = {Synchrony.class, Goal.class}) @Helpful(Prepare.class)
                    record Prepares(At<Host> host, Environment time) implements Deadline {
                        public HostId clock() { return host.id(); }
                        public boolean pending() { return !host.state().isPrepared; }
                        public long due() { return 4 * host.state().slot + 2; }
                    }
                    @ProofOnly @Proof(uses = Prepares.class) @Helpful(Commit.class)
                    record Commits(At<Host> host, Environment time) implements Deadline {
                        public HostId clock() { return host.id(); }
                        public boolean pending() { return host.state().isPrepared; }
                        public long due() { return 4 * host.state().slot + 4; }
                    }
                    @ProofOnly @Proof(uses = Commits.class)
                    record Goal(At<Host> host, Environment time) implements Deadline {
                        public HostId clock() { return host.id(); }
                        public boolean pending() { return host.state().isPrepared; }
                        public long due() { return 4 * host.state().slot + 4; }
                    }
                    """);

    private static final String STATE = "At<Host> host, Environment time, Bounds bounds";
    private static final String EARLY = timed("time.clock(host.id()).tick() < 50");
    private static final String LARGE = timed("bounds.hosts > 30");
    private static final String LATE =
            """
            Deadline {
                public HostId clock() { return host.id(); }
                public boolean pending() { return true; }
                public long due() { return 50; }
            }
            """;

    private static String timed(String holds) {
        return "Timed { public boolean holds() { return " + holds + "; } }";
    }

    /// Returns a model in which `Goal` and `Other` name each other.
    private static String cycle(String goal, String otherComponents, String other) {
        return withMembers(
                MODEL,
                """
                @ProofOnly @Proof(uses = {Synchrony.class, Other.class}) record Goal(%s) implements %s
                @ProofOnly @Proof(uses = Goal.class) record Other(%s) implements %s
                """
                        .formatted(STATE, goal, otherComponents, other));
    }

    @Tag("integration")
    @Test
    void everyMemberRestsOnTheFairnessOfTheWholeCycle() {
        var report = prove(DEADLINES, SOLVER_ONLY);

        assertProved(report);
        var fairness = Set.of("weak fairness of Prepare", "weak fairness of Commit");
        assertEquals(
                List.of(fairness, fairness, fairness),
                Values.map(report.findings().livenessProofs(), it -> Set.copyOf(it.fairness())));
    }

    @Tag("integration")
    @Test
    void cycleThatServesNoOtherClaimIsRequiredByLiveness() {
        var request = ProofRequest.DEFAULT.withLiveness(true).withCounterexampleSearch(false);

        var report = prove(DEADLINES, request);

        assertEquals(
                Set.of("Prepares", "Commits", "Goal"),
                Set.copyOf(report.findings().requestedClaims()));
        var steps = report.findings().livenessProofs().getLast().steps();
        assertEquals(
                "Its lemmas rest on it too, so all are proved together by induction on the steps.",
                steps.getLast());
    }

    @Tag("integration")
    @Test
    void claimsDoNotFollowFromEachOther() {
        rejected("two claims", "(clock tick) preserves it", cycle(EARLY, STATE, EARLY))
                .assertCaught();
    }

    @Tag("long")
    @Test
    void everyMemberRestsOnTheContractsOfTheWholeCycle() {
        var source =
                withMembers(
                        edited(
                                DEADLINES,
                                "Host(self.slot, true)",
                                "Host(self.slot, works(at.index()))"),
                        """
                        @Opaque static boolean works(int index) { return !("" + index).equals("777777"); }
                        record Works(int index) implements Contract { public boolean holds() { return works(index); } }
                        """);
        var claims = List.of("Goal", "Prepares", "Commits");

        var report = prove(source, SOLVER_ONLY.withProperties(claims));

        assertEquals("proved-assuming-contracts", report.outcome().label());
        for (var claim : claims) {
            var contracts = Values.map(report.testedContractsOf(claim), ContractUse::name);
            assertEquals(List.of("Works"), contracts, claim);
        }
    }

    @Tag("long")
    @Test
    void walksRefuteATightDeadlineOfACycle() {
        var source = edited(DEADLINES, "slot + 4", "slot + 3");

        rejected("a tight deadline", "Prepare leaves enough time", source).assertCaught();
        assertInstanceOf(ProofOutcome.Violated.class, prove(source, EXPLAINED).outcome());
    }

    static Stream<LivenessTrap> traps() {
        var untimed = EARLY.replace("Timed", "EventuallyAlways");
        var itself = "rests on itself";
        return Stream.of(
                rejected("a missing edge", "Commit leaves enough time", DEADLINES)
                        .with("{Synchrony.class, Goal.class}", "Synchrony.class"),
                rejected("deadlines in one state", "circular", cycle(LATE, STATE, LATE)),
                rejected("a deadline from itself", "circular", cycle(LATE, STATE, EARLY))
                        .with("Other.class}", "Goal.class}"),
                rejected("a claim from itself", "preserves it", cycle(EARLY, STATE, EARLY))
                        .with("Other.class}", "Goal.class}"),
                rejected(
                        "a claim from its deadline",
                        "Other: it was not shown that (clock tick)",
                        cycle(LATE, STATE, EARLY.replace("<", "<="))),
                rejected("an untimed claim", itself, cycle(EARLY, STATE, untimed)),
                rejected("untimed claims", "circular", cycle(untimed, STATE, untimed)),
                rejected("a claim about the bounds", itself, cycle(LARGE, "Bounds bounds", LARGE)),
                rejected(
                        "an untimed claim about the bounds",
                        itself,
                        cycle(LARGE, "Bounds bounds", LARGE.replace("Timed", "Eventually"))),
                rejected("a base case", "holds initially", cycle(LARGE, STATE, LARGE)),
                rejected(
                        "a claim about a parameter",
                        "holds initially",
                        cycle(LARGE, "boolean any, Bounds bounds", LARGE)),
                rejected("the base case of a deadline", "enough time initially", DEADLINES)
                        .with("4 * host.state().slot", "4 * host.state().slot - 9"));
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("traps")
    void trapIsCaught(LivenessTrap trap) {
        trap.assertCaught();
    }
}
