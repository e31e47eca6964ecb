package dev.ironwright.prover;

import static dev.ironwright.prover.TestModels.assertProved;
import static dev.ironwright.prover.TestModels.edited;
import static dev.ironwright.prover.TestModels.prove;
import static dev.ironwright.prover.TestModels.withMembers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Verdict;
import dev.ironwright.prover.liveness.LivenessResult;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Tests liveness proofs of an exchange between two hosts, and of edits that make its claim false.
class LivenessProofsTest {
    private static final ProofRequest EXPLAINED =
            ProofRequest.DEFAULT.withProperties(List.of("Done"));
    private static final ProofRequest SOLVER_ONLY = EXPLAINED.withCounterexampleSearch(false);
    private static final String EXCHANGE =
            """
            import dev.ironwright.protocols.*;
            import java.util.*;
            public class Exchange implements Protocol<Exchange.Bounds> {
                record Bounds(@Default("0") int key) {}
                record Sender(int count) {}
                record Receiver(boolean done) {}
                record Ping(int number) implements Message {}
                record Noise() implements Message {}
                public Setup setup(Bounds bounds) {
                    var setup = new Setup().hosts(Sender.class, 1, _ -> Outcome.to(new Sender(0)))
                            .hosts(Receiver.class, 1, _ -> Outcome.to(new Receiver(false))).over(Network.UNORDERED);
                    return setup.weaklyFair(Send.class).fairDelivery();
                }
                record Send(Bounds bounds) implements HostAction<Sender> {
                    public Outcome<Sender> step(Sender self, Local at) {
                        if (self.count > 0) return skip("has sent");
                        var peer = at.host(Receiver.class);
                        return to(new Sender(self.count + 1)).send(peer, new Noise()).send(peer, new Ping(self.count));
                    }
                }
                record Hear() implements Receive<Receiver, Ping> {
                    public Outcome<Receiver> step(Receiver self, Packet<Ping> in, Local at) { return to(new Receiver(true)); }
                }
                record Few(At<Sender> sender, Inbox<Message> inbox) implements Constraint {
                    public boolean holds() { return sender.state().count < 4 && inbox.size() < 5; }
                }
                @ProofOnly
                record PingIsInFlight(At<Sender> sender, At<Receiver> receiver, Packets<Ping> pings) implements Invariant {
                    public boolean holds() { return sender.state().count == 0 || receiver.state().done || !pings.isEmpty(); }
                }
                record Done(At<Sender> sender, At<Receiver> receiver) implements LeadsTo {
                    public boolean from() { return sender.state().count == 0; }
                    public boolean to() { return receiver.state().done; }
                }
            }
            """;

    /// Applies pairs of an old and a new text.
    private static String exchangeWith(String... edits) {
        var source = EXCHANGE;
        for (int i = 0; i < edits.length; i += 2) {
            source = edited(source, edits[i], edits[i + 1]);
        }
        return source;
    }

    private static Arguments edit(String name, String... edits) {
        return Arguments.argumentSet(name, exchangeWith(edits));
    }

    private static LivenessResult.Proved argumentOf(String source) {
        var report = prove(source, EXPLAINED);
        assertProved(report);
        return report.findings().livenessProofs().getFirst();
    }

    static Stream<Arguments> environmentTraps() {
        return Stream.of(
                edit("a packet blocks the queue", "UNORDERED", "ORDERED"),
                edit(
                        "a packet blocks a weakly fair receipt",
                        "UNORDERED",
                        "ORDERED",
                        ".fairDelivery()",
                        ".roundRobin()"),
                edit(
                        "a crash lasts",
                        ".fairDelivery()",
                        ".fairDelivery().faults(new Faults().crashes(Receiver.class, 1, it ->"
                                + " it))"),
                edit(
                        "a partition lasts",
                        "UNORDERED",
                        "UNORDERED_DUPLICATING",
                        ".fairDelivery()",
                        ".fairDelivery().faults(new Faults().partitions(1))"),
                edit(
                        "one drop loses the packet",
                        ".fairDelivery()",
                        ".fairDelivery().faults(new Faults().drops(1))"),
                edit(
                        "a crash erases the trigger",
                        "new Sender(self.count + 1)",
                        "self",
                        "UNORDERED",
                        "UNORDERED_DUPLICATING",
                        ".fairDelivery()",
                        ".fairDelivery().fairRestart().faults(new Faults().crashes(Sender.class, 1,"
                                + " _ -> new Sender(1)))"),
                edit(
                        "losses interrupt a weakly fair receipt",
                        "UNORDERED",
                        "UNORDERED_LOSSY",
                        "new Sender(self.count + 1)",
                        "self",
                        ".fairDelivery()",
                        ".roundRobin()"),
                edit(
                        "every packet is new",
                        "UNORDERED",
                        "UNORDERED_LOSSY",
                        "if (self.count > 0) return skip(\"has sent\");",
                        ""),
                edit(
                        "the rank is unbounded",
                        "if (self.count > 0) return skip(\"has sent\");",
                        "",
                        ".fairDelivery()",
                        ""),
                edit(
                        "the receipt stutters",
                        "to(new Receiver(true))",
                        "stay()",
                        "UNORDERED",
                        "UNORDERED_DUPLICATING"));
    }

    static Stream<Arguments> translationTraps() {
        return Stream.of(
                edit(
                        "the first element disables the step",
                        "if (self.count > 0) return skip(\"has sent\");",
                        "if (self.count > 0) return skip(\"has sent\"); if (Set.of(0,"
                                + " 1).stream().findFirst().get() == 0) return skip(\"first\");"),
                edit(
                        "a loop meets the disabling element first",
                        "if (self.count > 0) return skip(\"has sent\");",
                        "if (self.count > 0) return skip(\"has sent\"); for (int n :"
                            + " Values.filter(List.of(0, 1), it -> it >= self.count)) { return n =="
                            + " 0 ? skip(\"first\") : send(self, at); } return skip(\"none\"); }"
                            + " Outcome<Sender> send(Sender self, Local at) {"),
                edit(
                        "a tie disables the step",
                        "if (self.count > 0) return skip(\"has sent\");",
                        "if (self.count > 0) return skip(\"has sent\"); if"
                            + " (Collections.max(List.of(0, 1), Comparator.comparingInt(_ -> 0)) =="
                            + " 0) return skip(\"tie\");"),
                edit(
                        "opaque code disables the step",
                        "self.count > 0",
                        "self.count > 0 || waits(bounds.key)",
                        "record Noise",
                        "@Opaque static boolean waits(int key) { return key == 1000; } record"
                                + " Noise"),
                edit(
                        "opaque code offers no choice",
                        "to(new Receiver(true))",
                        "oneOf(Values.map(none(), _ -> to(new Receiver(true))))",
                        "record Noise",
                        "@Opaque static List<Integer> none() { return List.of(); } record Noise"),
                edit(
                        "opaque code makes every packet new",
                        "UNORDERED",
                        "UNORDERED_LOSSY",
                        "if (self.count > 0) return skip(\"has sent\");",
                        "",
                        "Ping(int number)",
                        "Ping(String text)",
                        "Ping(self.count)",
                        "Ping(text(self.count))",
                        "record Noise",
                        "@Opaque static String text(int n) { return \"\" + n; } record Noise"),
                edit(
                        "a step changes only opaque ghost variables",
                        ".fairDelivery()",
                        ".fairDelivery().ghost(new Parity(false))",
                        "Send(Bounds bounds)",
                        "Send(Bounds bounds, boolean idles)",
                        "if (self.count > 0) return skip(\"has sent\");",
                        "if (self.count > 0) return skip(\"has sent\"); if (idles) return"
                                + " to(self);",
                        "record Noise",
                        "@Opaque record Parity(boolean odd) implements Ghost<Parity> { public"
                            + " Parity after(HostStep step) { return new Parity(!odd); } } record"
                            + " Noise"));
    }

    static Stream<Arguments> declarationTraps() {
        return Stream.of(
                edit(
                        "the initializer may choose a dead end",
                        "_ -> Outcome.to(new Sender(0))",
                        "_ -> Outcome.oneOf(List.of(Outcome.to(new Sender(0)), Outcome.to(new"
                                + " Sender(bounds.key / 1000))))",
                        "implements LeadsTo",
                        "implements Eventually",
                        "boolean to()",
                        "boolean holds()"),
                edit(
                        "fairness depends on the bounds",
                        "return setup.weaklyFair",
                        "return bounds.key == 1000 ? setup : setup.weaklyFair"),
                edit(
                        "a loop omits a fairness condition",
                        "return setup.weaklyFair(Send.class)",
                        "for (int i = bounds.key; i < 30; i++) setup ="
                            + " setup.weaklyFairWhen(Send.class, (_, _) -> true); return setup"),
                edit(
                        "fairness is not for each parameter",
                        "Send(Bounds bounds)",
                        "Send(Bounds bounds, boolean idles)",
                        "if (self.count > 0) return skip(\"has sent\");",
                        "if (self.count > 0) return skip(\"has sent\"); if (idles) return"
                                + " to(self).send(at.self(), new Noise());"),
                edit(
                        "a declared rank is wrong",
                        "if (self.count > 0) return skip(\"has sent\");",
                        "",
                        ".fairDelivery()",
                        "",
                        "public boolean from()",
                        "@Rank int rest() { return -sender.state().count; } public boolean"
                                + " from()"));
    }

    @ParameterizedTest
    @MethodSource("declarationTraps")
    void claimWithFaultyDeclarationsIsNotProved(String source) {
        assertNotProved(source);
    }

    @Tag("integration")
    @ParameterizedTest
    @MethodSource({"environmentTraps", "translationTraps"})
    void falseClaimIsNotProved(String source) {
        assertNotProved(source);
    }

    private static void assertNotProved(String source) {
        var report = prove(source, SOLVER_ONLY);
        assertInstanceOf(ProofOutcome.Undecided.class, report.outcome());
        assertEquals("Done", report.findings().livenessFailure().orElseThrow().claim());
    }

    static Stream<Arguments> harmlessEdits() {
        return Stream.of(
                edit(
                        "a crashed host restarts",
                        ".fairDelivery()",
                        ".fairDelivery().fairRestart().faults(new Faults().crashes(Receiver.class,"
                                + " 1, it -> it))"),
                edit(
                        "a partition heals",
                        "UNORDERED",
                        "UNORDERED_DUPLICATING",
                        ".fairDelivery()",
                        ".fairDelivery().fairHealing().faults(new Faults().partitions(1))"),
                edit(
                        "the packet is resent",
                        "UNORDERED",
                        "UNORDERED_LOSSY",
                        "new Sender(self.count + 1)",
                        "self"),
                edit(
                        "every packet of a queue is received",
                        "UNORDERED",
                        "ORDERED",
                        "record Noise",
                        "record Drain() implements Receive<Receiver, Noise> { public"
                            + " Outcome<Receiver> step(Receiver self, Packet<Noise> in, Local at) {"
                            + " return stay(); } } record Noise"),
                edit(
                        "every order gives a step",
                        "new Ping(self.count)",
                        "new Ping(Set.of(0, 1).stream().findFirst().get())"),
                edit(
                        "the claim follows a packet",
                        "Done(At<Sender> sender,",
                        "Done(Packet<Ping> ping,",
                        "return sender.state().count == 0; }",
                        "return true; }"),
                edit(
                        "a loop declares fairness",
                        "return setup.weaklyFair(Send.class)",
                        "for (int i = 0; i <= Math.abs(bounds.key); i++) setup ="
                            + " setup.weaklyFairWhen(Send.class, (_, _) -> true); return setup"));
    }

    @Tag("extended")
    @ParameterizedTest
    @MethodSource("harmlessEdits")
    void trueClaimIsProved(String source) {
        assertEquals(List.of(), argumentOf(source).caveats());
    }

    @Tag("integration")
    @Test
    void capacityIsUnsupportedBecauseItDisablesSteps() {
        var source = exchangeWith(".fairDelivery()", ".fairDelivery().capacity(1)");
        assertInstanceOf(ProofOutcome.Unsupported.class, prove(source, SOLVER_ONLY).outcome());
        assertProved(prove(source));
    }

    @Tag("integration")
    @Test
    void argumentNamesOnlyTheFairnessThatItNeeds() {
        var argument =
                argumentOf(
                        exchangeWith(
                                ".fairDelivery()", ".fairDelivery().stronglyFair(Hear.class)"));
        assertEquals(
                Set.of("weak fairness of Send", "fair delivery"), Set.copyOf(argument.fairness()));
        assertTrue(argument.steps().getLast().contains("Contradiction"), argument::toString);
    }

    @Tag("integration")
    @Test
    void boundThatServesAsARankIsNamed() {
        var source =
                exchangeWith(
                        "self.count > 0",
                        "self.count > bounds.key",
                        "return receiver.state().done; }",
                        "return sender.state().count > bounds.key; }",
                        "Done(",
                        "Done(Bounds bounds, ");
        assertTrue(
                argumentOf(source)
                        .caveats()
                        .getFirst()
                        .startsWith("Bound as rank: progress relies on the bound `key`"));
    }

    @Tag("integration")
    @Test
    void falseTriggerIsVacuous() {
        var source = exchangeWith("sender.state().count == 0; }", "sender.state().count < 0; }");
        assertTrue(argumentOf(source).caveats().getFirst().startsWith("Vacuous"));
    }

    @Tag("integration")
    @Test
    void chainThatIsNeverEnteredIsConditional() {
        var source =
                withMembers(
                        exchangeWith("record Done", "record Unused", "Send.class", "Hear.class"),
                        """
                        record Done(At<Receiver> receiver, Packets<Ping> pings) implements Chain {
                            public List<Link> links() { return List.of(link("sent", !pings.isEmpty()).by(Hear.class, receiver.id())); }
                            public boolean reached() { return receiver.state().done; }
                        }
                        """);
        assertTrue(argumentOf(source).caveats().getFirst().startsWith("Conditional"));
    }

    @Tag("integration")
    @Test
    void violationAtOtherBoundsHasALasso() {
        var report =
                prove(
                        exchangeWith("self.count > 0", "self.count > 0 || bounds.key == 1000"),
                        EXPLAINED);
        assertInstanceOf(
                Verdict.NotLive.class,
                assertInstanceOf(ProofOutcome.Violated.class, report.outcome()).search().verdict());
    }

    @Tag("integration")
    @Test
    void missingLemmaShowsTheStateInWhichTheSystemStops() {
        var failure =
                prove(exchangeWith("!pings.isEmpty()", "true"), EXPLAINED)
                        .findings()
                        .livenessFailure()
                        .orElseThrow();
        assertTrue(failure.advice().contains("a lemma is missing"), failure::advice);
        assertEquals(List.of(), failure.state().orElseThrow().enabledActions());
    }

    @Tag("integration")
    @Test
    void emittedIndexHasTheLivenessObligations(@TempDir Path folder) throws IOException {
        assertProved(prove(EXCHANGE, EXPLAINED.withEmitDirectory(folder)));
        assertTrue(
                Files.readString(folder.resolve("index.json"))
                        .contains("Done: the facts contradict the invariants"));
    }
}
