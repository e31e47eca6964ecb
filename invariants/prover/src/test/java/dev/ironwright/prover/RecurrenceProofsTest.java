package dev.ironwright.prover;

import static dev.ironwright.prover.ComposedProofsTest.SOLVER_ONLY;
import static dev.ironwright.prover.ComposedProofsTest.argumentOf;
import static dev.ironwright.prover.LivenessTrap.refuted;
import static dev.ironwright.prover.LivenessTrap.rejected;
import static dev.ironwright.prover.TestModels.edited;
import static dev.ironwright.prover.TestModels.withMembers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.List;
import java.util.stream.Stream;

/// Tests lemmas that hold again and again, and breaks each side condition of their rules.
class RecurrenceProofsTest {
    /// A sender repeats a ping, which the receiver takes only while it is ready.
    private static final String MODEL =
            """
            import dev.ironwright.protocols.*;
            import java.util.*;
            public class Retry implements Protocol<Retry.Bounds> {
                record Bounds(@Default("1") @Range(min = 1) int size) {}
                record Sender(int number) {}
                record Receiver(boolean ready, boolean done) {}
                record Ping(int number) implements Message {}
                public Setup setup(Bounds bounds) {
                    var setup = new Setup().hosts(Sender.class, 1, _ -> Outcome.to(new Sender(0)))
                            .hosts(Receiver.class, 1, _ -> Outcome.to(new Receiver(false, false)))
                            .over(Network.UNORDERED_LOSSY).mayStop()
                            .weaklyFair(Send.class, Open.class, Close.class).fairDelivery();
                    return setup.fairLoss();
                }
                record Send() implements HostAction<Sender> {
                    public Outcome<Sender> step(Sender self, Local at) { return to(self).send(HostId.of(Receiver.class, 0), new Ping(self.number)); }
                }
                record Open() implements HostAction<Receiver> {
                    public Outcome<Receiver> step(Receiver self, Local at) { return to(new Receiver(true, self.done)); }
                }
                record Close() implements HostAction<Receiver> {
                    public Outcome<Receiver> step(Receiver self, Local at) { return to(new Receiver(false, self.done)); }
                }
                record Hear() implements Receive<Receiver, Ping> {
                    public Outcome<Receiver> step(Receiver self, Packet<Ping> in, Local at) {
                        return self.ready ? to(new Receiver(self.ready, true)) : skip("is busy");
                    }
                }
                record Few(Inbox<Message> all) implements Constraint {
                    public boolean holds() { return all.size() <= 2; }
                }
                static boolean isCurrent(Packet<Ping> it, At<Sender> sender) {
                    return it.source().equals(sender.id()) && it.destination().equals(HostId.of(Receiver.class, 0))
                            && it.message().number == sender.state().number;
                }
                @ProofOnly @Proof @Helpful(Send.class) record Sent(At<Sender> sender, Packets<Ping> pings) implements Recurs {
                    public boolean holds() { return pings.stream().anyMatch(it -> isCurrent(it, sender)); }
                }
                @ProofOnly @Proof @Helpful(Open.class) record Ready(At<Receiver> receiver) implements Recurs {
                    public boolean holds() { return receiver.state().ready; }
                }
                @ProofOnly @Proof @Helpful(Close.class) record Busy(At<Receiver> receiver) implements Recurs {
                    public boolean holds() { return !receiver.state().ready; }
                }
            }
            """;

    private static final String HELPS =
            "@Helpful boolean helps(Packet<Ping> it) { return isCurrent(it, sender); }";
    private static final String HEARD = heard("Sent.class, Ready.class");
    private static final String ALWAYS_READY =
            edited(edited(heard("Sent.class"), "self.ready ?", "true ?"), ".fairLoss()", "");
    private static final String READY = "receiver.state().ready";
    private static final String DONE = "receiver.state().done";
    private static final String PARTITION = "setup.fairLoss().faults(new Faults().partitions(1))";

    /// `Finish` is weakly fair, and enabled while the receiver is ready.
    private static final String FINISHED =
            withMembers(
                            edited(
                                    edited(
                                            goal("Ready.class", "Eventually", DONE, ""),
                                            "record Goal",
                                            "@Helpful(Finish.class) record Goal"),
                                    "Close.class).fairDelivery()",
                                    "Finish.class)"),
                            """
                            record Finish() implements HostAction<Receiver> {
                                public Outcome<Receiver> step(Receiver self, Local at) { return self.ready ? to(new Receiver(true, true)) : skip("waits"); }
                            }
                            """)
                    .replace(".fairLoss()", "");

    private static String goal(String uses, String kind, String holds, String members) {
        return withMembers(
                MODEL,
                """
                @Proof(uses = {%s}) record Goal(At<Sender> sender, At<Receiver> receiver, Bounds bounds) implements %s {
                    public boolean holds() { return %s; }
                    %s
                }
                """
                        .formatted(uses, kind, holds, members));
    }

    private static String heard(String uses) {
        return goal(uses, "Eventually", "receiver.state().done", HELPS);
    }

    private static String ticking(String uses, String holds) {
        var source =
                edited(goal(uses, "Recurs", holds, ""), ".mayStop()", ".clocks(3).fairClocks()");
        return edited(
                source, "record Goal(", "@Helpful(Clock.class) record Goal(Environment time, ");
    }

    @Tag("integration")
    @Test
    void busyReceiverNeedsFairLoss() {
        assertTrue(argumentOf(HEARD, SOLVER_ONLY).fairness().contains("fair loss"));

        refuted("no fair loss", "may lose every copy", HEARD)
                .with(".fairLoss()", "")
                .assertCaught();
    }

    @Tag("integration")
    @Test
    void assumedLimitOnCopiesIsIgnored() {
        var source = edited(HEARD, "record Few(Inbox<", "record Few(PacketCopies<");
        source = edited(source, ".fairLoss()", ".fairLoss().assume(\"few copies\", Few.class)");

        var report = TestModels.prove(source, SOLVER_ONLY);
        var unfair = TestModels.prove(edited(source, ".fairLoss()", ""), SOLVER_ONLY);

        assertTrue(report.isProved(), report::toString);
        assertTrue(
                report.assumptions()
                        .contains(
                                "The network holds any number of copies, because the proof ignores"
                                        + " Few."),
                report::toString);
        assertFalse(unfair.isProved());
    }

    @Tag("integration")
    @Test
    void lassoThatNeedsTheAssumedLimitOnCopiesIsNoCounterexample() {
        var source =
                withMembers(
                        MODEL,
                        """
                        record Arrives(At<Receiver> receiver) implements Eventually {
                            public boolean holds() { return receiver.state().done; }
                        }
                        """);
        source = edited(source, "record Few(Inbox<", "record Few(PacketCopies<");
        source = edited(source, "all.size() <= 2", "all.size() == 0");
        source = edited(source, ".fairLoss()", ".fairLoss().assume(\"no copies\", Few.class)");

        var report =
                TestModels.prove(source, ProofRequest.DEFAULT.withProperties(List.of("Arrives")));

        assertInstanceOf(ProofOutcome.Undecided.class, report.outcome());
        assertTrue(report.toString().contains("lemmas that implement Recurs"), report::toString);
    }

    static Stream<String> claimsWithoutFairLoss() {
        var closing = "return to(new Receiver(false, self.done));";
        return Stream.of(
                ALWAYS_READY,
                edited(edited(HEARD, ".fairLoss()", ""), "UNORDERED_LOSSY", "UNORDERED"),
                edited(FINISHED, closing, "if (!self.done) return skip(\"works\"); " + closing),
                goal("Ready.class", "Recurs", READY + " || " + DONE, ""),
                ticking("", "time.clock(sender.id()).tick() % 2 == 0"));
    }

    @Tag("long")
    @ParameterizedTest(name = "{index}")
    @MethodSource("claimsWithoutFairLoss")
    void trueClaimIsProvedWithoutFairLoss(String source) {
        assertFalse(argumentOf(source, SOLVER_ONLY).fairness().contains("fair loss"));
    }

    @Tag("long")
    @Test
    void faultsThatEndAreHarmless() {
        var faults = PARTITION.replace("(1)", "(1).crashes(Receiver.class, 1, it -> it)");
        var source = edited(HEARD, "setup.fairLoss()", faults + ".fairHealing().fairRestart()");

        assertTrue(argumentOf(source, SOLVER_ONLY).fairness().contains("fair loss"));
    }

    @Tag("long")
    @Test
    void recurringClaimWithAStableGoalHoldsFromSomePointOn() {
        var source =
                withMembers(
                        edited(HEARD, "record Goal", "record Hears")
                                .replace("implements Eventually", "implements AlwaysEventually"),
                        """
                        @Proof(uses = Hears.class) record Goal(At<Receiver> receiver) implements EventuallyAlways {
                            public boolean holds() { return receiver.state().done; }
                        }
                        """);
        assertTrue(argumentOf(source, SOLVER_ONLY).fairness().contains("fair loss"));

        var opened =
                edited(
                        goal("Ready.class", "EventuallyAlways", READY, ""),
                        "Receiver(false, self.done)",
                        "Receiver(self.ready, self.done)");
        var guessed =
                edited(
                        opened,
                        "@ProofOnly @Proof @Helpful(Open.class) record Ready(At<Receiver> receiver)"
                                + " implements Recurs",
                        "@Proof record Ready(At<Receiver> receiver) implements AlwaysEventually");
        assertEquals(List.of("Ready"), argumentOf(guessed, SOLVER_ONLY).lemmas());
    }

    @Tag("long")
    @Test
    void stepsMayUseAssumptionsAboutTheBounds() {
        var source =
                withMembers(
                        goal("Large.class", "EventuallyAlways", READY, ""),
                        """
                        @Assumed("It is large.") record Large(Bounds bounds) implements EventuallyAlways {
                            public boolean holds() { return Values.range(0, bounds.size).stream().anyMatch(it -> it > 5); }
                        }
                        """);
        var helped = edited(source, "record Goal", "@Helpful(Open.class) record Goal");
        var guarded =
                edited(
                        edited(helped, "record Close()", "record Close(Bounds bounds)"),
                        "Receiver(false, self.done)",
                        "Receiver(bounds.size > 5, self.done)");

        assertEquals(List.of("weak fairness of Open"), argumentOf(guarded, SOLVER_ONLY).fairness());
        rejected("a larger size", "Close keeps", guarded)
                .with("size > 5", "size > 6")
                .assertCaught();
    }

    static Stream<LivenessTrap> momentTraps() {
        var again = "holds only again and again";
        var stable = goal("Ready.class", "EventuallyAlways", READY, "");
        var ready = "record Ready(At<Receiver> receiver) implements ";
        return Stream.of(
                refuted("a stable claim", again, stable),
                refuted(
                                "a Settles claim",
                                again,
                                goal(
                                        "Ready.class",
                                        "Settles",
                                        READY,
                                        "public boolean from() { return true; }"))
                        .with(
                                "holds() { return " + READY + "; }\n    public",
                                "to() { return " + READY + "; }\n    public"),
                refuted("an AlwaysEventually lemma", "Close keeps `holds()`", stable)
                        .with(ready + "Recurs", ready + "AlwaysEventually"),
                refuted("a guessed AlwaysEventually lemma", "which a lemma requires", stable)
                        .with(
                                "@Helpful(Open.class) " + ready + "Recurs",
                                ready + "AlwaysEventually"),
                refuted(
                        "two lemmas",
                        again,
                        goal("Ready.class, Busy.class", "Recurs", "false", "")),
                refuted(
                                "several hosts",
                                "only one value of its component receiver",
                                goal(
                                        "Ready.class",
                                        "Recurs",
                                        "one.state().ready && two.state().ready",
                                        ""))
                        .with("Receiver.class, 1", "Receiver.class, 2")
                        .with(
                                "At<Receiver> receiver, Bounds",
                                "At<Receiver> one, At<Receiver> two, Bounds"),
                refuted(
                                "several values",
                                "only one value of its component value",
                                goal("Is.class", "Recurs", "false", ""))
                        .plus(
                                "@ProofOnly @Proof record Is(At<Receiver> receiver, boolean value)"
                                        + " implements Recurs { public boolean holds() { return"
                                        + " receiver.state().ready == value; } }"));
    }

    static Stream<LivenessTrap> stepTraps() {
        return Stream.of(
                refuted("a lemma that does not last", "Close keeps Ready true", FINISHED),
                rejected(
                        "a lemma that does not last until the tick",
                        "Close keeps Ready true",
                        ticking(
                                "Ready.class",
                                READY + " && time.clock(sender.id()).tick() % 2 == 0")),
                rejected(
                                "unfair ticks",
                                "the clock keeps ticking",
                                ticking("", "time.clock(sender.id()).tick() % 2 == 1"))
                        .with(".fairClocks()", ""),
                refuted(
                                "an unfair step",
                                "Open is not fair",
                                goal("Ready.class", "Recurs", READY, ""))
                        .with("Open.class, Close.class", "Close.class"),
                refuted(
                                "a step without the effect",
                                "Open makes `holds()`",
                                goal("Ready.class", "Recurs", READY, ""))
                        .with("Receiver(true, self.done)", "Receiver(self.ready, !self.done)"),
                rejected("an assumed lemma", "cannot be @Assumed", HEARD)
                        .with("@Proof @Helpful(Open.class)", "@Assumed(\"It opens.\")"),
                rejected(
                                "a timed claim",
                                "only eventually",
                                goal("Ready.class, Synchrony.class", "Timed", READY, ""))
                        .with(".mayStop()", ".mayStop().clocks(2)")
                        .with("record Goal", "@ProofOnly record Goal")
                        .plus(TimedCyclesTest.SYNCHRONY));
    }

    static Stream<LivenessTrap> packetTraps() {
        var renumbering =
                edited(
                        ALWAYS_READY,
                        "to(self).send(HostId.of(Receiver.class, 0), new Ping(self.number))",
                        "to(new Sender(self.number + 1)).send(HostId.of(Receiver.class, 0), new"
                                + " Ping(self.number + 1))");
        return Stream.of(
                rejected("a packet that changes", "keeps the helpful packets helpful", renumbering),
                rejected("ever new packets", "puts every helpful packet in flight", renumbering)
                        .with("it.message().number == sender.state().number", "true"),
                refuted(
                                "a packet that is not sent",
                                "puts a helpful packet in flight",
                                ALWAYS_READY)
                        .with("return isCurrent(it, sender); }", "return false; }")
                        .with("new Receiver(self.ready, true)", "self"),
                refuted(
                                "a packet that is not resent",
                                "Sent: it was not shown that Send is",
                                ALWAYS_READY)
                        .with(
                                "return to(self).send(",
                                "return self.number > 0 ? skip(\"has sent\") : to(new"
                                        + " Sender(1)).send(")
                        .with("== sender.state().number", "== 0")
                        .with("new Ping(self.number)", "new Ping(0)"),
                refuted("a receiver that is not ready", "is enabled", heard("Sent.class"))
                        .with(".fairLoss()", ""),
                refuted("a receipt without the effect", "Hear makes", HEARD)
                        .with("new Receiver(self.ready, true)", "new Receiver(false, self.done)"),
                refuted(
                                "two conditions of the receiver",
                                "the same moments",
                                heard("Sent.class, Ready.class, Busy.class"))
                        .with("self.ready ?", "self.ready && !self.ready ?"),
                rejected("a blocked queue", "is enabled", HEARD)
                        .with("UNORDERED_LOSSY", "ORDERED_LOSSY")
                        .with(
                                "Outcome.to(new Sender(0))",
                                "Outcome.to(new Sender(0)).send(HostId.of(Receiver.class, 0), new"
                                        + " Ping(1))")
                        .with("self.ready ?", "self.ready && in.message().number == 0 ?")
                        .with(
                                "to(self).send(HostId.of(Receiver.class, 0), new"
                                        + " Ping(self.number))",
                                "to(self).send(HostId.of(Receiver.class, 0), new Ping(0))")
                        .with("== sender.state().number", "== 0"));
    }

    static Stream<LivenessTrap> lossTraps() {
        var apart =
                """
                @Assumed("No ping is in flight while the receiver is ready.")
                record Apart(At<Receiver> receiver, Packets<Ping> pings) implements EventuallyAlways {
                    public boolean holds() { return !receiver.state().ready || pings.isEmpty(); }
                }
                """;
        return Stream.of(
                refuted("fair loss for other bounds", "the loss of packets is fair", HEARD)
                        .with("setup.fairLoss()", "bounds.size > 1 ? setup.fairLoss() : setup"),
                refuted(
                                "an exempt packet",
                                "the delivery of the helpful packets is fair",
                                heard("Sent.class, Ready.class, Lost.class, Apart.class"))
                        .plus(apart)
                        .plus(
                                """
                                @Assumed("Pings may be lost.") record Lost() implements FairOnly {
                                    public boolean holds() { return true; }
                                    public boolean runs(HostId host) { return true; }
                                    public boolean delivers(Packet<?> packet) { return false; }
                                }
                                """),
                refuted(
                                "a crashed receiver",
                                "the delivery of the helpful packets is fair",
                                ALWAYS_READY)
                        .with(
                                "return setup;",
                                "return setup.faults(new Faults().crashes(Receiver.class, 1, it ->"
                                        + " it));"),
                refuted("a partition", "every partition heals", HEARD)
                        .with("setup.fairLoss()", PARTITION),
                refuted(
                                "a partition that hides the packet",
                                "every partition heals",
                                heard("Sent.class, Ready.class, Apart.class"))
                        .with("setup.fairLoss()", PARTITION)
                        .plus(apart),
                refuted(
                                "a partition of a reliable network",
                                "every partition heals",
                                heard("Sent.class, Ready.class, Apart.class"))
                        .with("setup.fairLoss()", "setup.faults(new Faults().partitions(1))")
                        .with("UNORDERED_LOSSY", "UNORDERED")
                        .plus(apart));
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource({"momentTraps", "stepTraps", "packetTraps", "lossTraps"})
    void trapIsCaught(LivenessTrap trap) {
        trap.assertCaught();
    }
}
