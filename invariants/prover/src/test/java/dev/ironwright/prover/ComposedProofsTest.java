package dev.ironwright.prover;

import static dev.ironwright.prover.TestModels.assertProved;
import static dev.ironwright.prover.TestModels.edited;
import static dev.ironwright.prover.TestModels.prove;
import static dev.ironwright.prover.TestModels.withMembers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Verdict;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.prover.liveness.LivenessResult;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

/// Tests liveness proofs with lemmas and assumptions, and claims that each break one side condition.
class ComposedProofsTest {
    static final ProofRequest EXPLAINED = ProofRequest.DEFAULT.withProperties(List.of("Goal"));
    static final ProofRequest SOLVER_ONLY = EXPLAINED.withCounterexampleSearch(false);
    private static final String MODEL =
            """
            import dev.ironwright.protocols.*;
            import java.util.*;
            public class Traps implements Protocol<Traps.Bounds> {
                record Bounds(@Default("1") @Range(min = 1) int hosts, @Default("2") @Range(min = 0) int limit) {
                    List<Integer> levels() { return Values.range(0, limit); }
                }
                record Host(boolean armed, boolean on, boolean done, boolean lit, int count, boolean heard) implements Copyable<Host> {}
                record Ping(int count) implements Message {}
                public Setup setup(Bounds bounds) {
                    return new Setup().hosts(Host.class, bounds.hosts(), _ -> Outcome.to(new Host(true, false, false, false, 0, false)))
                            .weaklyFair(Toggle.class, Finish.class, Light.class, Count.class).fairDelivery();
                }
                record Disarm() implements HostAction<Host> {
                    public Outcome<Host> step(Host self, Local at) { return to(self.with(Host::armed, false)); }
                }
                record Toggle() implements HostAction<Host> {
                    public Outcome<Host> step(Host self, Local at) { return to(self.with(Host::on, !self.on)); }
                }
                record Finish() implements HostAction<Host> {
                    public Outcome<Host> step(Host self, Local at) { return to(self.with(Host::done, true)); }
                }
                record Light() implements HostAction<Host> {
                    public Outcome<Host> step(Host self, Local at) { return self.on || !self.armed ? to(self.with(Host::lit, true)) : skip("off"); }
                }
                record Count(Bounds bounds) implements HostAction<Host> {
                    public Outcome<Host> step(Host self, Local at) {
                        if (self.count > bounds.limit) return skip("has counted");
                        return to(self.with(Host::count, self.count + 1)).send(at.self(), new Ping(self.count + 1));
                    }
                }
                record Hear() implements Receive<Host, Ping> {
                    public Outcome<Host> step(Host self, Packet<Ping> in, Local at) {
                        return in.message().count == self.count ? to(self.with(Host::heard, true)) : skip("stale");
                    }
                }
                @Assumed("Every host disarms.") record Disarmed(At<Host> host) implements EventuallyAlways {
                    public boolean holds() { return !host.state().armed; }
                }
                @Assumed("No host disarms.") record Armed(At<Host> host) implements EventuallyAlways {
                    public boolean holds() { return host.state().armed; }
                }
                @Assumed("The first host may stop.") record OthersRun() implements FairOnly {
                    public boolean holds() { return true; }
                    public boolean runs(HostId host) { return host.index() > 0; }
                }
                @Assumed("Pings may be lost.") record PingsAreLost() implements FairOnly {
                    public boolean holds() { return true; }
                    public boolean runs(HostId host) { return true; }
                    public boolean delivers(Packet<?> packet) { return !(packet.message() instanceof Ping); }
                }
                @ProofOnly @Proof @Helpful(Finish.class) record Finishes(At<Host> host) implements Settles {
                    public boolean from() { return true; }
                    public boolean to() { return host.state().done; }
                }
                @Proof record Automatic(At<Host> host) implements LeadsTo {
                    public boolean from() { return true; }
                    public boolean to() { return host.state().done; }
                }
                @Proof record TurnsOn(At<Host> host) implements LeadsTo {
                    public boolean from() { return true; }
                    public boolean to() { return host.state().on; }
                }
                @ProofOnly @Proof @Helpful(Count.class) record Advances(At<Host> host, int level) implements Settles {
                    public boolean from() { return host.state().count == level; }
                    public boolean to() { return host.state().count > level; }
                }
            }
            """;

    private static final String HOSTS = "(Hosts<Host> hosts) implements ";
    private static final String LAST_PING =
            "@Helpful boolean helps(Packet<Ping> it) { return it.destination().equals(host.id()) &&"
                    + " it.message().count == host.state().count; }";

    /// Returns the model with a claim `Goal` about one host.
    static String withGoal(
            String annotations, String kind, String from, String to, String members) {
        return withMembers(
                MODEL,
                """
                %s record Goal(At<Host> host, Hosts<Host> hosts, Packets<Ping> pings, Bounds bounds) implements %s {
                    public boolean from() { var it = host.state(); return %s; }
                    public boolean to() { var it = host.state(); return %s; }
                    %s
                }
                """
                        .formatted(annotations, kind, from, to, members));
    }

    static String withGoal(String annotations, String kind, String from, String to) {
        return withGoal(annotations, kind, from, to, from.contains("helps") ? LAST_PING : "");
    }

    static LivenessResult.Proved argumentOf(String source, ProofRequest request) {
        var report = prove(source, request);
        assertProved(report);
        return report.findings().livenessProofs().getLast();
    }

    private static void assertOpen(String source, String problem) {
        var report = prove(source, SOLVER_ONLY);
        assertInstanceOf(ProofOutcome.Undecided.class, report.outcome());
        var failure = report.findings().livenessFailure().orElseThrow();
        assertTrue(failure.problem().contains(problem), failure::toString);
    }

    @Test
    void theoremRestsOnTheFairnessOfItsLemmas() {
        var source =
                withMembers(
                        MODEL,
                        "@Proof(uses = Finishes.class) record Goal"
                                + HOSTS
                                + "Eventually { public boolean holds() { return"
                                + " hosts.states().allMatch(Host::done); } }");

        var argument = argumentOf(source, SOLVER_ONLY);

        assertEquals(List.of("Finishes"), argument.lemmas());
        assertEquals(List.of("weak fairness of Finish"), argument.fairness());
        assertEquals(List.of(), argument.caveats());
    }

    /// The columns are the annotations, the kind, `from`, `to` and the assumptions.
    @Tag("extended")
    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            textBlock =
                    """
                    @Proof(uses = Disarmed.class) ~ LeadsTo ~ true ~ it.lit ~ [Disarmed]
                    @Proof(uses = Disarmed.class) @Helpful(Light.class) ~ Settles ~ true ~ it.lit ~ [Disarmed]
                    @Proof(uses = {OthersRun.class, Disarmed.class}) @Helpful(Light.class) ~ Settles ~ host.id().index() > 0 ~ it.lit ~ [Disarmed, OthersRun]
                    @Proof(uses = OthersRun.class) ~ LeadsTo ~ host.id().index() > 0 ~ it.done ~ [OthersRun]
                    """)
    void trueClaimIsProvedAndNamesItsAssumptions(
            String annotations, String kind, String from, String to, String assumptions) {
        var source = withGoal(annotations, kind, from, to);

        var argument = argumentOf(source, EXPLAINED);

        assertEquals(assumptions, Values.map(argument.assumptions(), ClaimType::name).toString());
    }

    /// The columns are the annotations, the kind, `from`, `to` and the problem.
    @Tag("integration")
    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            textBlock =
                    """
                    @Proof(uses = {Disarmed.class, Finishes.class}) ~ LeadsTo ~ it.armed ~ false ~ Disarm keeps `from()`
                    @Proof(uses = Disarmed.class) ~ LeadsTo ~ it.armed ~ false ~ may repeat forever
                    @Proof @Helpful(Toggle.class) ~ Settles ~ true ~ it.on ~ Toggle keeps `to()`
                    @Proof(uses = TurnsOn.class) ~ LeadsTo ~ true ~ hosts.states().allMatch(Host::on) ~ Toggle keeps `to()`
                    @Proof @Helpful(Light.class) ~ Settles ~ it.on ~ it.lit ~ Toggle keeps `from()`
                    @Proof @Helpful(Light.class) ~ Settles ~ true ~ it.lit ~ Light is enabled
                    @Proof @Helpful(Finish.class) ~ Settles ~ true ~ it.lit ~ Finish makes `to()` true
                    @Proof @Helpful(Disarm.class) ~ Settles ~ true ~ !it.armed ~ Disarm is not fair
                    @Proof ~ Settles ~ pings.stream().anyMatch(this::helps) ~ it.heard ~ keeps the helpful packets helpful
                    @Proof(uses = Finishes.class) ~ Settles ~ true ~ hosts.states().allMatch(Host::done) ~ its lemmas imply it
                    @Proof(uses = {Finishes.class, OthersRun.class}) ~ LeadsTo ~ true ~ it.done ~ the helpful host keeps running
                    @Proof(uses = {Automatic.class, OthersRun.class}) ~ LeadsTo ~ true ~ it.done ~ may repeat forever
                    """)
    void claimThatBreaksASideConditionStaysOpen(
            String annotations, String kind, String from, String to, String problem) {
        assertOpen(withGoal(annotations, kind, from, to), problem);
    }

    private static String withLastPing(String annotations) {
        return withGoal(
                annotations,
                "Settles",
                "it.count > bounds.limit && pings.stream().anyMatch(this::helps)",
                "it.heard",
                LAST_PING.replace("return", "return host.state().count > bounds.limit &&"));
    }

    @Tag("integration")
    @Test
    void helpfulPacketMustNotBeLost() {
        assertOpen(
                withLastPing("@Proof(uses = PingsAreLost.class)"),
                "delivery of the helpful packets is fair");
        var source = withLastPing("@Proof");
        assertProved(
                prove(
                        edited(
                                source,
                                ".fairDelivery()",
                                ".fairDelivery().over(Network.UNORDERED)"),
                        SOLVER_ONLY));
        assertOpen(
                edited(source, ".fairDelivery()", ".fairDelivery().over(Network.UNORDERED_LOSSY)"),
                "keeps `from()`");
        assertOpen(
                edited(source, ".fairDelivery()", ".fairDelivery().over(Network.ORDERED)"),
                "is enabled");
    }

    @Tag("integration")
    @Test
    void helpfulHostMustRestart() {
        var source = withGoal("@Proof(uses = Finishes.class)", "LeadsTo", "true", "it.done");
        var crashes = ".fairDelivery().faults(new Faults().crashes(Host.class, 1, it -> it))";

        assertOpen(edited(source, ".fairDelivery()", crashes), "the helpful host keeps running");
        assertProved(
                prove(edited(source, ".fairDelivery()", crashes + ".fairRestart()"), SOLVER_ONLY));
    }

    @Tag("integration")
    @Test
    void rankMustHaveALowerLimitAndItsBoundIsNamed() {
        var source =
                withGoal(
                        "@Proof @Helpful(Count.class)",
                        "Settles",
                        "true",
                        "it.count > bounds.limit",
                        "@Rank int left() { return -host.state().count; }");
        assertOpen(source, "`left()` is not negative");

        var bounded =
                edited(
                        source,
                        "-host.state().count",
                        "Math.max(0, bounds.limit + 1 - host.state().count)");
        assertEquals(
                List.of(
                        "Bound as rank: progress relies on the bound `limit`, and is not proved"
                                + " without it."),
                argumentOf(bounded, SOLVER_ONLY).caveats());
    }

    @Tag("integration")
    @Test
    void boundThatKeepsTheTuplesOfALemmaFiniteIsNamed() {
        var source =
                withGoal(
                        "@Proof(uses = Advances.class)",
                        "Settles",
                        "it.count >= 0",
                        "it.count > bounds.limit");

        assertTrue(argumentOf(source, SOLVER_ONLY).caveats().getFirst().contains("`limit`"));
    }

    @Tag("integration")
    @Test
    void automaticProofWithAStableGoalIsALemma() {
        var source =
                withMembers(
                        MODEL,
                        "@Proof(uses = Automatic.class) record Goal"
                                + HOSTS
                                + "EventuallyAlways { public boolean holds() { return"
                                + " hosts.states().allMatch(Host::done); } }");

        assertEquals(List.of("Automatic"), argumentOf(source, SOLVER_ONLY).lemmas());
    }

    @Tag("integration")
    @Test
    void contradictoryAssumptionsAreVacuous() {
        var source =
                withGoal(
                        "@Proof(uses = {Armed.class, Disarmed.class, Finishes.class})",
                        "LeadsTo",
                        "true",
                        "false");

        var caveats = argumentOf(source, EXPLAINED).caveats();

        assertEquals("Vacuous: its assumptions cannot hold together.", caveats.getFirst());
        assertTrue(
                caveats.getLast().startsWith("Vacuous: at the default bounds"), caveats::toString);
    }

    @Tag("integration")
    @Test
    void assumptionThatNoFairExecutionSatisfiesIsReported() {
        var source =
                edited(
                        withGoal("@Proof(uses = Armed.class)", "LeadsTo", "true", "it.done"),
                        "Toggle.class,",
                        "Toggle.class, Disarm.class,");

        assertTrue(
                argumentOf(source, EXPLAINED)
                        .caveats()
                        .getLast()
                        .startsWith("Vacuous: at the default bounds"));
    }

    @Tag("integration")
    @Test
    void falseClaimGetsALassoThatSatisfiesItsAssumptions() {
        var source =
                withGoal(
                        "@Proof(uses = {Armed.class, Finishes.class})",
                        "LeadsTo",
                        "true",
                        "it.lit");

        var outcome =
                assertInstanceOf(ProofOutcome.Violated.class, prove(source, EXPLAINED).outcome());

        assertInstanceOf(Verdict.NotLive.class, outcome.search().verdict());
    }

    @Tag("integration")
    @Test
    void oneRunListsAllOpenClaimsWithTheirStates() {
        var source =
                withMembers(
                        withGoal("@Proof(uses = Lights.class)", "Settles", "true", "it.done"),
                        """
                        @ProofOnly @Proof @Helpful(Light.class) record Lights(At<Host> host) implements Settles {
                            public boolean from() { return host.state().done; }
                            public boolean to() { return host.state().lit; }
                        }
                        """);

        var failures = prove(source, EXPLAINED).findings().livenessFailures();

        assertEquals(
                List.of("Lights", "Goal"),
                Values.map(failures, ProofFindings.LivenessFailure::claim));
        assertTrue(failures.stream().allMatch(it -> it.state().isPresent()));
    }

    @Tag("integration")
    @Test
    void assumedLemmasGiveNoProof() {
        var source = withGoal("@Proof(uses = Finishes.class)", "LeadsTo", "true", "it.done");

        var outcome = prove(source, SOLVER_ONLY.withAssumedLemmas(true)).outcome();

        assertEquals(
                List.of("Finishes"),
                assertInstanceOf(ProofOutcome.Conditional.class, outcome).assumedNames());
    }

    @Tag("integration")
    @Test
    void theoremRestsOnTheContractsOfItsLemmas() {
        var source =
                withMembers(
                        edited(
                                withGoal(
                                        "@Proof(uses = Finishes.class)",
                                        "LeadsTo",
                                        "true",
                                        "it.done"),
                                "Host::done, true",
                                "Host::done, works(at.index())"),
                        """
                        @Opaque static boolean works(int index) { return !("" + index).equals("777777"); }
                        record Works(int index) implements Contract { public boolean holds() { return works(index); } }
                        """);

        var report = prove(source, SOLVER_ONLY);

        assertEquals("proved-assuming-contracts", report.outcome().label());
        assertEquals(
                List.of("Works"), Values.map(report.testedContractsOf("Goal"), ContractUse::name));
        assertInstanceOf(
                ProofOutcome.BrokenContract.class,
                prove(edited(source, "777777", "1"), SOLVER_ONLY).outcome());
    }

    @Tag("integration")
    @Test
    void lemmaWithEndlessTuplesIsUnsupported() {
        var source =
                withMembers(
                        withGoal(
                                "@Proof(uses = Stale.class)",
                                "Settles",
                                "true",
                                "pings.messages().allMatch(p -> p.count < it.count)"),
                        """
                        @ProofOnly @Proof record Stale(Packet<Ping> ping, At<Host> host) implements Settles {
                            public boolean from() { return true; }
                            public boolean to() { return ping.message().count < host.state().count; }
                        }
                        """);

        var outcome =
                assertInstanceOf(
                        ProofOutcome.Unsupported.class, prove(source, SOLVER_ONLY).outcome());

        assertTrue(outcome.construct().startsWith("a Packet component"), outcome::toString);
    }

    /// The columns are a declaration and a part of the error.
    @Tag("integration")
    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            textBlock =
                    """
                    @Proof(uses = Goal.class) record Goal() implements Eventually ~ circular
                    @Proof(uses = Finishes.class) record Goal() implements Invariant ~ cannot be a lemma here
                    @Proof(uses = Armed.class) record Goal() implements Invariant ~ cannot be a lemma here
                    @Helpful(Finish.class) record Goal() implements Eventually ~ has no host
                    @Helpful(Host.class) record Goal() implements Eventually ~ names no action
                    @Assumed("It holds.") record Goal() implements EventuallyAlways ~ no such property
                    """)
    void malformedProofIsRejected(String declaration, String error) {
        var source =
                withMembers(MODEL, declaration + " { public boolean holds() { return false; } }");

        var exception = assertThrows(RuntimeException.class, () -> prove(source, SOLVER_ONLY));

        assertTrue(String.valueOf(exception.getMessage()).contains(error), exception::toString);
    }
}
