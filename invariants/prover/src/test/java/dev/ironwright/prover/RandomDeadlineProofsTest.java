package dev.ironwright.prover;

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
/// if work ends by a tick, and the clocks pass that tick, then it ends eventually.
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
