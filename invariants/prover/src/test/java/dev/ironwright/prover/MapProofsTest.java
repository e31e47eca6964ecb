package dev.ironwright.prover;

import static dev.ironwright.prover.JavaSubsetTest.assertResults;
import static dev.ironwright.prover.TestModels.assertProved;
import static dev.ironwright.prover.TestModels.edited;
import static dev.ironwright.prover.TestModels.prove;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests maps in expressions, host states and shared variables.
@Tag("integration")
class MapProofsTest {
    private static final String MIRROR =
            """
            import static dev.ironwright.protocols.Values.*;
            import dev.ironwright.protocols.*;
            import java.util.*;

            public class Mirror implements Protocol<Mirror.Bounds> {
                record Bounds(@Default("2") @Range(min = 1) int backups) {}
                record Primary(int version, Map<HostId, Integer> stored, Map<Integer, Set<HostId>> holders)
                        implements Copyable<Primary> {}
                record Backup(int version) {}
                record Store(int version) implements Message {}
                record Stored(int version) implements Message {}

                public Setup setup(Bounds bounds) {
                    var stored = mapOf(HostId.all(Backup.class, bounds.backups), _ -> 0);
                    return new Setup()
                        .hosts(Primary.class, 1, _ -> Outcome.to(new Primary(0, stored, Map.of())))
                        .hosts(Backup.class, bounds.backups, _ -> Outcome.to(new Backup(0)))
                        .mayStop();
                }
                record Write() implements HostAction<Primary> {
                    public Outcome<Primary> step(Primary self, Local at) {
                        if (self.version >= 2) return skip("has finished");
                        return to(self.with(Primary::version, self.version + 1))
                            .broadcast(at.hosts(Backup.class), new Store(self.version + 1));
                    }
                }
                record OnStore() implements Receive<Backup, Store> {
                    public Outcome<Backup> step(Backup self, Packet<Store> in, Local at) {
                        int version = Math.max(self.version, in.message().version);
                        return to(new Backup(version)).send(in.source(), new Stored(version));
                    }
                }
                record OnStored() implements Receive<Primary, Stored> {
                    public Outcome<Primary> step(Primary self, Packet<Stored> in, Local at) {
                        int version = in.message().version;
                        if (version <= self.stored.get(in.source())) return skip("is not new");
                        var holders = plus(self.holders.getOrDefault(version, Set.of()), in.source());
                        return to(new Primary(
                            self.version, put(self.stored, in.source(), version), put(self.holders, version, holders)));
                    }
                }
                record ReportIsTrue(Packet<Stored> report, At<Backup> backup) implements Invariant {
                    public boolean holds() {
                        return !report.source().equals(backup.id()) || report.message().version <= backup.state().version;
                    }
                }
                record TableIsTrue(At<Primary> primary, At<Backup> backup) implements Invariant {
                    public boolean holds() { return primary.state().stored.get(backup.id()) <= backup.state().version; }
                }
                record HoldersAreTrue(At<Primary> primary, At<Backup> backup) implements Invariant {
                    public boolean holds() {
                        return primary.state().holders.entrySet().stream().allMatch(entry ->
                            !entry.getValue().contains(backup.id()) || entry.getKey() <= backup.state().version);
                    }
                }
            }
            """;

    private static final String LOCKS =
            """
            import static dev.ironwright.protocols.Values.*;
            import dev.ironwright.protocols.*;
            import java.util.*;

            public class Locks implements Protocol<Locks.Bounds> {
                record Bounds(@Default("2") @Range(min = 1) int lastId) {
                    List<Integer> ids() { return range(1, lastId); }
                }
                record Table(Map<Integer, Integer> owners, Map<Integer, Integer> locks) {
                    Table { owners = Map.copyOf(owners); }
                }
                public Setup setup(Bounds bounds) { return new Setup().shared(new Table(Map.of(), Map.of())); }

                record Acquire(@In("ids") int client, @In("ids") int lock) implements SharedAction<Table> {
                    public Outcome<Table> step(Table table) {
                        if (table.owners.get(lock) != null || table.locks.containsKey(client)) return skip("is busy");
                        return to(new Table(put(table.owners, lock, client), put(table.locks, client, lock)));
                    }
                }
                record Release(@In("ids") int lock) implements SharedAction<Table> {
                    public Outcome<Table> step(Table table) {
                        var owners = new HashMap<>(table.owners);
                        var client = owners.remove(lock);
                        if (client == null) return skip("is free");
                        return to(new Table(owners, remove(table.locks, client)));
                    }
                }
                record MapsAreInverse(Table table) implements Invariant {
                    public boolean holds() {
                        for (var entry : table.owners.entrySet()) {
                            if (!entry.getKey().equals(table.locks.get(entry.getValue()))) return false;
                        }
                        return true;
                    }
                }
            }
            """;

    @Test
    void mapsInHostStatesAreProved() {
        assertProved(prove(MIRROR));
    }

    @Test
    void wrongValueInMapIsViolation() {
        assertInstanceOf(
                ProofOutcome.Violated.class,
                prove(
                                edited(
                                        MIRROR,
                                        "in.source(), version), put",
                                        "in.source(), self.version), put"))
                        .outcome());
    }

    @Test
    void unboxingValueOfAbsentKeyIsViolation() {
        assertInstanceOf(
                ProofOutcome.Violated.class,
                prove(
                                edited(
                                        MIRROR,
                                        "if (version <= self.stored.get(in.source()))",
                                        "if (version <= self.stored.get(at.self()))"))
                        .outcome());
    }

    @Test
    void validationDetectsWrongEntries() {
        ValidationTest.assertMistranslationIsDetected(
                MIRROR, "Set.of()), in.source())", "Set.of()), at.self())");
        ValidationTest.assertMistranslationIsDetected(
                MIRROR, "put(self.holders, version,", "put(self.holders, 0,");
    }

    @Test
    void mapsInSharedVariablesAreProved() {
        assertProved(prove(LOCKS));
    }

    @Test
    @Tag("long")
    void overwritingEntryIsViolation() {
        assertInstanceOf(
                ProofOutcome.Violated.class,
                prove(edited(LOCKS, " || table.locks.containsKey(client)", "")).outcome());
    }

    @Test
    void messageMayHoldAMap() {
        var source =
                edited(
                        edited(
                                MIRROR,
                                "record Store(int version)",
                                "record Store(int version, Map<Integer, Integer> log)"),
                        "new Store(self.version + 1)",
                        "new Store(self.version + 1, Map.of())");
        TestModels.assertProved(prove(source));
    }

    @Test
    void nullThatJavaPassesOnIsUnsupportedAtItsLine() {
        var source =
                edited(
                        LOCKS,
                        "table.owners.get(lock) != null",
                        "Optional.of(lock).map(table.owners::get).isPresent()");
        assertEquals(
                16,
                assertInstanceOf(ProofOutcome.Unsupported.class, prove(source).outcome()).line());
    }

    /// The constructor's checks are assumed, so they must not depend on a value that is null.
    @Test
    void nullThatEscapesInBoundsIsUnsupported() {
        var source =
                edited(
                        LOCKS,
                        "List<Integer> ids()",
                        "static boolean isSeven(Integer number) { return Objects.equals(number, 7);"
                                + " } Bounds { if (isSeven(Map.of(9, 7).get(lastId))) throw new"
                                + " IllegalArgumentException(); } List<Integer> ids()");
        assertEquals(
                7,
                assertInstanceOf(ProofOutcome.Unsupported.class, prove(source).outcome()).line());
    }

    @Test
    void theoremsAboutMapsAreProved() {
        assertResults(
                "proved",
                """
                put(mapOf(xs, x -> x + 1), a, b).get(a) == b && !remove(mapOf(xs, x -> 0), a).containsKey(a)
                mapOf(xs, x -> x + 1).getOrDefault(a, a) == (xs.contains(a) ? a + 1 : a)
                (Map.of(a, 1).get(b) == null) == (a != b) && Objects.isNull(Map.of().get(a))
                Map.of(a, 1).get(b) == Map.of(b, 1).get(a) && Objects.equals(Map.of(a, 1).get(b), 1) == (a == b)
                Optional.ofNullable(Map.of(a, 1).get(b)).orElse(2) == Objects.requireNonNullElse(Map.of(a, 1).get(b), 2)
                restrict(mapOf(xs, x -> x), x -> x > a).values().stream().allMatch(x -> x > a)
                mapOf(xs, x -> a).keySet().equals(Set.copyOf(xs)) && mapOf(xs, x -> a).containsValue(a) != xs.isEmpty()
                Map.of(a, 1, a + 1, 1).values().size() == 2 && Map.of(a, b).entrySet().contains(Map.entry(a, b))
                put(Map.of(a, 1), b, 2).equals(Map.of(a, 2)) == (a == b)
                Figure key = new Circle(a); return !Map.of(new Square(a), 1).containsKey(key) && Map.of(new Square(a), 1).get(key) == null;
                var m = new HashMap<>(Map.of(a, 1)); m.merge(b, 1, Integer::sum); return m.get(b) == (a == b ? 2 : 1);
                var m = new HashMap<>(Map.of(a, 1)); m.putIfAbsent(b, 2); m.putAll(Map.of(b + 1, 3)); return m.get(b) == (a == b ? 1 : 2);
                var m = new HashMap<>(Map.of(a, 1)); var old = m.put(b, 2); return (old != null) == (a == b);
                """);
    }

    /// These hold in every sampled state, so that only the solver can reject them.
    @Test
    @Tag("long")
    void statementsThatFailOnlyForUnsampledKeysAreNotProved() {
        assertResults(
                "not proved",
                """
                restrict(Map.of(a, 1), x -> x != 1000).get(a) > 0
                restrict(Map.of(a, 1), x -> x != 1000).get(a) == 1
                restrict(Map.of(a, 1), x -> x != 1000).get(a) != null
                int value = restrict(Map.of(a, 1), x -> x != 1000).get(a); return true;
                List.of(a).stream().mapToInt(restrict(Map.of(a, 1), x -> x != 1000)::get).boxed().toList().size() == 1
                Map.of(a, 1, 1000, 1).containsKey(a)
                put(Map.of(a, 1), 1000, 2).getOrDefault(a, 1) == 1
                mapOf(xs, x -> 1 % (x - 1000)).size() >= 0
                Map.of(a, a == 1000).equals(Map.of(a, false))
                """);
    }

    @Test
    void mapOperationsThatAreNotModelledAreUnsupported() {
        assertResults(
                "not supported",
                """
                Object key = a; return Map.of(1L, 1).get(key) == null;
                List.copyOf(mapOf(xs, x -> x).values()).getFirst() > 0
                !Map.of(a, 1).values().equals(List.of(1))
                var m = new HashMap<Integer, Integer>(); var keys = m.keySet(); m.put(a, 1); return keys.contains(a);
                var m = new HashMap<>(Map.of(a, 1)); m.keySet().remove(a); return m.isEmpty();
                var m = new HashMap<>(Map.of(a, 1)); for (var entry : m.entrySet()) entry.setValue(2); return m.get(a) == 2;
                var m = new HashMap<Integer, Integer>(); m.put(a, null); return m.containsKey(a);
                new TreeMap<Integer, Integer>(Comparator.reverseOrder()).isEmpty()
                """);
    }
}
