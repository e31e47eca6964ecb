package dev.ironwright.prover;

import static dev.ironwright.prover.TestModels.assertProved;
import static dev.ironwright.prover.TestModels.edited;
import static dev.ironwright.prover.TestModels.prove;
import static dev.ironwright.prover.TestModels.withMembers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.Resources;

import dev.ironwright.explorer.Control;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.util.List;

/// Proofs that need the order of packets.
class ChannelProofsTest {
    /// A backup applies a stream of updates without a test for gaps, until it learns of a reset.
    static final String MIRROR =
            """
            import dev.ironwright.protocols.*;
            import java.util.*;
            public class Mirror implements Protocol<Mirror.Bounds> {
                record Bounds(@Default("2") @Range(min = 1) int backups, @Default("3") int updates) {}
                record Primary(int sent) {}
                record Backup(int count, int last, boolean isStale) {}
                record Update(int number) implements Message {}
                public Setup setup(Bounds bounds) {
                    return new Setup().hosts(Primary.class, 1, _ -> Outcome.to(new Primary(0)))
                            .hosts(Backup.class, bounds.backups, _ -> Outcome.to(new Backup(0, 0, false)))
                            .over(Network.ORDERED).mayStop();
                }
                record Write(Bounds bounds) implements HostAction<Primary> {
                    public Outcome<Primary> step(Primary self, Local at) {
                        if (self.sent >= bounds.updates) return skip("is done");
                        return to(new Primary(self.sent + 1)).broadcast(at.hosts(Backup.class), new Update(self.sent + 1));
                    }
                }
                record Apply() implements Receive<Backup, Update> {
                    public Outcome<Backup> step(Backup self, Packet<Update> in, Local at) {
                        return self.isStale ? stay() : to(new Backup(self.count + 1, in.message().number, false));
                    }
                }
                record Notice() implements Receive<Backup, ConnectionReset> {
                    public Outcome<Backup> step(Backup self, Packet<ConnectionReset> in, Local at) {
                        return to(new Backup(self.count, self.last, true));
                    }
                }
                record NoGap(At<Backup> backup) implements Invariant {
                    public boolean holds() { return backup.state().count == backup.state().last; }
                }
            }
            """;

    static final String LEMMAS =
            """
            record First(Queued<Update> u, At<Backup> b) implements Invariant {
                public boolean holds() {
                    return !u.destination().equals(b.id()) || b.state().isStale || !u.ahead().isEmpty()
                            || u.message().number == b.state().last + 1;
                }
            }
            record Neighbours(Queued<Update> u, Queued<Update> v) implements Invariant {
                public boolean holds() {
                    return !u.precedes(v) || !u.between(v, Message.class).isEmpty()
                            || v.message().number == u.message().number + 1;
                }
            }
            record Last(Queued<Update> u, At<Primary> p) implements Invariant {
                public boolean holds() { return !u.behind().isEmpty() || u.message().number == p.state().sent; }
            }
            record Drained(At<Primary> p, At<Backup> b, Packets<Message> all) implements Invariant {
                public boolean holds() {
                    return b.state().isStale || b.state().last == p.state().sent
                            || all.stream().anyMatch(it -> it.source().equals(p.id()) && it.destination().equals(b.id()));
                }
            }
            """;

    static final String CONNECTIONS =
            "Network.CONNECTIONS).faults(new Faults().resets(1).partitions(1)"
                    + ".crashes(Backup.class, 1, it -> it).crashes(Primary.class, 1, it -> it)";

    private static String over(String network) {
        return edited(MIRROR, "Network.ORDERED", network);
    }

    @Tag("extended")
    @Test
    void handwrittenLemmasProveAStreamOverConnections() {
        var report = prove(withMembers(over(CONNECTIONS), LEMMAS));
        assertProved(report);
        assertEquals(5, report.provedClaims().size());
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"Network.ORDERED", CONNECTIONS})
    void searchFindsTheLemmasOfAStream(String network) {
        assertProvedWithOrder(over(network));
    }

    @Tag("long")
    @Test
    void searchProvesGermansProtocol() throws IOException {
        assertProvedWithOrder(
                Resources.toString(Resources.getResource(getClass(), "German.txt"), UTF_8));
    }

    private static void assertProvedWithOrder(String source) {
        var proof =
                Prover.proveWithSearch(
                        TestModels.load(source),
                        ProofRequest.DEFAULT,
                        new RandomLemmaSearchTest.Appending(source),
                        new Control(),
                        _ -> {});
        assertTrue(proof.report().isProved(), proof.search()::toString);
        var lemmas = proof.search().orElseThrow().lemmas();
        assertTrue(
                lemmas.stream().anyMatch(it -> it.javaSource().contains("Queued<")),
                lemmas::toString);
    }

    @Tag("long")
    @Test
    void counterexampleToInductionKeepsTheOrderOfItsPackets() {
        var source = withMembers(MIRROR, edited(LEMMAS, "!u.precedes(v) ||", "true ||"));
        var report = prove(source, ProofRequest.DEFAULT.withProperties(List.of("First")));
        assertInstanceOf(ProofOutcome.NotInductive.class, report.outcome());
        var step = report.findings().failures().getFirst().counterexample().orElseThrow();
        assertTrue(step.isConfirmed());
    }

    @Tag("long")
    @Test
    void livenessIsProvedBesideClaimsAboutTheOrder() {
        var liveness =
                """
                record Finishes(At<Primary> p, Bounds bounds) implements Eventually {
                    public boolean holds() { return p.state().sent >= bounds.updates; }
                }
                """;
        var source =
                edited(
                        withMembers(MIRROR, LEMMAS + liveness),
                        ".mayStop()",
                        ".mayStop().weaklyFair(Write.class).fairDelivery()");
        var request = ProofRequest.DEFAULT.withLiveness(true);
        var report = prove(source, request);
        assertProved(report);
        assertTrue(report.provedClaims().containsAll(List.of("NoGap", "Finishes")));
        assertRejected(
                "a liveness proof on connections",
                prove(edited(source, "Network.ORDERED", CONNECTIONS), request));
    }

    @Tag("long")
    @Test
    void stepInvariantAboutPacketsIsRejectedIfConnectionsCanBreak() {
        var claim =
                """
                record Busy(Change<Primary> p, Packets<Update> all) implements StepInvariant {
                    public boolean holds() { return p.before().equals(p.after()) || !all.isEmpty(); }
                }
                """;
        assertRejected(
                "a step invariant or a refinement that reads packets",
                prove(withMembers(over(CONNECTIONS), claim)));
    }

    @Tag("long")
    @Test
    void onlyTheRequestsOfExternalClientsAreReorderedByDuplicates() {
        var claims =
                """
                record Reply() implements Message {}
                record WasSent(Packet<Update> u, At<Primary> p) implements Invariant {
                    public boolean holds() { return u.message().number <= p.state().sent; }
                }
                record Ascend(Queued<Update> u, Queued<Update> v) implements Invariant {
                    public boolean holds() { return !u.precedes(v) || u.message().number <= v.message().number; }
                }
                """;
        var source =
                withMembers(over("Network.ORDERED).faults(new Faults().duplicates(1)"), claims);
        var request =
                ProofRequest.DEFAULT
                        .withProperties(List.of("Ascend"))
                        .withCounterexampleSearch(false);
        assertProved(prove(source, request));
        var late =
                prove(
                        edited(
                                source,
                                ".mayStop()",
                                ".mayStop().clients(Primary.class, Update.class, Reply.class)"),
                        request);
        var open = assertInstanceOf(ProofOutcome.Undecided.class, late.outcome()).obligation();
        assertEquals("(packet duplication)", open.orElseThrow().actionName().orElseThrow());
    }

    private static void assertRejected(String construct, ProofReport report) {
        var outcome = assertInstanceOf(ProofOutcome.Unsupported.class, report.outcome());
        assertTrue(outcome.construct().startsWith(construct), outcome::toString);
    }
}
