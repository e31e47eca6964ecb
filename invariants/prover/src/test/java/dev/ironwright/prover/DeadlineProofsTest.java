package dev.ironwright.prover;

import static dev.ironwright.prover.TestModels.assertProved;
import static dev.ironwright.prover.TestModels.edited;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.search.SuccessorGenerator;
import dev.ironwright.invariants.liveness.LivenessChecker;
import dev.ironwright.protocols.Deadline;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.prover.liveness.LivenessResult;
import dev.ironwright.prover.liveness.Remark;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// Tests time bounds on a request that is delivered and then processed.
class DeadlineProofsTest {
    private static final String JOB =
            """
            import dev.ironwright.protocols.*;

            public class Job implements Protocol<Job.Bounds> {
                record Bounds(@Default("1") @Range(min = 1) int period, @Default("2") @Range(min = 1) int delay) {}
                record Boss(boolean hasAsked, int since) {}
                record Worker(int stage) {}
                record Order() implements Message {}

                public Setup setup(Bounds bounds) {
                    return new Setup()
                            .hosts(Boss.class, 1, _ -> Outcome.to(new Boss(false, 0)))
                            .hosts(Worker.class, 1, _ -> Outcome.to(new Worker(0)))
                            .over(Network.UNORDERED).clocks(9, 1).mayStop()
                            .fairDelivery().weaklyFair(Finish.class);
                }
                record Ask(Clock now) implements HostAction<Boss> {
                    public Outcome<Boss> step(Boss self, Local at) {
                        if (self.hasAsked) return skip("has asked");
                        return to(new Boss(true, now.tick())).send(at.host(Worker.class), new Order());
                    }
                }
                record Start() implements Receive<Worker, Order> {
                    public Outcome<Worker> step(Worker self, Packet<Order> in, Local at) {
                        return to(new Worker(Math.max(1, self.stage)));
                    }
                }
                record Finish() implements HostAction<Worker> {
                    public Outcome<Worker> step(Worker self, Local at) {
                        return self.stage == 1 ? to(new Worker(2)) : skip("has no work");
                    }
                }
                @ProofOnly interface Times {
                    @Assumed("Steps take bounded time.")
                    record Synchrony(Bounds bounds) implements Timely {
                        public int period() { return bounds.period; }
                        public int delay() { return bounds.delay; }
                    }
                    @Proof
                    record IsSent(At<Boss> boss, At<Worker> worker, Packets<Order> orders) implements Invariant {
                        public boolean holds() {
                            return !boss.state().hasAsked || worker.state().stage > 0
                                    || orders.stream().anyMatch(it -> it.destination().equals(worker.id()));
                        }
                    }
                    @Proof(uses = {Synchrony.class, IsSent.class})
                    record Starts(At<Boss> boss, At<Worker> worker, Environment time, Bounds bounds) implements Deadline {
                        public HostId clock() { return boss.id(); }
                        public boolean pending() { return boss.state().hasAsked && worker.state().stage < 1; }
                        public long due() { return boss.state().since + bounds.delay; }
                        @Helpful boolean helps(Packet<Order> it) { return it.destination().equals(worker.id()); }
                    }
                    @Proof(uses = Starts.class) @Helpful(Finish.class)
                    record Ends(At<Boss> boss, At<Worker> worker, Environment time, Bounds bounds) implements Deadline {
                        public HostId clock() { return boss.id(); }
                        public boolean pending() { return boss.state().hasAsked && worker.state().stage == 1; }
                        public long due() { return boss.state().since + bounds.delay + bounds.period; }
                    }
                }
            }
            """;

    private static final String TOO_TIGHT = edited(JOB, "+ bounds.period", "+ bounds.period - 1");
    private static final ProofRequest ENDS = ProofRequest.DEFAULT.withProperties(List.of("Ends"));

    private static LivenessResult.Proved proofOf(String source) {
        var report = TestModels.prove(source, ENDS);
        assertProved(report);
        return report.findings().livenessProofs().getLast();
    }

    private static Verdict.Violated violationOf(String source, ProofRequest request) {
        var outcome =
                assertInstanceOf(
                        ProofOutcome.Violated.class, TestModels.prove(source, request).outcome());
        assertFalse(outcome.search().findsShortest());
        var violation = assertInstanceOf(Verdict.Violated.class, outcome.search().verdict());
        var steps = new SuccessorGenerator(outcome.search().instance());
        var state = violation.trace().initial();
        assertTrue(steps.initialStates().contains(state));
        for (var transition : violation.trace().transitions()) {
            assertTrue(steps.successors(state).contains(transition), transition::toString);
            state = transition.after();
        }
        return violation;
    }

    @Test
    void proofStatesItsBound() {
        var proof = proofOf(JOB);
        assertTrue(
                proof.bound()
                        .orElseThrow()
                        .contains("`boss.state().since + bounds.delay + bounds.period`"));
        assertEquals(List.of(), proof.caveats());
    }

    @Test
    void falseDeadlineGetsAShortTrace() {
        var violation = violationOf(TOO_TIGHT, ENDS);
        var deadline = (Deadline) violation.tuple();
        assertEquals("Ends", violation.property());
        assertEquals(deadline.due() + 1, deadline.time().clock(deadline.clock()).tick());
        // Ask, Start, three ticks of the boss, and the two that the skew demands of the worker.
        assertEquals(7, violation.trace().transitions().size());
    }

    @Test
    @Tag("integration")
    void deadlineAfterTheLastTickGetsATrace() {
        assertEquals(
                "Ends", violationOf(edited(TOO_TIGHT, "clocks(9", "clocks(1"), ENDS).property());
    }

    @Test
    @Tag("integration")
    void walksUseBoundsThatSatisfyTheAssumptions() {
        var source =
                edited(
                        TOO_TIGHT,
                        "Timely {",
                        "Timely { public boolean holds() { return bounds.delay > 2; }");
        var deadline = (Deadline) violationOf(source, ENDS).tuple();
        assertTrue(deadline.due() >= 3);
    }

    @ParameterizedTest
    @Tag("integration")
    @CsvSource({"0, false", "99, true"})
    void claimThatAssumesTimeLimitsNeedsAnExecutionThatTriggersIt(int delay, boolean lacksWitness) {
        var claim =
                """
                @Proof(uses = Synchrony.class) @Helpful(Finish.class)
                record Finishes(At<Worker> worker, Bounds bounds) implements LeadsTo {
                    public boolean from() { return worker.state().stage == 1 && bounds.delay >= %s; }
                    public boolean to() { return worker.state().stage == 2; }
                }
                """
                        .formatted(delay);
        var source = edited(JOB, "interface Times {", "interface Times {" + claim);

        var report =
                TestModels.prove(source, ProofRequest.DEFAULT.withProperties(List.of("Finishes")));

        TestModels.assertProved(report);
        var proof = report.findings().livenessProofs().getLast();
        assertEquals(lacksWitness, proof.remarkOf(Remark.Kind.NO_WITNESS).isPresent());
    }

    @Test
    @Tag("integration")
    void untestedOrIdleDeadlineGetsARemark() {
        var untested =
                edited(
                        JOB,
                        "Timely {",
                        "Timely { public boolean holds() { return bounds.delay > 99; }");
        assertTrue(
                proofOf(untested).caveats().getFirst().contains("no timely execution was tested"));
        var idle = edited(JOB, "state().stage == 1", "state().stage == 1 && bounds.delay < 0");
        var remarks = Values.map(proofOf(idle).caveats(), it -> it.substring(0, it.indexOf(':')));
        assertEquals(List.of("Vacuous", "No witness"), remarks);
    }

    @ParameterizedTest
    @Tag("integration")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    @ProofOnly interface | interface | only a proof supports
                    {Synchrony.class, | { | exactly one Timely
                    @Proof(uses = Starts.class) | @Assumed("It ends.") | cannot be @Assumed
                    Synchrony(Bounds | Synchrony(At<Boss> boss, Bounds | other than the bounds
                    """)
    void malformedTimingIsRejected(String oldText, String newText, String message) {
        var source = edited(JOB, oldText, newText);
        var error = assertThrows(RuntimeException.class, () -> TestModels.prove(source, ENDS));
        assertTrue(error.getMessage().contains(message), error::getMessage);
    }

    @Test
    void searchNeverDecidesATimedClaim() {
        var instance =
                Prover.modelWithProofOnlyClaims(TestModels.load(TOO_TIGHT))
                        .within(Map.of(), Optional.empty());
        var error =
                assertThrows(
                        MistakeException.class,
                        () ->
                                LivenessChecker.check(
                                        instance, Plan.DEFAULT, new Control(), _ -> {}));
        assertTrue(error.getMessage().contains("time limits of Synchrony"), error::getMessage);
    }

    /// The rule and the walks are independent, and both must find the exact bound.
    @ParameterizedTest
    @Tag("integration")
    @ValueSource(ints = {0, 1, 2, 3})
    void ruleAndWalksAgreeOnRandomLimits(int seed) {
        var random = Seeds.random(seed);
        int period = random.nextInt(1, 4);
        int delay = random.nextInt(1, 4);
        var network = List.of("UNORDERED", "ORDERED", "UNORDERED_DUPLICATING").get(seed % 3);
        var clocks = "clocks(12, " + random.nextInt(1, 4);
        UnaryOperator<String> vary =
                it -> edited(edited(it, "UNORDERED", network), "clocks(9, 1", clocks);
        var request = ENDS.withFixedBounds(Map.of("period", "" + period, "delay", "" + delay));
        assertProved(TestModels.prove(vary.apply(JOB), request));
        assertFalse(
                TestModels.prove(vary.apply(TOO_TIGHT), request.withCounterexampleSearch(false))
                        .isProved());
        assertEquals("Ends", violationOf(vary.apply(TOO_TIGHT), request).property());
    }
}
