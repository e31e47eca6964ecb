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

import dev.ironwright.prover.liveness.Remark;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Tests time limits that start late, and the loss of packets before them. The solver and the
/// walks implement them separately, and must agree on each exact bound.
class SynchronyStartTest {
    private static final String START = "public int start() { return bounds.start; }";
    private static final String SURVIVES =
            " public boolean survives(Packet<?> it) { return true; }";
    private static final String DUE = "return bounds.start + 4;";

    /// A caller rings initially, and again and again. Its rings are equal, so on the default
    /// network only the first one changes the state.
    private static final String BELL =
            """
            import dev.ironwright.protocols.*;
            public class Bell implements Protocol<Bell.Bounds> {
                record Bounds(@Default("3") @Range(min = 0) int start) {}
                record Caller() {}
                record Porter(boolean hasHeard) {}
                record Ring() implements Message {}
                public Setup setup(Bounds bounds) {
                    return new Setup()
                            .hosts(Caller.class, 1, at -> Outcome.to(new Caller()).send(at.host(Porter.class), new Ring()))
                            .hosts(Porter.class, 1, _ -> Outcome.to(new Porter(false)))
                            .clocks(12, 1).fairClocks().fairDelivery().weaklyFair(Call.class).mayStop();
                }
                record Call() implements HostAction<Caller> {
                    public Outcome<Caller> step(Caller self, Local at) { return to(self).send(at.host(Porter.class), new Ring()); }
                }
                record Hear() implements Receive<Porter, Ring> {
                    public Outcome<Porter> step(Porter self, Packet<Ring> in, Local at) { return to(new Porter(true)); }
                }
                static boolean reaches(Packet<Ring> ring, At<Porter> porter, Environment time) {
                    return ring.destination().equals(porter.id()) && time.isTimely(ring);
                }
                @Assumed("Steps eventually take at most two ticks.") record Synchrony(Bounds bounds) implements Timely {
                    public int period() { return 2; }
                    public int delay() { return 2; }
                    public int start() { return bounds.start; }
                }
            }
            """;

    /// The first ring may be lost, so the bound includes one period for its repetition.
    private static final String HEARD =
            withMembers(
                    BELL,
                    """
                    @ProofOnly @Proof(uses = Synchrony.class) @Helpful(Call.class)
                    record Rings(At<Caller> caller, At<Porter> porter, Packets<Ring> rings, Environment time, Bounds bounds)
                            implements Deadline {
                        public HostId clock() { return porter.id(); }
                        public boolean pending() {
                            return time.clock(porter.id()).tick() >= bounds.start && !porter.state().hasHeard
                                    && rings.stream().noneMatch(it -> reaches(it, porter, time));
                        }
                        public long due() { return bounds.start + 2; }
                    }
                    @ProofOnly @Proof(uses = {Synchrony.class, Rings.class})
                    record Arrives(At<Porter> porter, Packets<Ring> rings, Environment time, Bounds bounds) implements Deadline {
                        public HostId clock() { return porter.id(); }
                        public boolean pending() { return !porter.state().hasHeard && rings.stream().anyMatch(this::helps); }
                        public long due() { return bounds.start + 2 + 2; }
                        @Helpful boolean helps(Packet<Ring> it) { return reaches(it, porter, time); }
                    }
                    @ProofOnly @Proof(uses = {Rings.class, Arrives.class})
                    record Goal(At<Porter> porter, Environment time, Bounds bounds) implements Deadline {
                        public HostId clock() { return porter.id(); }
                        public boolean pending() { return !porter.state().hasHeard; }
                        public long due() { return bounds.start + 4; }
                    }
                    """);

    /// This bound allows no time for a repetition, so it needs the first ring.
    private static final String FIRST_RING =
            withMembers(
                            BELL,
                            """
                            @ProofOnly @Proof(uses = Synchrony.class)
                            record Goal(Packet<Ring> ring, At<Porter> porter, Environment time, Bounds bounds) implements Deadline {
                                public HostId clock() { return porter.id(); }
                                public boolean pending() { return helps(ring) && !porter.state().hasHeard; }
                                public long due() { return bounds.start + 2; }
                                @Helpful boolean helps(Packet<Ring> it) { return it.equals(ring) && it.destination().equals(porter.id()); }
                            }
                            """)
                    .replace("to(self).send(at.host(Porter.class), new Ring())", "stay()");

    /// The untimed lemma does not name the time limits, but the claim that rests on it does.
    private static final String EVENTUALLY =
            withMembers(
                    BELL,
                    """
                    @ProofOnly record Arrives(At<Porter> porter, Packets<Ring> rings) implements Settles {
                        public boolean from() { return rings.stream().anyMatch(this::helps); }
                        public boolean to() { return porter.state().hasHeard; }
                        @Helpful boolean helps(Packet<Ring> it) { return it.destination().equals(porter.id()); }
                    }
                    @ProofOnly @Proof(uses = {Synchrony.class, Arrives.class})
                    record Goal(At<Porter> porter, Packets<Ring> rings) implements LeadsTo {
                        public boolean from() { return rings.stream().anyMatch(it -> it.destination().equals(porter.id())); }
                        public boolean to() { return porter.state().hasHeard; }
                    }
                    """);

    /// No packet is timely before some clock has reached the start.
    private static final String NOT_EARLY =
            withMembers(
                    BELL,
                    """
                    @ProofOnly @Proof(uses = Synchrony.class)
                    record Goal(Packets<Ring> rings, Environment time, Bounds bounds) implements Timed {
                        public boolean holds() {
                            return !time.isTimely(new Packet<>(HostId.of(Caller.class, 0), HostId.of(Porter.class, 0), new Ring()))
                                    || time.clocks().values().stream().anyMatch(it -> it.tick() >= bounds.start);
                        }
                    }
                    """);

    private static final String TIGHT = edited(HEARD, DUE, "return bounds.start + 3;");
    private static final String LATER_START = edited(HEARD, START, START.replace(";", " + 1;"));
    private static final String TOO_EARLY = edited(NOT_EARLY, ">= bounds.start", "> bounds.start");

    private static String surviving(String source) {
        return edited(source, START, START + SURVIVES);
    }

    private static String consuming(String source) {
        return edited(source, ".clocks(12, 1)", ".over(Network.UNORDERED).clocks(12, 1)");
    }

    @Tag("integration")
    @Test
    void boundThatIncludesTheRepetitionIsProved() {
        var report = prove(HEARD, EXPLAINED);

        assertProved(report);
        assertEquals(List.of(), report.findings().livenessProofs().getLast().caveats());
        assertTrue(
                report.assumptions().stream()
                        .anyMatch(it ->
                                it.contains("reaches `bounds.start`")
                                        && it.endsWith("need not arrive.")),
                report.assumptions()::toString);
    }

    @Tag("integration")
    @Test
    void boundThatOmitsTheRepetitionIsViolated() {
        var outcome = prove(TIGHT, EXPLAINED).outcome();

        assertEquals(
                Optional.of("Goal"),
                assertInstanceOf(ProofOutcome.Violated.class, outcome).claimName());
    }

    @Tag("integration")
    @Test
    void earlyPacketIsNotHelpful() {
        rejected("an early packet", "sent since synchrony began", FIRST_RING).assertCaught();
    }

    @Test
    void removedMethodIsRejected() {
        rejected("lost packets", "declares `loses`", HEARD)
                .with(START, START + SURVIVES.replace("survives", "loses"))
                .assertCaught();
    }

    /// The deadline becomes pending, but no clock can then pass it.
    @Tag("integration")
    @Test
    void witnessMustPassTheDeadline() {
        var stopped =
                withMembers(
                        edited(BELL, ".mayStop()", ".mayStop().assume(\"it\", Soon.class)"),
                        """
                        @ProofOnly @Proof(uses = Synchrony.class)
                        record Goal(At<Porter> porter, Environment time, Bounds bounds) implements Deadline {
                            public HostId clock() { return porter.id(); }
                            public boolean pending() { return time.clock(clock()).tick() == bounds.start; }
                            public long due() { return bounds.start + 4; }
                        }
                        record Soon(At<Caller> caller, Environment time, Bounds bounds) implements Constraint {
                            public boolean holds() { return time.clock(caller.id()).tick() <= bounds.start + 4; }
                        }
                        """);

        var remark = witnessRemarkOf(stopped).orElseThrow();
        assertTrue(remark.contains("time stopped"), remark);
    }

    @Tag("extended")
    @Test
    void witnessRunsPastTheLastTickOfTheSetup() {
        assertEquals(
                Optional.empty(),
                witnessRemarkOf(edited(HEARD, DUE, "return bounds.start + 500;")));
        var remark =
                witnessRemarkOf(edited(HEARD, DUE, "return bounds.start + 50_000;")).orElseThrow();
        assertTrue(remark.contains("only until tick 1024"), remark);
    }

    private static Optional<String> witnessRemarkOf(String source) {
        var proof = prove(source, EXPLAINED).findings().livenessProofs().getLast();
        return proof.remarkOf(Remark.Kind.NO_WITNESS).map(Object::toString);
    }

    static Stream<String> trueClaims() {
        return Stream.of(
                consuming(HEARD),
                surviving(FIRST_RING),
                surviving(EVENTUALLY),
                NOT_EARLY,
                consuming(NOT_EARLY));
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
                consuming(TIGHT), LATER_START, FIRST_RING, TOO_EARLY, consuming(TOO_EARLY));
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
        var isFair = "the delivery of the helpful packets is fair";
        var isLate = "sent since synchrony began";
        var throwing = "{ if (bounds.start > 30) throw new IllegalStateException();";
        return Stream.of(
                rejected("a tight bound", "its lemmas imply it", TIGHT),
                rejected("no time for the repetition", "leaves enough time", HEARD)
                        .with("bounds.start + 2 + 2", "bounds.start + 3"),
                rejected("a start that throws", "`start()` does not throw", HEARD)
                        .with(START, START.replace("{", throwing)),
                rejected("an early copy that helps", isLate, consuming(FIRST_RING)),
                rejected("an early packet that helps a lemma", isFair, EVENTUALLY),
                rejected("a survival that throws", isFair, EVENTUALLY)
                        .with(START, START + SURVIVES.replace("{", throwing)),
                rejected("a packet that is timely at the start", "it holds initially", TOO_EARLY),
                rejected("a lemma without limits", "isTimely in a claim without", EVENTUALLY)
                        .with(
                                "Arrives(At<Porter> porter,",
                                "Arrives(Environment time, At<Porter> porter,")
                        .with(
                                "it) { return it.destination().equals(porter.id());",
                                "it) { return reaches(it, porter, time);"),
                rejected("a start in the state", "other than the bounds", HEARD)
                        .with("Synchrony(Bounds", "Synchrony(At<Caller> caller, Bounds"));
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("traps")
    void trapIsCaught(LivenessTrap trap) {
        trap.assertCaught();
    }
}
