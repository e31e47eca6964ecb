package dev.ironwright.prover;

import static dev.ironwright.prover.ComposedProofsTest.EXPLAINED;
import static dev.ironwright.prover.LivenessTrap.rejected;
import static dev.ironwright.prover.TestModels.assertProved;
import static dev.ironwright.prover.TestModels.edited;
import static dev.ironwright.prover.TestModels.prove;
import static dev.ironwright.prover.TestModels.withMembers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.List;
import java.util.stream.Stream;

/// Tests time limits that start late, and the loss of packets before them. The solver and the
/// walks implement them separately, and must agree on each exact bound.
class SynchronyStartTest {
    private static final String LOSES = "return isLost(packet);";
    private static final String START = "return bounds.start;";

    /// A caller rings with its current number, which it may change once. The first number is lost.
    private static final String BELL =
            """
            import dev.ironwright.protocols.*;
            public class Bell implements Protocol<Bell.Bounds> {
                record Bounds(@Default("3") @Range(min = 0) int start) {}
                record Caller(int number) {}
                record Porter(boolean hasHeard) {}
                record Ring(int number) implements Message {}
                public Setup setup(Bounds bounds) {
                    return new Setup()
                            .hosts(Caller.class, 1, _ -> Outcome.to(new Caller(0)))
                            .hosts(Porter.class, 1, _ -> Outcome.to(new Porter(false)))
                            .clocks(12, 1).fairClocks().fairDelivery().weaklyFair(Call.class).mayStop();
                }
                record Call() implements HostAction<Caller> {
                    public Outcome<Caller> step(Caller self, Local at) {
                        return to(self).send(at.host(Porter.class), new Ring(self.number));
                    }
                }
                record Renumber() implements HostAction<Caller> {
                    public Outcome<Caller> step(Caller self, Local at) { return to(new Caller(1)); }
                }
                record Hear() implements Receive<Porter, Ring> {
                    public Outcome<Porter> step(Porter self, Packet<Ring> in, Local at) { return to(new Porter(true)); }
                }
                static boolean isLost(Packet<?> packet) { return packet.message() instanceof Ring it && it.number == 0; }
                static boolean reaches(Packet<Ring> ring, At<Porter> porter) {
                    return ring.destination().equals(porter.id()) && !isLost(ring);
                }
                @Assumed("Steps eventually take at most two ticks.") record Synchrony(Bounds bounds) implements Timely {
                    public int period() { return 2; }
                    public int delay() { return 2; }
                    public int start() { return bounds.start; }
                    public boolean loses(Packet<?> packet) { return isLost(packet); }
                }
                @ProofOnly @Proof(uses = Synchrony.class) @Helpful(Call.class)
                record Rings(At<Caller> caller, At<Porter> porter, Packets<Ring> rings, Environment time, Bounds bounds)
                        implements Deadline {
                    public HostId clock() { return caller.id(); }
                    public boolean pending() { return rings.stream().noneMatch(it -> reaches(it, porter)); }
                    public long due() { return bounds.start + 2; }
                }
            }
            """;

    /// Before the start, a call may send the lost packet, and so need not do the work.
    private static final String LATE_RINGS =
            edited(
                    edited(
                            BELL,
                            "return rings.stream()",
                            "return time.clock(caller.id()).tick() >= bounds.start &&"
                                    + " rings.stream()"),
                    "record Rings",
                    "record Goal");

    private static final String HEARD =
            withMembers(
                    edited(LATE_RINGS, "record Goal", "record Rings"),
                    """
                    @ProofOnly @Proof(uses = {Synchrony.class, Rings.class})
                    record Goal(At<Caller> caller, At<Porter> porter, Packets<Ring> rings, Environment time, Bounds bounds)
                            implements Deadline {
                        public HostId clock() { return caller.id(); }
                        public boolean pending() { return !porter.state().hasHeard && rings.stream().anyMatch(this::helps); }
                        public long due() { return bounds.start + 4; }
                        @Helpful boolean helps(Packet<Ring> it) { return reaches(it, porter); }
                    }
                    """);

    /// The untimed lemma does not name the time limits, but the claim that rests on it does.
    private static final String EVENTUALLY =
            withMembers(
                    edited(LATE_RINGS, "record Goal", "record Rings"),
                    """
                    @ProofOnly record Arrives(At<Porter> porter, Packets<Ring> rings) implements Settles {
                        public boolean from() { return rings.stream().anyMatch(this::helps); }
                        public boolean to() { return porter.state().hasHeard; }
                        @Helpful boolean helps(Packet<Ring> it) { return reaches(it, porter); }
                    }
                    @ProofOnly @Proof(uses = {Synchrony.class, Arrives.class})
                    record Goal(At<Porter> porter, Packets<Ring> rings) implements LeadsTo {
                        public boolean from() { return rings.stream().anyMatch(it -> reaches(it, porter)); }
                        public boolean to() { return porter.state().hasHeard; }
                    }
                    """);

    /// Once synchrony has begun, the set of lost packets is complete.
    private static final String NO_LATE_LOSS =
            withMembers(
                            edited(
                                    edited(BELL, "record Call()", "record Call(Clock now)"),
                                    "new Ring(self.number)",
                                    "new Ring(now.tick() >= 3 ? self.number - 2 : 1)"),
                            """
                            @ProofOnly @Proof(uses = Synchrony.class)
                            record Goal(Packets<Ring> rings, Bounds bounds) implements Timed {
                                public boolean holds() { return bounds.start > 3 || rings.stream().noneMatch(it -> isLost(it)); }
                            }
                            """)
                    .replace("it.number == 0", "it.number < 0");

    private static final String TIGHT = edited(HEARD, "bounds.start + 4", "bounds.start + 3");
    private static final String LATER_START = edited(LATE_RINGS, START, "return bounds.start + 1;");

    /// The only packet is lost, so the porter may wait forever.
    private static final String NEEDS_LOST =
            HEARD.replace(" && !isLost(ring)", "")
                    .replace("{Synchrony.class, Rings.class}", "Synchrony.class")
                    .replace(
                            "to(self).send(at.host(Porter.class), new Ring(self.number))", "stay()")
                    .replace(
                            "_ -> Outcome.to(new Caller(0))",
                            "at -> Outcome.to(new Caller(0)).send(at.host(Porter.class), new"
                                    + " Ring(0))");

    private static final String EARLY_LOSS =
            edited(NO_LATE_LOSS, "bounds.start > 3", "bounds.start > 4");

    @Tag("integration")
    @Test
    void proofStatesTheStartAndTheLoss() {
        var report = prove(HEARD, EXPLAINED);

        assertProved(report);
        assertEquals(List.of(), report.findings().livenessProofs().getLast().caveats());
        assertTrue(
                report.assumptions().stream()
                        .anyMatch(it ->
                                it.contains("reaches `bounds.start`") && it.contains("`loses`")),
                report.assumptions()::toString);
    }

    static Stream<String> trueClaims() {
        return Stream.of(LATE_RINGS, EVENTUALLY, NO_LATE_LOSS);
    }

    /// The walks precede the solver, so they must not refute these either.
    @Tag("long")
    @ParameterizedTest(name = "{index}")
    @MethodSource("trueClaims")
    void trueClaimIsProved(String source) {
        assertProved(prove(source, EXPLAINED));
    }

    static Stream<String> falseClaims() {
        return Stream.of(
                TIGHT,
                LATER_START,
                edited(LATE_RINGS, LOSES, "return false;"),
                NEEDS_LOST,
                edited(EARLY_LOSS, "@Default(\"3\")", "@Default(\"4\")"));
    }

    @Tag("long")
    @ParameterizedTest(name = "{index}")
    @MethodSource("falseClaims")
    void walksRefuteAFalseClaim(String source) {
        assertInstanceOf(ProofOutcome.Violated.class, prove(source, EXPLAINED).outcome());
    }

    @Tag("integration")
    @Test
    void waitCountsOnlyFromTheStart() {
        rejected("a start after the work", "leaves enough time", LATER_START).assertCaught();
    }

    static Stream<LivenessTrap> traps() {
        var doesTheWork = "Call does the work";
        var isFair = "the delivery of the helpful packets is fair";
        var throwing = "if (bounds.start > 30) throw new IllegalStateException(); ";
        var anyRing = "ring.destination().equals(porter.id());";
        var goodRing = "ring.destination().equals(porter.id()) && !isLost(ring);";
        return Stream.of(
                rejected("a tight bound", "leaves enough time", TIGHT),
                rejected("a start that throws", "`start()` does not throw", LATE_RINGS)
                        .with(START, throwing + START),
                rejected("a lost packet that helps", "delivery of Ring is enabled", HEARD)
                        .with(goodRing, anyRing),
                rejected("a lost packet that helps a lemma", isFair, EVENTUALLY)
                        .with(goodRing, anyRing),
                rejected("a loss that throws, and is not delivered", isFair, EVENTUALLY)
                        .with(LOSES, throwing + LOSES),
                rejected("a loss that throws, and is still sent", doesTheWork, LATE_RINGS)
                        .with(LOSES, throwing + LOSES),
                rejected("a useless packet that is not lost", doesTheWork, LATE_RINGS)
                        .with(LOSES, "return false;"),
                rejected(
                        "a packet that is lost just before the start",
                        "Call preserves it",
                        EARLY_LOSS),
                rejected("a start that throws, and ends no loss", "Call preserves it", NO_LATE_LOSS)
                        .with(
                                START,
                                "if (bounds.start == 1) throw new IllegalStateException(); "
                                        + START),
                rejected("a loss of the state", "other than the bounds", LATE_RINGS)
                        .with("Synchrony(Bounds", "Synchrony(At<Caller> caller, Bounds"));
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("traps")
    void trapIsCaught(LivenessTrap trap) {
        trap.assertCaught();
    }
}
