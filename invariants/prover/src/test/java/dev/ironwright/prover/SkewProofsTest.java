package dev.ironwright.prover;

import static dev.ironwright.prover.ComposedProofsTest.EXPLAINED;
import static dev.ironwright.prover.ComposedProofsTest.SOLVER_ONLY;
import static dev.ironwright.prover.LivenessTrap.rejected;
import static dev.ironwright.prover.TestModels.assertProved;
import static dev.ironwright.prover.TestModels.edited;
import static dev.ironwright.prover.TestModels.prove;
import static dev.ironwright.prover.TestModels.withMembers;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.stream.Stream;

/// Tests the assumptions about the clocks of a timed proof: their skew, and that they tick.
class SkewProofsTest {
    /// Each host stamps its state with its own clock, and the setup allows any skew.
    private static final String MODEL =
            withMembers(
                    """
                    import dev.ironwright.protocols.*;
                    import java.util.*;
                    public class Stamps implements Protocol<Stamps.Bounds> {
                        record Bounds(@Default("2") @Range(min = 2) int hosts, @Default("2") @Range(min = 1) int skew) {
                            List<Integer> readings() { return List.of(0, 1); }
                        }
                        record Host(int stamp) {}
                        public Setup setup(Bounds bounds) {
                            return new Setup().hosts(Host.class, bounds.hosts, _ -> Outcome.to(new Host(0))).clocks(9);
                        }
                        record Stamp(Clock now) implements HostAction<Host> {
                            public Outcome<Host> step(Host self, Local at) { return to(new Host(now.tick())); }
                        }
                        @Assumed("Clocks are close.") record Close(Bounds bounds) implements LimitedSkew {
                            public int skew() { return bounds.skew; }
                        }
                        @Assumed("The first host may stop.") record OthersRun() implements FairOnly {
                            public boolean holds() { return true; }
                            public boolean runs(HostId host) { return host.index() > 0; }
                        }
                        @ProofOnly @Proof(uses = {Synchrony.class, Close.class})
                        record Goal(At<Host> one, At<Host> other, Environment time, Bounds bounds) implements Timed {
                            public boolean holds() { return one.state().stamp <= time.clock(other.id()).tick() + bounds.skew; }
                        }
                    }
                    """,
                    TimedCyclesTest.SYNCHRONY);

    private static final String NOW =
            edited(
                    edited(edited(MODEL, ".clocks(9)", ""), "Clock now", "@Now int reading"),
                    "now.tick()",
                    "reading");

    /// The claim is that a clock passes tick 5.
    private static final String TICKING =
            withMembers(
                    edited(NOW, "record Goal", "record Unused"),
                    """
                    @ProofOnly @Proof(uses = Synchrony.class) @Helpful(Clock.class)
                    record Goal(At<Host> host, Environment time) implements Eventually {
                        public boolean holds() { return left() == 0; }
                        @Rank int left() { return Math.max(0, 5 - time.clock(host.id()).tick()); }
                    }
                    """);

    private static final String TIGHT = edited(MODEL, "+ bounds.skew;", "+ bounds.skew - 1;");
    private static final String EXEMPT =
            edited(MODEL, "Close.class}", "Close.class, OthersRun.class}");
    private static final String CRASHES =
            ".clocks(9).faults(new Faults().crashes(Host.class, 1, it -> it))";
    private static final String STAMP_FAILS = "Stamp preserves it";

    @Tag("integration")
    @Test
    void proofStatesTheSkewAndWalksKeepIt() {
        var report = prove(MODEL, EXPLAINED);

        assertProved(report);
        assertTrue(
                report.assumptions().stream().anyMatch(it -> it.contains("`bounds.skew`")),
                report.assumptions()::toString);
    }

    @Tag("integration")
    @Test
    void tighterBoundStaysOpen() {
        rejected("a tight bound", STAMP_FAILS, TIGHT).assertCaught();
    }

    static Stream<String> trueBounds() {
        return Stream.of(
                NOW,
                edited(MODEL, ".clocks(9)", CRASHES + ".fairRestart()"),
                edited(
                        EXEMPT,
                        "return one.state()",
                        "return one.id().index() == 0 || other.id().index() == 0 || one.state()"));
    }

    @Tag("long")
    @ParameterizedTest(name = "{index}")
    @MethodSource("trueBounds")
    void skewAppliesToHostsThatKeepRunning(String source) {
        assertProved(prove(source, EXPLAINED));
    }

    static Stream<String> falseBounds() {
        return Stream.of(TIGHT, EXEMPT, edited(MODEL, ", Close.class}", "}"));
    }

    @Tag("long")
    @ParameterizedTest(name = "{index}")
    @MethodSource("falseBounds")
    void walksRefuteAFalseBound(String source) {
        assertInstanceOf(ProofOutcome.Violated.class, prove(source, EXPLAINED).outcome());
    }

    @Tag("long")
    @Test
    void clocksThatNowReadsTickForever() {
        var report = prove(TICKING, SOLVER_ONLY);

        assertProved(report);
        assertTrue(report.assumptions().contains("The clocks that @Now reads tick forever."));
    }

    static Stream<LivenessTrap> traps() {
        var skew = "return bounds.skew;";
        var positive = "the skew is positive";
        var ticks = "the clock keeps ticking";
        var hosts = "new Host(0)))";
        return Stream.of(
                rejected("no assumption", "limits the skew, but is not an assumption", MODEL)
                        .with("@Assumed(\"Clocks are close.\")", ""),
                rejected("a skew of zero", positive, TIGHT).with(skew, "return bounds.skew - 1;"),
                rejected("a negative skew", positive, TIGHT).with(skew, "return -1;"),
                rejected("a skew that throws", positive, MODEL)
                        .with(
                                skew,
                                "if (bounds.hosts > 30) throw new IllegalStateException(); "
                                        + skew),
                rejected("a skew of the state", "other than the bounds", MODEL)
                        .with("Close(Bounds", "Close(At<Host> host, Bounds"),
                rejected("no time limits", "exactly one Timely", MODEL)
                        .with("{Synchrony.class, ", "{")
                        .with("implements Timed", "implements EventuallyAlways"),
                rejected("an exempt host", STAMP_FAILS, EXEMPT),
                rejected("a host that a claim further up exempts", STAMP_FAILS, MODEL)
                        .with("record Goal", "record Lemma")
                        .plus(
                                """
                                @ProofOnly @Proof(uses = {Lemma.class, OthersRun.class})
                                record Goal(At<Host> one, At<Host> other, Environment time, Bounds bounds) implements Timed {
                                    public boolean holds() { return one.state().stamp <= time.clock(other.id()).tick() + bounds.skew; }
                                }
                                """),
                rejected("a host that stays down", STAMP_FAILS, MODEL).with(".clocks(9)", CRASHES),
                rejected("declared clocks", ticks, TICKING).with(hosts, hosts + ".clocks(9)"),
                rejected("a constraint that stops the clock", ticks, TICKING)
                        .with(hosts, hosts + ".assume(\"It is early.\", Early.class)")
                        .plus(
                                "record Early(At<Host> host) implements Constraint { public boolean"
                                        + " holds() { return host.state().stamp < 3; } }"));
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("traps")
    void trapIsCaught(LivenessTrap trap) {
        trap.assertCaught();
    }
}
