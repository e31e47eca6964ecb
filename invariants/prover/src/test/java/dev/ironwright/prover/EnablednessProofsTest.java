package dev.ironwright.prover;

import static dev.ironwright.prover.TestModels.edited;
import static dev.ironwright.prover.TestModels.prove;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

/// Tests which steps count as enabled under assumed constraints and with real clocks.
@Tag("integration")
class EnablednessProofsTest {
    private static final ProofRequest REQUEST =
            ProofRequest.DEFAULT.withProperties(List.of("Starts")).withCounterexampleSearch(false);
    private static final String MODEL =
            """
            import dev.ironwright.protocols.*;
            import java.util.*;
            public class Beat implements Protocol<Beat.Bounds> {
                record Bounds(@Default("2") @Range(min = 1) int hosts) {
                    List<Long> clocks() { return List.of(0L, 5L); }
                }
                record Host(boolean started, long since) {}
                record Total(int starts) {}
                public Setup setup(Bounds bounds) {
                    return new Setup().hosts(Host.class, bounds.hosts(), _ -> Outcome.to(new Host(false, 0)))
                            .shared(new Total(0)).weaklyFair(Start.class);
                }
                record Start(@Now long clock) implements HostSharedAction<Host, Total> {
                    public Outcome<Host> step(Host self, Total total, Local at) {
                        if (self.started) return skip("has started");
                        return to(new Host(true, clock)).write(new Total(total.starts + 1));
                    }
                }
                record Starts(At<Host> host) implements Eventually {
                    public boolean holds() { return host.state().started; }
                }
            }
            """;

    private static String withHelpfulStep(String source) {
        return edited(source, "record Starts", "@Helpful(Start.class) record Starts");
    }

    private static void assertVerdict(String verdict, String source) {
        var outcome = prove(source, REQUEST).outcome();
        assertEquals(verdict, outcome.label(), outcome::toString);
    }

    /// The columns are the components of a constraint, its kind, its condition and the verdict.
    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            textBlock =
                    """
                    Change<Host> it ~ StepConstraint ~ !it.before().started ~ proved
                    Change<Host> it ~ StepConstraint ~ it.id().index() < 7 ~ unknown
                    Start it ~ StepConstraint ~ it.clock > 0 ~ proved
                    Start it ~ StepConstraint ~ it.clock > 5 ~ unknown
                    Change<Total> it ~ StepConstraint ~ it.after().starts > it.before().starts ~ proved
                    Change<Total> it ~ StepConstraint ~ it.after().starts < 7 ~ unknown
                    At<Host> it ~ Constraint ~ it.id().index() >= 0 ~ proved
                    Total it ~ Constraint ~ it.starts < 7 ~ unknown
                    """)
    void stepThatAnAssumedConstraintExcludesIsNotEnabled(
            String components, String kind, String condition, String verdict) {
        var source =
                TestModels.withMembers(
                        edited(
                                MODEL,
                                ".weaklyFair(Start.class)",
                                ".weaklyFair(Start.class).assume(\"few\", Few.class)"),
                        "record Few(%s) implements %s { public boolean holds() { return %s; } }"
                                .formatted(components, kind, condition));

        assertVerdict(verdict, source);
        assertVerdict(verdict, withHelpfulStep(source));
    }

    /// The columns are a guard, and the verdicts without and with a helpful step.
    @ParameterizedTest
    @CsvSource({
        "false, proved, proved",
        "clock < 5, unknown, proved",
        "clock == 9, unknown, proved",
        "clock < 6, unknown, unknown",
        "clock >= 10, unknown, unknown",
        "clock < 5 || clock > 5_000_000_000L, unknown, unknown",
        "clock % 2 == 0, unknown, unknown",
        "clock > self.since + 10, unknown, unknown"
    })
    void withAnyClockOnlyAHelpfulStepMayWaitForAReading(
            String guard, String automatic, String helped) {
        var source =
                edited(
                        withAnyClock(MODEL),
                        "if (self.started)",
                        "if (self.started || " + guard + ")");

        assertVerdict(automatic, source);
        assertVerdict(helped, withHelpfulStep(source));
    }

    private static String withAnyClock(String source) {
        return edited(
                source,
                "public class",
                "@Theorem(value = Beat.Starts.class, anyClock = true) public class");
    }

    /// The columns are the kind of an action, its input, its fairness and its helpful step.
    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            textBlock =
                    """
                    Receive ~ Packet ~ fairDelivery() ~ @Helpful boolean helps(Packet<Go> it) { return it.destination().equals(host.id()); }
                    ReadInbox ~ Inbox ~ weaklyFair(Start.class) ~ ''
                    """)
    void helpfulReceiptMayWaitButNotExpire(
            String kind, String input, String fairness, String selector) {
        var source =
                edited(
                        receiving(kind, input, fairness),
                        "implements Eventually {",
                        "implements Eventually {" + selector);
        var helped = selector.isEmpty() ? withHelpfulStep(source) : source;

        assertVerdict("proved", edited(helped, "GUARD", "clock < 5"));
        var failure =
                prove(edited(helped, "GUARD", "clock > 5"), REQUEST).findings().livenessFailure();
        assertTrue(failure.orElseThrow().problem().endsWith("stays enabled as its clock advances"));
    }

    /// The columns are a network, a guard and the verdict. No lemma mentions the initial packet.
    @ParameterizedTest
    @CsvSource({
        "UNORDERED_DUPLICATING, false, proved",
        "UNORDERED, false, proved",
        "UNORDERED_LOSSY, false, unknown",
        "UNORDERED, clock > 5, unknown"
    })
    void initialPacketIsReceivedIfEveryReadingAllowsIt(
            String network, String guard, String verdict) {
        var source = receiving("Receive", "Packet", "fairDelivery().over(Network." + network + ")");
        var withoutLemma = edited(source, "implements Invariant", "implements Reachable");

        assertVerdict(verdict, edited(withoutLemma, "GUARD", guard));
    }

    /// The columns are the budget of partitions, and the condition that the theorem states.
    @ParameterizedTest
    @CsvSource({"bounds.cuts, cuts <= 0", "Math.abs(bounds.cuts), bounds that allow no partition"})
    void theoremAboutAnInboxExcludesPartitions(String budget, String condition) {
        var settings = "weaklyFair(Start.class).faults(new Faults().partitions(" + budget + "))";
        var source = edited(receiving("ReadInbox", "Inbox", settings), "GUARD", "in.isEmpty()");

        var report = prove(withHelpfulStep(source), REQUEST);

        TestModels.assertProved(report);
        assertEquals(condition, report.parameters().getLast());
        assertTrue(report.assumptions().stream().noneMatch(it -> it.contains("partitioned")));
    }

    private static String receiving(String kind, String input, String settings) {
        return withAnyClock(
                """
                import dev.ironwright.protocols.*;
                import java.util.*;

                public class Beat implements Protocol<Beat.Bounds> {
                    record Bounds(@Default("2") @Range(min = 1) int hosts, @Default("0") int cuts) {
                        List<Long> clocks() { return List.of(0L, 5L); }
                    }
                    record Host(boolean started, long since) {}
                    record Go() implements Message {}
                    public Setup setup(Bounds bounds) {
                        return new Setup().hosts(Host.class, bounds.hosts, at -> Outcome.to(new Host(false, 0)).send(at.self(), new Go())).%s;
                    }
                    record Start(@Now long clock) implements %s<Host, Go> {
                        public Outcome<Host> step(Host self, %s<Go> in, Local at) {
                            return self.started || GUARD ? skip("may not start") : to(new Host(true, clock));
                        }
                    }
                    record IsInvited(At<Host> host, Packets<Go> all) implements Invariant {
                        public boolean holds() { return all.stream().anyMatch(it -> it.destination().equals(host.id())); }
                    }
                    record Starts(At<Host> host) implements Eventually {
                        public boolean holds() { return host.state().started; }
                    }
                }
                """
                        .formatted(settings, kind, input));
    }
}
