package dev.ironwright.prover;

import static dev.ironwright.prover.TestModels.edited;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.Values;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.List;
import java.util.stream.Stream;

/// Breaks each side condition of the rules for clocks and time bounds. No search runs, so only the
/// rules can reject a claim.
@Tag("integration")
class TimeTrapsTest {
    /// All claims are true. No sampled instance is `large`.
    static final String TRAPS =
            """
            import dev.ironwright.protocols.*;

            import java.util.List;

            public class Traps implements Protocol<Traps.Bounds> {
                record Bounds(@Default("1") @Range(min = 1) int hosts, @Default("2") @Range(min = 1) int ticks) {
                    int large() { return hosts > 30 ? 1 : 0; }
                    List<Integer> readings() { return List.of(0, 99); }
                }

                record Host(int count, int alarm, boolean hasPing) implements Copyable<Host> {}

                record Ping() implements Message {}

                public Setup setup(Bounds bounds) {
                    return new Setup()
                            .hosts(Host.class, bounds.hosts, at -> Outcome.to(new Host(0, 0, false)).send(at.self(), new Ping()))
                            .over(Network.UNORDERED)
                            .clocks(7, 1)
                            .mayStop()
                            .fairClocks()
                            .fairDelivery()
                            .weaklyFair(Count.class);
                }

                record Count(Bounds bounds) implements HostAction<Host> {
                    public Outcome<Host> step(Host self, Local at) {
                        if (self.count >= bounds.hosts + 1) return skip("is done");
                        return to(self.with(Host::count, self.count + 1));
                    }
                }

                record OnPing(Clock now, Bounds bounds) implements Receive<Host, Ping> {
                    public Outcome<Host> step(Host self, Packet<Ping> in, Local at) {
                        if (self.hasPing) return stay();
                        return to(new Host(self.count, now.tick() + bounds.ticks, true));
                    }
                }

                record Close(At<Host> one, At<Host> other, Environment time) implements Invariant {
                    public boolean holds() { return time.clock(one.id()).tick() <= time.clock(other.id()).tick() + 7; }
                }

                @ProofOnly
                interface Lemmas {
                    @Assumed("Steps take bounded time.")
                    record Synchrony(Bounds bounds) implements Timely {
                        public int period() { return bounds.ticks; }
                        public int delay() { return 2; }
                    }

                    @Assumed("Counting ends.")
                    record Later(At<Host> host, Bounds bounds) implements EventuallyAlways {
                        public boolean holds() { return host.state().count > bounds.hosts; }
                    }

                    @Proof
                    record AlarmIsSoon(At<Host> host, Environment time, Bounds bounds) implements Invariant {
                        public boolean holds() { return host.state().alarm <= time.clock(host.id()).tick() + bounds.ticks; }
                    }

                    /// The bound is a product of two unknowns.
                    @Proof(uses = Synchrony.class)
                    @Helpful(Count.class)
                    record Counts(At<Host> host, Environment time, Bounds bounds) implements Deadline {
                        public HostId clock() { return host.id(); }
                        public boolean pending() { return host.state().count <= bounds.hosts; }
                        public long due() { return (host.state().count + 1) * bounds.ticks; }
                    }

                    @Proof(uses = Synchrony.class)
                    record Arrives(At<Host> host, Packets<Ping> pings, Environment time, Bounds bounds) implements Deadline {
                        public HostId clock() { return host.id(); }
                        public boolean pending() { return !host.state().hasPing && pings.stream().anyMatch(this::helps); }
                        public long due() { return 2; }
                        @Helpful
                        boolean helps(Packet<Ping> it) { return it.destination().equals(host.id()); }
                    }

                    @Proof(uses = AlarmIsSoon.class)
                    record Rings(At<Host> host, Environment time, Bounds bounds) implements Chain {
                        public List<Link> links() {
                            return List.of(link("it is set", host.state().hasPing && bounds.large() > 0).within(bounds.ticks, host.id()));
                        }
                        public boolean reached() { return left() <= 0; }
                        @Rank
                        int left() { return host.state().alarm - time.clock(host.id()).tick(); }
                    }

                    @Proof
                    record Passes(At<Host> host, Environment time, Bounds bounds) implements Chain {
                        public List<Link> links() { return List.of(link("it is early", bounds.large() > 0).within(50, host.id())); }
                        public boolean reached() { return time.clock(host.id()).tick() >= 50; }
                    }

                    @Proof
                    @Helpful(Count.class)
                    record Starts(At<Host> host, Environment time) implements EventuallyAlways {
                        public boolean holds() { return host.state().count > 0; }
                    }
                }
            }
            """;

    private static ProofReport prove(String source, String... claims) {
        return TestModels.prove(
                source,
                ProofRequest.DEFAULT
                        .withProperties(List.of(claims))
                        .withCounterexampleSearch(false));
    }

    @Test
    void unchangedClaimsAreProved() {
        TestModels.assertProved(
                prove(TRAPS, "Close", "Counts", "Arrives", "Rings", "Passes", "Starts"));
    }

    /// Each edit is an old text, followed by its replacement.
    private static Arguments trap(String name, String claim, String reason, String... edits) {
        var source = TRAPS;
        for (int i = 0; i < edits.length; i += 2) {
            source = edited(source, edits[i], edits[i + 1]);
        }
        return Arguments.argumentSet(name, source, claim, reason);
    }

    static Stream<Arguments> clockTraps() {
        return Stream.of(
                trap(
                        "the last tick",
                        "Close",
                        "clock tick",
                        "time.clock(other.id()).tick() + 7",
                        "7"),
                trap(
                        "the last tick as the skew",
                        "Close",
                        "clock tick",
                        "clocks(7, 1)",
                        "clocks(7)"),
                trap(
                        "a claim that reads crashes",
                        "Close",
                        "isUp",
                        "+ 7; }",
                        "+ 7 && time.isUp(one.id()); }"),
                trap(
                        "a claim that ranges over clocks",
                        "Close",
                        "Unsupported",
                        "At<Host> other,",
                        "At<Host> other, Clock any,"),
                trap(
                        "ticks that recur",
                        "Starts",
                        "clock tick",
                        "count > 0;",
                        "count > 0 && time.clock(host.id()).tick() < 500;"),
                trap("unfair clocks", "Passes", "unfair or disabled", ".fairClocks()", ""),
                trap(
                        "no skew",
                        "Passes",
                        "unfair or disabled",
                        "clocks(7, 1)",
                        "clocks(7, 1 - bounds.large())"),
                trap("a late link", "Passes", "is late", "within(50", "within(49"),
                trap(
                        "a late rank",
                        "Rings",
                        "is late",
                        "within(bounds.ticks",
                        "within(bounds.ticks - bounds.large()"),
                trap(
                        "a restarted timer",
                        "Rings",
                        "is late",
                        "if (self.hasPing) return stay();",
                        "",
                        "UNORDERED",
                        "UNORDERED_DUPLICATING"));
    }

    static Stream<Arguments> deadlineTraps() {
        return Stream.of(
                trap(
                        "an early due tick",
                        "Counts",
                        "enough time",
                        "* bounds.ticks",
                        "* bounds.ticks - bounds.large()"),
                trap(
                        "a falling due tick",
                        "Counts",
                        "keeps the clock",
                        "* bounds.ticks",
                        "* bounds.ticks - (host.state().hasPing ? bounds.large() : 0)"),
                trap(
                        "another clock",
                        "Counts",
                        "keeps the clock",
                        "clock() { return",
                        "clock() { return host.state().hasPing ? HostId.of(Host.class, 0) :"));
    }

    static Stream<Arguments> stepTraps() {
        return Stream.of(
                trap(
                        "a period of zero",
                        "Counts",
                        "are positive",
                        "return bounds.ticks;",
                        "return bounds.ticks - bounds.large();"),
                trap(
                        "a crash",
                        "Counts",
                        "no fault delays",
                        ".mayStop()",
                        ".mayStop().faults(new Faults().crashes(Host.class, bounds.large(), it ->"
                                + " it)).fairRestart()"),
                trap(
                        "a partition",
                        "Arrives",
                        "no fault delays",
                        ".mayStop()",
                        ".mayStop().faults(new Faults().partitions(bounds.large())).fairHealing()",
                        "UNORDERED",
                        "UNORDERED_DUPLICATING"),
                trap(
                        "a disabled step",
                        "Counts",
                        "is enabled",
                        ">= bounds.hosts + 1",
                        ">= bounds.hosts + 1 - bounds.large()"),
                trap(
                        "a step without an effect",
                        "Counts",
                        "does the work",
                        "self.count + 1",
                        "self.count + 1 - bounds.large()"),
                trap(
                        "an eventual premise",
                        "Counts",
                        "only eventually",
                        "uses = Synchrony.class",
                        "uses = {Synchrony.class, Later.class}"),
                trap(
                        "a @Now reading",
                        "Counts",
                        "@Now",
                        "record Count(",
                        "record Count(@Now int reading, ",
                        "if (self.count >=",
                        "if (reading < 50 || self.count >="));
    }

    static Stream<Arguments> claimTraps() {
        return Stream.of(
                trap(
                        "a base case that assumes the claim",
                        "Arrives",
                        "initially",
                        "due() { return 2",
                        "due() { return 2 - 3 * bounds.large()",
                        "pending() { return !",
                        "pending() { return bounds.large() > 0 || !"),
                trap(
                        "a slow packet",
                        "Arrives",
                        "enough time",
                        "due() { return 2",
                        "due() { return 1"),
                trap(
                        "the clock of no host",
                        "Counts",
                        "is a host",
                        "return host.id();",
                        "return HostId.of(Host.class, bounds.hosts);"),
                trap("an unfair step", "Counts", "is not fair", ".weaklyFair(Count.class)", ""),
                trap(
                        "a limit that throws",
                        "Counts",
                        "are positive",
                        "return bounds.ticks;",
                        "if (bounds.large() > 0) throw new IllegalStateException(); return"
                                + " bounds.ticks;"),
                trap(
                        "an overridden meaning",
                        "Counts",
                        "two meanings",
                        "public long due()",
                        "public boolean holds() { return false; } public long due()"),
                trap(
                        "an exempt host",
                        "Counts",
                        "is enabled",
                        "implements Timely {",
                        "implements Timely, FairOnly { public boolean runs(HostId it) { return"
                                + " it.index() < 40; }"));
    }

    @ParameterizedTest
    @MethodSource({"clockTraps", "deadlineTraps", "stepTraps", "claimTraps"})
    void trapFailsAtItsObligation(String source, String claim, String reason) {
        var report = prove(source, claim);
        assertFalse(report.isProved());
        var problems =
                report.outcome()
                        + " "
                        + Values.map(
                                report.findings().livenessFailures(),
                                ProofFindings.LivenessFailure::problem);
        assertTrue(problems.contains(reason), problems);
    }
}
