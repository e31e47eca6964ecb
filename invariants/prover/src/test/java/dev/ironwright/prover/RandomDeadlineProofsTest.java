package dev.ironwright.prover;

import static dev.ironwright.prover.ComposedProofsTest.EXPLAINED;
import static dev.ironwright.prover.ComposedProofsTest.SOLVER_ONLY;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Multiset;
import com.google.common.collect.TreeMultiset;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.liveness.LivenessChecker;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/// Compares proofs of deadlines with the search for lassos, which shares no definition with them:
/// if work ends by a tick, and the clocks pass that tick, then it ends eventually. Also tests
/// that no [Weakening] proves a violated deadline.
class RandomDeadlineProofsTest {

    private static final int BATCH_SIZE = 20;

    private static final String MODEL =
            """
            import dev.ironwright.protocols.*;
            public class Generated implements Protocol<Generated.Bounds> {
                record Bounds() {}
                record Primary() {}
                record Backup(int stage) {}
                record Notice(int number) implements Message {}
                public Setup setup(Bounds bounds) {
                    return new Setup()
                            .hosts(Primary.class, 1, at -> Outcome.to(new Primary()).send(at.host(Backup.class), new Notice(«1¦1¦2»)))
                            .hosts(Backup.class, 1, _ -> Outcome.to(new Backup(0)))
                            .over(Network.«UNORDERED¦UNORDERED¦UNORDERED¦ORDERED¦UNORDERED_LOSSY¦ORDERED_LOSSY»)
                            .faults(new Faults()«¦¦¦¦.drops(1)¦.duplicates(1)»)
                            .clocks(4, 1).fairClocks().fairDelivery().mayStop();
                }
                record Learn() implements Receive<Backup, Notice> {
                    public Outcome<Backup> step(Backup self, Packet<Notice> in, Local at) {
                        return «to(new Backup(2))¦to(new Backup(2))¦to(new Backup(in.message().number))¦stay()¦oneOf(to(new Backup(2)), to(new Backup(1)))»;
                    }
                }
                static boolean isPending(Packet<Notice> notice, At<Backup> backup) {
                    return notice.destination().equals(backup.id()) && backup.state().stage < «1¦2¦2»;
                }
                record Ends(Packet<Notice> notice, At<Backup> backup) implements LeadsTo {
                    public boolean from() { return isPending(notice, backup); }
                    public boolean to() { return !isPending(notice, backup); }
                }
                @ProofOnly interface Timing {
                    @Assumed("Packets take at most two ticks.")
                    record Synchrony() implements Timely {
                        public int period() { return 1; }
                        public int delay() { return 2; }
                    }
                    @Proof
                    record AtStart(Packet<Notice> notice, At<Backup> backup) implements Invariant {
                        public boolean holds() { return notice.message().number >= 1; }
                    }
                    @Proof(uses = {Synchrony.class, AtStart.class})
                    record EndsInTime(Packet<Notice> notice, At<Backup> backup, Environment time) implements Deadline {
                        public boolean pending() { return isPending(notice, backup); }
                        public HostId clock() { return backup.id(); }
                        public long due() { return «2¦3»; }
                        @Helpful boolean helps(Packet<Notice> packet) { return packet.equals(notice); }
                    }
                }
            }
            """;

    /// A client may repeat its request, which may be lost before synchrony begins. `Goal` does not
    /// depend on the assumption, so it means the same after a [Weakening].
    private static final String REPEATED =
            """
            import dev.ironwright.protocols.*;
            public class Generated implements Protocol<Generated.Bounds> {
                static final int START = «0¦2¦2»;
                static final int SENT = START + «0¦1¦2¦2¦2»;
                static final int DUE = SENT + «1¦2¦2¦2»;
                record Bounds() {}
                record Client() {}
                record Server(boolean isDone) {}
                record Request() implements Message {}
                public Setup setup(Bounds bounds) {
                    return new Setup()
                            .hosts(Client.class, 1, at -> Outcome.to(new Client())«¦.send(at.host(Server.class), new Request())»)
                            .hosts(Server.class, 1, _ -> Outcome.to(new Server(false)))
                            .over(Network.«UNORDERED_DUPLICATING¦UNORDERED_DUPLICATING¦UNORDERED¦ORDERED»)
                            .clocks(8, 1).fairClocks().fairDelivery().weaklyFair(Repeat.class).mayStop();
                }
                record Repeat() implements HostAction<Client> {
                    public Outcome<Client> step(Client self, Local at) { return to(self).send(at.host(Server.class), new Request()); }
                }
                record Take() implements Receive<Server, Request> {
                    public Outcome<Server> step(Server self, Packet<Request> in, Local at) {
                        return «to(new Server(true))¦to(new Server(true))¦to(new Server(true))¦stay()»;
                    }
                }
                static boolean reaches(Packet<Request> it, At<Server> server, Environment time) {
                    return it.destination().equals(server.id())« && time.isTimely(it)¦ && time.isTimely(it)¦»;
                }
                @Assumed("Steps eventually take two ticks.") record Synchrony() implements Timely {
                    public int period() { return 2; }
                    public int delay() { return 2; }
                    public int start() { return START; }
                    «¦¦public boolean survives(Packet<?> packet) { return true; }»
                }
                @ProofOnly @Proof(uses = Synchrony.class) @Helpful(Repeat.class)
                record Sent(At<Client> client, At<Server> server, Packets<Request> sent, Environment time) implements Deadline {
                    public HostId clock() { return server.id(); }
                    public boolean pending() { return !server.state().isDone && sent.stream().noneMatch(it -> reaches(it, server, time)) && time.clock(clock()).tick() >= START; }
                    public long due() { return SENT; }
                }
                @ProofOnly @Proof(uses = Sent.class)
                record Arrives(At<Server> server, Packets<Request> sent, Environment time) implements Deadline {
                    public HostId clock() { return server.id(); }
                    public boolean pending() { return !server.state().isDone && sent.stream().anyMatch(this::helps); }
                    public long due() { return DUE; }
                    @Helpful boolean helps(Packet<Request> it) { return reaches(it, server, time); }
                }
                @ProofOnly @Proof(uses = {Sent.class, Arrives.class})
                record Goal(At<Server> server, Environment time) implements Deadline {
                    public HostId clock() { return server.id(); }
                    public boolean pending() { return !server.state().isDone; }
                    public long due() { return DUE; }
                }
            }
            """;

    @Tag("extended")
    @Test
    void noWeakeningProvesTheViolatedDeadlineOfOneModel() {
        var violated =
                IntStream.range(0, BATCH_SIZE).filter(it -> weaken(it, 1).contains("violated"));
        assertTrue(violated.findFirst().isPresent());
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("batches")
    void noWeakeningProvesTheViolatedDeadlinesOfManyModels(int batch) {
        var counts = weaken(batch * BATCH_SIZE, BATCH_SIZE);
        System.out.println("weakened batch " + batch + ": " + counts);
        assertTrue(counts.containsAll(List.of("violated", "proved")), counts::toString);
    }

    /// A timely execution refutes the original. The solver alone must then fail on it and on every
    /// weakening, because the same execution would otherwise hide an unsound rule.
    private static Multiset<String> weaken(int first, int count) {
        var counts = TreeMultiset.<String>create();
        for (int i = first; i < first + count; i++) {
            var source = RandomClockSource.fill(REPEATED, Seeds.of(i));
            var context = "seed " + Seeds.of(i) + "\n";
            var outcome = TestModels.prove(source, EXPLAINED).outcome();
            if (!(outcome instanceof ProofOutcome.Violated violated
                    && violated.claimName().equals(Optional.of("Goal")))) {
                counts.add(outcome instanceof ProofOutcome.Proved ? "proved" : "open");
                continue;
            }
            counts.add("violated");
            assertFalse(TestModels.prove(source, SOLVER_ONLY).isProved(), context + source);
            for (var it : Weakening.allOf(source)) {
                assertFalse(TestModels.prove(it.source(), SOLVER_ONLY).isProved(), context + it);
                counts.add(it.weakening().name());
            }
        }
        return counts;
    }

    @Tag("integration")
    @Test
    void noFalseDeadlineOfAFewModelsIsProved() {
        assertEquals(3, compare(0, 3).size());
    }

    static IntStream batches() {
        return Seeds.share(0, 4);
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("batches")
    void noFalseDeadlineOfManyModelsIsProved(int batch) {
        var counts = compare(batch * BATCH_SIZE, BATCH_SIZE);
        System.out.println("batch " + batch + ": " + counts);
        assertTrue(counts.containsAll(List.of("false", "proved")), counts::toString);
    }

    private static Multiset<String> compare(int first, int count) {
        var counts = TreeMultiset.<String>create();
        var request =
                ProofRequest.DEFAULT
                        .withProperties(List.of("EndsInTime"))
                        .withCounterexampleSearch(false);
        for (int i = first; i < first + count; i++) {
            var source = RandomClockSource.fill(MODEL, Seeds.of(i));
            var model = TestModels.load(source);
            boolean isProved = Prover.prove(model, request, new Control(), _ -> {}).isProved();
            var instance =
                    model.model().within(Map.of(), Optional.empty()).claiming(List.of("Ends"));
            var search =
                    LivenessChecker.check(
                            instance, Plan.DEFAULT.withWorkers(1), new Control(), _ -> {});
            boolean isFalse = search.report().verdict() instanceof Verdict.NotLive;
            assertFalse(isFalse && isProved, "seed " + Seeds.of(i) + "\n" + source);
            counts.add(isFalse ? "false" : isProved ? "proved" : "open");
        }
        return counts;
    }
}
