package dev.ironwright.prover;

import static dev.ironwright.prover.TestModels.assertProved;
import static dev.ironwright.prover.TestModels.edited;
import static dev.ironwright.prover.TestModels.prove;
import static dev.ironwright.prover.TestModels.withMembers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.prover.system.AssumedSkew;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

/// Tests proofs about clocks. No search precedes them, so the solver must reject the false claims.
class ClockProofsTest {
    private static final ProofRequest REQUEST =
            ProofRequest.DEFAULT.withProperties(List.of("Goal")).withCounterexampleSearch(false);

    private static final String MODEL =
            """
            import dev.ironwright.protocols.*;
            import java.util.*;
            public class Stamps implements Protocol<Stamps.Bounds> {
                record Bounds(@Default("2") @Range(min = 1) int hosts, @Default("2") @Range(min = 1) int ticks) {}
                record Host(Clock seen) {}
                record Stamp(Clock at) implements Message {}
                public Setup setup(Bounds bounds) {
                    var setup = new Setup().hosts(Host.class, bounds.hosts, _ -> Outcome.to(new Host(new Clock(0))))
                            .over(Network.UNORDERED_DUPLICATING);
                    return SETUP;
                }
                record Read(Clock now) implements HostAction<Host> {
                    public Outcome<Host> step(Host self, Local at) { return to(new Host(now)).send(at.self(), new Stamp(now)); }
                }
                static int now(At<Host> host, Environment time) { return time.clock(host.id()).tick(); }
            }
            """;

    private static String model(String setup, String members) {
        return withMembers(edited(MODEL, "SETUP", setup), members);
    }

    private static String invariant(String setup, String condition) {
        return model(
                setup,
                """
                @Opaque static boolean isUp(Environment time, HostId host) { return time.isUp(host); }
                record Goal(At<Host> a, At<Host> b, Environment time, Packets<Stamp> stamps, Bounds bounds) implements Invariant {
                    public boolean holds() { return %s; }
                    @Opaque boolean areAllUp() { return time.down().isEmpty(); }
                }
                """
                        .formatted(condition));
    }

    /// @param expected `proved`, or a part of the open obligation
    private static void assertResult(String expected, ProofReport report) {
        if (expected.equals("proved")) {
            assertProved(report);
            return;
        }
        var open = assertInstanceOf(ProofOutcome.Undecided.class, report.outcome());
        var problem =
                report.findings()
                        .livenessFailure()
                        .map(ProofFindings.LivenessFailure::problem)
                        .orElse(open.obligation().orElseThrow().description());
        assertTrue(problem.contains(expected), problem);
    }

    @Tag("integration")
    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            textBlock =
                    """
                    clocks(3, bounds.ticks) ~ ticks ~ proved
                    clocks(3, bounds.ticks + 1) ~ ticks + 1 ~ clock tick
                    clocks(bounds.ticks, bounds.ticks) ~ none ~ clock tick
                    clocks(3, 1).clocks(1) ~ none ~ clock tick
                    clocks(3).clocks(3, 1).withoutFaults().faults(new Faults().crashes(Host.class, 1, it -> it)) ~ 1 ~ proved
                    """)
    void assumesOnlyTheLastDeclaredSkew(String settings, String skew, String expected) {
        var report =
                prove(
                        invariant(
                                "setup." + settings, "now(a, time) <= now(b, time) + bounds.ticks"),
                        REQUEST);
        assertResult(expected, report);
        assertEquals(
                skew, report.findings().skew().flatMap(AssumedSkew::expression).orElse("none"));
        assertEquals(
                report.assumesLimitedSkew(),
                report.assumptions().stream().anyMatch(it -> it.contains(skew)));
    }

    @Tag("integration")
    @Test
    void verdictExcludesTheBoundsWithANegativeSkew() {
        var report =
                prove(invariant("setup.clocks(3, 5 - bounds.ticks)", "bounds.ticks <= 5"), REQUEST);
        assertProved(report);
        assertEquals("5 - ticks >= 0", report.parameters().getLast());
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            textBlock =
                    """
                    a.state().seen.tick() <= now(a, time) && stamps.stream().allMatch(it -> it.message().at.tick() <= now(b, time) + 1) ~ proved
                    a.state().seen.tick() <= Math.max(50, now(b, time)) ~ Read
                    time.clock(HostId.of(Host.class, bounds.hosts)).tick() + time.clock(new HostId("other", 0)).tick() == 0 ~ proved
                    time.clock(HostId.of(Host.class, 90)).tick() == 0 ~ clock tick
                    time.clocks().values().stream().allMatch(it -> it.tick() <= time.clocks().get(a.id()).tick() + 1) ~ proved
                    time.clocks().values().stream().anyMatch(it -> it.tick() < 50) ~ clock tick
                    """)
    void claimsReadClocks(String condition, String expected) {
        assertResult(expected, prove(invariant("setup.clocks(3, 1)", condition), REQUEST));
    }

    @Tag("integration")
    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            textBlock =
                    """
                    setup.clocks(3) ~ time.connects(a.id(), b.id()) ~ Environment.connects
                    setup.clocks(3) ~ isUp(time, a.id()) ~ Environment
                    setup.clocks(3) ~ areAllUp() ~ Environment
                    setup.clocks(3) ~ time instanceof Environment(var _, var down, var _, var _) && down.isEmpty() ~ a type test
                    bounds.hosts > 50 ? setup.clocks(3) : setup.clocks(3, 1) ~ true ~ depends on the bounds
                    setup.clocks(3, 1).faults(new Faults(List.of(), 0, 0, 0, Optional.of(new Faults.Clocks(3, 2)))) ~ true ~ Clocks
                    """)
    void rejectsTheRestOfTheEnvironment(String setup, String condition, String construct) {
        var outcome = prove(invariant(setup, condition), REQUEST).outcome();
        var rejection = assertInstanceOf(ProofOutcome.Unsupported.class, outcome);
        assertTrue(rejection.construct().contains(construct), rejection::toString);
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({"1, proved", "2, clock tick"})
    void tickMustRefineAStepOfTheSpecification(int speed, String expected) {
        var members =
                """
                public static class Spec implements Specification<Bounds> {
                    record Time(int value) {}
                    public Setup setup(Bounds bounds) { return new Setup().shared(new Time(0)); }
                    record Pass() implements SharedAction<Time> {
                        public Outcome<Time> step(Time self) { return to(new Time(self.value + 1)); }
                    }
                }
                record Goal(Environment time, Bounds bounds) implements Refinement<Spec.Time> {
                    public Specified specification() { return new Spec().within(bounds); }
                    public Spec.Time abstraction() { return new Spec.Time(%s * time.clock(HostId.of(Host.class, 0)).tick()); }
                }
                """
                        .formatted(speed);
        assertResult(expected, prove(model("setup.clocks(3, 1)", members), REQUEST));
    }

    @Tag("integration")
    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            textBlock =
                    """
                    clocks(50, 1).assumeLastTick("ends") ~ 50, a.id() ~ proved
                    clocks(49, 1).assumeLastTick("ends") ~ 50, a.id() ~ unfair or disabled
                    clocks(3, 1).faults(new Faults().crashes(Host.class, 1, it -> it)) ~ 50, a.id() ~ proved
                    clocks(3, 1).assume("ends", Early.class) ~ 50, a.id() ~ unfair or disabled
                    clocks(3, 1) ~ 50, HostId.of(Host.class, 1) ~ unfair or disabled
                    clocks(3, 1) ~ 50 - now(a, time), a.id() ~ depend on the state
                    clocks(3, 1) ~ 90, now(a, time) > 9 ? HostId.of(Host.class, 0) : a.id() ~ depend on the state
                    """)
    void timedLinkNeedsOneClockThatKeepsTicking(
            String settings, String arguments, String expected) {
        var members =
                """
                record Early(At<Host> a, Environment time) implements Constraint {
                    public boolean holds() { return now(a, time) < 40; }
                }
                record Goal(At<Host> a, Environment time) implements Chain {
                    public List<Link> links() { return List.of(link("waits", true).within(%s)); }
                    public boolean reached() { return now(a, time) >= 50; }
                }
                """
                        .formatted(arguments);
        assertResult(expected, prove(model("setup.fairClocks()." + settings, members), REQUEST));
    }

    @Tag("integration")
    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            textBlock =
                    """
                    .fairClocks() ~ At<Host> a, At<Host> b ~ proved
                    .fairClocks() ~ At<Host> b, At<Host> a ~ a tick makes progress
                    .fairClocks().assumeLastTick("ends") ~ At<Host> a ~ keeps ticking
                    .roundRobin() ~ At<Host> a ~ keeps ticking
                    """)
    void helpfulTickIsThatOfTheFirstHost(String settings, String hosts, String expected) {
        var claim =
                """
                @Helpful(Clock.class) record Goal(%s, Environment time) implements Eventually {
                    public boolean holds() { return left() == 0; }
                    @Rank int left() { return Math.max(0, 50 - now(a, time)); }
                }
                """
                        .formatted(hosts);
        assertResult(expected, prove(model("setup.clocks(3)" + settings, claim), REQUEST));
    }

    @Tag("integration")
    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            textBlock =
                    """
                    record Goal() implements Eventually { public boolean holds() { return true; } ~ has no host whose clock ticks
                    @ProofOnly @Proof(uses = Fast.class) record Goal(Environment time) implements Deadline { ~ a tick cannot meet a deadline
                    """)
    void misplacedHelpfulTickIsAnError(String header, String problem) {
        var members =
                """
                @Assumed("Fast.") record Fast() implements Timely {
                    public int period() { return 1; }
                    public int delay() { return 1; }
                }
                @Helpful(Clock.class) %s
                    public HostId clock() { return HostId.of(Host.class, 0); }
                    public boolean pending() { return false; }
                    public long due() { return 1; }
                }
                """
                        .formatted(header);
        var source = model("setup.clocks(3).fairClocks()", members);
        var error = assertThrows(MistakeException.class, () -> prove(source, REQUEST));
        assertTrue(error.mistake().what().contains(problem), error::toString);
    }

    @Tag("long")
    @Test
    void counterexampleToInductionMayLieBeyondTheLastTick() {
        var source = invariant("setup.clocks(1, 1)", "now(a, time) < 50");
        var report = prove(source, REQUEST.withCounterexampleSearch(true));
        assertInstanceOf(ProofOutcome.NotInductive.class, report.outcome());
        var counterexample = report.findings().failures().getFirst().counterexample().orElseThrow();
        var clocks = counterexample.trace().initial().environment().orElseThrow().clocks();
        assertTrue(counterexample.isConfirmed());
        assertTrue(clocks.values().stream().anyMatch(it -> it.tick() == 49), clocks::toString);
    }

    @Tag("long")
    @Test
    void instancesWithManyClocksAreNotListedAsSearched() {
        var claim =
                """
                record Goal(Bounds bounds) implements Eventually {
                    public boolean holds() { return bounds.hosts < 9; }
                }
                """;
        var report = prove(model("setup.clocks(0)", claim), REQUEST.withCounterexampleSearch(true));
        var searched =
                assertInstanceOf(ProofOutcome.Undecided.class, report.outcome())
                        .searchedInstances();
        assertFalse(searched.isEmpty());
        assertTrue(searched.stream().allMatch(it -> it.hosts().size() < 9));
    }
}
