package dev.ironwright.prover;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Multiset;
import com.google.common.collect.TreeMultiset;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.Checker;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.IntStream;

/// Compares proofs over ordered channels with the checker. Faults and other orders of sending occur
/// at a bound that the prover never samples, so only its rules can reject the lemmas that they break.
class RandomChannelProofsTest {
    private static final int BATCH_SIZE = 6;
    private static final int MAX_STATES = 4_000;

    private static final ProofRequest REQUEST =
            ProofRequest.DEFAULT.withProperties(List.of("Trivial")).withCounterexampleSearch(false);

    /// Each network of a chain allows all executions of the previous one.
    private static final List<List<String>> CHAINS =
            List.of(
                    List.of(
                            "CONNECTIONS).faults(new Faults().resets(1))",
                            "CONNECTIONS).faults(new Faults().resets(1).crashes(Sink.class, 1, it"
                                    + " -> it))",
                            "CONNECTIONS).faults(new"
                                + " Faults().resets(2).partitions(1).crashes(Sink.class, 1, it ->"
                                + " it).crashes(Source.class, 1, it -> it))"),
                    List.of(
                            "ORDERED)",
                            "ORDERED).faults(new Faults().drops(1))",
                            "ORDERED_LOSSY)",
                            "ORDERED_LOSSY).faults(new Faults().duplicates(1).crashes(Sink.class,"
                                    + " 1, it -> it))"));

    private static final String MODEL =
            """
            import static dev.ironwright.protocols.Values.*;
            import dev.ironwright.protocols.*;
            import java.util.*;
            public class Generated implements Protocol<Generated.Bounds> {
                record Bounds(@Default("2") @Range(min = 1) int sinks, @Default("0") int key) {
                    boolean isOdd() { return key / 100 == 77; }
                    int faults() { return isOdd() ? 1 : 0; }
                }
                record Source(int sent) {}
                record Sink(int last, boolean jumped, boolean wasReset) {}
                record Data(int n) implements Message {}
                record Ping(int n) implements Message {}
                public Setup setup(Bounds bounds) {
                    return new Setup().hosts(Source.class, 1, _ -> Outcome.to(new Source(0)))
                            .hosts(Sink.class, bounds.sinks, _ -> Outcome.to(new Sink(0, false, false)))
                            .over(Network.«ORDERED)¦ORDERED)¦ORDERED_LOSSY)¦ORDERED).faults(new Faults().drops(bounds.faults()))¦ORDERED).faults(new Faults().duplicates(bounds.faults()))¦ORDERED).faults(new Faults().partitions(bounds.faults()))¦CONNECTIONS).faults(new Faults().partitions(1))¦CONNECTIONS).faults(new Faults().resets(1))¦CONNECTIONS).faults(new Faults().resets(bounds.faults()))¦CONNECTIONS).faults(new Faults().crashes(Sink.class, bounds.faults(), it -> it))¦CONNECTIONS).faults(new Faults().crashes(Source.class, bounds.faults(), it -> it))¦CONNECTIONS).faults(new Faults().crashes(Sink.class, 1, it -> it))».mayStop();
                }
                record Write(Bounds bounds) implements HostAction<Source> {
                    public Outcome<Source> step(Source s, Local at) {
                        if (s.sent >= 3) return skip("is done");
                        var all = at.hosts(Sink.class);
                        var one = new Data(s.sent + 1);
                        var two = new Data(s.sent + 2);
                        var move = to(new Source(s.sent + 2));
                        «return to(new Source(s.sent + 1)).broadcast(all, one);¦return to(new Source(s.sent + 1)).broadcast(Set.copyOf(all), one).broadcast(all, new Ping(s.sent + 1));¦return move.broadcast(all, one).broadcast(all, two);¦return bounds.isOdd() ? move.broadcast(all, two).broadcast(all, one) : move.broadcast(all, one).broadcast(all, two);¦for (var sink : all) move = move.send(sink, one).send(sink, new Ping(s.sent + 1)).send(sink, two); return move;¦for (int i = 1; i <= 2; i++) move = move.broadcast(all, new Data(s.sent + i)); return move;¦if (!bounds.isOdd()) return move.broadcast(all, one).broadcast(all, two); for (int i = s.sent + 2; i > s.sent; i--) move = move.broadcast(all, new Data(i)); return move;¦return to(new Source(s.sent + 1)).broadcast(all, one).broadcast(filter(all, it -> bounds.isOdd() && it.index() == 1), one);»
                    }
                }
                record Apply() implements Receive<Sink, Data> {
                    public Outcome<Sink> step(Sink s, Packet<Data> in, Local at) {
                        return to(new Sink(in.message().n, s.jumped || in.message().n != s.last + 1, s.wasReset));
                    }
                }
                record Ignore() implements Receive<Sink, Ping> {
                    public Outcome<Sink> step(Sink s, Packet<Ping> in, Local at) { return stay(); }
                }
                «¦record Notice() implements Receive<Sink, ConnectionReset> { public Outcome<Sink> step(Sink s, Packet<ConnectionReset> in, Local at) { return to(new Sink(s.last, s.jumped, true)); } }¦record Notice() implements Receive<Sink, ConnectionReset> { public Outcome<Sink> step(Sink s, Packet<ConnectionReset> in, Local at) { return to(new Sink(s.last, s.jumped, true)); } }»
                record Trivial(At<Source> s) implements Invariant {
                    public boolean holds() { return s.state().sent >= 0; }
                }
                record WasSent(Packet<Data> a, At<Source> s) implements Invariant {
                    public boolean holds() { return a.message().n <= s.state().sent; }
                }
                record IsBehind(At<Sink> k, At<Source> s) implements Invariant {
                    public boolean holds() { return k.state().last <= s.state().sent; }
                }
                record Increase(Queued<Data> a, Queued<Data> b) implements Invariant {
                    public boolean holds() { return !a.precedes(b) || a.message().n «<¦<¦<=» b.message().n; }
                }
                record IsNew(Packet<Data> a, At<Sink> k) implements Invariant {
                    public boolean holds() { return !a.destination().equals(k.id()) || a.message().n «>¦>¦>=» k.state().last; }
                }
                record PingFollows(Queued<Ping> p) implements Invariant {
                    public boolean holds() { return p.«ahead¦behind»(Data.class).stream().allMatch(it -> it.n «<=¦>» p.message().n); }
                }
                record First(Queued<Data> a, At<Sink> k) implements Invariant {
                    public boolean holds() {
                        return !a.destination().equals(k.id()) || !a.ahead(Data.class).isEmpty() || a.message().n == k.state().last + 1
                                «¦|| k.state().wasReset || !a.ahead(ConnectionReset.class).isEmpty()¦|| k.state().wasReset || !a.ahead(ConnectionReset.class).isEmpty()»;
                    }
                }
                record Neighbours(Queued<Data> a, Queued<Data> b) implements Invariant {
                    public boolean holds() {
                        return !a.precedes(b) || !a.between(b, Data.class).isEmpty() || b.message().n == a.message().n + 1
                                «¦|| !a.between(b, ConnectionReset.class).isEmpty()¦|| !a.between(b, ConnectionReset.class).isEmpty()»;
                    }
                }
                record Last(Queued<Data> a, At<Source> s) implements Invariant {
                    public boolean holds() {
                        return !a.behind(Data.class).isEmpty() || a.message().n == s.state().sent
                                «¦|| !a.behind(ConnectionReset.class).isEmpty()¦|| !a.behind(ConnectionReset.class).isEmpty()»;
                    }
                }
                record Drained(At<Sink> k, At<Source> s, Packets<Message> all) implements Invariant {
                    public boolean holds() {
                        return k.state().last == s.state().sent || k.state().wasReset
                                || all.stream().anyMatch(it -> it.destination().equals(k.id()) && !(it.message() instanceof Ping));
                    }
                }
                record NoJump(At<Sink> k) implements Invariant {
                    public boolean holds() { return !k.state().jumped «¦|| k.state().wasReset»; }
                }
                record NoMarker(Queued<ConnectionReset> r) implements Invariant {
                    public boolean holds() { return «false¦r.ahead().isEmpty()¦r.behind(Data.class).isEmpty()¦r.source().role().equals("Source")»; }
                }
            }
            """;

    @Tag("integration")
    @Test
    void provedLemmasOfAModelHold() {
        assertTrue(compare(0, 1).contains("proved"));
    }

    static IntStream batches() {
        return Seeds.share(0, 4);
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("batches")
    void provedLemmasOfManyModelsHold(int batch) {
        var counts = compare(batch * BATCH_SIZE, BATCH_SIZE);
        System.out.println("batch " + batch + ": " + counts);
        assertTrue(
                counts.containsAll(
                        List.of("proved", "proved about the order", "false, but not in a sample")),
                counts::toString);
    }

    @Tag("extended")
    @Test
    void faultsNeverMakeAViolatedLemmaProvable() {
        assertMonotonic(0, CHAINS.getFirst().subList(0, 2));
    }

    static IntStream seeds() {
        return Seeds.share(0, 6);
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("seeds")
    void faultsNeverMakeAViolatedLemmaOfManyModelsProvable(int seed) {
        CHAINS.forEach(chain -> assertMonotonic(seed, chain));
    }

    private static void assertMonotonic(int seed, List<String> networks) {
        var source = RandomClockSource.fill(MODEL, Seeds.of(seed));
        var violated = new TreeSet<String>();
        for (var network : networks) {
            var variant =
                    source.replaceFirst("\\.over\\(.*", ".over(Network." + network + ".mayStop();");
            var context = "seed " + Seeds.of(seed) + "\n" + variant;
            var model = TestModels.load(variant);
            if (!violated.isEmpty()) {
                var proved = Prover.prove(model, REQUEST, new Control(), _ -> {}).provedClaims();
                assertTrue(proved.contains("Trivial"), context);
                violated.forEach(it -> assertFalse(proved.contains(it), it + ", " + context));
            }
            for (var claim : model.model().claims()) {
                if (isViolated(model, claim)) {
                    violated.add(claim.name());
                }
            }
            assertFalse(violated.isEmpty() && network.equals(networks.getLast()), context);
        }
    }

    private static Multiset<String> compare(int first, int count) {
        var counts = TreeMultiset.<String>create();
        for (int i = first; i < first + count; i++) {
            var source = RandomClockSource.fill(MODEL, Seeds.of(i));
            var context = "seed " + Seeds.of(i) + "\n" + source;
            var model = TestModels.load(source);
            var report = Prover.prove(model, REQUEST, new Control(), _ -> {});
            assertTrue(report.isProved(), report.outcome() + context);
            for (var claim : model.model().claims()) {
                var reason = report.omittedClaims().getOrDefault(claim.name(), "");
                assertFalse(reason.startsWith("not supported"), reason + context);
                boolean isFalse = isViolated(model, claim);
                if (report.provedClaims().contains(claim.name())) {
                    assertFalse(isFalse, claim.name() + " is false, " + context);
                    counts.add(claim.readsOrder() ? "proved about the order" : "proved");
                } else if (isFalse) {
                    counts.add(
                            report.isKnownToBeFalse(claim.name())
                                    ? "false"
                                    : "false, but not in a sample");
                } else {
                    counts.add("open");
                }
            }
        }
        return counts;
    }

    private static boolean isViolated(Loaded model, ClaimType claim) {
        var instance =
                model.model()
                        .within(Map.of("key", "7750"), Optional.empty())
                        .claiming(List.of(claim.name()));
        var plan = Plan.DEFAULT.withWorkers(1).withMaxStates(MAX_STATES);
        var verdict = Checker.check(instance, plan, new Control(), _ -> {}).verdict();
        assertFalse(verdict instanceof Verdict.Failed, verdict::toString);
        return verdict instanceof Verdict.Violated;
    }
}
